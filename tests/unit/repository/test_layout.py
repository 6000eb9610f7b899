"""Unit tests mirror the source: tests/unit/<package>/<folder>/test_<module>[_<aspect>].py."""

from pathlib import Path

import pytest

from tests.support.purity import PACKAGES

ROOT = Path(__file__).parents[3]
UNIT = ROOT / "tests/unit"


def has_a_module(test):
    folder = ROOT / test.parent.relative_to(UNIT)
    subject = test.stem.removeprefix("test_") + "_"
    return any(subject.startswith(f"{path.stem}_") for path in folder.glob("[!_]*"))


@pytest.mark.parametrize("package", PACKAGES)
def test_each_test_file_is_named_after_a_module(package):
    """Files directly in a package's folder may also test the package as a whole."""
    tests = list((UNIT / package).glob("*/**/test_*.py"))
    assert tests
    assert [str(test.relative_to(ROOT)) for test in tests if not has_a_module(test)] == []

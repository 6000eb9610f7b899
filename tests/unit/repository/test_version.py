"""The version is set in common/version.py only."""

import pytest
from hatchling.builders.wheel import WheelBuilder

from common.version import VERSION
from deploy.version import COPIES, ROOT, with_version


@pytest.mark.parametrize("name", COPIES)
def test_each_copy_is_current(name):
    text = (ROOT / name).read_text()
    assert text == with_version(text), "Run `make version`"
    assert with_version(text, "99.0.0") == text.replace(VERSION, "99.0.0") != text


def test_the_wheel_has_the_version():
    assert WheelBuilder(str(ROOT)).metadata.version == VERSION

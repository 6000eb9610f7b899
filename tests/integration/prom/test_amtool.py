"""amtool of the default release agrees with our verdicts. Other releases are tested in ../prom_releases."""

from pathlib import Path

import pytest

from tests.integration.prom.amtool import assert_same_functions, assert_same_verdicts
from tests.support.versions import ALERTMANAGER_VERSION

pytestmark = pytest.mark.timeout(1500)  # without a cache, amtool is built first


def test_random_alertmanager_configs(tmp_path: Path) -> None:
    assert_same_verdicts(ALERTMANAGER_VERSION, 1000, tmp_path)


def test_functions_of_template_files(tmp_path: Path) -> None:
    assert_same_functions(ALERTMANAGER_VERSION, tmp_path)

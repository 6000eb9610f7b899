"""amtool of the oldest and the newest release agrees with our verdicts."""

from pathlib import Path

import pytest

from deploy.local.releases import NEWEST, OLDEST
from tests.integration.prom.amtool import assert_same_functions, assert_same_verdicts

pytestmark = [
    pytest.mark.timeout(1500),  # without a cache, amtool is built first
    pytest.mark.parametrize("version", [OLDEST["alertmanager"], NEWEST["alertmanager"]]),
]


def test_random_alertmanager_configs(version: str, tmp_path: Path) -> None:
    assert_same_verdicts(version, 10_000, tmp_path)


def test_functions_of_template_files(version: str, tmp_path: Path) -> None:
    assert_same_functions(version, tmp_path)

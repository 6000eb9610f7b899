"""The pod of every Alertmanager variant starts with the oldest and the newest release."""

import pytest

from deploy.local.releases import NEWEST, OLDEST
from tests.support.prom.alertmanager_pods import DEBIAN_TEMPLATES, VARIANTS, objects
from tests.support.prom.pod_checks import assert_starts

pytestmark = [
    pytest.mark.timeout(1500),  # without a cache, the programs are built first
    pytest.mark.parametrize("variant", VARIANTS),
]


def test_the_pod_starts_with_the_oldest_release(variant, tmp_path):
    assert_starts(objects(variant, OLDEST["alertmanager"], **DEBIAN_TEMPLATES), tmp_path)


def test_the_pod_starts_with_the_newest_release(variant, tmp_path):
    assert_starts(objects(variant, NEWEST["alertmanager"]), tmp_path)

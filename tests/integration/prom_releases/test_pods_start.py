"""The pod of every variant starts with the oldest and the newest Prometheus, and with Thanos."""

import pytest

from deploy.local.builds import PROMETHEUS_VERSION, THANOS_VERSION
from deploy.local.releases import NEWEST, OLDEST
from tests.support.prom.pod_checks import assert_starts, planned
from tests.support.prom.pod_variants import variants

pytestmark = pytest.mark.timeout(1500)  # without a cache, the programs are built first
CASES = [
    *((item, of["prometheus"]) for of in (OLDEST, NEWEST) for item in variants() if item.kind != "ThanosRuler"),
    *((item, PROMETHEUS_VERSION) for item in variants() if item.needs_thanos),
]


@pytest.mark.parametrize(("variant", "version"), CASES, ids=str)
def test_the_pod_starts(variant, version, tmp_path):
    referenced = variant.referenced()
    assert_starts([*planned(variant.resource(version, THANOS_VERSION), referenced), *referenced], tmp_path)

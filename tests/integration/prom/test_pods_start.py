"""The pod of every variant starts with the default releases. Other releases are tested in ../prom_releases."""

import pytest

from deploy.local.builds import PROMETHEUS_VERSION, THANOS_VERSION
from tests.support.prom.pod_checks import assert_accepted, assert_starts, planned
from tests.support.prom.pod_variants import variants

pytestmark = pytest.mark.timeout(1500)  # without a cache, the programs are built first


def test_the_api_server_accepts_every_variant(api, space):
    for variant in variants():
        resource = variant.resource(PROMETHEUS_VERSION, THANOS_VERSION)
        assert_accepted(api, space.name, planned(resource, variant.referenced()))


@pytest.mark.compiled
@pytest.mark.parametrize("variant", [item for item in variants() if not item.needs_thanos], ids=str)
def test_the_pod_starts_with_a_distroless_image(variant, tmp_path):
    referenced = variant.referenced()
    resource = variant.resource(f"{PROMETHEUS_VERSION}-distroless", THANOS_VERSION)
    assert_starts([*planned(resource, referenced), *referenced], tmp_path)

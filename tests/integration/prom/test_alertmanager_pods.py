"""The pod of every Alertmanager variant starts with the default release. ../prom_releases tests other releases."""

import pytest

from deploy.local.builds import ALERTMANAGER_VERSION
from tests.support.prom.alertmanager_pods import VARIANTS, objects
from tests.support.prom.pod_checks import assert_accepted, assert_starts

pytestmark = pytest.mark.timeout(1500)  # without a cache, the programs are built first


def test_the_api_server_accepts_every_variant(api, space):
    for variant in VARIANTS:
        assert_accepted(api, space.name, objects(variant, ALERTMANAGER_VERSION))


@pytest.mark.compiled
@pytest.mark.parametrize("variant", ["flags", "zeros", "local", "local-tls"])
def test_the_pod_starts_with_a_distroless_image(variant, tmp_path):
    assert_starts(objects(variant, f"{ALERTMANAGER_VERSION}-distroless"), tmp_path)

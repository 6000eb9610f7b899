"""The pods restart when a Secret of the Thanos sidecar changes, and only then."""

import pytest

from common.keys.prom_keys import SIDECAR_SECRETS
from prom_operator.server.observe_views import REFERENCED_SECRET
from tests.support.prom.deployed import Deployed
from tests.support.prom.observations import NAMESPACE, find_applied

KEY = {"name": "bucket", "key": "config"}


def template(world):
    """Reconcile, and return the pod template."""
    plan = world.next_plan()
    world.annotate(dict(plan.annotations))
    manifest = find_applied(plan, "StatefulSet", world.name)
    world.change_stateful_set(annotations=manifest["metadata"]["annotations"], spec=manifest["spec"])
    return manifest["spec"]["template"]


def running(thanos):
    """Return a server whose template dates from before the operator first read the Secret."""
    world = Deployed(thanos=thanos)
    before = template(world)
    world.secret("bucket", config="first")
    assert template(world) == template(world) == before
    return world


@pytest.mark.parametrize(
    "thanos", [{"objectStorageConfig": KEY}, {"objectStorageConfig": {"existingSecret": KEY}}, {"tracingConfig": KEY}]
)
def test_each_change_restarts_the_pods_once(thanos):
    world = running(thanos)
    for contents in ("second", "first"):
        before = template(world)
        world.secret("bucket", config=contents)
        assert before != template(world) == template(world)


def test_losing_the_secret_or_the_record_restarts_no_pod():
    world = running({"objectStorageConfig": KEY})
    world.secret("bucket", config="second")
    before = template(world)
    world.annotate({SIDECAR_SECRETS: None})
    assert template(world) == before
    world.world.store(REFERENCED_SECRET).discard(NAMESPACE, "bucket")
    assert template(world) == before

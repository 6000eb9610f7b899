"""The calls that change a PVC."""

import pytest

from common.control.objects.storage import AnnotateClaim, GrowClaim
from common.control.operator import World
from common.control.reconcile.pvc_calls import act_on_pvc
from common.kube.errors import Conflict, Invalid
from common.kube.resource import PVC, STORAGE_CLASS
from common.kube.store import Store
from common.testing.kubernetes.documents import merged
from tests.support.kube.in_memory import client_of, new_api, put


@pytest.fixture
def api():
    api = new_api("default")
    put(api, STORAGE_CLASS, {"metadata": {"name": "fast"}, "allowVolumeExpansion": True})
    spec = {"storageClassName": "fast", "resources": {"requests": {"storage": "10Gi"}}}
    status = {"phase": "Bound", "capacity": {"storage": "5Gi"}}
    put(api, PVC, {"metadata": {"name": "data-0", "namespace": "default"}, "spec": spec, "status": status})
    return api


async def execute(api, call):
    """Return the cached PVC."""
    world = World((), (), clock=lambda: 0.0)
    world.stores[PVC] = Store()
    await act_on_pvc(call, "default", world, client_of(api))
    return world.store(PVC).get("default", "data-0")


@pytest.mark.parametrize(("size", "requested"), [("20Gi", "20Gi"), ("8Gi", "10Gi")])
async def test_expansion_is_cached_before_the_watch_event_and_lowers_no_request(api, size, requested):
    cached = await execute(api, GrowClaim("data-0", api.require(PVC, "data-0")["metadata"]["uid"], size))
    assert cached.spec.resources.requests["storage"] == requested


@pytest.mark.parametrize("name", ["data-0", "data-1"])
@pytest.mark.parametrize(("call", "value"), [(GrowClaim, "20Gi"), (AnnotateClaim, {"a": "b"})])
async def test_pvc_that_was_recreated_or_deleted_is_a_conflict(api, name, call, value):
    before = api.require(PVC, "data-0")
    with pytest.raises(Conflict):
        await execute(api, call(name, "earlier", value))
    assert api.require(PVC, "data-0") == before


async def test_change_that_the_api_server_does_not_store_is_an_error(api):
    before = api.require(PVC, "data-0")
    api.update_policies.append(lambda pvc: merged(pvc, {"spec": before["spec"]}))
    with pytest.raises(Invalid, match=r"did not keep spec\.resources"):
        await execute(api, GrowClaim("data-0", before["metadata"]["uid"], "20Gi"))

"""Expanding a PVC."""

from __future__ import annotations

import msgspec
import pytest

from common.kube.objects import PersistentVolumeClaim
from common.kube.resource import PVC, STORAGE_CLASS
from common.kube.store import Store
from common.workload.pvc import observe_pvc
from common.workload.pvc_expansion import expand_pvc
from tests.support.kube.in_memory import client_of, new_api, put


async def test_an_expansion_is_cached_before_the_watch_event() -> None:
    """Otherwise a reconcile in between would pick another PVC to expand first."""
    api = new_api("ns")
    put(api, STORAGE_CLASS, {"metadata": {"name": "fast"}, "allowVolumeExpansion": True})
    spec = {"storageClassName": "fast", "resources": {"requests": {"storage": "10Gi"}}}
    status = {"phase": "Bound", "capacity": {"storage": "10Gi"}}
    pvc = put(api, PVC, {"metadata": {"name": "data-0", "namespace": "ns"}, "spec": spec, "status": status})
    known: Store[PersistentVolumeClaim] = Store()
    known.put(msgspec.convert(pvc, PersistentVolumeClaim))
    await expand_pvc(client_of(api), known, "ns", "data-0", pvc["metadata"]["uid"], "20Gi")
    found = known.get("ns", "data-0")
    assert found is not None
    assert found.spec.resources.requests["storage"] == "20Gi"


@pytest.mark.parametrize(("type_", "failed"), [("NodeResizeError", True), ("Resizing", False)])
def test_expansion_fails_by_the_type_of_a_condition_and_not_by_its_message(type_, failed):
    conditions = [{"type": type_, "status": "True", "message": "NodeResizeError, FileSystemResizePending"}]
    claim = msgspec.convert({"metadata": {"name": "a"}, "status": {"conditions": conditions}}, PersistentVolumeClaim)
    assert observe_pvc(claim).conditions == {type_}
    assert observe_pvc(claim).expansion_failed is failed

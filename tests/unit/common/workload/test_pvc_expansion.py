"""Expanding a PVC."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.kube.objects import ObjectMeta, PersistentVolumeClaim
from common.kube.store import Store
from common.workload.pvc import observe_pvc
from common.workload.pvc_expansion import expand_pvc


class Kubernetes:
    """A fake client that accepts every patch."""

    async def merge_patch(self, _resource: Any, namespace: str, name: str, patch: Any) -> bytes:
        meta = {"name": name, "namespace": namespace, "resourceVersion": "2", **patch["metadata"]}
        return msgspec.json.encode({"metadata": meta, "spec": patch["spec"]})


async def test_an_expansion_is_cached_before_the_watch_event() -> None:
    """Otherwise a reconcile in between would pick another PVC to expand first."""
    known: Store[PersistentVolumeClaim] = Store()
    known.put(PersistentVolumeClaim(metadata=ObjectMeta(name="data-0", namespace="ns", uid="u", resource_version="1")))
    kubernetes: Any = Kubernetes()
    await expand_pvc(kubernetes, known, "ns", "data-0", "u", "20Gi")
    found = known.get("ns", "data-0")
    assert found is not None
    assert found.spec.resources.requests["storage"] == "20Gi"


@pytest.mark.parametrize(("type_", "failed"), [("NodeResizeError", True), ("Resizing", False)])
def test_expansion_fails_by_the_type_of_a_condition_and_not_by_its_message(type_, failed):
    conditions = [{"type": type_, "status": "True", "message": "NodeResizeError, FileSystemResizePending"}]
    claim = msgspec.convert({"metadata": {"name": "a"}, "status": {"conditions": conditions}}, PersistentVolumeClaim)
    assert observe_pvc(claim).conditions == {type_}
    assert observe_pvc(claim).expansion_failed is failed

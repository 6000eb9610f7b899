"""Asking for larger volumes."""

from __future__ import annotations

from typing import Any

import msgspec

from common.kube.objects import ObjectMeta, PersistentVolumeClaim
from common.kube.store import Store
from common.workload.pvc_expansion import expand_pvc


class Kubernetes:
    """An API server that grants it."""

    async def merge_patch(self, _resource: Any, namespace: str, name: str, patch: Any) -> bytes:
        meta = {"name": name, "namespace": namespace, "resourceVersion": "2", **patch["metadata"]}
        return msgspec.json.encode({"metadata": meta, "spec": patch["spec"]})


async def test_a_claim_that_asks_for_more_is_known_to_before_any_watch_tells() -> None:
    """A look in between took another one of them for the first to grow."""
    known: Store[PersistentVolumeClaim] = Store()
    known.put(PersistentVolumeClaim(metadata=ObjectMeta(name="data-0", namespace="ns", uid="u", resource_version="1")))
    kubernetes: Any = Kubernetes()
    await expand_pvc(kubernetes, known, "ns", "data-0", "u", "20Gi")
    found = known.get("ns", "data-0")
    assert found is not None
    assert found.spec.resources.requests["storage"] == "20Gi"

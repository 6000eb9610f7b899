"""The sizes of PVCs."""

from __future__ import annotations

from collections.abc import Collection

import msgspec

from common.kube.objects import PersistentVolumeClaim
from common.kube.quantity import to_bytes
from common.kube.resource import PVC, STATEFUL_SET
from tests.support.simulation.objects import Objects


def requested_bytes(pvc: PersistentVolumeClaim) -> int:
    """Return the requested size of a PVC in bytes."""
    return to_bytes(pvc.spec.resources.requests["storage"])


def is_expanding(pvc: PersistentVolumeClaim) -> bool:
    """Return whether a PVC requests more than the capacity of its bound volume."""
    return pvc.status.phase == "Bound" and requested_bytes(pvc) > to_bytes(pvc.status.capacity["storage"])


def too_small(api: Objects, name: str, size: str, may_be_larger: Collection[str] = ()) -> str:
    """Describe the existing or future volumes that do not have this size, or return an empty string."""
    spec = msgspec.json.decode(api.get(STATEFUL_SET, name).spec)
    pvcs = [c for i in range(spec["replicas"]) if (c := api.get(PVC, f"data-{name}-{i}")) is not None]
    pvcs = [c for c in pvcs if c.metadata.uid not in may_be_larger or requested_bytes(c) <= to_bytes(size)]
    small = [c.metadata.name for c in pvcs if is_expanding(c) or requested_bytes(c) != to_bytes(size)]
    template = spec["volumeClaimTemplates"][0]
    if to_bytes(template["spec"]["resources"]["requests"]["storage"]) != to_bytes(size):
        small.append("the StatefulSet's next volume")
    return f"not of {size}: {small}" if small else ""

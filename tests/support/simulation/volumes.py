"""Volume expansion: validation by the API server, and resizing by the storage driver."""

from __future__ import annotations

import random
from collections.abc import Collection, Mapping
from typing import Any

import msgspec

from common.kube.errors import Conflict, Invalid, NotFound
from common.kube.objects import PersistentVolumeClaim, Requests
from common.kube.quantity import to_bytes
from common.kube.resource import PVC, STATEFUL_SET
from tests.support.simulation.api import Api


def requested_bytes(pvc: PersistentVolumeClaim) -> int:
    """Return the requested size of a PVC in bytes."""
    return to_bytes(pvc.spec.resources.requests["storage"])


def is_expanding(pvc: PersistentVolumeClaim) -> bool:
    """Return whether a PVC requests more than its current capacity."""
    return requested_bytes(pvc) > to_bytes(pvc.status.capacity["storage"])


def patch(api: Api, name: str, changes: Mapping[str, Any]) -> PersistentVolumeClaim:
    """Apply the operator's merge patch to the requested size of a PVC."""
    pvc: PersistentVolumeClaim | None = api.get(PVC, name)
    if pvc is None:
        raise NotFound(404, "NotFound", f"{name} not found")
    if changes["metadata"]["uid"] != pvc.metadata.uid:
        raise Conflict(409, "Conflict", f"the UID of {name} is {pvc.metadata.uid}")
    size = changes["spec"]["resources"]["requests"]["storage"]
    if to_bytes(size) < to_bytes(pvc.status.capacity["storage"]):
        raise Invalid(422, "Invalid", "field can not be less than status.capacity")
    spec = msgspec.structs.replace(pvc.spec, resources=Requests({"storage": size}))
    stored: PersistentVolumeClaim = api.put(PVC, msgspec.structs.replace(pvc, spec=spec))
    return stored


def expand_volumes(api: Api, rng: random.Random) -> None:
    """Expand volumes to their requested size after a random delay."""
    for pvc in list(api.of(PVC).values()):
        if is_expanding(pvc) and pvc.metadata.deletion_timestamp is None and rng.random() < 0.4:
            capacity = {"storage": pvc.spec.resources.requests["storage"]}
            api.put(PVC, msgspec.structs.replace(pvc, status=msgspec.structs.replace(pvc.status, capacity=capacity)))


def too_small(api: Api, name: str, size: str, may_be_larger: Collection[str] = ()) -> str:
    """Describe the existing or future volumes that do not have this size, or return an empty string."""
    spec = msgspec.json.decode(api.get(STATEFUL_SET, name).spec)
    pvcs = [c for i in range(spec["replicas"]) if (c := api.get(PVC, f"data-{name}-{i}")) is not None]
    pvcs = [c for c in pvcs if c.metadata.uid not in may_be_larger or requested_bytes(c) <= to_bytes(size)]
    small = [c.metadata.name for c in pvcs if is_expanding(c) or requested_bytes(c) != to_bytes(size)]
    template = spec["volumeClaimTemplates"][0]
    if to_bytes(template["spec"]["resources"]["requests"]["storage"]) != to_bytes(size):
        small.append("the StatefulSet's next volume")
    return f"not of {size}: {small}" if small else ""

"""Volume expansion: validation by the API server, and resizing by the storage driver."""

from __future__ import annotations

import random
from collections.abc import Mapping
from typing import Any

import msgspec

from common.kube.errors import Conflict, Invalid, NotFound
from common.kube.objects import PersistentVolumeClaim, Requests
from common.kube.quantity import to_bytes
from common.kube.resource import PVC, STATEFUL_SET
from tests.support.simulation.api import Api


def requested_bytes(claim: PersistentVolumeClaim) -> int:
    """Return the requested size of a PVC in bytes."""
    return to_bytes(claim.spec.resources.requests["storage"])


def is_expanding(claim: PersistentVolumeClaim) -> bool:
    """Return whether a PVC requests more than its current capacity."""
    return requested_bytes(claim) > to_bytes(claim.status.capacity["storage"])


def patch(api: Api, name: str, changes: Mapping[str, Any]) -> PersistentVolumeClaim:
    """Apply the operator's merge patch to the requested size of a PVC."""
    claim: PersistentVolumeClaim | None = api.get(PVC, name)
    if claim is None:
        raise NotFound(404, "NotFound", f"{name} not found")
    if changes["metadata"]["uid"] != claim.metadata.uid:
        raise Conflict(409, "Conflict", f"the UID of {name} is {claim.metadata.uid}")
    size = changes["spec"]["resources"]["requests"]["storage"]
    if to_bytes(size) < to_bytes(claim.status.capacity["storage"]):
        raise Invalid(422, "Invalid", "field can not be less than status.capacity")
    spec = msgspec.structs.replace(claim.spec, resources=Requests({"storage": size}))
    made: PersistentVolumeClaim = api.put(PVC, msgspec.structs.replace(claim, spec=spec))
    return made


def expand_volumes(api: Api, rng: random.Random) -> None:
    """Expand volumes to their requested size after a random delay."""
    for claim in list(api.of(PVC).values()):
        if is_expanding(claim) and claim.metadata.deletion_timestamp is None and rng.random() < 0.4:
            capacity = {"storage": claim.spec.resources.requests["storage"]}
            api.put(
                PVC, msgspec.structs.replace(claim, status=msgspec.structs.replace(claim.status, capacity=capacity))
            )


def too_small(api: Api, name: str, size: str) -> str:
    """Describe the existing or future volumes that do not have this size, or return an empty string."""
    spec = msgspec.json.decode(api.get(STATEFUL_SET, name).spec)
    claims = [c for i in range(spec["replicas"]) if (c := api.get(PVC, f"data-{name}-{i}")) is not None]
    small = [c.metadata.name for c in claims if is_expanding(c) or requested_bytes(c) != to_bytes(size)]
    made = spec["volumeClaimTemplates"][0]
    if to_bytes(made["spec"]["resources"]["requests"]["storage"]) != to_bytes(size):
        small.append("the StatefulSet's next volume")
    return f"not of {size}: {small}" if small else ""

"""Volumes that grow: what the API server takes, and what the driver then does."""

from __future__ import annotations

import random
from collections.abc import Mapping
from typing import Any

import msgspec

from common.kube.errors import Conflict, Invalid, NotFound
from common.kube.objects import Claim, Requests
from common.kube.resource import CLAIM, STATEFUL_SET
from common.workload.quantity import to_bytes
from tests.support.simulation.api import Api


def asked(claim: Claim) -> int:
    """Bytes that a claim asks for."""
    return to_bytes(claim.spec.resources.requests["storage"])


def grows(claim: Claim) -> bool:
    """It asked for more than its volume has yet."""
    return asked(claim) > to_bytes(claim.status.capacity["storage"])


def patch(api: Api, name: str, wish: Mapping[str, Any]) -> Claim:
    """A merge patch of what a claim asks for, as the operator sends it."""
    claim: Claim | None = api.get(CLAIM, name)
    if claim is None:
        raise NotFound(404, "NotFound", f"{name} is not there")
    if wish["metadata"]["uid"] != claim.metadata.uid:
        raise Conflict(409, "Conflict", f"the UID of {name} is {claim.metadata.uid}")
    size = wish["spec"]["resources"]["requests"]["storage"]
    if to_bytes(size) < to_bytes(claim.status.capacity["storage"]):
        raise Invalid(422, "Invalid", "field can not be less than status.capacity")
    spec = msgspec.structs.replace(claim.spec, resources=Requests({"storage": size}))
    made: Claim = api.put(CLAIM, msgspec.structs.replace(claim, spec=spec))
    return made


def tend(api: Api, rng: random.Random) -> None:
    """The driver gives volumes what was asked for, sooner or later."""
    for claim in list(api.of(CLAIM).values()):
        if grows(claim) and claim.metadata.deletion_timestamp is None and rng.random() < 0.4:
            capacity = {"storage": claim.spec.resources.requests["storage"]}
            api.put(
                CLAIM, msgspec.structs.replace(claim, status=msgspec.structs.replace(claim.status, capacity=capacity))
            )


def too_small(api: Api, name: str, size: str) -> str:
    """Which volumes are not of this size, or would not be if they were made now; empty where all are."""
    spec = msgspec.json.decode(api.get(STATEFUL_SET, name).spec)
    claims = [c for i in range(spec["replicas"]) if (c := api.get(CLAIM, f"data-{name}-{i}")) is not None]
    small = [c.metadata.name for c in claims if grows(c) or asked(c) != to_bytes(size)]
    made = spec["volumeClaimTemplates"][0]
    if to_bytes(made["spec"]["resources"]["requests"]["storage"]) != to_bytes(size):
        small.append("the StatefulSet's next volume")
    return f"not of {size}: {small}" if small else ""

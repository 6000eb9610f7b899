"""The objects that hold a cluster's state, listed in an annotation so that the list survives export and import. Pure.

A backup tool may re-create the resource before its Secrets, and it skips objects that exist. Without the list, the
operator would generate new credentials and empty volumes in their place.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

import msgspec

from common.control.plan import Condition, Plan, Reason
from common.keys import core_keys
from common.kube.objects import Object
from common.kube.resource import CONFIG_MAP, PVC, SECRET, Resource
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload.manifests import decode_or_none

if TYPE_CHECKING:
    from common.control.operator import World

INVENTORY_ANNOTATION = core_keys.INVENTORY
IMPORT_TIMEOUT_SECONDS = 120
POLL_SECONDS = 2.0
_RESOURCES = {resource.kind: resource for resource in (PVC, CONFIG_MAP, SECRET)}


class Inventory(msgspec.Struct, frozen=True):
    """The value of the annotation."""

    name: str
    uid: str
    objects: dict[str, list[str]]
    """Names by kind."""


def encode(resource: CustomResource, state: Iterable[tuple[Resource, Object]]) -> str:
    """Return the annotation value for these objects, or "" if there are none."""
    objects: dict[str, list[str]] = {}
    for kind, name in sorted((of.kind, found.metadata.name) for of, found in state):
        objects.setdefault(kind, []).append(name)
    meta = resource.metadata
    return msgspec.json.encode(Inventory(meta.name, meta.uid, objects)).decode() if objects else ""


def recorded_inventory(annotations: Mapping[str, str]) -> Inventory | None:
    """Return the inventory in a resource's annotations, or None if it is missing or invalid."""
    return decode_or_none(annotations[INVENTORY_ANNOTATION], Inventory) if INVENTORY_ANNOTATION in annotations else None


def recorded_pvcs(annotations: Mapping[str, str]) -> set[str] | None:
    """Return the names of the PVCs in the inventory, or None if there is no inventory."""
    inventory = recorded_inventory(annotations)
    return None if inventory is None else set(inventory.objects.get(PVC.kind, ()))


def record_pvcs(annotations: Mapping[str, str], names: Iterable[str]) -> Plan | None:
    """Add PVCs to an existing inventory, which otherwise changes only while the cluster is available."""
    inventory = recorded_inventory(annotations)
    if inventory is None:
        return None
    known = set(inventory.objects.get(PVC.kind, ()))
    if (complete := known.union(names)) == known:
        return None
    inventory = msgspec.structs.replace(inventory, objects={**inventory.objects, PVC.kind: sorted(complete)})
    return Plan(annotations={INVENTORY_ANNOTATION: msgspec.json.encode(inventory).decode()})


def _exported(resource: CustomResource) -> Inventory | None:
    meta = resource.metadata
    inventory = recorded_inventory(meta.annotations)
    return inventory if inventory is not None and inventory.uid != meta.uid and inventory.name == meta.name else None


def was_imported(resource: CustomResource) -> bool:
    """Whether the resource is a copy of an exported one, and has not been available since."""
    return _exported(resource) is not None


def missing(resource: CustomResource, world: World) -> list[str]:
    """Return the objects, as kind/name, that an imported resource had before its export and that are still missing."""
    meta = resource.metadata
    inventory = _exported(resource)
    if inventory is None:
        return []
    return [
        f"{kind}/{name}"
        for kind, names in inventory.objects.items()
        if kind in _RESOURCES and _RESOURCES[kind] in world.stores
        for name in names
        if world.store(_RESOURCES[kind]).get(meta.namespace, name) is None
    ]


def await_import(resource: CustomResource, world: World) -> Plan | None:
    """Create nothing while the rest of an import may still arrive.

    The timeout only ends the wait, since the objects may never come. It is no evidence that data is lost.
    """
    if world.now >= epoch(resource.metadata.creation_timestamp) + IMPORT_TIMEOUT_SECONDS:
        return None
    absent = missing(resource, world)
    if not absent:
        return None
    reason = Reason(
        "AwaitingImport",
        f"This resource was imported. Waiting up to {IMPORT_TIMEOUT_SECONDS} s for {', '.join(absent[:10])}. "
        f"Remove the annotation {INVENTORY_ANNOTATION} to continue without them.",
    )
    conditions = (
        Condition("Available", "Unknown", reason.code, reason.message),
        Condition("Progressing", "True", reason.code, reason.message),
    )
    return Plan(conditions=conditions, reasons=(reason,), requeue_after=POLL_SECONDS, provisional=True)

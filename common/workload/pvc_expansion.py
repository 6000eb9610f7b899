"""Checks whether a StorageClass allows volume expansion, and expands PVCs. Each operator decides when.

Source: Kubernetes, "Expanding Persistent Volumes Claims".
"""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from common.kube.client import Client
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Object, PersistentVolumeClaim
from common.kube.resource import PVC, STORAGE_CLASS
from common.kube.store import Store
from common.workload.pvc import ObservedPVC

NO_PROVISIONER = "kubernetes.io/no-provisioner"


class StorageClass(Object, rename="camel", kw_only=True):
    """The part of a StorageClass that the operators read."""

    allow_volume_expansion: bool = False
    provisioner: str = ""


async def allows_expansion(storage_class: str, lookup: Lookup | None) -> bool | None:
    """Whether a StorageClass allows expansion. None if that is unknown, in which case the API server decides."""
    if lookup is None or not storage_class:
        return None
    try:
        found = await lookup.get(STORAGE_CLASS, None, storage_class, StorageClass)
    except LookupForbidden:
        return None
    return found is not None and found.allow_volume_expansion


async def can_expand_to(desired: int | None, pvcs: Iterable[ObservedPVC], lookup: Lookup | None) -> bool | None:
    """Whether the StorageClass of the first PVC below `desired` bytes allows expansion; None if there is none."""
    small = next((pvc for pvc in pvcs if desired is not None and pvc.requested < desired), None)
    return None if small is None else await allows_expansion(small.storage_class, lookup)


async def expand_pvc(
    client: Client, store: Store[PersistentVolumeClaim], namespace: str, pvc: str, uid: str, size: str
) -> None:
    """Raise the storage request of the PVC with this UID. This cannot be undone.

    The response is cached, or a reconcile before the watch event would pick another PVC to expand first.
    """
    patch = {"metadata": {"uid": uid}, "spec": {"resources": {"requests": {"storage": size}}}}
    store.put(msgspec.json.decode(await client.merge_patch(PVC, namespace, pvc, patch), type=PersistentVolumeClaim))

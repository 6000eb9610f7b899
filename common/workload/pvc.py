"""Volume claims: how large they are, and how large their volumes."""

from __future__ import annotations

from msgspec import Struct

from common.kube.objects import PersistentVolumeClaim
from common.kube.quantity import to_bytes


class ObservedPVC(Struct, frozen=True, kw_only=True):
    """What matters of a claim."""

    name: str
    uid: str
    resource_version: str = ""
    terminating: bool = False
    waits: bool = False
    """It has no volume, never had one, and is to have an empty one: nothing can have been written."""
    requested: int = 0
    """Bytes."""
    capacity: int = 0
    """Bytes that its volume has; 0 while it has none."""
    storage_class: str = ""
    complaint: str = ""
    """What is said of its growing."""

    @property
    def growing(self) -> bool:
        """It has asked for more than its volume has yet."""
        return 0 < self.capacity < self.requested and not self.terminating

    @property
    def least(self) -> int:
        """Bytes below which its volume would have to shrink: one that never got what it asked for has less."""
        return self.capacity if self.growing else self.requested

    def is_expanding_within(self, desired: int) -> bool:
        """It has asked for no more than that, and has yet to get it.

        Who asked for more than anybody gives, and then corrected it, has a claim that may ask for that for ever: most
        API servers let none take it back. The others must not wait for it.
        """
        return self.growing and self.requested <= desired

    def may_grow(self, desired: int) -> bool:
        """Only a claim that has its volume can ask for more."""
        return self.requested < desired and self.capacity > 0 and not self.terminating


def observe_pvc(pvc: PersistentVolumeClaim) -> ObservedPVC:
    """From the object. The name of its volume stays in a claim whatever becomes of that."""
    empty = not (pvc.spec.volume_name or pvc.spec.data_source or pvc.spec.data_source_ref)
    return ObservedPVC(
        name=pvc.metadata.name,
        uid=pvc.metadata.uid,
        resource_version=pvc.metadata.resource_version,
        waits=empty and not pvc.status.capacity and pvc.status.phase in ("", "Pending"),
        terminating=pvc.metadata.deletion_timestamp is not None,
        requested=to_bytes(pvc.spec.resources.requests.get("storage", "0")),
        capacity=to_bytes(pvc.status.capacity.get("storage", "0")),
        storage_class=pvc.spec.storage_class_name or "",
        complaint="; ".join(f"{c.type} {c.message}".strip() for c in pvc.status.conditions if c.status == "True"),
    )

"""The observed state of a PVC: its requested size, its capacity and any expansion in progress."""

from __future__ import annotations

from msgspec import Struct

from common.keys import core_keys
from common.kube.objects import PersistentVolumeClaim
from common.kube.quantity import to_bytes

_PROVISIONER_ANNOTATIONS = frozenset(
    {"volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner"}
)


class ObservedPVC(Struct, frozen=True, kw_only=True):
    """The parts of a PVC that rules use."""

    name: str
    uid: str
    resource_version: str = ""
    terminating: bool = False
    waits: bool = False
    """It has never been bound and has no data source, so it cannot contain data."""
    requested: int = 0
    """In bytes."""
    capacity: int = 0
    """In bytes; 0 while it is unbound."""
    storage_class: str = ""
    complaint: str = ""
    """The types and messages of its conditions that are True, which report on an expansion."""
    conditions: frozenset[str] = frozenset()
    """The types of those conditions."""
    pending_move: str = ""
    """Its record of a move to a smaller volume, as JSON."""
    provisioned: bool = False
    """Whether a provisioner was asked for its volume, so that its StorageClass is not one of static volumes."""
    attributes_class: str = ""
    """The VolumeAttributesClass that it requests."""
    current_attributes_class: str = ""
    """The one that its volume has."""
    modification_status: str = ""
    """Pending, InProgress or Infeasible while its volume is being changed to the requested one."""

    @property
    def expansion_failed(self) -> bool:
        """Whether the storage driver reports that it cannot expand the volume."""
        return not self.conditions.isdisjoint({"ControllerResizeError", "NodeResizeError"})

    @property
    def growing(self) -> bool:
        """Whether it requests more than its volume's current capacity."""
        return 0 < self.capacity < self.requested and not self.terminating

    @property
    def least(self) -> int:
        """The smallest size in bytes that does not shrink the volume: its capacity while an expansion is pending."""
        return self.capacity if self.growing else self.requested

    def is_expanding_within(self, desired: int) -> bool:
        """Whether it is expanding to at most `desired` bytes.

        Most API servers do not allow lowering a request, so a PVC may keep an unsatisfiable one after the spec has been
        corrected. The other PVCs must not wait for it.
        """
        return self.growing and self.requested <= desired

    def may_grow(self, desired: int) -> bool:
        """Whether it requests less than `desired` bytes and can be expanded, which requires it to be bound."""
        return self.requested < desired and self.capacity > 0 and not self.terminating


def observe_pvc(pvc: PersistentVolumeClaim) -> ObservedPVC:
    """Summarize a PVC. Its volumeName stays set even if the volume is lost, so it shows that the PVC was once bound."""
    empty = not (pvc.spec.volume_name or pvc.spec.data_source or pvc.spec.data_source_ref)
    attributes_class = pvc.spec.volume_attributes_class_name or ""
    change = pvc.status.modify_volume_status or {}
    is_requested_change = change.get("targetVolumeAttributesClassName") == attributes_class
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
        conditions=frozenset(c.type for c in pvc.status.conditions if c.status == "True"),
        pending_move=pvc.metadata.annotations.get(core_keys.PENDING_MOVE, ""),
        provisioned=not _PROVISIONER_ANNOTATIONS.isdisjoint(pvc.metadata.annotations),
        attributes_class=attributes_class,
        current_attributes_class=pvc.status.current_volume_attributes_class_name or "",
        modification_status=str(change.get("status", "")) if is_requested_change else "",
    )

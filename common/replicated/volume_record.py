"""The record of the PVCs that an edit replaces. It is in the state, so it outlives the resource. Pure."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.control.spec.accepted_spec import spec_before_edit
from common.features.volumes.moves import planned_move
from common.features.volumes.observation import StorageClasses
from common.kube.quantity import to_bytes
from common.replicated import objects
from common.replicated.observation import ClusterObservation, Member, RecordState
from common.workload.group import Group, group_members
from common.workload.manifests import decode_or
from common.workload.move_record import Move
from common.workload.pod import ObservedPod
from common.workload.pvc import ObservedPVC

KEY = "TRIAD_VOLUMES"


class Replacement(Struct, frozen=True):
    """The member that is being rebuilt, and the UID of its old PVC."""

    member: str
    pvc: str


class VolumeRecord(Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True):
    """What remains to be done after an edit of `spec.storage`."""

    move: Move | None = None
    unbound: tuple[str, ...] = ()
    """The UIDs of the PVCs that an earlier spec has left without a volume."""
    extra_member: bool = False
    replacement: Replacement | None = None

    def encode(self) -> str:
        """Return the value to store."""
        return "" if self == VolumeRecord() else msgspec.json.encode(self).decode()


def recorded(observed: ClusterObservation) -> VolumeRecord:
    """Return the stored record. An invalid one replaces nothing."""
    return decode_or(observed.state.get(KEY) or "{}", VolumeRecord())


def store(observed: ClusterObservation, changed: VolumeRecord) -> RecordState:
    """Return the call that stores a record."""
    return RecordState({KEY: changed.encode()}, observed.state_version)


def groups(observed: ClusterObservation) -> Sequence[Group]:
    """Declare the workload to the shared features."""
    return (member_group(observed),)


def member_group(observed: ClusterObservation) -> Group:
    """Return the group of all members."""
    count = desired_size(observed)
    pods = (
        ObservedPod(ordinal=ordinal, name=member.name, uid=member.pod.uid, started=member.ready)
        for ordinal, member in enumerate(observed.members)
        if member.pod is not None
    )
    pvcs = {member.name: member.pvc for member in observed.members}
    template = objects.template_volume(observed)
    return Group(
        name=observed.key.name,
        count=count,
        members=group_members(observed.key.name, range(max(count, len(pvcs))), pods, pvcs.get),
        volume=objects.desired_volume(observed),
        max_size=to_bytes(observed.spec.storage.max_size or 0),
        template=template,
        movable=True,
        previous=objects.last_volume(observed) if any(member.pvc for member in observed.members) else template,
        recorded_move=recorded(observed).move,
        edited=spec_before_edit(observed.resource) is not None,
    )


def storage_classes(observed: ClusterObservation) -> StorageClasses:
    """Return what is known about the StorageClasses."""
    return StorageClasses(fixed=observed.fixed_classes, missing=observed.missing_classes)


def planned(observed: ClusterObservation) -> VolumeRecord:
    """Return the record with the PVCs that are to be replaced for the current spec."""
    before = recorded(observed)
    template = objects.template_volume(observed)
    desired = objects.desired_volume(observed)
    pvcs = [member.pvc for member in observed.members if member.pvc is not None]
    stranded = {pvc.uid for pvc in pvcs if template != desired and _predates_spec(observed, pvc)}
    unbound = tuple(pvc.uid for pvc in pvcs if pvc.waits and pvc.uid in stranded.union(before.unbound))
    return replace(before, move=planned_move(member_group(observed)), unbound=unbound)


def _predates_spec(observed: ClusterObservation, pvc: ObservedPVC) -> bool:
    """Without a StatefulSet, an unbound PVC may be one that a user has prepared for an existing volume."""
    desired = objects.desired_volume(observed)
    if observed.workload is None:
        return pvc.storage_class != desired.storage_class and pvc.storage_class in observed.missing_classes
    return (pvc.storage_class, pvc.requested) != (desired.storage_class, desired.size)


def desired_size(observed: ClusterObservation) -> int:
    """Return the number of members that the cluster should have now."""
    return observed.spec.size + 1 if recorded(observed).extra_member else observed.spec.size


def members_to_move(observed: ClusterObservation) -> list[Member]:
    """Return the members whose data moves to a new volume, highest ordinal first. Those beyond the size are removed."""
    move = planned(observed).move
    kept = observed.members[: desired_size(observed)]
    return [m for m in reversed(kept) if move and m.pvc and move.replaces(m.pvc) and not m.pvc.waits]


def rebuilding_member(observed: ClusterObservation) -> Member | None:
    """Return the member whose PVC a move has deleted, until it is healthy on a new one."""
    replacement = recorded(observed).replacement
    kept = observed.members[: desired_size(observed)]
    member = next((m for m in kept if replacement and m.name == replacement.member), None)
    if member is None or replacement is None:
        return None
    if member.pvc is not None and member.pvc.uid == replacement.pvc:
        return member if member.losing_volume else None
    return member if member.problem or member.pvc is None else None


def is_given_up(observed: ClusterObservation, member: Member) -> bool:
    """Whether a member still has the PVC that a move has deleted."""
    if member.pvc is None or not member.losing_volume:
        return False
    return recorded(observed).replacement == Replacement(member.name, member.pvc.uid)

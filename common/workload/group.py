"""The workload model: groups of members, each with a StatefulSet, pods and PVCs. Pure.

Each application declares its groups with one pure function, `groups(observed) -> Sequence[Group]`. The shared features
learn about its workload only through that function. etcd has one group, Elasticsearch one for each node group, and
Prometheus one for each shard.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from msgspec import Struct

from common.workload.move_record import Move
from common.workload.pod import ObservedPod
from common.workload.pvc import ObservedPVC
from common.workload.volume_spec import VolumeSpec


class GroupMember(Struct, frozen=True, kw_only=True):
    """One ordinal of a StatefulSet."""

    ordinal: int
    name: str
    """The name of its pod, whether or not that exists."""
    pod: ObservedPod | None = None
    pvc: ObservedPVC | None = None


def group_members(
    stateful_set: str, ordinals: Iterable[int], pods: Iterable[ObservedPod], pvc_of: Callable[[str], ObservedPVC | None]
) -> tuple[GroupMember, ...]:
    """Return the members with these ordinals. `pvc_of` finds a PVC by the name of its pod."""
    by_name = {pod.name: pod for pod in pods}
    names = {n: f"{stateful_set}-{n}" for n in sorted(ordinals)}
    return tuple(
        GroupMember(ordinal=n, name=name, pod=by_name.get(name), pvc=pvc_of(name)) for n, name in names.items()
    )


class VolumeFields(Struct, frozen=True, kw_only=True):
    """Where the user sets the volumes of a group, for messages."""

    size: str = "spec.storage.size"
    storage_class: str = "spec.storage.storageClassName"
    max_size: str = "spec.storage.maxSize"


class Group(Struct, frozen=True, kw_only=True):
    """The members of one StatefulSet, which need not exist yet, and what the spec asks for."""

    name: str
    """The name of the StatefulSet."""
    count: int
    """The desired number of members."""
    members: tuple[GroupMember, ...] = ()
    """By ordinal: the desired members, and then any surplus ones whose pod or PVC the application still manages."""
    volume: VolumeSpec | None = None
    """The desired volume; None if the members have no PVCs, or if the size in the spec is not valid."""
    max_size: int = 0
    """The bytes up to which a nearly full volume grows; 0 if it does not."""
    needs_majority: bool = False
    """Whether all writes stop while half of the members stall, as a storage driver can make them do."""
    fields: VolumeFields = VolumeFields()
    template: VolumeSpec | None = None
    """What the PVC template was created for, before any admission policy; None while there is no StatefulSet."""
    movable: bool = False
    """Whether the application can move the data to other volumes."""
    may_shrink: bool = True
    """Whether a smaller size is accepted. That takes a move, and the knowledge that a new edit asks for it."""
    previous: VolumeSpec | None = None
    """A move starts if `volume` has another class than this, or is smaller. None if no edit may start one now."""
    recorded_move: Move | None = None
    edited: bool = False
    """Whether the spec is an edit that can still be rejected."""

    @property
    def pvcs(self) -> list[ObservedPVC]:
        """The PVCs of all members."""
        return [member.pvc for member in self.members if member.pvc is not None]

    @property
    def active_pvcs(self) -> list[ObservedPVC]:
        """The PVCs of the members that are desired or still have a pod."""
        return [m.pvc for m in self.members if m.pvc is not None and (m.ordinal < self.count or m.pod)]

    @property
    def lacks_volumes(self) -> bool:
        """Whether a desired member has no bound PVC."""
        return any(m.pvc is None or not m.pvc.capacity for m in self.members if m.ordinal < self.count)

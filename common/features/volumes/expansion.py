"""Expands PVCs to the size in the spec, and nearly full ones up to the maximum size. Pure.

An expansion waits for no window and no other operation, because a full disk may be what keeps a cluster down.
Source: Kubernetes, "Expanding Persistent Volumes Claims".
"""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.control.admission import Operation, OperationType
from common.control.objects.storage import GrowClaim
from common.control.plan import Plan, Reason, Step
from common.features.volumes.moves import planned_move
from common.features.volumes.observation import Usage, Volumes
from common.kube.quantity import MEBIBYTE, format_bytes
from common.text import format_names
from common.workload.group import Group
from common.workload.pvc import ObservedPVC

GROWING_VOLUMES = "GrowingVolumes"
VOLUMES_CANNOT_GROW = "VolumesCannotGrow"
VOLUMES_DO_NOT_GROW = "VolumesDoNotGrow"
GROWTH_FACTOR = 1.5  # some clouds allow only a few expansions of a volume per day
CRITICAL_USAGE = 0.9  # of the capacity
POLL_SECONDS = 15.0  # a finished expansion triggers a reconcile immediately


class Volume(Struct, frozen=True, kw_only=True):
    """A PVC, with all that decides its size."""

    pvc: ObservedPVC
    group: Group
    usage: Usage
    size: int
    """The bytes that the spec asks for; 0 if a move replaces it. Expanding that would cost money and block a revert."""
    expandable: bool
    """False if its StorageClass is known not to allow expansion."""
    max_size: int
    """The bytes up to which it grows when it is nearly full: that of its group, within the limit of the class."""

    @property
    def is_undersized(self) -> bool:
        """Whether it can be expanded to the size in the spec now."""
        return self.expandable and self.pvc.may_grow(self.size)

    @property
    def is_expanding(self) -> bool:
        """Whether an expansion is pending that the spec still allows."""
        return self.pvc.is_expanding_within(max(self.size, self.group.max_size))

    @property
    def growth_size(self) -> int:
        """The size beyond that of the spec to expand it to; 0 if it need not or cannot grow now."""
        size = self.usage.required
        if self.usage.nearly_full:
            size = int(max(self.pvc.capacity, self.usage.used or 0) * GROWTH_FACTOR)
        size = min(size, self.max_size) // MEBIBYTE * MEBIBYTE
        is_idle = not self.pvc.growing and not self.is_undersized
        return size if self.expandable and is_idle and size > self.pvc.capacity and self.pvc.may_grow(size) else 0

    @property
    def takes_turns(self) -> bool:
        """Whether it leaves the majority of its group alone even if it is nearly full, because it still has room."""
        has_room = not self.usage.full and (self.usage.used or 0) < CRITICAL_USAGE * self.pvc.capacity
        return self.group.needs_majority and has_room

    @property
    def is_exhausted(self) -> bool:
        """Whether it is nearly full and should grow, but cannot."""
        can_grow = self.pvc.growing or self.is_undersized or self.growth_size
        return bool(self.group.max_size) and self.usage.nearly_full and not can_grow


def each_volume(volumes: Volumes) -> list[Volume]:
    """Return the volumes in use, by group and ordinal."""
    found = []
    for group in volumes.groups:
        if group.volume is None:
            continue
        move = planned_move(group)
        max_size = min(group.max_size, volumes.size_limit or group.max_size)
        for pvc in group.active_pvcs:
            usage = volumes.usage.get(pvc.name, Usage())
            expandable = pvc.storage_class not in volumes.classes.fixed
            # A move may wait for the member that a full volume keeps down.
            is_skipped = move is not None and move.replaces(pvc) and not (usage.full and expandable)
            size = 0 if is_skipped else group.volume.size
            found.append(Volume(pvc=pvc, group=group, usage=usage, size=size, expandable=expandable, max_size=max_size))
    return found


def expand(volumes: Volumes) -> Plan | None:
    """Return the expansions that are due, and the reason why the volumes do not have the size in the spec yet."""
    all_volumes = each_volume(volumes)
    expanding = [one.pvc for one in all_volumes if one.pvc.is_expanding_within(one.size)]
    due = [one for one in all_volumes if one.is_undersized and _is_urgent(one)]
    if not due and not expanding:
        due = _next_batch(all_volumes)
    steps = [expansion_step(one.pvc, one.size) for one in due]
    reason: Reason | None
    if steps:
        names = format_names([one.pvc.name for one in due])
        reason = Reason(GROWING_VOLUMES, f"Expanding PVC {names} to the size in the spec")
    else:
        reason = waiting_reason(expanding) if expanding else unsupported_expansion(volumes)
    steps += (_growth_step(one) for one in growing_now(all_volumes))
    if not steps and reason is None:
        return None
    return Plan(tuple(steps), reasons=(reason,) if reason else (), requeue_after=POLL_SECONDS)


def _is_urgent(volume: Volume) -> bool:
    """Such a volume waits for no other, whose expansion may be stuck or need a restart."""
    return volume.usage.full or (volume.usage.nearly_full and bool(volume.group.max_size) and not volume.takes_turns)


def _next_batch(all_volumes: Sequence[Volume]) -> list[Volume]:
    """Return one PVC of a group, and later as many as have the size already.

    A storage driver that fails then affects only one PVC, and one that stalls writes only a minority of the members.
    """
    undersized = [one for one in all_volumes if one.is_undersized]
    if not undersized:
        return []
    group = undersized[0].group
    in_group = [one for one in all_volumes if one.group is group]
    finished = sum(0 < one.size <= one.pvc.capacity for one in in_group)
    return [one for one in undersized if one.group is group][: min(max(finished, 1), _minority(in_group))]


def growing_now(all_volumes: Sequence[Volume]) -> list[Volume]:
    """Return the volumes to expand beyond the size in the spec now. Of those that take turns, the smallest is first."""
    due = [one for one in all_volumes if one.growth_size and not one.takes_turns]
    waiting = (one for one in all_volumes if one.growth_size and one.takes_turns)
    for volume in sorted(waiting, key=lambda one: one.pvc.capacity):
        in_group = [one for one in all_volumes if one.group is volume.group]
        busy = sum(one in due or one.is_undersized or one.is_expanding for one in in_group)
        if busy < _minority(in_group):
            due.append(volume)
    return due


def _minority(in_group: Sequence[Volume]) -> int:
    return max((len(in_group) - 1) // 2, 1)


def expansion_step(pvc: ObservedPVC, size: int) -> Step:
    """Return the step that requests `size` bytes for a PVC."""
    quantity = format_bytes(size)
    return Step(GrowClaim(pvc.name, pvc.uid, quantity), f"Expanding PVC {pvc.name} to {quantity}")


def _growth_step(volume: Volume) -> Step:
    name = volume.pvc.name
    quantity = format_bytes(volume.growth_size)
    cause = "it is nearly full" if volume.usage.nearly_full else "it replaces a volume that had grown"
    return Step(GrowClaim(name, volume.pvc.uid, quantity), f"Expanding PVC {name} to {quantity}: {cause}")


def waiting_reason(pvcs: Sequence[ObservedPVC]) -> Reason:
    """Return the reason while PVCs are being expanded, with their conditions."""
    code = VOLUMES_DO_NOT_GROW if any(pvc.expansion_failed for pvc in pvcs) else GROWING_VOLUMES
    details = "".join(f"; {pvc.name}: {pvc.complaint}" for pvc in pvcs if pvc.complaint)
    return Reason(code, f"Waiting for PVC {format_names([pvc.name for pvc in pvcs])} to expand{details}")


def unsupported_expansion(volumes: Volumes) -> Reason | None:
    """Return the reason for a size in the spec that the StorageClass of a PVC does not allow."""
    for volume in each_volume(volumes):
        if not volume.expandable and volume.pvc.may_grow(volume.size):
            field = volume.group.fields.size
            message = (
                f"{field}: StorageClass {volume.pvc.storage_class} does not allow PVC {volume.pvc.name} to be "
                "expanded. Set its allowVolumeExpansion if the driver supports it, or restore the previous size"
            )
            return Reason(VOLUMES_CANNOT_GROW, message, field)
    return None


def expansion_operation(volumes: Volumes, *, stopped: bool) -> Operation | None:
    """Return the expansion that is requested or under way. `stopped` says that hibernation has stopped the pods."""
    all_volumes = each_volume(volumes)
    active = [one for one in all_volumes if one.is_undersized or one.growth_size or one.is_expanding]
    pending = active or [one for one in all_volumes if 0 < one.pvc.requested < one.size]
    if not pending:
        return None
    obstacle = ""
    if not active:
        obstacle = _obstacle(pending[0])
    elif stopped:
        obstacle = "the cluster to resume"  # a file system grows only while a pod mounts it
    description = f"the expansion of PVC {format_names([one.pvc.name for one in pending])}"
    return Operation(OperationType.GROWTH, description, obstacle=obstacle, identity="volumes")


def _obstacle(volume: Volume) -> str:
    pvc = volume.pvc
    if pvc.terminating:
        return f"PVC {pvc.name}, which is being deleted"
    return f"PVC {pvc.name} to be bound" if volume.expandable else f"StorageClass {pvc.storage_class} to allow it"

"""Decides which PVCs are replaced after an edit of the StorageClass or a smaller size. Pure.

A PVC that merely differs from the spec is left alone: it may have been expanded manually, or got its class from a
webhook. Only an edit starts a move. Since the StatefulSet's PVC template is then recreated, a record lists the PVCs
that remain. The application gets the data of each member onto its new volume.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from common.control.outcome import proceed
from common.control.plan import Delete, Plan, Reason
from common.features.volumes.observation import StorageClasses
from common.json_types import JsonMapping
from common.keys import user_keys
from common.kube.objects import ObjectMeta
from common.kube.quantity import MEBIBYTE
from common.kube.resource import POD, PVC
from common.workload.group import Group, GroupMember
from common.workload.move_record import Move, awaits_move
from common.workload.pvc import ObservedPVC
from common.workload.volume_spec import VolumeSpec

MOVING_VOLUMES = "MovingVolumes"
DATA_DOES_NOT_FIT = "DataDoesNotFit"
STORAGE_CLASS_MISSING = "StorageClassMissing"
CLASS_POLL_SECONDS = 60.0
"""No watch reports a new StorageClass."""


def planned_move(group: Group) -> Move | None:
    """Return the move to record, or None if there is none.

    Once the result is recorded, recreate a StatefulSet whose template is not its target, and then replace the PVCs.
    """
    if not group.movable:
        return None
    if group.volume is None:
        return group.recorded_move
    if group.recorded_move is not None:
        return _continued_move(group.recorded_move, group.template, group.volume, group.pvcs)
    if group.previous is not None and needs_new_volumes(group.previous, group.volume):
        return _new_move(group.previous, group.volume, group.pvcs)
    return _resumed_move(group.template, group.volume, group.pvcs)


def planned_moves(groups: Iterable[Group]) -> dict[str, Move]:
    """Return the moves to record, by the name of the StatefulSet."""
    return {group.name: move for group in groups if (move := planned_move(group)) is not None}


def active_move(group: Group) -> Move | None:
    """Return the planned move once it may be carried out, which requires its record to be stored."""
    move = planned_move(group)
    if move is None or (recorded := group.recorded_move) is None:
        return None
    return move if move.target == recorded.target and set(move.pvcs) <= set(recorded.pvcs) else None


def awaits_template(group: Group) -> bool:
    """Whether the active move needs the StatefulSet to be recreated with another PVC template."""
    move = active_move(group)
    return move is not None and group.template not in (None, move.target)


def may_replace_pvcs(group: Group) -> bool:
    """Whether a move is active, and the StatefulSet creates the PVCs that it asks for."""
    move = active_move(group)
    return move is not None and group.template == move.target


def needs_new_volumes(previous: VolumeSpec, desired: VolumeSpec) -> bool:
    """Whether the desired volumes have another class or are smaller."""
    return desired.storage_class not in ("", previous.storage_class) or 0 < desired.size < previous.size


def _new_move(previous: VolumeSpec, desired: VolumeSpec, pvcs: Sequence[ObservedPVC]) -> Move:
    origin = VolumeSpec(next((pvc.storage_class for pvc in pvcs), previous.storage_class), previous.size)
    move = Move(origin=origin, target=desired, pvcs=())
    return replace(move, pvcs=tuple(pvc.uid for pvc in pvcs if _differs(pvc, move)))


def _continued_move(
    recorded: Move, template: VolumeSpec | None, desired: VolumeSpec, pvcs: Sequence[ObservedPVC]
) -> Move | None:
    move = replace(recorded, target=desired)
    if desired.size < recorded.target.size > recorded.origin.size:  # some PVCs may have that larger size already
        move = replace(move, origin=replace(move.origin, size=recorded.target.size))
    # A StatefulSet that has just been deleted may have created a PVC from the original template.
    edited = recorded.target != desired or (template or recorded.origin) != desired
    # The PVCs of an imported resource have other UIDs than its record lists.
    listed = (pvc for pvc in pvcs if edited or recorded.replaces(pvc) or awaits_move(pvc, desired))
    left = tuple(pvc.uid for pvc in listed if _differs(pvc, move))
    return replace(move, pvcs=left) if left or edited or template is None else None


def _resumed_move(template: VolumeSpec | None, desired: VolumeSpec, pvcs: Sequence[ObservedPVC]) -> Move | None:
    """Return the rest of a move to smaller volumes whose record was lost with the resource.

    It waits for the desired template, because a move with another one would take in every PVC that differs.
    """
    left = [pvc for pvc in pvcs if awaits_move(pvc, desired)]
    if not left or template != desired:
        return None
    origin = VolumeSpec(left[0].storage_class, max(pvc.least for pvc in left))
    return Move(origin=origin, target=desired, pvcs=tuple(pvc.uid for pvc in left))


def _differs(pvc: ObservedPVC, move: Move) -> bool:
    """A PVC that is smaller than both sizes comes from a reverted edit, and its class may not allow expansion."""
    origin = move.origin
    target = move.target
    too_large = target.size < origin.size and pvc.least > target.size
    too_small = pvc.requested < min(origin.size, target.size)
    return too_large or too_small or pvc.storage_class != (target.storage_class or origin.storage_class)


def replaced_pvcs(group: Group) -> list[ObservedPVC]:
    """Return the PVCs that the planned move has yet to replace."""
    move = planned_move(group)
    return [] if move is None else [pvc for pvc in group.pvcs if move.replaces(pvc)]


def moves_data(group: Group) -> bool:
    """Whether the planned move replaces a PVC that may hold data."""
    return any(not pvc.waits for pvc in replaced_pvcs(group))


def unmoved_pvcs(group: Group) -> list[ObservedPVC]:
    """Return the PVCs that have another class than the spec, although no move is going to replace them."""
    if group.volume is None or not group.volume.storage_class:
        return []
    others = [pvc for pvc in group.active_pvcs if pvc.storage_class not in ("", group.volume.storage_class)]
    replaced = replaced_pvcs(group)
    return [pvc for pvc in others if not pvc.terminating and pvc not in replaced]


def size_before_shrinking(group: Group) -> int:
    """Return the size of the PVC template if the spec asks for less than it and than every PVC; otherwise 0.

    A request that a volume never reached, such as a typo or an unsupported expansion, can be withdrawn.
    """
    if group.template is None or group.volume is None:
        return 0
    smallest = min([group.template.size, *(pvc.least for pvc in group.pvcs)])
    return group.template.size if 0 < group.volume.size < smallest else 0


def has_outdated_template(group: Group) -> bool:
    """Whether the PVC template lacks an edit that existing PVCs get in place. A move recreates the template itself."""
    template = group.template
    volume = group.volume
    if template is None or volume is None or planned_move(group) is not None or size_before_shrinking(group):
        return False
    differs = replace(template, storage_class=volume.storage_class) != volume and template.size > 0 and volume.size > 0
    return differs and all(pvc.requested >= volume.size for pvc in group.active_pvcs)


def replace_unbound_pvc(namespace: str, member: GroupMember) -> Plan | None:
    """Delete a member's PVC if it never got a volume and is unchanged, and then its Pending pod.

    The StatefulSet recreates both, but its controller does not watch PVCs. With the pod left in place, it would notice
    only when the scheduler next updates that pod, up to five minutes later.
    """
    pvc = member.pvc
    if pvc is None or not pvc.waits or pvc.terminating:
        return None
    deletions = [Delete(PVC.api_version, PVC.kind, namespace, pvc.name, pvc.uid, pvc.resource_version)]
    if member.pod is not None and not member.pod.started:
        deletions.append(Delete(POD.api_version, POD.kind, namespace, member.name, member.pod.uid))
    return proceed(MOVING_VOLUMES, f"Replacing PVC {pvc.name}, which never got a volume", *deletions)


def move_problem(group: Group, classes: StorageClasses, needed: int = 0) -> Reason | None:
    """Return why the planned move cannot go on. `needed` is the size in bytes that the data of a member needs."""
    if group.volume is None or not moves_data(group):
        return None
    if (missing := missing_class(group, classes)) is not None:
        return missing
    if needed <= group.volume.size:
        return None
    message = (
        f"Not moving to volumes of {group.volume}: the data needs {-(-needed // MEBIBYTE)}Mi. Raise "
        f"{group.fields.size}, delete data, or revert the edit"
    )
    return Reason(DATA_DOES_NOT_FIT, message, group.fields.size)


def missing_class(group: Group, classes: StorageClasses) -> Reason | None:
    """Return the reason for a desired StorageClass that does not exist."""
    if group.volume is None or group.volume.storage_class not in classes.missing:
        return None
    field = group.fields.storage_class
    message = (
        f"{field}: StorageClass {group.volume.storage_class} does not exist. Create it, or correct the field. If it "
        f'names static PersistentVolumes, set the annotation {user_keys.STATIC_VOLUME_MOVES} to "true"'
    )
    return Reason(STORAGE_CLASS_MISSING, message, field)


def allows_static_moves(resource: ObjectMeta) -> bool:
    """Whether the user has said that PersistentVolumes exist for a move."""
    return resource.annotations.get(user_keys.STATIC_VOLUME_MOVES) == "true"


def named_volume_problem(pvc_spec: JsonMapping, field: str) -> Reason | None:
    """Return why no move can use the PVC spec at `field`. The first PVC that a move creates would take the volume."""
    if not pvc_spec.get("volumeName"):
        return None
    return Reason(
        "InvalidSpec",
        f"{field}.volumeName: the data cannot move to a single named volume, because a move creates several PVCs. "
        "Remove the field, or restore the previous class and size",
        f"{field}.volumeName",
    )

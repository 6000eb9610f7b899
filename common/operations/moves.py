"""Decides which PVCs are replaced after an edit of the StorageClass or a smaller size. Pure.

A PVC that merely differs from the spec is left alone: it may have been expanded manually, or got its class from a
webhook. A move starts only when the spec differs from the StatefulSet's PVC template. Since the template is then
recreated, an annotation of the resource lists the PVCs that remain.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from common.control.plan import Reason
from common.kube.json_types import JsonMapping
from common.workload.move_record import Move, VolumeSpec, awaits_move
from common.workload.pvc import ObservedPVC

MOVING_VOLUMES = "MovingVolumes"
DATA_DOES_NOT_FIT = "DataDoesNotFit"
_MEBIBYTE = 1 << 20


def next_move(
    recorded: Move | None, template: VolumeSpec | None, desired: VolumeSpec, pvcs: Iterable[ObservedPVC]
) -> Move | None:
    """Return the move to record, or None if there is none.

    `template` is what the StatefulSet was created for, before any webhook; None while there is none. Once the result
    equals `recorded`, recreate a StatefulSet whose template is not `desired`, and then replace the PVCs.
    """
    pvcs = list(pvcs)
    if recorded is None:
        if template is None or not needs_new_volumes(template, desired):
            return resumed_move(template, desired, pvcs)
        origin = VolumeSpec(next((pvc.storage_class for pvc in pvcs), template.storage_class), template.size)
        move = Move(origin=origin, target=desired, pvcs=())
        return replace(move, pvcs=tuple(pvc.uid for pvc in pvcs if _differs(pvc, move)))
    move = replace(recorded, target=desired)
    if desired.size < recorded.target.size > recorded.origin.size:  # some PVCs may have that larger size already
        move = replace(move, origin=replace(move.origin, size=recorded.target.size))
    # A StatefulSet that has just been deleted may have created a PVC from the original template.
    edited = recorded.target != desired or (template or recorded.origin) != desired
    # The PVCs of an imported resource have other UIDs than its record lists.
    listed = (pvc for pvc in pvcs if edited or recorded.replaces(pvc) or awaits_move(pvc, desired))
    left = tuple(pvc.uid for pvc in listed if _differs(pvc, move))
    return replace(move, pvcs=left) if left or edited or template is None else None


def resumed_move(template: VolumeSpec | None, desired: VolumeSpec, pvcs: Iterable[ObservedPVC]) -> Move | None:
    """Return the rest of a move to smaller volumes whose record was lost with the resource.

    It waits for the desired template, because a move with another one would take in every PVC that differs.
    """
    left = [pvc for pvc in pvcs if awaits_move(pvc, desired)]
    if not left or template != desired:
        return None
    origin = VolumeSpec(left[0].storage_class, max(pvc.least for pvc in left))
    return Move(origin=origin, target=desired, pvcs=tuple(pvc.uid for pvc in left))


def needs_new_volumes(template: VolumeSpec, desired: VolumeSpec) -> bool:
    """Whether the desired volumes have another class or are smaller."""
    return desired.storage_class not in ("", template.storage_class) or 0 < desired.size < template.size


def _differs(pvc: ObservedPVC, move: Move) -> bool:
    """A PVC that is smaller than both sizes comes from a reverted edit, and its class may not allow expansion."""
    origin = move.origin
    target = move.target
    too_large = target.size < origin.size and pvc.least > target.size
    too_small = pvc.requested < min(origin.size, target.size)
    return too_large or too_small or pvc.storage_class != (target.storage_class or origin.storage_class)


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


def fit_problem(needed: int, target: VolumeSpec, size_field: str) -> Reason | None:
    """Return why a move cannot go on, if the data of a member needs more than the new size."""
    if needed <= target.size:
        return None
    return Reason(
        DATA_DOES_NOT_FIT,
        f"Not moving to volumes of {target}: the data needs {-(-needed // _MEBIBYTE)}Mi. Raise {size_field}, delete "
        "data, or revert the edit",
        size_field,
    )

"""Decides which PVCs are replaced after an edit of the StorageClass or a smaller size. Pure.

A PVC that merely differs from the spec is left alone: it may have been expanded manually, or got its class from a
webhook. A move starts only when the spec differs from the StatefulSet's PVC template. Since the template is then
recreated, an annotation of the resource lists the PVCs that remain.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.control.plan import Reason
from common.keys import core_keys
from common.kube.json_types import JsonMapping
from common.kube.quantity import to_bytes
from common.workload.manifests import decode_or
from common.workload.pvc import ObservedPVC

ANNOTATION = core_keys.VOLUME_MOVES
MOVING_VOLUMES = "MovingVolumes"
DATA_DOES_NOT_FIT = "DataDoesNotFit"
_MEBIBYTE = 1 << 20


class VolumeSpec(Struct, frozen=True, rename="camel"):
    """What a move can change."""

    storage_class: str
    """Empty for the default class."""
    size: int
    """In bytes."""

    @classmethod
    def of(cls, pvc_spec: JsonMapping) -> VolumeSpec:
        """Read the spec of a PVC or of a template. Raises QuantityError."""
        size = ((pvc_spec.get("resources") or {}).get("requests") or {}).get("storage")
        return cls(pvc_spec.get("storageClassName") or "", to_bytes(size or 0))

    def __str__(self) -> str:
        return f"{self.size // _MEBIBYTE}Mi" + (f" of StorageClass {self.storage_class}" if self.storage_class else "")


class Move(Struct, frozen=True, kw_only=True):
    """The move of the volumes of one StatefulSet."""

    origin: VolumeSpec
    """The class before the first edit, so that a revert to the default can be recognized, and the largest size."""
    target: VolumeSpec
    pvcs: tuple[str, ...]
    """The UIDs of the PVCs that are still to be replaced. A replacement is never added, so a move always ends."""

    def replaces(self, pvc: ObservedPVC) -> bool:
        """Whether this PVC is to be replaced. It should not be expanded."""
        return pvc.uid in self.pvcs


def recorded_moves(annotations: Mapping[str, str]) -> dict[str, Move]:
    """Return the recorded moves by StatefulSet name. An invalid record moves nothing."""
    return decode_or(annotations[ANNOTATION], _Record()).moves if ANNOTATION in annotations else {}


def moves_annotation(moves: Mapping[str, Move]) -> dict[str, str | None]:
    """Return the entry of `Plan.annotations` that records these moves, or removes the record."""
    return {ANNOTATION: msgspec.json.encode(_Record(dict(moves)), order="sorted").decode() if moves else None}


class _Record(Struct):
    moves: dict[str, Move] = {}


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
            return None
        origin = VolumeSpec(next((pvc.storage_class for pvc in pvcs), template.storage_class), template.size)
        move = Move(origin=origin, target=desired, pvcs=())
        return replace(move, pvcs=tuple(pvc.uid for pvc in pvcs if _differs(pvc, move)))
    move = replace(recorded, target=desired)
    if desired.size < recorded.target.size > recorded.origin.size:  # some PVCs may have that larger size already
        move = replace(move, origin=replace(move.origin, size=recorded.target.size))
    # A StatefulSet that has just been deleted may have created a PVC from the original template.
    edited = recorded.target != desired or (template or recorded.origin) != desired
    left = tuple(pvc.uid for pvc in pvcs if (edited or recorded.replaces(pvc)) and _differs(pvc, move))
    return replace(move, pvcs=left) if left or edited or template is None else None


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

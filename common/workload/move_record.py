"""The records of a volume move: one on the resource, and one on each PVC that is to get smaller. Pure.

A PVC that is larger than the spec may also have been expanded. After the resource is recreated or imported, only the
PVC's own record shows that an edit asked to replace it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

import msgspec
from msgspec import Struct

from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.workload.manifests import decode_or, decode_or_none
from common.workload.pvc import ObservedPVC
from common.workload.volume_spec import VolumeSpec

ANNOTATION = core_keys.VOLUME_MOVES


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


class _PendingMove(Struct, frozen=True, rename="camel"):
    resource_uid: str
    target: VolumeSpec


def awaits_move(pvc: ObservedPVC, desired: VolumeSpec) -> bool:
    """Whether a PVC records a move to exactly the desired volume, and is still too large."""
    pending = decode_or_none(pvc.pending_move, _PendingMove) if pvc.pending_move else None
    return pending is not None and pending.target == desired and pvc.least > desired.size


def pending_move_record(resource: ObjectMeta, moves: Iterable[Move], pvc: ObservedPVC) -> str:
    """Return the record that a PVC should have, or an empty string. That of an earlier resource stays."""
    for move in moves:
        if move.replaces(pvc) and move.target.size < min(move.origin.size, pvc.least):
            return msgspec.json.encode(_PendingMove(resource.uid, move.target)).decode()
    pending = decode_or_none(pvc.pending_move, _PendingMove)
    return pvc.pending_move if pending is not None and pending.resource_uid != resource.uid else ""

"""Decide which PVCs an edit of the StorageClass, or a smaller size, replaces."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.operations.moves import Move, VolumeSpec, next_move, recorded_moves
from prom_operator.server.observation.workload import Workload, requested_bytes


def desired_moves(observed: Workload) -> dict[str, Move]:
    """Return the moves by StatefulSet name. The core records them before it records the edit as accepted."""
    template, before = observed.pvc_template, observed.accepted_pvc_template
    recorded = recorded_moves(observed.meta.annotations)
    if template is None or not (recorded or before != template):
        return {}
    if before is None or before["metadata"]["name"] != template["metadata"]["name"]:
        before = template
    moves = {}
    for name in observed.stateful_sets:
        pvcs = (pvc for pvc in observed.owned_claims if pvc.name.rpartition("-")[0] == observed.pvc_name(name))
        if (move := next_move(recorded.get(name), _volume(before), _volume(template), pvcs)) is not None:
            moves[name] = move
    return moves


def replaced_pvcs(observed: Workload) -> set[str]:
    """Return the UIDs of the PVCs that are still to be replaced."""
    return {uid for move in desired_moves(observed).values() for uid in move.pvcs}


def _volume(template: Mapping[str, Any]) -> VolumeSpec:
    return VolumeSpec(str(template["spec"].get("storageClassName") or ""), requested_bytes(template) or 0)

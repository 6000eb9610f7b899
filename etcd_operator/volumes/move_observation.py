"""The state of a move to another StorageClass or to smaller volumes."""

from __future__ import annotations

from common.sdk.resources import core_keys
from common.sdk.volumes import Move, VolumeSpec, needs_new_volumes, planned_move
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observation import ObservedPvc
from etcd_operator.workload.groups import deployed_volume, member_group


def desired_move(observed: Observation) -> Move | None:
    """Return the move that this reconcile records. Many rules ask, so the usual case does not build the group."""
    is_recorded = core_keys.VOLUME_MOVES in observed.meta.annotations or any(c.pending_move for c in observed.claims)
    return planned_move(member_group(observed)) if is_recorded or observed.storage_before_edit else None


def pvcs_to_replace(observed: Observation) -> list[ObservedPvc]:
    """Return the PVCs that the move replaces, including those that a scale-down deletes anyway."""
    move = desired_move(observed)
    return [] if move is None else [pvc for pvc in observed.claims if move.replaces(pvc)]


def unmoved_volume(observed: Observation) -> VolumeSpec | None:
    """Return what the volumes are if the spec needs others, but no edit has started a move."""
    group = member_group(observed)
    if group.volume is None or planned_move(group) is not None:
        return None
    present = deployed_volume(observed, group.volume)
    return present if present is not None and needs_new_volumes(present, group.volume) else None

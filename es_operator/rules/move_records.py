"""Decides which node groups move to other volumes. The core lists their PVCs."""

from __future__ import annotations

from common.kube.quantity import QuantityError
from common.operations.moves import next_move
from common.workload.move_record import Move
from es_operator.objects.storage import desired_volume, group_pvcs
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import NodeGroup

START_MOVE_ADVICE = "edit any field of the spec to move the data to new volumes"


def desired_move(observed: Observation, group: NodeGroup) -> Move | None:
    """Return the move to record for a group, if any.

    A StatefulSet that does not record what it was created for may differ from the spec because an earlier release
    refused the change. Its move therefore starts only with an edit.
    """
    if observed.layout.role_label or group.ephemeral:
        return None
    existing = observed.workload_for(group)
    recorded = observed.moves.get(group.name)
    if recorded is None and (existing is None or not (existing.created_for or observed.edited)):
        return None
    template = None if existing is None or existing.terminating else existing.volume
    return next_move(recorded, template, desired_volume(group), group_pvcs(observed, group))


def desired_moves(observed: Observation) -> dict[str, Move]:
    """Return the moves to record, by StatefulSet."""
    return {g.name: move for g in observed.layout.groups if (move := desired_move(observed, g)) is not None}


def has_moves(observed: Observation) -> bool:
    """Whether any volume has to move. The spec may not have been validated yet."""
    try:
        return bool(desired_moves(observed))
    except QuantityError:
        return False

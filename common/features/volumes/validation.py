"""Rejects a spec whose volumes the existing PVCs cannot become. Pure."""

from __future__ import annotations

from common.control.plan import Refused
from common.features.volumes import moves
from common.features.volumes.observation import StorageClasses, Volumes
from common.kube.quantity import format_bytes
from common.workload.group import Group

STORAGE_SHRINKS = "StorageShrinks"


def validate_volumes(volumes: Volumes) -> None:
    """Raise Refused for the first group with such volumes."""
    for group in volumes.groups:
        _refuse_shrinking(group)
        _refuse_missing_class(group, volumes.classes)


def _refuse_shrinking(group: Group) -> None:
    if group.may_shrink or not (size := moves.size_before_shrinking(group)):
        return
    remedy = "To get smaller volumes, restore a snapshot into a new cluster"
    if group.movable:
        remedy = "To move the data to smaller volumes, lower it again once that is accepted"
    problem = f"the volumes of {group.name} have {format_bytes(size)}, and cannot shrink"
    raise Refused.at(STORAGE_SHRINKS, group.fields.size, f"{problem}. Restore that size. {remedy}")


def _refuse_missing_class(group: Group, classes: StorageClasses) -> None:
    """An accepted spec stays accepted if its class is deleted, and `move_problem` then stops the move."""
    is_recorded = group.recorded_move is not None and group.recorded_move.target == group.volume
    missing = moves.missing_class(group, classes)
    if missing is not None and group.edited and not is_recorded and moves.moves_data(group):
        raise Refused(missing.code, missing.message, moves.CLASS_POLL_SECONDS, field=missing.field)

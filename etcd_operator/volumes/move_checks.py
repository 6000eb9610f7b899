"""Whether a volume move may go on, and how many members it needs."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Operation, Reason
from common.sdk.volumes import may_replace_pvcs, move_problem
from etcd_operator.cluster.observation import Observation
from etcd_operator.maintenance import quota
from etcd_operator.membership.member_changes import (
    move_operation,
    remaining_pvcs,
)
from etcd_operator.operations.gate import admits
from etcd_operator.volumes.move_observation import desired_move
from etcd_operator.workload.groups import member_group


def warn_move_blocked(observed: Observation) -> Reason | None:
    """Report a missing StorageClass, or new volumes that are smaller than the old ones and than the database needs."""
    move = desired_move(observed)
    if move is None or not (remaining := remaining_pvcs(observed)):
        return None
    needed = 0
    if any(pvc.least > move.target.size for pvc in remaining):
        database = max((member.db_size for member in observed.members), default=0)
        needed = quota.volume_for_database(int(database / quota.MAX_QUOTA_USE))
    return move_problem(member_group(observed), observed.storage_classes, needed)


def admitted_move(observed: Observation) -> Operation | None:
    """Return the move if it may go on with another volume."""
    if not remaining_pvcs(observed) or not may_replace_pvcs(member_group(observed)) or warn_move_blocked(observed):
        return None
    if (move := move_operation(observed)) is None:
        return None
    operation = replace(move, started=False)
    return operation if admits(observed, operation) else None


def desired_size(observed: Observation) -> int:
    """Return the number of members that the cluster should have now.

    A move adds one first, so that there are never fewer copies of the data. It stays between maintenance windows.
    """
    size = observed.spec.size
    if not remaining_pvcs(observed):
        return size
    if observed.member_of(observed.pod_name(size)) is not None:
        return size + 1
    return size if admitted_move(observed) is None else size + 1

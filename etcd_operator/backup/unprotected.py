"""Keeps retention from deleting the snapshot of a restore that could not put a hold on it, as in a full bucket.

Schedules run while a restore is stuck, and in a full bucket it is, because its safety snapshot fails.
"""

from __future__ import annotations

from common.sdk import Retention, SnapshotSchedule, SpecFinding
from common.sdk.backups import SCHEDULE_SUSPENDED, key_prefix
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.checks import unfinished_requests
from etcd_operator.restore.observation import RestoreRequest
from etcd_operator.restore.selection import select


def endangered_restore(observed: Observation, schedule: SnapshotSchedule) -> RestoreRequest | None:
    """Return the restore whose snapshot a run of this schedule could delete."""
    if schedule.suspend or schedule.retention == Retention():
        return None
    folder = schedule.destination.address(key_prefix(schedule.destination, observed.key.namespace, observed.key.name))
    for request in unfinished_requests(observed):
        if request.source is None:
            continue
        source, run, _ = select(request, observed.restores.runs)
        chosen = None if run is None else run.outcome.chosen
        if chosen and chosen.hold_failed and source.destination.address(chosen.key.rpartition("/")[0]) == folder:
            return request
    return None


def suspended_schedules(observed: Observation) -> list[SpecFinding]:
    """Report the schedules that are suspended for this reason, because a restore can wait for a long time."""
    return [
        SpecFinding(
            SCHEDULE_SUSPENDED,
            f"Schedule {schedule.name} is suspended, because {request.asked_by} could not protect its snapshot from "
            "retention. Let that restore finish, or delete it",
            error=False,
        )
        for schedule in observed.spec.snapshots
        if (request := endangered_restore(observed, schedule)) is not None
    ]

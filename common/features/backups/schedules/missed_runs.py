"""Finds a schedule that takes no snapshots although none of its Jobs has failed. Pure."""

from __future__ import annotations

from common.control.plan import SpecFinding
from common.features.backups.api import SnapshotSchedule
from common.features.backups.schedules.cron_times import last_common_success, success_deadline
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.text import timestamp
from common.workload.schedule import is_never_due, schedule_error

RUNS_MISSED = "RunsMissed"
GRACE_SECONDS = 120.0
"""A Job of a frequent schedule can take longer than one period, for example to pull its image."""


def missed_runs_finding[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, now: float
) -> SpecFinding | None:
    """Return a finding if a schedule is past the deadline that its alert has too. A suspended one misses no run."""
    own = (cron_job.times for cron_job in snapshots.schedules if cron_job.schedule == schedule.name)
    cron_jobs = [times for times in own if times.changed and not times.suspended]
    if schedule.suspend or not cron_jobs:
        return None
    if schedule_error(schedule.schedule, schedule.time_zone) or is_never_due(schedule.schedule):
        return None
    succeeded = max(snapshots.last_success(schedule.name), last_common_success(cron_jobs))
    if now <= success_deadline(schedule.schedule, schedule.time_zone, cron_jobs, succeeded) + GRACE_SECONDS:
        return None
    last = f"its last snapshot is from {timestamp(succeeded)}" if succeeded else "it has never taken a snapshot"
    running = next((run for run in snapshots.runs if run.schedule == schedule.name and run.running), None)
    if running is None:
        cause = "No Job is running; check the events of its CronJob"
    else:
        cause = f"Job {running.name} has not finished; check its pod and its node, or run the schedule less often"
    message = f"Schedule {schedule.name} misses its runs: {last}. {cause}"
    return SpecFinding(RUNS_MISSED, with_stranded_pod(message, snapshots, schedule), error=False)


def with_stranded_pod[T: SnapshotEntry](
    message: str, snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule
) -> str:
    """Add the pod that may keep a schedule's PVC attached to a failed node, so that no other Job can mount it."""
    destination = schedule.destination
    if destination.volume is None or not snapshots.stranded_pod:
        return message
    return f"{message}. PVC {destination.name} may still be attached to a failed node: {snapshots.stranded_pod}"

"""The gauges of each schedule's snapshots, copy and drill. They exist before its first run. Pure.

An entry of `Plan.metrics` is named `<gauge>/<task>/<schedule>`. A schedule that rests on purpose has none.
"""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.features.backups.api import ScheduleWithDrill, SnapshotSchedule
from common.features.backups.schedules.cron_times import CronTimes, last_common_success, success_deadline
from common.features.backups.schedules.observation import ObservedCronJob, ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.rules import check_finding, run_finding, schedule_finding
from common.workload.schedule import is_never_due, schedule_error


class ScheduledTask(Struct, frozen=True, kw_only=True):
    """The snapshots, the copy or the drill of one schedule."""

    task: str
    name: str
    schedule: str
    time_zone: str | None
    cron_jobs: Sequence[CronTimes]
    failing: bool
    succeeded: float = 0.0
    """The last success that the status or a Job shows, which outlives a CronJob."""

    def metrics(self) -> dict[str, float]:
        """Return its entries of `Plan.metrics`."""
        succeeded = max(self.succeeded, last_common_success(self.cron_jobs))
        is_invalid = bool(schedule_error(self.schedule, self.time_zone))
        gauges = {
            "schedule_failing": float(self.failing or is_invalid),
            "schedule_last_success_timestamp_seconds": succeeded,
        }
        if not is_invalid and not is_never_due(self.schedule):
            deadline = success_deadline(self.schedule, self.time_zone, self.cron_jobs, succeeded)
            gauges["schedule_deadline_timestamp_seconds"] = deadline
        return {f"{gauge}/{self.task}/{self.name}": value for gauge, value in gauges.items()}


def schedule_metrics[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedules: Sequence[SnapshotSchedule], now: float
) -> dict[str, float]:
    """Return the gauges of the scheduled snapshots."""
    metrics: dict[str, float] = {}
    for schedule in schedules:
        if schedule.suspend:
            continue
        failure = schedule_finding(snapshots, schedule, "") or run_finding(snapshots, schedule, now)
        metrics |= ScheduledTask(
            task="snapshot",
            name=schedule.name,
            schedule=schedule.schedule,
            time_zone=schedule.time_zone,
            cron_jobs=_times(snapshots.schedules, schedule.name),
            failing=bool(failure or check_finding(snapshots, schedule)),
            succeeded=snapshots.last_success(schedule.name),
        ).metrics()
    return metrics


def drill_metrics(cron_jobs: Sequence[ObservedCronJob], schedules: Sequence[ScheduleWithDrill]) -> dict[str, float]:
    """Return the gauges of the drills."""
    metrics: dict[str, float] = {}
    for schedule in schedules:
        own = _times(cron_jobs, schedule.name)
        awaits_first_snapshot = any(cron_job.suspended and not cron_job.scheduled for cron_job in own)
        if schedule.drill is None or awaits_first_snapshot:
            continue
        metrics |= ScheduledTask(
            task="drill",
            name=schedule.name,
            schedule=schedule.drill,
            time_zone=schedule.time_zone,
            cron_jobs=own,
            failing=any(cron_job.failed for cron_job in own),
        ).metrics()
    return metrics


def _times(cron_jobs: Sequence[ObservedCronJob], schedule: str) -> list[CronTimes]:
    return [cron_job.times for cron_job in cron_jobs if cron_job.schedule == schedule]

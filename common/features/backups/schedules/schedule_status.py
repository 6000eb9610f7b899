"""Reports what each schedule has stored, and whether a recovery can rely on it. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise

from msgspec.structs import replace

from common.features.backups.api import Destination, Retention, ScheduleStatus, SnapshotSchedule, TimeSpan
from common.features.backups.coverage import COVERAGE_SHRANK, LOG_DAMAGED
from common.features.backups.schedules.cron_times import next_run
from common.features.backups.schedules.missed_runs import GRACE_SECONDS
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry, SnapshotOutcome
from common.features.backups.schedules.reclaim import VOLUME_NOT_CHECKED
from common.features.backups.schedules.risks import destination_risks, expiry_risks
from common.features.backups.schedules.rules import retention_warning
from common.text import epoch, timestamp
from common.workload.schedule import is_never_due, schedule_error

MAX_GAPS = 10


def schedule_status[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, *, omits: str = ""
) -> ScheduleStatus:
    """Return an entry of `status.backupSchedules`. `omits` describes the data that the schedule does not ask for."""
    previous = next((status for status in snapshots.reported_schedules if status.name == schedule.name), None)
    status = ScheduleStatus(
        name=schedule.name,
        suspended=schedule.suspend,
        destination=schedule.destination.url(),
        encryption=_encryption(schedule.destination),
        omits=omits,
    )
    listing = _last_listing(snapshots, schedule.name)
    listed = listing.newest if listing else [taken for taken in snapshots.catalogue if taken.schedule == schedule.name]
    has_news = bool(listed) and (previous is None or listed[0].time > previous.newest_time)
    if has_news:
        status = _with_snapshots(status, schedule, listed, listing, previous)
        status = replace(status, lacks=_lacking_data(snapshots, schedule.name))
    elif previous is not None and previous.newest_time:
        # An edit changes nothing that is stored, so the entry follows it only with the next snapshot.
        status = replace(previous, suspended=schedule.suspend)
    earlier_risk = status.risk if status.destination != schedule.destination.url() else ""
    return replace(status, risk=earlier_risk or _risk(snapshots, schedule))


def _encryption(destination: Destination) -> str:
    """Azure and Google encrypt every object. Whether an S3 server or a volume does is not known."""
    if destination.client_encryption is not None:
        return "Client"
    return "Server" if destination.encryption is not None or destination.provider in ("azure", "gcs") else ""


def _last_listing[T: SnapshotEntry](snapshots: ObservedSnapshots[T], schedule: str) -> SnapshotOutcome[T] | None:
    outcomes = (run.outcome for run in snapshots.runs if run.schedule == schedule and not run.running)
    return next((outcome for outcome in outcomes if outcome is not None and outcome.newest), None)


def _with_snapshots[T: SnapshotEntry](
    status: ScheduleStatus,
    schedule: SnapshotSchedule,
    listed: Sequence[T],
    listing: SnapshotOutcome[T] | None,
    previous: ScheduleStatus | None,
) -> ScheduleStatus:
    newest = listed[0]
    oldest_time = (listing and listing.oldest_time) or listed[-1].time
    known_gaps: Sequence[TimeSpan] = ()
    if previous is not None and previous.oldest_time and previous.destination == status.destination:
        known_gaps = previous.gaps
        if schedule.retention == Retention():  # a Job that deletes nothing lists only the newest snapshots
            oldest_time = min(oldest_time, previous.oldest_time)
    status = replace(
        status,
        oldest_time=oldest_time,
        newest_time=newest.time,
        recovery_point=min(newest.time, getattr(newest, "samples_until", "") or newest.time),
        size=newest.size,
    )
    if schedule_error(schedule.schedule, schedule.time_zone) or is_never_due(schedule.schedule):
        return status
    times = [epoch(taken.time) for taken in reversed(listed)]
    intervals = (*pairwise(times), *(listing.long_intervals if listing else ()))
    found = (TimeSpan(timestamp(start), timestamp(end)) for start, end in intervals if _is_gap(schedule, start, end))
    gaps = sorted(gap for gap in {*known_gaps, *found} if gap.start >= oldest_time)
    _, period = _next_runs(schedule, times[-1])
    return replace(status, gaps=tuple(gaps[-MAX_GAPS:]), interval_seconds=round(period))


def _next_runs(schedule: SnapshotSchedule, after: float) -> tuple[float, float]:
    """Return when the next run is due, and the seconds until the one after it."""
    due = next_run(schedule.schedule, schedule.time_zone, after)
    return due, next_run(schedule.schedule, schedule.time_zone, due) - due


def _is_gap(schedule: SnapshotSchedule, start: float, end: float) -> bool:
    """Whether a run was due between two snapshots, and the second one is too late to be that run."""
    due, period = _next_runs(schedule, start)
    return end > due + max(period / 2, GRACE_SECONDS)


def _lacking_data[T: SnapshotEntry](snapshots: ObservedSnapshots[T], schedule: str) -> str:
    succeeded = next((run for run in snapshots.runs if run.schedule == schedule and run.succeeded), None)
    warning = retention_warning(succeeded)
    return warning.reason if warning is not None and warning.reason in (COVERAGE_SHRANK, LOG_DAMAGED) else ""


def _risk[T: SnapshotEntry](snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule) -> str:
    risks = (*destination_risks(snapshots, schedule.destination, ""), *expiry_risks(snapshots, schedule.name, ""))
    return next((risk.reason for risk in risks if risk.reason != VOLUME_NOT_CHECKED), "")

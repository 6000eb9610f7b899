"""Reports what each schedule has stored, and whether a recovery can rely on it. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from itertools import pairwise

import msgspec
from msgspec.structs import replace

from common.features.backups.api import Destination, Retention, ScheduleStatus, SnapshotSchedule, TimeSpan
from common.features.backups.coverage import COVERAGE_SHRANK, LOG_DAMAGED
from common.features.backups.formats.report import SNAPSHOT_MISSING
from common.features.backups.schedules.cron_times import next_run
from common.features.backups.schedules.missed_runs import GRACE_SECONDS
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry, SnapshotOutcome
from common.features.backups.schedules.problems import retention_warning
from common.features.backups.schedules.readability import with_readability
from common.features.backups.schedules.reclaim import VOLUME_NOT_CHECKED
from common.features.backups.schedules.risks import destination_risks, expiry_risks
from common.text import epoch, timestamp
from common.workload.schedule import is_never_due, schedule_error

MAX_GAPS = 10


def schedule_status[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, *, omits: str = ""
) -> ScheduleStatus:
    """Return an entry of `status.backupSchedules`. `omits` describes the data that the schedule does not ask for."""
    status = ScheduleStatus(
        name=schedule.name,
        suspended=schedule.suspend,
        destination=schedule.destination.url(),
        location=location_id(schedule.destination),
        encryption=_encryption(schedule.destination),
        omits=omits,
        risk=_risk(snapshots, schedule),
    )
    reported = next((one for one in snapshots.reported_schedules if one.name == schedule.name), None)
    previous = reported if reported is not None and _is_same_location(reported, status) else None
    listing, listed = _stored_snapshots(snapshots, status, reported)
    if listed and (previous is None or listed[0].time > previous.newest_time):
        status = _with_snapshots(status, schedule, listed, listing, previous)
        status = replace(status, lacks=_lacking_data(snapshots, schedule.name))
    elif previous is not None and previous.newest_time:
        # Any other edit changes nothing that is stored, so the entry follows it only with the next snapshot.
        status = replace(previous, suspended=schedule.suspend, location=status.location, risk=status.risk)
    return with_readability(status, previous, snapshots, schedule.destination)


def location_id(destination: Destination) -> str:
    """Return a digest that changes with anything that decides whether a recovery finds and reads the backups."""
    return hashlib.sha256(msgspec.json.encode(destination.digest_fields(), order="sorted")).hexdigest()[:12]


def _is_same_location(reported: ScheduleStatus, status: ScheduleStatus) -> bool:
    """Release 0.4.0 reported only the URL."""
    return reported.location == status.location if reported.location else reported.destination == status.destination


def _stored_snapshots[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], status: ScheduleStatus, reported: ScheduleStatus | None
) -> tuple[SnapshotOutcome[T] | None, Sequence[T]]:
    """Return the last listing of the schedule's current location, and the snapshots that are known to be there.

    The list in the status and the Jobs of 0.4.0 name no location. They count unless the destination may have changed.
    """
    if reported is None:
        is_unchanged = any(cron_job.schedule == status.name for cron_job in snapshots.schedules)
    else:
        is_unchanged = bool(reported.newest_time) and _is_same_location(reported, status)
    finished = (run for run in snapshots.runs if run.schedule == status.name and not run.running)
    listings = [(run.location, run.outcome) for run in finished if run.outcome is not None and run.outcome.newest]
    for location, listing in listings:
        if location == status.location or (is_unchanged and not location):
            return listing, listing.newest
    if is_unchanged and not listings:
        return None, [taken for taken in snapshots.catalogue if taken.schedule == status.name]
    return None, ()


def _encryption(destination: Destination) -> str:
    """Azure and Google encrypt every object. Whether an S3 server or a volume does is not known."""
    if destination.client_encryption is not None:
        return "Client"
    return "Server" if destination.encryption is not None or destination.provider in ("azure", "gcs") else ""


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
    if previous is not None and previous.oldest_time and previous.unreadable != SNAPSHOT_MISSING:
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

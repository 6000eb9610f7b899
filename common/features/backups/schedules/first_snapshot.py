"""Takes a snapshot at once if a schedule's location has none of the cluster's data. Pure.

Otherwise a new or restored cluster, or one whose destination was edited or emptied, would be unprotected until the next
run is due.
"""

import hashlib
import re
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from common.control.plan import Apply, Delete, Step
from common.features.backups.api import SnapshotSchedule
from common.features.backups.formats.report import SNAPSHOT_MISSING
from common.features.backups.schedules.cron_times import next_run
from common.features.backups.schedules.observation import ObservedRun, ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.rules import schedule_finding
from common.features.backups.schedules.schedule_status import location_id, schedule_status
from common.features.backups.workloads.jobs import JobTemplate, build_job
from common.keys import label_keys
from common.text import epoch

NEXT_RUN_SECONDS = 60.0
"""A scheduled run that is due this soon serves as the first snapshot."""
MIN_RETRY_SECONDS = 30.0
MAX_RETRY_SECONDS = 3600.0
_INFIX = "-first"
_DIGEST_LENGTH = 5
"""With the infix, this is what the longest name of a CronJob leaves for a Job."""
_JOB_NAME = re.compile(rf".+{_INFIX}[0-9a-f]{{{_DIGEST_LENGTH}}}")


def located(job: JobTemplate, schedule: SnapshotSchedule) -> JobTemplate:
    """Label a schedule's Job with its location, so that its result does not count after an edit of the destination."""
    return replace(job, labels={**job.labels, label_keys.LOCATION: location_id(schedule.destination)})


def due_first_snapshot[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, cron_job: str, data_since: float, now: float
) -> str:
    """Return the name of the Job to create now, or an empty string. The cluster got its data at `data_since`."""
    data_since = max(data_since, snapshots.required_since)
    if now < data_since:
        return ""
    stored = schedule_status(snapshots, schedule)
    if stored.unreadable == SNAPSHOT_MISSING:
        data_since = max(data_since, epoch(stored.read_time) + 1)
    if stored.newest_time and epoch(stored.newest_time) >= data_since:
        return ""
    times = next((found.times for found in snapshots.schedules if found.name == cron_job), None)
    if times is None or schedule.suspend or schedule_finding(snapshots, schedule, "") is not None:
        return ""
    own = [run for run in snapshots.runs if run.schedule == schedule.name]
    attempts = [run for run in own if run.location == stored.location and run.started >= data_since]
    if any(run.running for run in own) or any(run.succeeded for run in attempts):
        return ""
    if next_run(schedule.schedule, schedule.time_zone, max(times.changed, times.scheduled)) <= now + NEXT_RUN_SECONDS:
        return ""
    failed = next(iter(attempts), None)
    if failed is not None and now < _retry_time(failed, max(times.changed, data_since)):
        return ""
    purpose = f"{stored.location} {data_since} {own[0].name if own else ''}"
    return cron_job + _INFIX + hashlib.sha256(purpose.encode()).hexdigest()[:_DIGEST_LENGTH]


def _retry_time[T: SnapshotEntry](failed: ObservedRun[T], due_since: float) -> float:
    """The delay is as long as the attempts have lasted, so it doubles without a counter."""
    return failed.ended + min(max(failed.ended - due_since, MIN_RETRY_SECONDS), MAX_RETRY_SECONDS)


def first_snapshot_step(name: str, job: JobTemplate, schedule: SnapshotSchedule) -> Step:
    """Create the Job that `due_first_snapshot` has named."""
    why = f"Taking the first snapshot of schedule {schedule.name} in {schedule.destination.url()}"
    return Step(Apply(build_job(name, located(job, schedule))), why)


def delete_misdirected_jobs[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedules: Iterable[SnapshotSchedule], namespace: str
) -> Iterator[Step]:
    """Delete the Jobs that have not started, and whose schedule has another destination by now.

    One whose Secret was mistyped would block the corrected schedule until its deadline.
    """
    locations = {schedule.name: location_id(schedule.destination) for schedule in schedules}
    for run in snapshots.runs:
        if run.is_pending and run.location and run.location != locations.get(run.schedule, run.location):
            delete = Delete("batch/v1", "Job", namespace, run.name, run.uid)
            yield Step(delete, f"Job {run.name} has not started, and schedule {run.schedule} has another destination")


def delete_spent_first_snapshots[T: SnapshotEntry](snapshots: ObservedSnapshots[T], namespace: str) -> Iterator[Step]:
    """Delete the Jobs whose result a later run has replaced, or whose schedule is gone. No CronJob does that."""
    scheduled = {cron_job.schedule for cron_job in snapshots.schedules}
    for run in snapshots.runs:
        if not run.schedule or not _JOB_NAME.fullmatch(run.name):
            continue
        last_end = max(other.ended for other in snapshots.runs if other.schedule == run.schedule)
        is_replaced = not run.running and run.ended < last_end
        if is_replaced or run.schedule not in scheduled:
            delete = Delete("batch/v1", "Job", namespace, run.name, run.uid)
            yield Step(delete, "The result of the first snapshot is no longer needed", quiet=True)

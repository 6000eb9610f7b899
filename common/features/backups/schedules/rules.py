"""Steps, conditions, events, status and metrics for scheduled snapshots, required ones and drills. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import count, takewhile

import msgspec
from msgspec import Struct

from common.control.plan import Condition, Delete, Event, Manifest, SpecFinding, Step
from common.control.verdict import MAX_MESSAGE_LENGTH, failing_condition
from common.features.backups.api import ScheduleWithDrill, SnapshotSchedule
from common.features.backups.coverage import COVERAGE_SHRANK
from common.features.backups.schedules.drill_failures import drill_failure, is_retrying
from common.features.backups.schedules.missed_runs import missed_runs_finding, with_stranded_pod
from common.features.backups.schedules.observation import (
    SNAPSHOTS_CONDITION,
    ObservedCronJob,
    ObservedDrills,
    ObservedRun,
    ObservedSnapshots,
    SnapshotEntry,
)
from common.features.backups.schedules.problems import destination_problems, retention_warning
from common.features.backups.schedules.readability import FOUND_BY_OPERATOR
from common.features.backups.schedules.risks import destination_risks, expiry_risks, with_risks
from common.features.backups.schedules.schedule_status import schedule_status
from common.features.backups.schedules.storage_checks import check_job_name, is_check_due
from common.storage.failure import stored_failure
from common.text import epoch
from common.workload.schedule import is_never_due, schedule_error, time_zone_error

INVALID_SCHEDULE = "InvalidSchedule"
SCHEDULE_SUSPENDED = "ScheduleSuspended"
STUCK_SECONDS = 120.0
"""How long a pod may fail to start before that is reported."""


def delete_obsolete_cron_jobs[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], namespace: str, kept: set[str]
) -> tuple[Step, ...]:
    """Delete the CronJobs that are not in `kept`. It includes invalid schedules, whose CronJobs keep running."""
    obsolete = [c for c in snapshots.schedules if c.name not in kept]
    return tuple(delete_cron_job(namespace, c, f"Schedule {c.schedule} was removed") for c in obsolete)


def delete_cron_job(namespace: str, cron_job: ObservedCronJob, why: str) -> Step:
    """Delete this CronJob, and not a replacement of the same name."""
    return Step(Delete("batch/v1", "CronJob", namespace, cron_job.name, cron_job.uid), why)


def snapshot_condition[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T],
    schedules: Sequence[SnapshotSchedule],
    now: float,
    path: str = "spec.snapshots[{}]",
    sharers: Callable[[SnapshotSchedule], str] = lambda _: "",
) -> Condition | None:
    """Return the SnapshotsSucceed condition, or None if no schedule is active.

    `path` gives the field of an index, and `sharers` names the pods that mount a schedule's PVC at the same time.
    """
    problems = []
    risks: list[SpecFinding] = []
    for index, s in enumerate(schedules):
        field = path.format(index)
        unusable = schedule_finding(snapshots, s, field, sharers(s))
        failure = unusable or run_finding(snapshots, s, now) or check_finding(snapshots, s)
        if problem := failure or missed_runs_finding(snapshots, s, now):
            problems.append(problem)
        if not s.suspend:
            risks += destination_risks(snapshots, s.destination, f"{field}.destination")
            risks += expiry_risks(snapshots, s.name, f"{field}.destination")
    problems += _outgoing_findings(snapshots, now)
    active = [s for s in schedules if not s.suspend]
    if not problems and not active:
        return None
    condition = failing_condition(SNAPSHOTS_CONDITION, problems) if problems else _last_result(snapshots, active)
    if urls := ", ".join(location.status.url for location in snapshots.locations.outgoing):
        note = f"Until the new destination holds a snapshot, backups also go to {urls}"
        message = f"{condition.message.removesuffix('.')}. {note}"
        condition = msgspec.structs.replace(condition, message=message[:MAX_MESSAGE_LENGTH])
    return with_risks(condition, risks)


def _outgoing_findings[T: SnapshotEntry](snapshots: ObservedSnapshots[T], now: float) -> Iterator[SpecFinding]:
    for location in snapshots.locations.outgoing:
        for name in sorted({run.schedule for run in snapshots.runs if run.schedule.endswith(location.suffix)}):
            if finding := run_finding(snapshots, msgspec.structs.replace(location.schedule, name=name), now):
                yield finding


def _last_result[T: SnapshotEntry](snapshots: ObservedSnapshots[T], active: Sequence[SnapshotSchedule]) -> Condition:
    if snapshots.locations.outgoing:
        return Condition(SNAPSHOTS_CONDITION, "Unknown", "NoneYet", "The destination has changed")
    last = next((s for s in snapshots.catalogue if s.schedule), None)
    if last is None:
        return Condition(SNAPSHOTS_CONDITION, "Unknown", "NoneYet", "No scheduled snapshot has been taken yet")
    taken = f"{last.key} was taken at {last.time}"
    warnings = {s.name: warning for s in active if (warning := retention_warning(snapshots.last_finished_run(s.name)))}
    shrunk = [f"Schedule {name}: {one.note}" for name, one in warnings.items() if one.reason == COVERAGE_SHRANK]
    if shrunk:
        return failing_condition(
            SNAPSHOTS_CONDITION, [SpecFinding(COVERAGE_SHRANK, note, error=False) for note in shrunk]
        )
    if not warnings:
        return Condition(SNAPSHOTS_CONDITION, "True", "Verified", taken)
    message = "; ".join((taken, *(f"Schedule {name}: {warning.note}" for name, warning in warnings.items())))
    return Condition(SNAPSHOTS_CONDITION, "True", next(iter(warnings.values())).reason, message[:1500])


def schedule_finding[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, path: str, sharers: str = ""
) -> SpecFinding | None:
    """Return why a schedule, which is the field `path`, can never take a snapshot."""
    if (malformed := malformed_schedule(schedule, path)) is not None:
        return malformed
    if schedule.suspend:
        return None
    for reason, problem, field in destination_problems(snapshots, schedule.destination, sharers):
        return _finding(schedule, reason, problem, f"{path}.destination.{field}")
    if is_never_due(schedule.schedule):  # only a warning, because it is a common way to run a CronJob on demand
        problem = f"{schedule.schedule!r} never runs, because the month has no such day. Correct it, or set suspend"
        return _finding(schedule, INVALID_SCHEDULE, problem, f"{path}.schedule", error=False)
    return None


def malformed_schedule(schedule: SnapshotSchedule, path: str) -> SpecFinding | None:
    """Return why no CronJob can be written for a schedule, which is the field `path`."""
    if problem := time_zone_error(schedule.time_zone):
        return _finding(schedule, INVALID_SCHEDULE, problem, f"{path}.timeZone")
    if problem := schedule_error(schedule.schedule):
        return _finding(schedule, INVALID_SCHEDULE, f"{schedule.schedule!r} is invalid: {problem}", f"{path}.schedule")
    return None


def _finding(schedule: SnapshotSchedule, reason: str, problem: str, field: str, *, error: bool = True) -> SpecFinding:
    return SpecFinding(reason, f"Schedule {schedule.name}: {problem}", field, error)


def run_finding[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, now: float
) -> SpecFinding | None:
    """Return why the Jobs of a schedule do not start, or why the last one failed."""
    if schedule.suspend:
        return None
    if any(cron_job.left_suspended for cron_job in snapshots.schedules if cron_job.schedule == schedule.name):
        message = f"Schedule {schedule.name}: its CronJob is suspended, and stays so until you unset spec.paused"
        return SpecFinding(SCHEDULE_SUSPENDED, message, error=False)
    stuck = next((r for r in snapshots.runs if r.schedule == schedule.name and _is_stuck(r, now)), None)
    if stuck is not None:
        message = f"Schedule {schedule.name}: Job {stuck.name} cannot start: {stuck.complaint}"
        return SpecFinding("DoesNotStart", message, error=False)
    newest = snapshots.last_finished_run(schedule.name)
    if newest is None or newest.succeeded:
        return None
    finished = (run for run in snapshots.runs if run.schedule == schedule.name and not run.running)
    failed = ", ".join(run.name for run in takewhile(lambda run: not run.succeeded, finished))
    message = f"Schedule {schedule.name}: {newest.message} (failed since the last success: {failed})"
    return SpecFinding(newest.reason, with_stranded_pod(message, snapshots, schedule), error=False)


def check_finding[T: SnapshotEntry](snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule) -> SpecFinding | None:
    """Return why the check of a schedule's storage has failed. That stands until a Job has read the backups."""
    stored = schedule_status(snapshots, schedule)
    locations = snapshots.locations
    if not (stored.unreadable and stored.read_time) or stored.unreadable in FOUND_BY_OPERATOR:
        return None
    if not is_check_due(locations.key, stored, locations.now):
        return None
    name = check_job_name(locations.key, stored)
    cause = next((run.result.message for run in locations.runs if run.name == name), "")
    message = f"Schedule {schedule.name}: the check of its backups in {stored.destination} has failed"
    if cause:
        message += f": {cause.removesuffix('.')}. It is repeated after an hour; to repeat it now, delete Job {name}"
    return SpecFinding(stored.unreadable, message, error=False)


def _is_stuck[T: SnapshotEntry](run: ObservedRun[T], now: float) -> bool:
    return run.running and bool(run.complaint) and now - run.started > STUCK_SECONDS


def snapshot_events[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], described: Callable[[T], str]
) -> tuple[Event, ...]:
    """Return an event for each Job that finished since the status was last written.

    The status records what was reported, so a restarted operator emits each missed event once.
    """
    reported = {s.key for s in snapshots.reported}
    events = []
    for run in reversed(snapshots.runs):
        last_reported_time = snapshots.last_reported_time(run.schedule)
        if run.taken is not None and run.taken.key not in reported and run.taken.time >= last_reported_time:
            events.append(Event("Normal", "SnapshotTaken", f"Took snapshot {run.taken.key}: {described(run.taken)}"))
            if (warning := retention_warning(run)) is not None:
                events.append(warning)
        elif _is_unreported_failure(snapshots, run) and run.ended > epoch(last_reported_time):
            events.append(Event("Warning", "SnapshotFailed", f"Job {run.name} failed: {run.reason}: {run.message}"))
    return tuple(events)


def _is_unreported_failure[T: SnapshotEntry](snapshots: ObservedSnapshots[T], run: ObservedRun[T]) -> bool:
    """Only scheduled Jobs count: an on-demand resource reports its own failure."""
    over = not run.running and not run.succeeded
    return over and bool(run.schedule) and run.name not in snapshots.reported_failures


def snapshot_status[T: SnapshotEntry](snapshots: ObservedSnapshots[T]) -> dict[str, object]:
    """Return the status fields that list the snapshots."""
    last = snapshots.last
    return {
        "snapshots": [msgspec.to_builtins(s) for s in snapshots.catalogue],
        "lastSnapshotTime": last.time if last is not None else "",
    }


def snapshot_metrics[T: SnapshotEntry](snapshots: ObservedSnapshots[T]) -> Mapping[str, float]:
    """Return the time and size of the newest snapshot, and whether it lacks data, as metrics."""
    last = snapshots.last
    if last is None:
        return {}
    metrics = {"snapshot_last_success_timestamp_seconds": epoch(last.time), "snapshot_size_bytes": float(last.size)}
    warnings = (retention_warning(snapshots.last_finished_run(one.schedule)) for one in snapshots.schedules)
    if any(warning is not None and warning.reason == COVERAGE_SHRANK for warning in warnings):
        metrics["snapshot_coverage_shrank"] = 1.0
    return metrics


SNAPSHOT_RETRY_SECONDS = 300.0
"""The delay before a failed snapshot Job, which has already tried twice, is replaced."""


class PendingSnapshot(Struct, frozen=True):
    """A required snapshot that has not been taken yet."""

    why: str
    job: Manifest | None = None
    """The Job to create, if one is needed now."""


def require_snapshot[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], now: float, name: Callable[[int], str], job: Callable[[str], Manifest | None]
) -> PendingSnapshot | None:
    """Return the snapshot to wait for, or None once an attempt has succeeded.

    `name` maps an attempt (from 1) to a Job name that is unique to the snapshot's purpose. An earlier snapshot
    therefore never counts, and an interrupted reconcile never starts a second Job.
    """
    failed = ""
    ended = 0.0
    for attempt in count(1):
        run = snapshots.run(name(attempt))
        if run is None:
            if failed and now - ended < SNAPSHOT_RETRY_SECONDS:
                return PendingSnapshot(f"{failed}; retrying {SNAPSHOT_RETRY_SECONDS:g} seconds after the failure")
            manifest = job(name(attempt))
            message = f"Job {name(attempt)} is taking a snapshot"
            if manifest is None:
                message = "Waiting for the credentials that the snapshot Job needs"
            return PendingSnapshot(failed or message, manifest)
        if run.succeeded:
            return None
        if run.running:
            detail = f": {run.complaint}" if run.complaint else ""
            return PendingSnapshot(f"Job {run.name} is taking a snapshot{detail}")
        failed = f"Snapshot Job {run.name} failed: {run.reason}: {run.message}"
        ended = run.ended
    return None


DRILL_CONDITION = "DrillFailed"


def schedules_with_drills[S: ScheduleWithDrill](schedules: Sequence[S]) -> tuple[S, ...]:
    """Return the schedules that have a valid drill schedule."""
    return tuple(s for s in schedules if s.drill is not None and not schedule_error(s.drill, s.time_zone))


def drill_condition(drills: ObservedDrills, schedules: Sequence[ScheduleWithDrill]) -> Condition | None:
    """Return the DrillFailed condition of all schedules, or None if no drill is configured."""
    invalid = [
        SpecFinding(
            INVALID_SCHEDULE,
            f"Schedule {s.name}: drill {s.drill!r} is invalid: {problem}",
            f"spec.snapshots[{i}].drill",
        )
        for i, s in enumerate(schedules)
        if s.drill is not None and (problem := schedule_error(s.drill, s.time_zone))
    ]
    if invalid:
        return msgspec.structs.replace(failing_condition(DRILL_CONDITION, invalid), status="Unknown")
    if not any(s.drill is not None for s in schedules):
        return None
    last = drills.last
    if last and not last["succeeded"]:
        stored = stored_failure(str(last["message"]))
        return Condition(DRILL_CONDITION, "True", stored.reason, stored.message)
    cron_jobs = [(c, s) for s in schedules_with_drills(schedules) for c in drills.cron_jobs if c.schedule == s.name]
    if failures := [failure for cron_job, _ in cron_jobs if (failure := drill_failure(drills, cron_job))]:
        message = "; ".join(failure.message for failure in failures)
        return Condition(DRILL_CONDITION, "True", failures[0].code, message[:MAX_MESSAGE_LENGTH])
    if not last:
        return Condition(DRILL_CONDITION, "Unknown", "NoneYet", "No restore drill has finished yet")
    for cron_job, schedule in cron_jobs:
        if is_retrying(drills, cron_job, schedule):
            message = f"Schedule {schedule.name}: the previous drill did not pass, and the next has not finished yet"
            return Condition(DRILL_CONDITION, "Unknown", "NoneYet", message)
    message = f"{last['key']} passed the drill at {last['time']}"
    if unchecked := last.get("unchecked"):
        message = f"{last['key']} was restored at {last['time']}, but the drill was incomplete: {unchecked}"
    return Condition(DRILL_CONDITION, "False", "Restored", message[:MAX_MESSAGE_LENGTH])


def drill_status(drills: ObservedDrills) -> dict[str, object]:
    """Return the status field for the last drill."""
    last = drills.last
    return {"drill": last} if last else {}

"""Steps, conditions, events, status and metrics for scheduled snapshots, required ones and drills. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import count
from typing import Any, TypeVar

import msgspec
from msgspec import Struct

from common.control.condition import epoch
from common.control.plan import Condition, Delete, Event, Manifest, Step
from common.snapshot.addressing import virtual_host_error
from common.snapshot.api import ScheduleWithDrill, SnapshotSchedule
from common.snapshot.failure import OBJECT_LOCKED, VIRTUAL_HOST_UNUSABLE
from common.snapshot.jobs import drill_name
from common.snapshot.observation import (
    SNAPSHOTS_CONDITION,
    ObservedDrills,
    ObservedRun,
    ObservedSnapshots,
    T,
)
from common.workload.schedule import schedule_error

STUCK_SECONDS = 120.0
"""How long a pod may fail to start before that is reported."""


def delete_obsolete_cron_jobs(snapshots: ObservedSnapshots[T], namespace: str, kept: set[str]) -> tuple[Step, ...]:
    """Delete the CronJobs that are not in `kept`. It includes invalid schedules, whose CronJobs keep running."""
    obsolete = [c for c in snapshots.schedules if c.name not in kept]
    return tuple(
        Step(Delete("batch/v1", "CronJob", namespace, c.name, c.uid), f"Schedule {c.schedule} was removed")
        for c in obsolete
    )


def snapshot_condition(
    snapshots: ObservedSnapshots[T], schedules: Sequence[SnapshotSchedule], now: float
) -> Condition | None:
    """Return the SnapshotsSucceed condition, or None if no schedule is active."""
    active = [s for s in schedules if not s.suspend]
    if not active:
        return None
    problems = [problem for s in active if (problem := _schedule_problem(snapshots, s, now)) is not None]
    if problems:
        message = "; ".join(message for _, message in problems)
        return Condition(SNAPSHOTS_CONDITION, "False", problems[0][0], message[:1500])
    last = next((s for s in snapshots.catalogue if s.schedule), None)
    if last is None:
        return Condition(SNAPSHOTS_CONDITION, "Unknown", "NoneYet", "No scheduled snapshot has been taken yet")
    taken = f"{last.key} was taken at {last.time}"
    warnings = {s.name: warning for s in active if (warning := retention_warning(snapshots.last_finished_run(s.name)))}
    if not warnings:
        return Condition(SNAPSHOTS_CONDITION, "True", "Verified", taken)
    message = "; ".join((taken, *(f"Schedule {name}: {warning.note}" for name, warning in warnings.items())))
    return Condition(SNAPSHOTS_CONDITION, "True", next(iter(warnings.values())).reason, message[:1500])


def retention_warning(run: ObservedRun[T] | None) -> Event | None:
    """Return why a Job that stored its snapshot did not delete the expired ones."""
    if run is None or run.said is None or not run.said.warning:
        return None
    reason, _, message = run.said.warning.partition(": ")
    if reason == OBJECT_LOCKED:
        return Event("Warning", OBJECT_LOCKED, message)
    return Event("Warning", "RetentionFailed", run.said.warning)


def _schedule_problem(
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, now: float
) -> tuple[str, str] | None:
    if problem := schedule_error(schedule.schedule, schedule.time_zone):
        return "InvalidSchedule", f"Schedule {schedule.name}: {schedule.schedule!r} is invalid: {problem}"
    to = schedule.destination
    if to.virtual_host and (problem := virtual_host_error(to.bucket, to.endpoint or "")):
        return VIRTUAL_HOST_UNUSABLE, f"Schedule {schedule.name}: {problem}"
    secret = to.secret_name
    if secret in snapshots.missing_secrets:
        return "SecretMissing", f"Schedule {schedule.name}: Secret {secret} does not exist; create it"
    stuck = next((r for r in snapshots.runs if r.schedule == schedule.name and _is_stuck(r, now)), None)
    if stuck is not None:
        return "DoesNotStart", f"Schedule {schedule.name}: Job {stuck.name} cannot start: {stuck.complaint}"
    newest = snapshots.last_finished_run(schedule.name)
    if newest is None or newest.succeeded:
        return None
    failed = ", ".join(r.name for r in _failed_since(snapshots, schedule.name))
    return newest.reason, f"Schedule {schedule.name}: {newest.message} (failed since the last success: {failed})"


def _is_stuck(run: ObservedRun[T], now: float) -> bool:
    return run.running and bool(run.complaint) and now - run.started > STUCK_SECONDS


def _failed_since(snapshots: ObservedSnapshots[T], schedule: str) -> Iterator[ObservedRun[T]]:
    """Yield a schedule's failed Jobs since its last successful one, newest first."""
    for run in snapshots.runs:
        if run.schedule != schedule or run.running:
            continue
        if run.succeeded:
            return
        yield run


def snapshot_events(snapshots: ObservedSnapshots[T], described: Callable[[T], str]) -> tuple[Event, ...]:
    """Return an event for each Job that finished since the status was last written.

    The status records what was reported, so a restarted operator emits each missed event once.
    """
    reported = {s.key for s in snapshots.told}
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


def _is_unreported_failure(snapshots: ObservedSnapshots[T], run: ObservedRun[T]) -> bool:
    """Only scheduled Jobs count: an on-demand resource reports its own failure."""
    over = not run.running and not run.succeeded
    return over and bool(run.schedule) and run.name not in snapshots.told_failures


def snapshot_status(snapshots: ObservedSnapshots[T]) -> dict[str, Any]:
    """Return the status fields that list the snapshots."""
    last = snapshots.last
    return {
        "snapshots": [msgspec.to_builtins(s) for s in snapshots.catalogue],
        "lastSnapshotTime": last.time if last is not None else "",
    }


def snapshot_metrics(snapshots: ObservedSnapshots[T]) -> Mapping[str, float]:
    """Return the time and size of the newest snapshot as metrics."""
    last = snapshots.last
    if last is None:
        return {}
    return {"snapshot_last_success_timestamp_seconds": epoch(last.time), "snapshot_size_bytes": float(last.size)}


SNAPSHOT_RETRY_SECONDS = 300.0
"""The delay before a failed snapshot Job, which has already tried twice, is replaced."""


class PendingSnapshot(Struct, frozen=True):
    """A required snapshot that has not been taken yet."""

    why: str
    job: Manifest | None = None
    """The Job to create, if one is needed now."""


def require_snapshot(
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
        failed, ended = f"Snapshot Job {run.name} failed: {run.reason}: {run.message}", run.ended
    return None


DRILL_CONDITION = "DrillFailed"
S = TypeVar("S", bound=ScheduleWithDrill)


def schedules_with_drills(schedules: Sequence[S]) -> tuple[S, ...]:
    """Return the schedules that have a valid drill schedule."""
    return tuple(s for s in schedules if s.drill is not None and not schedule_error(s.drill, s.time_zone))


def delete_obsolete_drills(
    drills: ObservedDrills, namespace: str, cluster: str, schedules: Sequence[ScheduleWithDrill]
) -> tuple[Step, ...]:
    """Delete the CronJobs of removed drills. A drill with an invalid schedule keeps its CronJob."""
    kept = {drill_name(cluster, s.name) for s in schedules if s.drill is not None}
    return tuple(
        Step(Delete("batch/v1", "CronJob", namespace, c.name, c.uid), "The restore drill was removed")
        for c in drills.cron_jobs
        if c.name not in kept
    )


def drill_condition(drills: ObservedDrills, schedules: Sequence[ScheduleWithDrill]) -> Condition | None:
    """Return the DrillFailed condition, or None if no drill is configured."""
    for schedule in schedules:
        if schedule.drill is not None and (problem := schedule_error(schedule.drill, schedule.time_zone)):
            message = f"Schedule {schedule.name}: drill {schedule.drill!r} is invalid: {problem}"
            return Condition(DRILL_CONDITION, "Unknown", "InvalidSchedule", message)
    if not any(s.drill is not None for s in schedules):
        return None
    last = drills.last
    if not last:
        return Condition(DRILL_CONDITION, "Unknown", "NoneYet", "No restore drill has finished yet")
    if last["succeeded"]:
        return Condition(DRILL_CONDITION, "False", "Restored", f"{last['key']} passed the drill at {last['time']}")
    reason, _, message = str(last["message"]).partition(": ")
    return Condition(DRILL_CONDITION, "True", reason, message)


def drill_status(drills: ObservedDrills) -> dict[str, Any]:
    """Return the status field for the last drill."""
    last = drills.last
    return {"drill": last} if last else {}

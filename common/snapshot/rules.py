"""Steps, conditions, events, status and metrics for scheduled snapshots, required ones and drills. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import count
from typing import Any, TypeVar

import msgspec
from msgspec import Struct

from common.control.condition import epoch
from common.control.plan import Condition, Delete, Event, Manifest, Step
from common.snapshot.api import ScheduleWithDrill, SnapshotSchedule
from common.snapshot.jobs import drill_name
from common.snapshot.observation import (
    SNAPSHOTS_CONDITION,
    ObservedDrills,
    ObservedRun,
    ObservedSnapshots,
    T,
)
from common.snapshot.schedule import schedule_error

STUCK_SECONDS = 120.0
"""After which a pod that does not start is reported."""


def delete_obsolete_cron_jobs(snapshots: ObservedSnapshots[T], namespace: str, kept: set[str]) -> tuple[Step, ...]:
    """Delete the CronJobs of schedules that are gone from the resource.

    `kept` has the names of all others, also of one with a mistake: its CronJob from before goes on.
    """
    gone = [c for c in snapshots.schedules if c.name not in kept]
    return tuple(
        Step(Delete("batch/v1", "CronJob", namespace, c.name, c.uid), f"{c.schedule} was taken out") for c in gone
    )


def snapshot_condition(
    snapshots: ObservedSnapshots[T], schedules: Sequence[SnapshotSchedule], now: float
) -> Condition | None:
    """How the schedules fare; nothing is said of a cluster that has none."""
    active = [s for s in schedules if not s.suspend]
    if not active:
        return None
    problem = [w for s in active if (w := _schedule_problem(snapshots, s, now)) is not None]
    if problem:
        return Condition(
            SNAPSHOTS_CONDITION, "False", problem[0][0], "; ".join(message for _, message in problem)[:1500]
        )
    last = next((s for s in snapshots.catalogue if s.schedule), None)
    if last is None:
        return Condition(SNAPSHOTS_CONDITION, "Unknown", "NoneYet", "no snapshot has been taken yet")
    return Condition(SNAPSHOTS_CONDITION, "True", "Verified", f"{last.key} was taken at {last.time}")


def _schedule_problem(
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, now: float
) -> tuple[str, str] | None:
    if problem := schedule_error(schedule.schedule):
        return (
            "InvalidSchedule",
            f"spec.snapshots {schedule.name}: the schedule {schedule.schedule!r} is none: {problem}",
        )
    secret = schedule.destination.secret_name
    if secret in snapshots.missing_secrets:
        return "SecretMissing", f"spec.snapshots {schedule.name}: the Secret {secret} is not there; create it"
    stuck = next((r for r in snapshots.runs if r.schedule == schedule.name and _is_stuck(r, now)), None)
    if stuck is not None:
        return "DoesNotStart", f"{schedule.name}: {stuck.name}: {stuck.complaint}"
    newest = snapshots.last_finished_run(schedule.name)
    if newest is None or newest.succeeded:
        return None
    failed = ", ".join(r.name for r in _failed_since(snapshots, schedule.name))
    return newest.reason, f"{schedule.name}: {newest.message} (failed since the last good one: {failed})"


def _is_stuck(run: ObservedRun[T], now: float) -> bool:
    return run.running and bool(run.complaint) and now - run.started > STUCK_SECONDS


def _failed_since(snapshots: ObservedSnapshots[T], schedule: str) -> Iterator[ObservedRun[T]]:
    """The failed runs of a schedule, newest first, up to the last good one."""
    for run in snapshots.runs:
        if run.schedule != schedule or run.running:
            continue
        if run.succeeded:
            return
        yield run


def snapshot_events(snapshots: ObservedSnapshots[T], described: Callable[[T], str]) -> tuple[Event, ...]:
    """An event for each run that ended since the status was last written.

    What was told is known by the status, so that an operator that comes back tells what it missed, and once.
    """
    reported = {s.key for s in snapshots.told}
    events = []
    for run in reversed(snapshots.runs):
        last_reported_time = snapshots.last_reported_time(run.schedule)
        if run.taken is not None and run.taken.key not in reported and run.taken.time >= last_reported_time:
            events.append(Event("Normal", "SnapshotTaken", f"{run.taken.key}: {described(run.taken)}"))
            if run.said is not None and run.said.warning:
                events.append(Event("Warning", "RetentionFailed", run.said.warning))
        elif _is_unreported_failure(snapshots, run) and run.ended > epoch(last_reported_time):
            events.append(Event("Warning", "SnapshotFailed", f"{run.name}: {run.reason}: {run.message}"))
    return tuple(events)


def _is_unreported_failure(snapshots: ObservedSnapshots[T], run: ObservedRun[T]) -> bool:
    """Of one by hand its own resource tells."""
    over = not run.running and not run.succeeded
    return over and bool(run.schedule) and run.name not in snapshots.told_failures


def snapshot_status(snapshots: ObservedSnapshots[T]) -> dict[str, Any]:
    """The catalogue in the status."""
    last = snapshots.last
    return {
        "snapshots": [msgspec.to_builtins(s) for s in snapshots.catalogue],
        "lastSnapshotTime": last.time if last is not None else "",
    }


def snapshot_metrics(snapshots: ObservedSnapshots[T]) -> Mapping[str, float]:
    """For the metrics."""
    last = snapshots.last
    if last is None:
        return {}
    return {"snapshot_last_success_timestamp_seconds": epoch(last.time), "snapshot_size_bytes": float(last.size)}


SNAPSHOT_RETRY_SECONDS = 300.0
"""Seconds after which a snapshot that failed is tried again; its Job had tried twice by then."""


class PendingSnapshot(Struct, frozen=True):
    """The snapshot that is waited for."""

    why: str
    job: Manifest | None = None
    """What takes it, where nothing does yet."""


def require_snapshot(
    snapshots: ObservedSnapshots[T], now: float, name: Callable[[int], str], job: Callable[[str], Manifest | None]
) -> PendingSnapshot | None:
    """What is still to be waited for; None once a run of these names has succeeded.

    `name` is that of an attempt, from 1 on, and stands for what the snapshot is taken for: so no earlier one counts for
    this, and a look that is cut off makes no second.
    """
    failed = ""
    ended = 0.0
    for attempt in count(1):
        run = snapshots.run(name(attempt))
        if run is None:
            if failed and now - ended < SNAPSHOT_RETRY_SECONDS:
                return PendingSnapshot(f"{failed}; it is tried again {SNAPSHOT_RETRY_SECONDS:g} seconds after that")
            manifest = job(name(attempt))
            message = (
                f"{name(attempt)} takes a snapshot" if manifest is not None else "a snapshot is needed, and has no keys"
            )
            return PendingSnapshot(failed or message, manifest)
        if run.succeeded:
            return None
        if run.running:
            return PendingSnapshot(f"{run.name} takes a snapshot" + (f": {run.complaint}" if run.complaint else ""))
        failed, ended = f"the snapshot of {run.name} failed: {run.reason}: {run.message}", run.ended
    return None


DRILL_CONDITION = "DrillFailed"
S = TypeVar("S", bound=ScheduleWithDrill)


def schedules_with_drills(schedules: Sequence[S]) -> tuple[S, ...]:
    """Those whose drills have times at which they can be held."""
    return tuple(s for s in schedules if s.drill is not None and not schedule_error(s.drill))


def delete_obsolete_drills(
    drills: ObservedDrills, namespace: str, cluster: str, schedules: Sequence[ScheduleWithDrill]
) -> tuple[Step, ...]:
    """Delete the CronJobs of drills that nobody asks for any more; one whose time was mistyped goes on as before.

    `cluster` is what their names begin with.
    """
    kept = {drill_name(cluster, s.name) for s in schedules if s.drill is not None}
    return tuple(
        Step(Delete("batch/v1", "CronJob", namespace, c.name, c.uid), "its drills are no longer asked for")
        for c in drills.cron_jobs
        if c.name not in kept
    )


def drill_condition(drills: ObservedDrills, schedules: Sequence[ScheduleWithDrill]) -> Condition | None:
    """True where the last drill failed; nothing is said of a cluster that has none."""
    for schedule in schedules:
        if schedule.drill is not None and (problem := schedule_error(schedule.drill)):
            said = f"spec.snapshots {schedule.name}: the drill {schedule.drill!r} is no schedule: {problem}"
            return Condition(DRILL_CONDITION, "Unknown", "InvalidSchedule", said)
    if not any(s.drill is not None for s in schedules):
        return None
    last = drills.last
    if not last:
        return Condition(DRILL_CONDITION, "Unknown", "NoneYet", "no drill has been held yet")
    if last["succeeded"]:
        return Condition(DRILL_CONDITION, "False", "Restored", f"{last['key']} restores, as of {last['time']}")
    reason, _, message = str(last["message"]).partition(": ")
    return Condition(DRILL_CONDITION, "True", reason, message)


def drill_status(drills: ObservedDrills) -> dict[str, Any]:
    """The last drill in the status."""
    last = drills.last
    return {"drill": last} if last else {}

"""Steps, condition, status, events and metrics of scheduled copies. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import msgspec
from msgspec.structs import replace

from common.control.plan import Apply, Condition, Delete, Event, Plan, SpecFinding, Step
from common.control.verdict import MAX_MESSAGE_LENGTH, failing_condition
from common.features.backups.api import CopyStatus
from common.features.backups.copies.gaps import COPY_MISSES_SNAPSHOTS, gap_finding
from common.features.backups.copies.objects import copy_cron_job, identity_conflict
from common.features.backups.formats.report import CHECKS_SKIPPED
from common.features.backups.schedules.copy_names import COPIES_CONDITION
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.observed_copies import CopyRun, DesiredCopy, ObservedCopies
from common.features.backups.schedules.problems import destination_problems
from common.features.backups.schedules.risks import destination_risks, with_risks
from common.features.backups.schedules.rules import INVALID_SCHEDULE, STUCK_SECONDS
from common.features.backups.schedules.schedule_metrics import ScheduledTask
from common.storage.failure import OBJECT_LOCKED, stored_failure
from common.text import epoch, timestamp
from common.workload.schedule import is_never_due, schedule_error

INVALID_COPY = "InvalidCopy"


def copy_steps[T: SnapshotEntry](snapshots: ObservedSnapshots[T], *, suspend: bool = False) -> tuple[Step, ...]:
    """Apply a CronJob for each copy, and delete those of removed ones. That of an invalid copy keeps running."""
    copies = snapshots.copies
    applied = (
        Step(
            Apply(copy_cron_job(copies, copy, snapshots.image, suspend=suspend)),
            f"Applying the copy of schedule {copy.name}",
        )
        for copy in copies.desired
        if not any(_spec_problems(copies, copy))
    )
    kept = {copy.name for copy in copies.desired}
    deleted = (
        Step(
            Delete("batch/v1", "CronJob", copies.key.namespace, cron_job.name, cron_job.uid),
            f"The copy of schedule {cron_job.schedule} was removed; its backups remain",
        )
        for cron_job in copies.cron_jobs
        if cron_job.schedule not in kept
    )
    return (*applied, *deleted)


def report_copies[T: SnapshotEntry](snapshots: ObservedSnapshots[T], *, idle: bool = False) -> Plan | None:
    """Report the copies, apart from their status. A hibernated or standby cluster is `idle`, and raises no alert."""
    copies = snapshots.copies
    if not copies.desired:
        return None
    statuses = copy_statuses(snapshots)
    active = [status for copy, status in zip(copies.desired, statuses, strict=True) if not copy.spec.suspend]
    problems = [found for copy in copies.desired if (found := next(_findings(snapshots, copy), None))]
    events = tuple(_events(copies))
    if not problems and not active:
        return Plan(events=events)
    condition = failing_condition(COPIES_CONDITION, problems) if problems else _progress(copies, active)
    condition = with_risks(condition, list(_risks(snapshots)))
    metrics = {} if idle else _metrics(active, failed=condition.status == "False") | _schedule_metrics(snapshots)
    return Plan(conditions=(condition,), events=events, metrics=metrics)


def copies_status[T: SnapshotEntry](snapshots: ObservedSnapshots[T]) -> dict[str, object]:
    """Return the entry of an untyped status, if there are copies."""
    statuses = copy_statuses(snapshots)
    return {"copies": msgspec.to_builtins(statuses)} if statuses else {}


def copy_statuses[T: SnapshotEntry](snapshots: ObservedSnapshots[T]) -> list[CopyStatus]:
    """Return `status.copies`."""
    return [_status(snapshots.copies, copy) for copy in snapshots.copies.desired]


def _spec_problems(copies: ObservedCopies, copy: DesiredCopy) -> Iterator[tuple[str, str, str]]:
    """Yield the reason, the message and the field of each mistake with which no CronJob is written."""
    target = copy.spec.destination
    if problem := schedule_error(copy.spec.schedule, copy.time_zone):
        yield INVALID_SCHEDULE, f"{copy.spec.schedule!r} is invalid: {problem}", "schedule"
    earlier = copies.desired[: copies.desired.index(copy)]
    taken = (*copies.originals, *(other.spec.destination.address(other.target_prefix) for other in earlier))
    if any(_overlap(target.address(copy.target_prefix), address) for address in taken):
        problem = f"{copy.url} overlaps the destination of a schedule or of another copy; choose another prefix"
        yield INVALID_COPY, problem, "destination"
    if target.client_encryption not in (None, copy.source.client_encryption):
        problem = "backups are copied as they are stored; set clientEncryption only in the schedule's own destination"
        yield INVALID_COPY, problem, "destination.clientEncryption"
    if field := identity_conflict(copy.source, target):
        problem = f"one pod reads and writes, so both destinations need the same {field}; or use secretName for one"
        yield INVALID_COPY, problem, f"destination.{field}"


def _overlap(one: tuple[str, str], other: tuple[str, str]) -> bool:
    outer, inner = sorted((f"{one[1]}/", f"{other[1]}/"))
    return one[0] == other[0] and inner.startswith(outer)


def _findings[T: SnapshotEntry](snapshots: ObservedSnapshots[T], copy: DesiredCopy) -> Iterator[SpecFinding]:
    copies = snapshots.copies
    subject = f"Copy of schedule {copy.name}"
    for reason, problem, field in _spec_problems(copies, copy):
        yield SpecFinding(reason, f"{subject}: {problem}", f"{copy.field}.{field}")
    if copy.spec.suspend:
        return
    for reason, problem, field in destination_problems(snapshots, copy.spec.destination, ""):
        yield SpecFinding(reason, f"{subject}: {problem}", f"{copy.field}.destination.{field}")
    for run in _runs(copies, copy):
        if run.start_error and copies.now - run.started > STUCK_SECONDS:
            yield SpecFinding("DoesNotStart", f"{subject}: Job {run.name} cannot start: {run.start_error}", error=False)
    status = _status(copies, copy)
    if status.reason:
        yield SpecFinding(status.reason, f"{subject}: {status.message}", error=False)
    if is_never_due(copy.spec.schedule):
        problem = f"{copy.spec.schedule!r} never runs, because the month has no such day. Correct it, or set suspend"
        yield SpecFinding(INVALID_SCHEDULE, f"{subject}: {problem}", f"{copy.field}.schedule", error=False)


def _risks[T: SnapshotEntry](snapshots: ObservedSnapshots[T]) -> Iterator[SpecFinding]:
    for copy in snapshots.copies.desired:
        if copy.spec.suspend:
            continue
        yield from destination_risks(snapshots, copy.spec.destination, f"{copy.field}.destination")
        if COPY_MISSES_SNAPSHOTS not in snapshots.accepted_risks and (gap := gap_finding(copy)) is not None:
            yield gap


def _runs(copies: ObservedCopies, copy: DesiredCopy) -> list[CopyRun]:
    return [run for run in copies.runs if run.schedule == copy.name and run.url == copy.url]


def _reported(copies: ObservedCopies, copy: DesiredCopy) -> CopyStatus:
    same = (status for status in copies.reported if status.schedule == copy.name and status.destination == copy.url)
    return next(same, CopyStatus(schedule=copy.name, destination=copy.url))


def _status(copies: ObservedCopies, copy: DesiredCopy) -> CopyStatus:
    status = _reported(copies, copy)
    for run in _runs(copies, copy):
        ended = timestamp(run.ended)
        if not run.ended or ended < status.last_run_time:
            continue
        status = replace(status, last_run_time=ended, reason=run.reason, message=run.message)
        if run.newest is not None:
            status = replace(status, newest_snapshot_time=run.newest)
        if not run.reason and status.newest_snapshot_time:
            status = replace(status, last_success_time=ended)
    return status


def _progress(copies: ObservedCopies, active: Sequence[CopyStatus]) -> Condition:
    running = {cron_job.schedule for cron_job in copies.cron_jobs if not cron_job.suspended}
    for status in active:
        if not status.newest_snapshot_time:
            message = f"No snapshot has been copied to {status.destination} yet"
            return Condition(COPIES_CONDITION, "Unknown", "NoneYet", message)
    notes = [f"{s.destination} has the snapshots up to {s.newest_snapshot_time}" for s in active]
    if any(status.schedule not in running for status in active):
        message = "; ".join(("Copying is suspended together with the snapshots", *notes))
        return Condition(COPIES_CONDITION, "Unknown", "CopySuspended", message[:MAX_MESSAGE_LENGTH])
    warnings = [status.message for status in active if status.message]
    reason = "Verified"
    if warnings:
        cause = stored_failure(warnings[0]).reason
        reason = cause if cause in (OBJECT_LOCKED, CHECKS_SKIPPED) else "RetentionFailed"
    return Condition(COPIES_CONDITION, "True", reason, "; ".join((*notes, *warnings))[:MAX_MESSAGE_LENGTH])


def _events(copies: ObservedCopies) -> Iterator[Event]:
    for copy in copies.desired:
        for run in _runs(copies, copy):
            if run.reason and timestamp(run.ended) > _reported(copies, copy).last_run_time:
                yield Event("Warning", "BackupCopyFailed", f"Job {run.name} failed: {run.reason}: {run.message}")


def _metrics(active: Sequence[CopyStatus], *, failed: bool) -> dict[str, float]:
    metrics = {"copy_failing": float(failed)}
    if successes := [epoch(status.last_success_time) for status in active if status.last_success_time]:
        metrics["copy_last_success_timestamp_seconds"] = min(successes)
    return metrics


def _schedule_metrics[T: SnapshotEntry](snapshots: ObservedSnapshots[T]) -> dict[str, float]:
    copies = snapshots.copies
    metrics: dict[str, float] = {}
    for copy in copies.desired:
        if copy.spec.suspend:
            continue
        metrics |= ScheduledTask(
            task="copy",
            name=copy.name,
            schedule=copy.spec.schedule,
            time_zone=copy.time_zone,
            cron_jobs=[cron_job.times for cron_job in copies.cron_jobs if cron_job.schedule == copy.name],
            failing=any(_findings(snapshots, copy)),
            succeeded=epoch(_status(copies, copy).last_success_time),
        ).metrics()
    return metrics

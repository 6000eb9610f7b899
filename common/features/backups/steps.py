"""Applies the CronJobs of a cluster's snapshots, copies and drills, and suspends them by the gate. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.plan import Apply, Step
from common.features.backups.copies.rules import copy_steps
from common.features.backups.driver import Backups
from common.features.backups.locations.jobs import location_job_steps
from common.features.backups.outgoing_steps import outgoing_cron_job_names, outgoing_steps
from common.features.backups.schedules.first_snapshot import (
    delete_misdirected_jobs,
    delete_spent_first_snapshots,
    due_first_snapshot,
    first_snapshot_step,
    located,
)
from common.features.backups.schedules.rules import delete_cron_job, delete_obsolete_cron_jobs, schedules_with_drills
from common.features.backups.workloads.jobs import build_cron_job, drill_name
from common.kube.resource import CRON_JOB
from common.operations.gate import Gate, admitted_steps
from common.text import epoch
from common.workload.schedule import schedule_error

SCHEDULED_SNAPSHOT = Operation(OperationType.SNAPSHOT, "a scheduled snapshot")


def schedule_steps(backups: Backups[Any, Any] | None, gate: Gate) -> tuple[Step, ...]:
    """Apply a CronJob for each schedule, copy and drill, and delete those of removed ones.

    An invalid schedule does not block the cluster, and its existing CronJob keeps running.
    """
    if backups is None or not backups.accepts_jobs():
        return ()
    suspend = bool(backups.schedules) and (_suspends_schedules(gate) or backups.is_interrupted)
    kept = {backups.cron_job_name(backups.name_prefix, schedule.name) for schedule in backups.schedules}
    kept |= outgoing_cron_job_names(backups)
    return (
        *outgoing_steps(backups, suspend=suspend),
        *_snapshot_steps(backups, suspend=suspend),
        *copy_steps(backups.snapshots, suspend=suspend),
        *delete_obsolete_cron_jobs(backups.snapshots, backups.key.namespace, kept),
        *_drill_steps(backups, gate),
        *location_job_steps(
            backups.snapshots,
            lambda: backups.search(backups.origin()).ancestry,
            suspend=suspend,
            adapt=backups.location_job,
        ),
    )


def _suspends_schedules(gate: Gate) -> bool:
    """A snapshot that started after a safety snapshot would delay the restore, and the writes meanwhile are lost."""
    restore = gate.find(OperationType.RESTORE)
    return gate.suspends_schedules or (restore is not None and gate.admits(restore))


def _snapshot_steps(backups: Backups[Any, Any], *, suspend: bool) -> Iterator[Step]:
    for declared in backups.schedules:
        schedule = replace(declared, suspend=declared.suspend or suspend)
        if schedule_error(schedule.schedule, schedule.time_zone) or (job := backups.snapshot_job(schedule)) is None:
            continue
        cron_job = build_cron_job(
            backups.cron_job_name(backups.name_prefix, schedule.name),
            located(job, schedule),
            schedule.schedule,
            suspend=schedule.suspend or backups.suspends(schedule),
            time_zone=schedule.time_zone,
        )
        yield Step(Apply(cron_job), f"Applying snapshot schedule {schedule.name}")


def first_snapshot_steps(backups: Backups[Any, Any] | None, gate: Gate) -> tuple[Step, ...]:
    """Take the first snapshot of one schedule at a time, and delete the Jobs that have served."""
    if backups is None or not backups.accepts_jobs():
        return ()
    cleanup = (
        *delete_spent_first_snapshots(backups.snapshots, backups.key.namespace),
        *delete_misdirected_jobs(backups.snapshots, backups.schedules, backups.key.namespace),
    )
    if not backups.schedules or backups.is_interrupted or any(run.running for run in backups.snapshots.runs):
        return cleanup
    ancestry = backups.search(backups.origin()).ancestry
    data_since = epoch(ancestry.time) if ancestry is not None else 0.0
    for schedule in backups.schedules:
        cron_job = backups.cron_job_name(backups.name_prefix, schedule.name)
        name = due_first_snapshot(backups.snapshots, schedule, cron_job, data_since, backups.now)
        if not name or _suspends_schedules(gate) or backups.suspends(schedule):
            continue
        if (job := backups.snapshot_job(schedule)) is not None:
            step = first_snapshot_step(name, job, schedule)
            return (*cleanup, *admitted_steps([step], backups.key, SCHEDULED_SNAPSHOT))
    return cleanup


def _drill_steps(backups: Backups[Any, Any], gate: Gate) -> Iterator[Step]:
    """Drills wait with the snapshots: a new or standby cluster has none to test."""
    schedules = backups.drillable_schedules
    suspend = not gate.admits(SCHEDULED_SNAPSHOT)
    for schedule in schedules_with_drills(schedules):
        if (step := backups.drill_step(schedule, suspend)) is not None:
            yield step
    kept = {drill_name(backups.name_prefix, schedule.name) for schedule in schedules if schedule.drill is not None}
    for cron_job in backups.drills.cron_jobs:
        if cron_job.name not in kept:
            yield delete_cron_job(backups.key.namespace, cron_job, "The restore drill was removed")


def resume_schedules(backups: Backups[Any, Any] | None, gate: Gate) -> Iterator[Step]:
    """Yield those of the usual steps that resume a CronJob of a paused cluster."""
    if backups is None or not backups.snapshots.resumable or gate.suspends_schedules:
        return
    for step in schedule_steps(backups, gate):
        match step.action:
            case Apply(object={"kind": CRON_JOB.kind, "metadata": {"name": name}, "spec": {"suspend": False}}):
                if name in backups.snapshots.resumable:
                    yield Step(step.action, f"Resuming CronJob {name}, because a pause does not stop backups")

"""Snapshot schedules, drills, and the search for earlier backups."""

from __future__ import annotations

from collections.abc import Callable
from itertools import count

from common.sdk import Apply, Plan, Step
from common.snapshot.api import SnapshotSchedule
from common.snapshot.jobs import cron_job_name, job_name
from common.snapshot.rules import delete_obsolete_cron_jobs, delete_obsolete_drills, schedules_with_drills
from common.snapshot.search import Application, Origin, with_search
from common.workload.schedule import schedule_error
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.objects.backup import snapshot_cron_job
from etcd_operator.objects.restore import drill_cron_job
from etcd_operator.observation.backup import ObservedSnapshotJob
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.restore import RESTORING_MEMBERS
from etcd_operator.rules.state.recovery_progress import awaits_restore


def snapshot_steps(observed: Observation) -> tuple[Step, ...]:
    """Apply a CronJob for each schedule, and delete those of removed schedules.

    An invalid schedule does not block the cluster, and its existing CronJob keeps running.
    """
    schedules = observed.spec.snapshots
    applied = tuple(
        Step(Apply(snapshot_cron_job(observed, s)), f"Applying snapshot schedule {s.name}")
        for s in schedules
        if not schedule_error(s.schedule, s.time_zone)
    )
    return applied + delete_obsolete_cron_jobs(
        observed.snapshots, observed.key.namespace, {cron_job_name(observed.key.name, s.name) for s in schedules}
    )


def describe_snapshot(taken: SnapshotTaken) -> str:
    """Describe a snapshot for an event."""
    return f"revision {taken.revision}, {taken.size} bytes, etcd {taken.version}"


def drill_steps(observed: Observation) -> tuple[Step, ...]:
    """Apply a CronJob for each schedule that has drills, and delete the others."""
    if observed.stateful_set is None:
        return ()
    return (
        *(
            Step(Apply(drill_cron_job(observed, s)), f"Applying the drill of schedule {s.name}")
            for s in schedules_with_drills(observed.spec.snapshots)
        ),
        *delete_obsolete_drills(
            observed.restores.drills, observed.key.namespace, observed.key.name, observed.spec.snapshots
        ),
    )


def volume_sharers(observed: Observation, schedule: SnapshotSchedule) -> str:
    """Name the pods that mount a schedule's PVC at the same time, if any do."""
    if observed.spec.size > 1:
        return RESTORING_MEMBERS
    return "the streamer and the snapshot Jobs" if getattr(schedule, "continuous", False) else ""


def current_attempt(
    observed: Observation, suffix: Callable[[int], str], max_age_seconds: float
) -> tuple[str, ObservedSnapshotJob | None]:
    """Return the name of the first numbered Job that is not outdated, and that Job if it exists. Jobs are immutable."""
    names = (job_name(observed.key.name, suffix(attempt)) for attempt in count(1))
    runs = ((name, observed.snapshots.run(name)) for name in names)
    return next(
        (name, run) for name, run in runs if run is None or run.running or observed.now - run.ended < max_age_seconds
    )


ETCD = Application(package="etcd_operator", reference="etcd")


def with_backup_search(observed: Observation, plan: Plan) -> Plan:
    """Add the search for earlier backups, which depends on where the cluster's data comes from."""
    return with_search(plan, observed.backup_search, ETCD, _origin(observed))


def _origin(observed: Observation) -> Origin:
    requested, state = observed.spec.restore_from, observed.recovery_state
    if observed.spec.paused or observed.former:
        return "undecided"
    if requested is not None and awaits_restore(observed):
        return "optional" if requested.optional else "undecided"
    restored = state.restoring is not None or any(done.snapshot for done in state.finished)
    return "data" if restored or observed.is_standby or observed.import_state is not None else "empty"

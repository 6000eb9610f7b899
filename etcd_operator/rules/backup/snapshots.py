"""Snapshot schedules, drills, the search for earlier backups, and the safety snapshot before an in-place restore."""

from __future__ import annotations

from collections.abc import Callable
from itertools import count

from msgspec.structs import replace

from common.sdk import Apply, Destination, Plan, Reason, Step
from common.snapshot.api import SnapshotSchedule
from common.snapshot.arguments import default_destination, key_prefix
from common.snapshot.backup_volumes import volume_problem
from common.snapshot.jobs import build_job, cron_job_name, job_name
from common.snapshot.rules import delete_obsolete_cron_jobs, delete_obsolete_drills, schedules_with_drills
from common.snapshot.search import Application, Origin, with_search
from common.workload.schedule import schedule_error
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.objects.backup import SnapshotOptions, observed_source, snapshot_cron_job, snapshot_task
from etcd_operator.objects.restore import drill_cron_job
from etcd_operator.observation.backup import ObservedSnapshotJob
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.recovery import SafetySnapshot
from etcd_operator.observation.restore import RESTORING_MEMBERS
from etcd_operator.rules.state.recovery_progress import awaits_restore

SAFETY_TIMEOUT_SECONDS = 1800.0
SAFETY_START_TIMEOUT_SECONDS = 120.0
SAFETY_MAX_AGE_SECONDS = 300.0
"""A restore that is delayed for longer than this takes a new safety snapshot."""
SAFETY_POLL_SECONDS = 5.0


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


def safety_destination(observed: Observation, restored_from: Destination) -> Destination:
    """Return where the safety snapshot of a restore goes."""
    return default_destination(observed.spec.snapshots) or restored_from


def safety_snapshot(observed: Observation, restore_id: str, restored_from: Destination) -> SafetySnapshot | Plan:
    """Return the outcome, or the plan that waits for it. A failure never blocks the restore, which may be urgent."""
    name, run = current_attempt(observed, lambda attempt: f"safety-{attempt}-{restore_id}", SAFETY_MAX_AGE_SECONDS)
    if run is not None:
        return _safety_outcome(run, observed.now) or _await_safety_snapshot(name, run.complaint)
    if not observed.has_quorum and not any(pod.ready for pod in observed.pods):
        return SafetySnapshot(skipped="the cluster had no quorum")
    destination = safety_destination(observed, restored_from)
    if secret := observed.snapshots.missing_secret(destination):
        return SafetySnapshot(skipped=f"Secret {secret} does not exist")
    if unusable := volume_problem(observed.snapshots.volumes, destination):
        return SafetySnapshot(skipped=unusable.message)
    # Use a deeper prefix, so that "the newest snapshot" never means the data that the user wanted to discard.
    prefix = f"{key_prefix(destination, observed.key.namespace, observed.key.name)}/before-restore-{restore_id}"
    options = SnapshotOptions(destination=destination, prefix=prefix, longest=SAFETY_TIMEOUT_SECONDS)
    job = build_job(name, snapshot_task(observed_source(observed), options))
    step = Step(Apply(job), "Taking a safety snapshot before the restore")
    return replace(_await_safety_snapshot(name, ""), steps=(step,))


def undo_advice(safety: SafetySnapshot | None) -> str:
    """Return how to undo a restore, as a suffix for a message; empty if the restore overwrote nothing."""
    if safety is None:
        return ""
    if safety.skipped:
        return f". No safety snapshot was taken: {safety.skipped}"
    details = f"the safety snapshot of revision {safety.revision}, in bucket {safety.bucket}"
    return f". To undo it, create an EtcdRestore with source.key {safety.key} ({details})"


def current_attempt(
    observed: Observation, suffix: Callable[[int], str], max_age_seconds: float
) -> tuple[str, ObservedSnapshotJob | None]:
    """Return the name of the first numbered Job that is not outdated, and that Job if it exists. Jobs are immutable."""
    names = (job_name(observed.key.name, suffix(attempt)) for attempt in count(1))
    runs = ((name, observed.snapshots.run(name)) for name in names)
    return next(
        (name, run) for name, run in runs if run is None or run.running or observed.now - run.ended < max_age_seconds
    )


def _safety_outcome(run: ObservedSnapshotJob, now: float) -> SafetySnapshot | None:
    if run.running:
        timeout = SAFETY_START_TIMEOUT_SECONDS if run.complaint else SAFETY_TIMEOUT_SECONDS
        if now - run.started < timeout:
            return None
        cause = f": {run.complaint}" if run.complaint else ""
        return SafetySnapshot(skipped=f"Job {run.name} did not finish in {timeout:g} s{cause}")
    if not run.succeeded:
        return SafetySnapshot(skipped=f"Job {run.name} failed: {run.reason}: {run.message}")
    if run.taken is not None and run.outcome is not None:
        return SafetySnapshot(bucket=run.outcome.bucket, key=run.taken.key, revision=run.taken.revision)
    # The pod's result may reach the cache after the Job's.
    if now - run.ended < SAFETY_START_TIMEOUT_SECONDS:
        return None
    return SafetySnapshot(skipped=f"the result of Job {run.name} was lost")


def _await_safety_snapshot(name: str, complaint: str) -> Plan:
    message = f"Job {name} is taking a safety snapshot before the restore" + f": {complaint}" * bool(complaint)
    return Plan(reasons=(Reason("SafetySnapshot", message),), requeue_after=SAFETY_POLL_SECONDS)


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

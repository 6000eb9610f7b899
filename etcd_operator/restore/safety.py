"""The snapshot of the data that a restore in place overwrites.

The old data is deleted after the restore, so this is its only copy. Members that do not respond may only be starting,
and a schedule's destination can be fixed, so neither is a reason to go without it. A cluster without a schedule uses
the destination that it restores from, which may be read-only on purpose.
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Apply, Delete, Destination, Plan, Step, wait
from common.sdk.backups import build_job, key_prefix
from common.sdk.storage import PERMANENT_REASONS
from etcd_operator.backup.objects import SnapshotOptions, observed_source, snapshot_task
from etcd_operator.backup.observation import ObservedSnapshotJob
from etcd_operator.cluster.observation import Observation
from etcd_operator.quorum_loss.quorum import corruption_prevents_quorum, loss_is_certain, quorum_is_lost
from etcd_operator.restore.checks import (
    SAFETY_TIMEOUT_SECONDS,
    safety_attempt,
    safety_blocker,
    safety_destination,
)
from etcd_operator.restore.observation import SKIP_SAFETY_SNAPSHOT, RestoreRequest
from etcd_operator.restore.recovery import SafetySnapshot

SAFETY_SNAPSHOT_BLOCKED = "SafetySnapshotBlocked"
RETRY_SECONDS = 120.0
POLL_SECONDS = 5.0
QUORUM_LOST = SafetySnapshot(skipped="too many members had lost or corrupt data to form a quorum")
"""A live read must confirm this outcome before the restore starts."""


def safety_snapshot(
    observed: Observation, request: RestoreRequest, restored_from: Destination
) -> SafetySnapshot | Plan:
    """Return the outcome, or the plan that waits for it."""
    name, run = safety_attempt(observed, request)
    if run is not None and run.taken is not None and run.outcome is not None:
        return SafetySnapshot(bucket=run.outcome.bucket, key=run.taken.key, revision=run.taken.revision)
    if request.is_refresh:
        return SafetySnapshot(skipped="a refresh discards the data on purpose")
    if request.skip_safety_snapshot:
        return SafetySnapshot(skipped=f"the restore has the annotation {SKIP_SAFETY_SNAPSHOT}")
    if _quorum_cannot_return(observed):
        return QUORUM_LOST
    if not observed.spec.snapshots and run is not None and not run.running and run.reason in PERMANENT_REASONS:
        refusal = f"the source's destination refused it: {run.reason}: {run.message}"
        return SafetySnapshot(skipped=f"the cluster has no schedule, and {refusal}")
    destination = safety_destination(observed, restored_from)
    if blocker := safety_blocker(observed, destination):
        return _blocked(request, blocker)
    if run is not None:
        return _await_job(observed, request, run)
    # Use a deeper prefix, so that "the newest snapshot" never means the data that the user wanted to discard.
    prefix = f"{key_prefix(destination, observed.key.namespace, observed.key.name)}/before-restore-{request.id}"
    options = SnapshotOptions(destination=destination, prefix=prefix, longest=SAFETY_TIMEOUT_SECONDS)
    job = build_job(name, snapshot_task(observed_source(observed), options))
    return replace(_in_progress(name), steps=(Step(Apply(job), "Taking a safety snapshot before the restore"),))


def safety_snapshot_is_blocked(plan: Plan) -> bool:
    """Whether a plan waits for a safety snapshot that cannot be taken now."""
    return any(reason.code == SAFETY_SNAPSHOT_BLOCKED for reason in plan.reasons)


def skip_advice(request: RestoreRequest) -> str:
    """Say how to restore without a safety snapshot."""
    return f"To restore without a safety snapshot, annotate {request.asked_by} with {SKIP_SAFETY_SNAPSHOT}=true"


def undo_advice(safety: SafetySnapshot | None) -> str:
    """Return how to undo a restore, as a suffix for a message; empty if the restore overwrote nothing."""
    if safety is None:
        return ""
    if safety.skipped:
        return f". No safety snapshot was taken: {safety.skipped}"
    details = f"the safety snapshot of revision {safety.revision}, in bucket {safety.bucket}"
    return f". To undo it, create an EtcdRestore with source.key {safety.key} ({details})"


def _quorum_cannot_return(observed: Observation) -> bool:
    if observed.has_quorum:
        return False
    if (rebuild := observed.recovery_state.rebuild) is not None:
        return rebuild.stage != "Starting"  # the loss was proven before the rebuild stopped the members
    return corruption_prevents_quorum(observed) or (quorum_is_lost(observed) and loss_is_certain(observed))


def _await_job(observed: Observation, request: RestoreRequest, run: ObservedSnapshotJob) -> Plan:
    """Wait for a Job without a result. One that failed or cannot start is recreated, with the current settings."""
    seconds = observed.now - (run.ended or run.started)
    if run.running and not run.complaint:
        if seconds < SAFETY_TIMEOUT_SECONDS:
            return _in_progress(run.name)
        return _blocked(
            request, f"Job {run.name} did not finish in {SAFETY_TIMEOUT_SECONDS:g} s; delete it to try again"
        )
    if run.running:
        problem = f"Job {run.name} cannot start: {run.complaint}"
    elif not run.succeeded:
        problem = f"Job {run.name} failed: {run.reason}: {run.message}"
    elif seconds < RETRY_SECONDS:
        return _in_progress(run.name)  # the pod's result may reach the cache after the Job's
    else:
        problem = f"the result of Job {run.name} was lost"
    retry = Step(Delete("batch/v1", "Job", observed.key.namespace, run.name, run.uid), "Retrying the safety snapshot")
    return replace(_blocked(request, problem), steps=(retry,) if seconds >= RETRY_SECONDS else ())


def _in_progress(job: str) -> Plan:
    return wait("SafetySnapshot", f"Job {job} is taking a safety snapshot before the restore", POLL_SECONDS)


def _blocked(request: RestoreRequest, problem: str) -> Plan:
    message = f"The restore waits for its safety snapshot: {problem.removesuffix('.')}. {skip_advice(request)}"
    return wait(SAFETY_SNAPSHOT_BLOCKED, message, POLL_SECONDS)

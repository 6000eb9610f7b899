"""The start of a live import: it checks the source and takes a snapshot before any member is added."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Apply, Plan, Step, proceed, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, REQUEUE_WAIT_SECONDS
from etcd_operator.api.v1_import import ImportFrom
from etcd_operator.backup.attempts import current_attempt
from etcd_operator.cluster.calls import ConfirmNoEarlierCluster
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import next_record_with_release
from etcd_operator.cluster.state import ClusterRecord
from etcd_operator.live_import.checks import source_problem
from etcd_operator.live_import.differences import difference_blocker
from etcd_operator.live_import.objects import source_snapshot_job
from etcd_operator.live_import.observation import ImportState
from etcd_operator.workload.objects import members_config_map

BLOCKED_POLL_SECONDS = 10.0
SNAPSHOT_MAX_AGE_SECONDS = 600.0
"""After this, a snapshot that has failed or that no member has followed is taken again."""
RESULT_TIMEOUT_SECONDS = 30.0
"""The result in a Job's pod may reach the cache after the Job's own status."""


def blocked(message: str) -> Plan:
    """Report a problem that the operator does not fix, and keep checking for it."""
    return wait("ImportBlocked", message, BLOCKED_POLL_SECONDS)


def start_import(observed: Observation, requested: ImportFrom) -> Plan:
    """Check the source, take a snapshot, and record that members may join."""
    if problem := observed.source.problem or source_problem(observed) or difference_blocker(observed):
        return blocked(problem)
    key = "" if requested.skip_snapshot else _snapshot_key(observed, requested)
    if isinstance(key, Plan):
        return key
    revision = min(member.revision for member in observed.source_members)
    state = ImportState(
        stage="Joining",
        cluster_id=observed.cluster_id,
        revision=revision,
        snapshot_key=key,
        tokens=observed.source.tokens,
        success_threshold=2,  # a joining member can pass /readyz once before it knows that it is a learner
    )
    message = f"Importing cluster {observed.cluster_id:x} at revision {revision}"
    if not key and not requested.skip_snapshot:
        message += ". The snapshot is stored, but its Job's pod is gone; list the bucket to find its key"
    plan = save_import_state(observed, state, "Importing", message)
    confirm = (Step(ConfirmNoEarlierCluster(), message, quiet=True),) if observed.record is None else ()
    return replace(plan, steps=(*confirm, *plan.steps))


def save_import_state(observed: Observation, state: ImportState, code: str, message: str) -> Plan:
    """Record the next stage. Only a later reconcile acts on it."""
    record = next_record_with_release(replace(observed, import_state=state))
    if state.stage == "Aborted":  # the next attempt may have another source and other TLS settings
        record = ClusterRecord((), True, importing=state)
    return proceed(code, message, Apply(members_config_map(observed, record)))


def _snapshot_key(observed: Observation, requested: ImportFrom) -> str | Plan:
    """Return the key of a verified snapshot of the source, or the plan that takes one."""
    prefix = f"import-{observed.meta.uid[:5]}-{observed.meta.generation}"
    name, run = current_attempt(observed, lambda attempt: f"{prefix}-{attempt}", SNAPSHOT_MAX_AGE_SECONDS)
    message = f"Job {name} is taking a snapshot of the source"
    if run is None:
        job = source_snapshot_job(observed, requested, name)
        return proceed("ImportSnapshot", message, Apply(job), requeue_after=REQUEUE_WAIT_SECONDS)
    if run.running:
        return wait("ImportSnapshot", f"{message}: {run.complaint}" if run.complaint else message)
    if not run.succeeded:
        return wait(
            "ImportSnapshotFailed",
            f"The snapshot of the source failed: {run.reason}: {run.message}. To retry now, delete Job {name}",
            BLOCKED_POLL_SECONDS,
        )
    if run.taken is None and observed.now - run.ended < RESULT_TIMEOUT_SECONDS:
        return wait("ImportSnapshot", message, REQUEUE_SOON_SECONDS)
    return "" if run.taken is None else run.taken.key

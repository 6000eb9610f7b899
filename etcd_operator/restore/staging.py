"""Restores the snapshot next to each member's data while the members still serve, which shortens the outage.

Whatever goes wrong with it, the pods restore the snapshot themselves after they have stopped. Only a refresh does not
go on without it.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

import msgspec
from msgspec.structs import replace

from common.sdk import Delete, Destination, Plan, Reason, Step
from common.sdk.control import REQUEUE_WAIT_SECONDS, join_names
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import save_recovery_state
from etcd_operator.restore.checks import unfinished_requests
from etcd_operator.restore.cleanup import run_cleanup_jobs
from etcd_operator.restore.containers import has_exclusive_volumes
from etcd_operator.restore.objects import ensure_job, member_image, staging_job, unstaging_job
from etcd_operator.restore.observation import REFRESH_FIELD, make_restore_id
from etcd_operator.restore.recovery import ActiveRestore, Staging
from etcd_operator.workload.names import peer_url

STAGING = "Staging"
JOB_CREATION_SECONDS = 30.0
"""A Job that is missing after this long was refused, for example by a quota. It outlasts a change of the leader."""


def stage(observed: Observation, active: ActiveRestore, source: Destination, *, may_start: bool) -> Plan | None:
    """Start or continue the staging of a restore that is about to stop the members. Each restore has one attempt."""
    staging = observed.recovery_state.staging
    if staging is None:
        # The cleanup after an earlier restore would delete the staged data too.
        if not may_start or observed.recovery_state.leftovers or _obstacle(observed, active):
            return None
        pods = active.members
        started = Staging(
            id=active.id, digest=_digest(observed, active), since=observed.now, pending=pods, volumes=pods
        )
        return _save(observed, started, _progress(started))
    is_required = active.asked_by == REFRESH_FIELD and not is_staged(observed, active)
    if staging.id != active.id or not (staging.pending or is_required):
        return None
    if problem := _obstacle(observed, active) or _failure(observed, active, staging):
        outcome = (
            "The refresh is put off" if is_required else "The members will restore the snapshot after they have stopped"
        )
        message = f"{outcome}, because {problem}"
        return _save(observed, replace(staging, digest="", pending=(), problem=problem), message)
    runs = {pod: observed.restores.run(staging.id, "stage", pod) for pod in staging.pending}
    pending = tuple(pod for pod, run in runs.items() if run is None or not run.succeeded)
    if pending != staging.pending:
        staging = replace(staging, pending=pending)
        return _save(observed, staging, _progress(staging))
    message = _progress(staging)
    jobs = (ensure_job(staging_job(observed, active, source, pod), run, message) for pod, run in runs.items())
    steps = tuple(step for job in jobs for step in job)
    return Plan(steps, reasons=(Reason(STAGING, message),), requeue_after=REQUEUE_WAIT_SECONDS)


def is_staged(observed: Observation, active: ActiveRestore) -> bool:
    """Whether every member's volume has exactly the data that this restore starts it from."""
    staging = observed.recovery_state.staging
    return staging is not None and not staging.pending and staging.digest == _digest(observed, active)


def can_stage(observed: Observation) -> bool:
    """Whether a Job can share the volumes with the members."""
    return not (observed.ephemeral or has_exclusive_volumes(observed))


def has_given_up(observed: Observation, id_: str) -> bool:
    """Whether the attempt of this restore has failed."""
    staging = observed.recovery_state.staging
    return staging is not None and staging.id == id_ and not staging.digest


def stop_obsolete_staging(observed: Observation) -> Plan | None:
    """Delete the Jobs that nothing waits for, so that none writes to a volume later."""
    steps = tuple(_obsolete_job_deletions(observed))
    return Plan(steps) if steps else None


def remove_staged_data(observed: Observation) -> Plan | None:
    """Free the space that a cancelled or failed restore has taken on the volumes.

    This waits for no member to be healthy, because the space may be what it lacks.
    """
    cleanup = _cleanup(observed)
    return None if cleanup is None else Plan(cleanup.steps)


def await_staged_data_removal(observed: Observation) -> Plan | None:
    """Report that cleanup, once the cluster has nothing more important to report."""
    cleanup = _cleanup(observed)
    return None if cleanup is None else replace(cleanup, steps=())


def _cleanup(observed: Observation) -> Plan | None:
    staging = observed.recovery_state.staging
    # Once the members stop for it, a restore needs its staged data even if its EtcdRestore is deleted.
    if staging is None or _is_wanted(observed, staging) or observed.recovery_state.in_progress:
        return None
    writing = {run.pod for run in observed.restores.runs if run.part == "stage" and not run.ended}
    pods = (pod.name for pod in observed.pods if pod.name in staging.volumes and pod.name not in writing)
    runs = {pod: observed.restores.run(staging.id, "unstage", pod) for pod in pods}
    message = f"Deleting the data of a cancelled restore from the volumes of {join_names(staging.volumes)}"
    return run_cleanup_jobs(runs, partial(unstaging_job, observed, staging.id), message)


def _is_wanted(observed: Observation, staging: Staging) -> bool:
    return any(request.id == staging.id for request in unfinished_requests(observed))


def _obsolete_job_deletions(observed: Observation) -> Iterator[Step]:
    staging = observed.recovery_state.staging
    awaited = staging.id if staging is not None and staging.pending and _is_wanted(observed, staging) else ""
    for run in observed.restores.runs:
        if run.part == "stage" and run.id != awaited and not (run.ended or run.terminating):
            delete = Delete("batch/v1", "Job", observed.key.namespace, run.name, run.uid, propagation="Foreground")
            yield Step(delete, f"Stopping Job {run.name}, which the restore no longer needs")


def _obstacle(observed: Observation, active: ActiveRestore) -> str:
    """A member that is down needs the other rules more than a short outage, and a Job runs only next to its pod."""
    if not can_stage(observed):
        return "no Job can share their volumes"
    serving = {pod.name for pod in observed.pods if pod.ready and observed.pvc_of(pod.name) is not None}
    if not observed.has_quorum or not serving.issuperset(active.members):
        return "not all of them are ready"
    return ""


def _failure(observed: Observation, active: ActiveRestore, staging: Staging) -> str:
    if staging.digest != _digest(observed, active):
        return "the selected data or the cluster has changed"
    for pod in staging.pending:
        run = observed.restores.run(staging.id, "stage", pod)
        if run is None:
            if observed.now - staging.since > JOB_CREATION_SECONDS:
                return f"the Job for {pod} could not be created"
        elif run.stall_reason or (run.ended and not run.succeeded):
            return f"Job {run.name} did not succeed: {run.stall_reason or run.why}"
    return ""


def _digest(observed: Observation, active: ActiveRestore) -> str:
    """Identify all that the staged data depends on, and the volumes that it is on."""
    members = [(observed.volume_uid(pod), peer_url(observed, i)) for i, pod in enumerate(active.members)]
    facts = (active.id, active.chosen.sha256, active.chosen.replay, active.bump, member_image(observed), members)
    return make_restore_id(msgspec.json.encode(facts).decode())


def _progress(staging: Staging) -> str:
    if not staging.pending:
        return "The restored data is on all volumes"
    return f"Writing the restored data to the volumes of {join_names(staging.pending)}, while the members still serve"


def _save(observed: Observation, staging: Staging, message: str) -> Plan:
    return save_recovery_state(observed, replace(observed.recovery_state, staging=staging), Reason(STAGING, message))

"""Observes a cluster's snapshots and restores as operations, from the caches."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import JOB, CustomResource, Job, Key, Operation, OperationType, World
from common.sdk.backups import (
    FINAL_PHASES,
    job_start_error,
    jobs_with_pods,
    on_demand_job_name,
    reported_obstacle,
    run_operation,
    snapshot_operations,
)
from common.sdk.control import RECONCILE_FAILED, may_run
from es_operator.api import v1_restore, v1_snapshot
from es_operator.backup.objects import RESTORE_APPLICATION, VERIFICATION_LABEL
from es_operator.backup.observation import BackupObservation
from es_operator.restore.objects import RESTORE_JOB_SUFFIX, RESTORE_LABEL


def observe_backup_operations(key: Key, snapshots: BackupObservation, world: World) -> tuple[Operation, ...]:
    """Return the snapshots and restores that are requested or running. Verifying a repository reads no data."""
    verifications = {job.metadata.name for job in world.owned(key, JOB) if VERIFICATION_LABEL in job.metadata.labels}
    jobs = (run for run in snapshots.runs if run.name not in verifications)
    requests = world.runs(v1_snapshot.KIND, key.namespace, key.name)
    return (*snapshot_operations(jobs, requests, world.now), *_restores(key, world))


def _restores(key: Key, world: World) -> Iterator[Operation]:
    """Only its Job shows that a restore has started: the phase is written even if the Job is not admitted."""
    for restore in world.runs(v1_restore.KIND, key.namespace, key.name):
        if restore.status.get("phase") in FINAL_PHASES:
            continue
        job = world.store(JOB).get(key.namespace, on_demand_job_name(restore.metadata, RESTORE_JOB_SUFFIX))
        if job is None:
            if may_run(restore, world):  # a blocked one would open a waiting cluster, or keep a recovered one closed
                yield run_operation(OperationType.RESTORE, restore.metadata, obstacle=_obstacle(restore, world.now))
        elif job.end is None:
            yield _started_restore(key, restore, job, world)


def _started_restore(key: Key, restore: CustomResource, job: Job, world: World) -> Operation:
    """A pod that cannot start may do so at any moment, so its restore keeps its turn."""
    operation = run_operation(OperationType.RESTORE, restore.metadata, started=True)
    pods = next((pods for found, pods in jobs_with_pods(key, world, RESTORE_APPLICATION) if found is job), [])
    if not job_start_error(job, pods):
        return operation
    remedy = "its pod cannot start; fix what its status names, or delete the ElasticsearchRestore"
    return replace(operation, description=f"{operation.description} ({remedy})")


def _obstacle(restore: CustomResource, now: float) -> str:
    creates_job = restore.status.get("phase") == "Restoring" and not restore.condition(RECONCILE_FAILED)
    return "" if creates_job else reported_obstacle(restore, now)


def is_restoring(key: Key, world: World) -> bool:
    """Whether the Job of a restore into this cluster is running. It can outlive its resource."""
    return any(RESTORE_LABEL in job.metadata.labels and job.end is None for job in world.owned(key, JOB))

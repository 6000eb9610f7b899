"""Reads the CronJobs and Jobs of scheduled copies from the caches."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import msgspec
from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import World
from common.features.backups.api import CopyStatus, SnapshotSchedule
from common.features.backups.copies.objects import DESTINATION_ANNOTATION
from common.features.backups.formats.report import CopyResult
from common.features.backups.formats.result import decode_result
from common.features.backups.schedules.copy_names import COPY_APPLICATION, COPY_LABEL
from common.features.backups.schedules.cron_times import cron_times
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.observe import (
    JOB_NAME,
    RESULT_LOST,
    end_time,
    find_missing_secrets,
    job_start_error,
    termination_result,
)
from common.features.backups.schedules.observed_copies import CopyCronJob, CopyPod, CopyRun, DesiredCopy, ObservedCopies
from common.features.backups.workloads.arguments import key_prefix
from common.json_types import JsonDict
from common.kube.objects import Job, ObjectMeta
from common.kube.resource import CRON_JOB, JOB, POD
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload import names
from common.workload.manifests import owner_reference
from common.workload.payload import decode_spec


def with_copies[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T],
    resource: CustomResource,
    world: World,
    schedules: Sequence[SnapshotSchedule],
    pod: CopyPod,
    *,
    cluster: str = "",
    path: str = "spec.snapshots[{}]",
) -> ObservedSnapshots[T]:
    """Add the copies of these schedules. Call it before `with_destinations`, which then also reads theirs.

    `cluster` is the name in the default prefix, if it is not the resource's. `path` gives the field of an index.
    """
    meta = resource.metadata
    key = Key(resource.kind.key, meta.namespace, meta.name)
    cluster = cluster or key.name
    cron_jobs = tuple(_cron_jobs(key, world))
    desired = tuple(
        DesiredCopy(
            name=schedule.name,
            field=f"{path.format(index)}.copy",
            spec=schedule.copy,
            time_zone=schedule.time_zone,
            source=schedule.destination,
            prefix=key_prefix(schedule.destination, key.namespace, cluster),
            target_prefix=key_prefix(schedule.copy.destination, key.namespace, cluster),
            pod=pod,
            source_schedule=schedule,
        )
        for index, schedule in enumerate(schedules)
        if schedule.copy is not None
    )
    if not desired and not cron_jobs:
        return snapshots
    runs = (_observe_run(key, job, world) for job in world.owned(key, JOB) if _is_copy(job.metadata))
    copies = ObservedCopies(
        key=key,
        owner=owner_reference(resource.kind.resource, meta),
        annotations=meta.annotations,
        now=world.now,
        desired=desired,
        originals=tuple(s.destination.address(key_prefix(s.destination, key.namespace, cluster)) for s in schedules),
        cron_jobs=cron_jobs,
        runs=tuple(sorted(runs, key=lambda run: (run.started, run.name))),
        reported=_reported(resource),
    )
    secrets = (copy.spec.destination.secret_name for copy in desired)
    missing = find_missing_secrets(key, world, filter(None, secrets))
    return replace(snapshots, copies=copies, missing_secrets=(*snapshots.missing_secrets, *missing))


def _is_copy(meta: ObjectMeta) -> bool:
    return meta.labels.get(names.APPLICATION_LABEL) == COPY_APPLICATION


def _cron_jobs(key: Key, world: World) -> Iterator[CopyCronJob]:
    for found in world.owned(key, CRON_JOB):
        meta = found.metadata
        if _is_copy(meta):
            suspended = bool(decode_spec(found, JsonDict).get("suspend"))
            yield CopyCronJob(
                name=meta.name,
                uid=meta.uid,
                schedule=meta.labels.get(COPY_LABEL, ""),
                suspended=suspended,
                times=cron_times(found),
            )


def _observe_run(key: Key, job: Job, world: World) -> CopyRun:
    meta = job.metadata
    pods = [pod for pod in world.owned(key, POD) if pod.metadata.labels.get(JOB_NAME) == meta.name]
    run = CopyRun(
        name=meta.name,
        schedule=meta.labels.get(COPY_LABEL, ""),
        url=meta.annotations.get(DESTINATION_ANNOTATION, ""),
        started=epoch(job.status.start_time or meta.creation_timestamp),
    )
    end = job.end
    if end is None:
        return replace(run, start_error=job_start_error(job, pods))
    run = replace(run, ended=end_time(job) or run.started)
    result = termination_result(pods, lambda message: decode_result(message, CopyResult))
    if end.type == "Complete":
        return run if result is None or result.reason else replace(run, newest=result.newest, message=result.warning)
    if result is not None and result.reason:
        return replace(run, reason=result.reason, message=result.message)
    return replace(run, reason=end.reason or RESULT_LOST, message=end.message)


def _reported(resource: CustomResource) -> tuple[CopyStatus, ...]:
    try:
        return msgspec.convert(resource.status.get("copies") or (), tuple[CopyStatus, ...])
    except msgspec.ValidationError:
        return ()  # not written by this operator

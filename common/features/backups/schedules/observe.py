"""Reads snapshot and restore Jobs from the caches, with the results in their termination messages."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterable, Iterator, Sequence

import msgspec
from msgspec import Struct

from common.control.checks.risks import accepted_risks
from common.control.key import Key
from common.control.operator import World
from common.control.spec import accepted_spec
from common.control.stranded.pods import stranded_pod_problem
from common.features.backups.api import SCHEDULES_FIELD, ScheduleStatus, StorageLocation
from common.features.backups.formats.result import MAX_LISTED_SNAPSHOTS, BaseResult, BaseSnapshotResult, decode_result
from common.features.backups.schedules.backup_volumes import ClaimState
from common.features.backups.schedules.cron_times import cron_times
from common.features.backups.schedules.observation import (
    ON_DEMAND_LABEL,
    SCHEDULE_LABEL,
    SNAPSHOTS_CONDITION,
    ObservedCronJob,
    ObservedJob,
    ObservedRun,
    ObservedSnapshots,
    OnDemandSnapshot,
    SnapshotEntry,
    SnapshotOutcome,
)
from common.features.backups.schedules.observe_keys import observe_encryption_keys
from common.features.backups.schedules.observe_volumes import claim_states, reclaim_risks
from common.features.backups.workloads.jobs import on_demand_job_name
from common.json_types import JsonDict
from common.keys import label_keys
from common.kube.lookup import Lookup
from common.kube.objects import CronJob, Job, Pod
from common.kube.resource import CRON_JOB, JOB, POD, PVC, SECRET
from common.operations.gate import Gate
from common.resources.class_meta import backups_since
from common.resources.kind import CustomResource, Kind
from common.text import epoch
from common.workload import names
from common.workload.job_completion import with_early_success
from common.workload.payload import decode_spec
from common.workload.pod import start_error
from common.workload.registry import DEFAULT_OPERATOR_IMAGE, IMAGE_VARIABLE

RESULT_LOST = "ResultLost"


class SnapshotJobFormat[T: SnapshotEntry](Struct, frozen=True):
    """How to find an application's snapshot Jobs and decode their results."""

    application: str
    """The application label of the Jobs and their pods."""
    taken: type[T]
    read: Callable[[str, str], SnapshotOutcome[T] | None]
    """Decodes a termination message, given the schedule's name. Returns None if it holds no result."""


def snapshot_outcome[E, T: SnapshotEntry](
    result: BaseSnapshotResult[E] | None, to_status: Callable[[E], T]
) -> SnapshotOutcome[T] | None:
    """Convert the result of a snapshot Job, with each listed snapshot in the form that the status has."""
    if result is None:
        return None
    return SnapshotOutcome(
        reason=result.reason,
        message=result.message,
        bucket=result.bucket,
        taken=to_status(result.taken) if result.taken is not None else None,
        warning=result.warning,
        expiry=result.expiry,
        newest=tuple(to_status(entry) for entry in result.newest),
        oldest_time=result.oldest_time,
        long_intervals=result.long_intervals,
    )


def observe_snapshot_request[T: SnapshotEntry, C](
    key: Key, resource: CustomResource, job_suffix: str
) -> OnDemandSnapshot[T, C]:
    """Return what is known of an on-demand snapshot before its cluster is found."""
    meta = resource.metadata
    job_name = on_demand_job_name(resource.metadata, job_suffix)
    return OnDemandSnapshot(key=key, meta=meta, spec=resource.spec, status=resource.status, job_name=job_name)


def observe_snapshot_run[T: SnapshotEntry, C](
    observed: OnDemandSnapshot[T, C],
    cluster: Key,
    world: World,
    job_format: SnapshotJobFormat[T],
    gate: Gate,
) -> OnDemandSnapshot[T, C]:
    """Add the Job of an on-demand snapshot, and the destination's Secret if it is missing."""
    run = next((run for run in observe_runs(cluster, world, job_format) if run.name == observed.job_name), None)
    secrets = observed.destination.secret_names if observed.destination is not None else ()
    missing = find_missing_secrets(observed.key, world, secrets)
    return msgspec.structs.replace(observed, run=run, missing_secrets=missing, cluster=cluster, gate=gate)


def observe_snapshot_jobs[T: SnapshotEntry](
    key: Key, resource: CustomResource, world: World, secrets: Iterable[str], job_format: SnapshotJobFormat[T]
) -> ObservedSnapshots[T]:
    """Observe the snapshots, snapshot Jobs and CronJobs of a resource."""
    runs = observe_runs(key, world, job_format)
    reported = _reported_snapshots(resource, job_format)
    pods = (
        p for p in world.owned(key, POD) if p.metadata.labels.get(names.APPLICATION_LABEL) == job_format.application
    )
    return ObservedSnapshots(
        catalogue=merge_catalog(reported, runs),
        runs=runs,
        schedules=observe_cron_jobs(key, world, job_format.application),
        reported=reported,
        reported_schedules=_reported_schedules(resource),
        reported_failures=_reported_failures(resource),
        missing_secrets=find_missing_secrets(key, world, secrets),
        image=job_image(),
        stranded_pod=stranded_pod_problem(pods, world.now),
        resumable=_resumable_cron_jobs(key, resource, world),
        accepted_risks=accepted_risks(resource.metadata),
        required_since=epoch(backups_since(resource.metadata)),
        data_pvcs=data_pvcs(key, world),
        now=world.now,
    )


def data_pvcs(cluster: Key, world: World) -> frozenset[str]:
    """Return the names of a cluster's PVCs."""
    return frozenset(pvc.metadata.name for pvc in world.owned(cluster, PVC)) if PVC in world.stores else frozenset()


def _resumable_cron_jobs(key: Key, resource: CustomResource, world: World) -> frozenset[str]:
    """None is resumable while an edit waits for the pause to end, because the apply would carry out that edit."""
    if not accepted_spec.is_paused(resource) or not accepted_spec.differs_only_in_paused(resource):
        return frozenset()
    return frozenset(
        found.metadata.name
        for found in world.owned(key, CRON_JOB)
        if isinstance(found, CronJob) and cron_times(found).suspended and not found.suspend_was_edited
    )


async def with_destinations[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T],
    namespace: str,
    destinations: Iterable[StorageLocation],
    world: World,
    *,
    sources: Iterable[StorageLocation] = (),
    lookup: Lookup | None = None,
) -> ObservedSnapshots[T]:
    """Add the keys of the destinations' Secrets, and the state of their PVCs and those of the restores' `sources`."""
    destinations = [*destinations, *(copy.spec.destination for copy in snapshots.copies.desired)]
    secrets = {name for to in destinations for name in to.secret_names}
    found = {name: keys for name in secrets if (keys := await world.secret_keys(namespace, name)) is not None}
    volumes = await observe_volumes(namespace, (*destinations, *sources), world, lookup)
    if not found and not volumes:
        return snapshots
    lookup = lookup or world.lookup
    risks = {} if lookup is None else await reclaim_risks(namespace, destinations, lookup)
    key_ids = await observe_encryption_keys(namespace, destinations, world)
    return msgspec.structs.replace(
        snapshots, secret_keys=found, encryption_keys=key_ids, volumes=volumes, reclaim_risks=risks
    )


async def observe_volumes(
    namespace: str, destinations: Iterable[StorageLocation], world: World, lookup: Lookup | None = None
) -> dict[str, ClaimState]:
    """Return the state of the destinations' PVCs, as far as it is known."""
    lookup = lookup or world.lookup
    return {} if lookup is None else await claim_states(namespace, destinations, lookup)


def observe_cron_jobs(key: Key, world: World, application: str) -> tuple[ObservedCronJob, ...]:
    """Return the resource's CronJobs with this application label."""
    resource = world.resource(key)
    paused = resource is not None and getattr(resource.spec, "paused", False)
    return tuple(
        ObservedCronJob(
            c.metadata.name,
            c.metadata.uid,
            c.metadata.labels.get(SCHEDULE_LABEL, ""),
            left_suspended=paused and bool(decode_spec(c, JsonDict).get("suspend")),
            times=cron_times(c),
        )
        for c in world.owned(key, CRON_JOB)
        if c.metadata.labels.get(names.APPLICATION_LABEL) == application
    )


def find_missing_secrets(key: Key, world: World, secrets: Iterable[str]) -> tuple[str, ...]:
    """Return the names of the given Secrets that do not exist, and that a preview does not expect."""
    if world.offline:
        return ()
    absent = (name for name in dict.fromkeys(secrets) if world.find_secret(key.namespace, name) is None)
    return tuple(name for name in absent if (SECRET.kind, key.namespace, name) not in world.unknown_keys)


def pending_resource_keys(world: World, kinds: Iterable[Kind], namespace: str) -> list[Key]:
    """Return the keys of Pending on-demand resources, which may be waiting for a Secret."""
    return [
        Key(kind.key, namespace, run.metadata.name) for kind in kinds for run in world.pending_runs(kind, namespace)
    ]


def observe_runs[T: SnapshotEntry](
    key: Key, world: World, job_format: SnapshotJobFormat[T]
) -> tuple[ObservedRun[T], ...]:
    """Return the resource's snapshot Jobs, newest first."""
    runs = [_observe_run(job, pods, job_format) for job, pods in jobs_with_pods(key, world, job_format.application)]
    return tuple(sorted(runs, key=lambda r: (r.started, r.name), reverse=True))


def merge_catalog[T: SnapshotEntry](reported: Sequence[T], runs: Sequence[ObservedRun[T]]) -> tuple[T, ...]:
    """Return the known snapshots. A schedule's newest listing replaces its entries from the previous status."""
    listed: dict[str, tuple[T, ...]] = {}
    single: list[T] = []
    for run in runs:
        if run.running:
            continue  # the pod reports before its Job finishes; wait, so that the result is reported once
        if not run.schedule and run.taken is not None:
            single.append(run.taken)
        elif run.schedule and run.outcome is not None and run.outcome.newest:
            listed.setdefault(run.schedule, run.outcome.newest)
    found = {s.key: s for s in reported if s.schedule not in listed}
    found |= {s.key: s for group in listed.values() for s in group}
    found |= {s.key: s for s in single}
    return tuple(sorted(found.values(), key=lambda s: (s.time, s.key), reverse=True)[:MAX_LISTED_SNAPSHOTS])


def _observe_run[T: SnapshotEntry](job: Job, pods: Sequence[Pod], job_format: SnapshotJobFormat[T]) -> ObservedRun[T]:
    labels = job.metadata.labels
    schedule = labels.get(SCHEDULE_LABEL, "")
    outcome = termination_result(pods, lambda message: job_format.read(message, schedule))
    job = job if schedule else with_early_success(job, pods)
    end = job.end
    run: ObservedRun[T] = ObservedRun(
        name=job.metadata.name,
        uid=job.metadata.uid,
        schedule=schedule,
        location=labels.get(label_keys.LOCATION, ""),
        by_hand=labels.get(ON_DEMAND_LABEL, ""),
        started=epoch(job.status.start_time or job.metadata.creation_timestamp),
        complaint="" if end is not None else job_start_error(job, pods),
        is_pending=end is None and all(pod.status.phase == "Pending" for pod in pods),
        outcome=outcome,
    )
    if end is None:
        return run
    succeeded = end.type == "Complete"
    reason = ""
    message = ""
    if not succeeded:
        reason = outcome.reason if outcome is not None and outcome.reason else end.reason or RESULT_LOST
        message = outcome.message if outcome is not None and outcome.message else end.message
    return msgspec.structs.replace(
        run,
        ended=end_time(job) or run.started,
        succeeded=succeeded,
        reason=reason,
        message=message,
        taken=outcome.taken if succeeded and outcome is not None else None,
    )


def _reported_snapshots[T: SnapshotEntry](resource: CustomResource, job_format: SnapshotJobFormat[T]) -> tuple[T, ...]:
    try:
        return tuple(msgspec.convert(s, job_format.taken) for s in resource.status.get("snapshots") or [])
    except msgspec.ValidationError:
        return ()  # not written by this operator


def _reported_schedules(resource: CustomResource) -> tuple[ScheduleStatus, ...]:
    try:
        return msgspec.convert(resource.status.get(SCHEDULES_FIELD) or (), tuple[ScheduleStatus, ...])
    except msgspec.ValidationError:
        return ()


def _reported_failures(resource: CustomResource) -> frozenset[str]:
    return frozenset(re.findall(r"[^\s,;:()]+", str(resource.condition(SNAPSHOTS_CONDITION).get("message", ""))))


JOB_NAME = "batch.kubernetes.io/job-name"


def jobs_with_pods(key: Key, world: World, application: str) -> Iterator[tuple[Job, list[Pod]]]:
    """Yield the resource's Jobs with this application label, each with its pods."""
    pods: dict[str, list[Pod]] = {}
    for pod in world.owned(key, POD):
        if pod.metadata.labels.get(names.APPLICATION_LABEL) == application:
            pods.setdefault(pod.metadata.labels.get(JOB_NAME, ""), []).append(pod)
    for job in world.owned(key, JOB):
        if job.metadata.labels.get(names.APPLICATION_LABEL) == application:
            yield job, pods.get(job.metadata.name, [])


def observe_job[R: BaseResult](job: Job, pods: Sequence[Pod], result_type: type[R]) -> ObservedJob[R]:
    """Read a restore Job. One that failed without reporting a reason gets the reason that Kubernetes gives."""
    end = job.end
    result = read_result(pods, result_type)
    if end is not None and end.type != "Complete" and not result.reason:
        result = result_type(reason=end.reason or "Failed", message=end.message)
    return ObservedJob(
        name=job.metadata.name,
        ended=end is not None,
        succeeded=end is not None and end.type == "Complete",
        result=result,
        start_error="" if end is not None else job_start_error(job, pods),
    )


def end_time(job: Job) -> float:
    """Return when a Job finished, in seconds since the epoch; 0 while it runs."""
    end = job.end
    return 0.0 if end is None else epoch(job.status.completion_time or end.last_transition_time)


def read_result[R: BaseResult](pods: Sequence[Pod], result_type: type[R]) -> R:
    """Return the result that the newest pod reported, or an empty result."""
    return termination_result(pods, lambda message: decode_result(message, result_type)) or result_type()


def termination_result[X](pods: Sequence[Pod], read: Callable[[str], X | None]) -> X | None:
    """Return the decoded termination message of the newest pod that has one."""
    for pod in sorted(pods, key=lambda p: (p.metadata.creation_timestamp, p.metadata.name), reverse=True):
        for container in (*pod.status.container_statuses, *pod.status.init_container_statuses):
            ended = container.state.terminated
            if ended is not None and (found := read(ended.message)) is not None:
                return found
    return None


def job_start_error(job: Job, pods: Sequence[Pod]) -> str:
    """Return why an unfinished Job does not start. Only its events say why the API server rejects its pod."""
    if job.status.start_time and not job.status.active and not pods:
        return (
            "FailedCreate: its pod was rejected, for example for its ServiceAccount, user ID or a quota; "
            f"see kubectl -n {job.metadata.namespace} describe job {job.metadata.name}"
        )
    return next(filter(None, map(start_error, pods)), "")


def job_image() -> str:
    """Return the operator's own image. This reads the environment, so rules must not call it."""
    return os.environ.get(IMAGE_VARIABLE) or DEFAULT_OPERATOR_IMAGE

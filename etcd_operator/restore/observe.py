"""Observes restore requests, restore Jobs and drills."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

import msgspec

from common.sdk import CONFIG_MAP, CustomResource, Destination, Job, Key, Pod, RawObject, StatefulSet, World
from common.sdk.backups import (
    CREATED_BY_RESTORE,
    FINAL_PHASES,
    SCHEDULE_LABEL,
    ObservedDrill,
    ObservedDrills,
    default_destination,
    end_time,
    job_image,
    job_start_error,
    jobs_with_pods,
    observe_cron_jobs,
    read_result,
    reported_obstacle,
)
from common.sdk.control import RECONCILE_FAILED, built_hash, may_run
from common.sdk.resources import epoch
from common.sdk.workload import has_previous_owner, with_early_success
from etcd_operator.api import coreos_v1beta2_restore, v1_restore, v1_snapshot
from etcd_operator.api.hub import spec_of
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.v1_stream import EtcdSchedule
from etcd_operator.client.members import ClusterReport
from etcd_operator.cluster.observe_resources import find_cluster
from etcd_operator.cluster.state import ClusterRecord, decode_record
from etcd_operator.restore.objects import (
    RESTORE_APPLICATION,
    RESTORE_ID_LABEL,
    RESTORE_MEMBER_LABEL,
    RESTORE_NAME_LABEL,
    RESTORE_PART_LABEL,
    RESTORE_SOURCE_LABEL,
)
from etcd_operator.restore.observation import (
    SKIP_SAFETY_SNAPSHOT,
    Alternative,
    ObservedRestoreJob,
    RestoreObservation,
    RestoreRequest,
    RestoreSource,
    Survivor,
    build_request,
    make_restore_id,
    resolve_legacy_source,
    resolve_source,
)
from etcd_operator.restore.observe_earlier_formats import find_earlier_run, reported_drill
from etcd_operator.restore.recovery import FinishedRecovery, describe_selection
from etcd_operator.restore.result import RestoreResult
from etcd_operator.workload.observe_pods import is_stuck_terminating, pod_problem

RESTORE_KINDS = (v1_restore.KIND, coreos_v1beta2_restore.KIND)


def observe_restores(
    key: Key,
    resource: CustomResource,
    world: World,
    spec: EtcdClusterSpec,
    stateful_set: StatefulSet | None,
    stuck_pods: int = 0,
) -> RestoreObservation:
    """Observe the restore requests, Jobs and drills of one cluster."""
    sources = (
        spec.restore_from,
        *(found.spec.source for found in world.runs(v1_restore.KIND, key.namespace, key.name)),
    )
    named = (source.snapshot_name for source in sources if source is not None)
    schedules = spec.snapshots
    taken = restorable_snapshots(world, key.namespace, named, schedules)
    runs = observe_restore_jobs(key, world)
    on_demand = newest_on_demand(key, world, schedules)
    return RestoreObservation(
        requests=tuple(pending_requests(key, resource, world, schedules, taken)),
        started_key_restores={
            make_restore_id(restore.metadata.uid): restore.metadata.name
            for restore in _unfinished_restores(key, resource, world)
            if restore.status.get("undoKey")
        },
        runs=runs,
        image=job_image(),
        registry=world.registry,
        stopped=_is_scaled_to_zero(stateful_set, stuck_pods),
        taken=taken,
        on_demand=on_demand,
        drills=ObservedDrills(
            cron_jobs=observe_cron_jobs(key, world, RESTORE_APPLICATION),
            ended=tuple(observe_drill(run) for run in runs if run.part == "drill" and run.ended),
            reported=reported_drill(resource.status),
        ),
    )


def observe_survivors(report: ClusterReport) -> tuple[Survivor, ...]:
    """Return the voters that respond, with or without a quorum."""
    return tuple(
        Survivor(
            pod=pod,
            id=a.member_id,
            raft_index=a.raft_index,
            revision=a.revision,
            voters=frozenset(m.id for m in report.local_lists.get(pod, ()) if not m.learner),
        )
        for pod, a in report.answers.items()
        if not a.learner
    )


def restore_destinations(restores: RestoreObservation, spec: EtcdClusterSpec) -> list[Destination]:
    """Return the destinations from which a requested or an initial restore reads."""
    initial = spec.restore_from and resolve_source(spec.restore_from, "", spec.snapshots, restores.taken)
    sources = [one for one in (initial, *(r.source for r in restores.requests)) if isinstance(one, RestoreSource)]
    others = [alternative.destination for source in sources for alternative in source.alternatives]
    return [*(source.destination for source in sources), *others]


def newest_on_demand(cluster: Key, world: World, schedules: Sequence[EtcdSchedule]) -> Alternative | None:
    """Return the location of the cluster's EtcdSnapshot that succeeded last."""
    found = []
    for snapshot in world.runs(v1_snapshot.KIND, cluster.namespace, cluster.name):
        status = snapshot.status
        destination = snapshot.spec.destination or default_destination(schedules)
        if destination is not None and status.get("phase") == "Succeeded" and status.get("key"):
            time = status.get("completionTime") or snapshot.metadata.creation_timestamp
            found.append(Alternative(destination=destination, key=status["key"], time=time))
    return max(found, key=lambda snapshot: (snapshot.time, snapshot.key), default=None)


def pending_requests(
    cluster: Key,
    owner: CustomResource,
    world: World,
    schedules: Sequence[EtcdSchedule],
    taken: Mapping[str, tuple[Destination, str]],
) -> list[RestoreRequest]:
    """Return the restores of the whole cluster that may still run, oldest first."""
    pending = [resource for resource in _unfinished_restores(cluster, owner, world) if not restores_keys(resource)]
    on_demand = newest_on_demand(cluster, world, schedules) if pending else None
    requests = ((r, request_for(r, schedules, taken, on_demand, owner.metadata.uid)) for r in pending)
    return [
        msgspec.structs.replace(request, obstacle=_obstacle(r, world.now))
        for r, request in requests
        if find_repeated_restore(r, request, world) is None
    ]


def _unfinished_restores(cluster: Key, owner: CustomResource, world: World) -> list[CustomResource]:
    """Return the cluster's EtcdRestores that may still run, oldest first, except the one that created the cluster."""
    pending = [
        resource
        for kind in RESTORE_KINDS
        for resource in world.runs(kind, cluster.namespace, cluster.name)
        if target_cluster_name(resource) == cluster.name
        and not is_finished(resource)
        and may_run(resource, world)
        and resource.metadata.uid != owner.metadata.annotations.get(CREATED_BY_RESTORE)
    ]
    return sorted(pending, key=lambda r: (r.metadata.creation_timestamp, r.metadata.name, r.metadata.uid))


def restores_keys(resource: CustomResource) -> bool:
    """Whether an EtcdRestore writes selected keys, instead of replacing all data."""
    return resource.kind is v1_restore.KIND and resource.spec.keys is not None


def earlier_restore(
    resource: CustomResource, cluster: Key, owner: CustomResource, world: World, requests: Sequence[RestoreRequest]
) -> str:
    """Return the name of the EtcdRestore that goes before this one, if any. `requests` are the pending ones."""
    whole = {request.resource_name for request in requests}
    queue = (r for r in _unfinished_restores(cluster, owner, world) if restores_keys(r) or r.metadata.name in whole)
    first = next(queue, resource).metadata.name
    return "" if first == resource.metadata.name else first


def _obstacle(restore: CustomResource, now: float) -> str:
    verifying = restore.status.get("phase") == "Verifying" and not restore.condition(RECONCILE_FAILED)
    return "" if verifying else reported_obstacle(restore, now)


def find_repeated_restore(resource: CustomResource, request: RestoreRequest, world: World) -> FinishedRecovery | None:
    """Return the restore by release 0.1.0 that this resource would repeat, if any."""
    namespace = resource.metadata.namespace
    progress = read_record(world.store(CONFIG_MAP).get(namespace, f"{target_cluster_name(resource)}-members")).recovery
    if not progress.finished:
        return None
    existing = {
        make_restore_id(other.metadata.uid) for kind in RESTORE_KINDS for other in world.custom[kind.key].of(namespace)
    }
    return find_earlier_run(resource, request.source, progress, existing)


def find_members_config_map(cluster: CustomResource, world: World) -> RawObject | None:
    """Return a cluster's members ConfigMap, unless it belongs to a deleted cluster of the same name."""
    found = world.store(CONFIG_MAP).get(cluster.metadata.namespace, f"{cluster.metadata.name}-members")
    return None if found is None or has_previous_owner(found.metadata, cluster.metadata) else found


def read_record(members: RawObject | None) -> ClusterRecord:
    """Decode the members ConfigMap, or return an empty record if it does not exist."""
    if members is None or isinstance(members.data, msgspec.UnsetType):
        return ClusterRecord(())
    return decode_record(msgspec.json.decode(members.data, type=dict[str, str]))


def target_cluster_name(resource: CustomResource) -> str:
    """Return the name of the cluster that an EtcdRestore targets."""
    if resource.kind is v1_restore.KIND:
        return str(resource.spec.cluster_name)
    reference = resource.spec.etcd_cluster
    return str(reference.name or "") if reference is not None else ""


def is_finished(resource: CustomResource) -> bool:
    """Whether an EtcdRestore has succeeded or failed."""
    return resource.status.get("phase") in FINAL_PHASES or legacy_final_status(resource.status) is not None


def legacy_final_status(status: Mapping[str, object]) -> dict[str, object] | None:
    """Convert the final status that coreos/etcd-operator wrote, or return None for any other status.

    Running such a restore again would overwrite current data with an old snapshot.
    """
    succeeded = bool(status.get("succeeded"))
    reason = str(status.get("reason") or status.get("Reason") or "")
    if "phase" in status or not (succeeded or reason):
        return None
    return {**status, "phase": "Succeeded" if succeeded else "Failed", "message": reason}


def request_for(
    resource: CustomResource,
    schedules: Sequence[EtcdSchedule],
    taken: Mapping[str, tuple[Destination, str]],
    on_demand: Alternative | None = None,
    cluster_uid: str = "",
) -> RestoreRequest:
    """Return the restore request of an EtcdRestore."""
    meta = resource.metadata
    source: RestoreSource | str
    if resource.kind is v1_restore.KIND:
        prefix = f"{meta.namespace}/{resource.spec.cluster_name}"
        source = resolve_source(resource.spec.source, prefix, schedules, taken, on_demand)
        if isinstance(source, RestoreSource) and not source.key:
            source = msgspec.structs.replace(source, backups_of=cluster_uid)
    else:
        source = resolve_legacy_source(resource.spec)
    request = build_request(make_restore_id(meta.uid), f"EtcdRestore {meta.name}", source, meta.name)
    return msgspec.structs.replace(request, skip_safety_snapshot=meta.annotations.get(SKIP_SAFETY_SNAPSHOT) == "true")


def restorable_snapshots(
    world: World, namespace: str, names: Iterable[str | None], schedules: Sequence[EtcdSchedule] = ()
) -> dict[str, tuple[Destination, str]]:
    """Return the destination and key of each of the named EtcdSnapshots that has succeeded.

    The destination defaults to the first schedule of the snapshot's cluster, or to `schedules` if that cluster is gone.
    """
    found = {}
    for resource in filter(None, (world.custom[v1_snapshot.KIND.key].get(namespace, name or "") for name in names)):
        status = resource.status
        meta = resource.metadata
        if status.get("phase") == "Succeeded" and resource.spec is not None:
            destination = resource.spec.destination or default_destination(
                _cluster_schedules(world, meta.namespace, resource.spec.cluster_name) or schedules
            )
            if destination is not None and status.get("key"):
                found[meta.name] = (destination, str(status["key"]))
    return found


def _cluster_schedules(world: World, namespace: str, cluster: str) -> Sequence[EtcdSchedule]:
    found = find_cluster(world, namespace, cluster)
    spec = None if found is None else spec_of(found[1])
    return () if spec is None else spec.snapshots


def observe_restore_jobs(key: Key, world: World) -> tuple[ObservedRestoreJob, ...]:
    """Observe the cluster's restore, rebuild, cleanup and drill Jobs."""
    return tuple(_observe_job(job, pods, world.now) for job, pods in jobs_with_pods(key, world, RESTORE_APPLICATION))


def _observe_job(job: Job, pods: Sequence[Pod], now: float) -> ObservedRestoreJob:
    labels = job.metadata.labels
    if labels.get(RESTORE_PART_LABEL) in ("choose", "stage"):  # the latter is never retried
        job = with_early_success(job, pods)
    end = job.end
    outcome = read_result(pods, RestoreResult)
    ending = job.metadata.deletion_timestamp is not None
    succeeded = end is not None and end.type == "Complete"
    if end is not None and not succeeded and not outcome.reason:
        outcome = RestoreResult(reason=end.reason, message=end.message)
    own = (pod for pod in pods if any(owner.uid == job.metadata.uid for owner in pod.metadata.owner_references))
    stuck = next((pod_problem(pod, now) for pod in own if is_stuck_terminating(pod, now)), "")
    return ObservedRestoreJob(
        name=job.metadata.name,
        uid=job.metadata.uid,
        applied=built_hash(job.metadata),
        id=labels.get(RESTORE_ID_LABEL, ""),
        part=labels.get(RESTORE_PART_LABEL, ""),
        pod=labels.get(RESTORE_MEMBER_LABEL, ""),
        resource_name=labels.get(RESTORE_NAME_LABEL, ""),
        source_digest=labels.get(RESTORE_SOURCE_LABEL, ""),
        schedule=labels.get(SCHEDULE_LABEL, ""),
        started_at=epoch(job.metadata.creation_timestamp),
        ended_at=end_time(job),
        ended=end is not None,
        terminating=ending,
        succeeded=succeeded,
        outcome=outcome,
        stall_reason=""
        if end is not None
        else stuck or ("its pod is terminating" if ending else job_start_error(job, pods)),
    )


def observe_drill(run: ObservedRestoreJob) -> ObservedDrill:
    """Return the result of a finished drill."""
    selected = run.outcome.chosen
    replayed = f"Restored {describe_selection(selected)}" if selected is not None and selected.replay else ""
    return ObservedDrill(
        name=run.name,
        started=run.started_at,
        ended=run.ended_at,
        succeeded=run.succeeded,
        key=selected.key if selected is not None else "",
        reason=run.outcome.reason,
        message=run.why,
        note=". ".join(filter(None, (replayed, run.outcome.message))),
        unchecked=run.outcome.message,
    )


def _is_scaled_to_zero(found: StatefulSet | None, stuck_pods: int) -> bool:
    """Whether the StatefulSet's controller reports zero replicas. The pod cache may lag, so it is not used."""
    if found is None:
        return True
    status = found.status
    current = status.observed_generation >= found.metadata.generation
    return current and found.replicas == 0 and status.replicas <= stuck_pods

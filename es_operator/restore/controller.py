"""The ElasticsearchRestore controller: runs one restore Job and reports its progress and result."""

from __future__ import annotations

from msgspec.structs import asdict, replace

from common.sdk import (
    Apply,
    Condition,
    CustomResource,
    Key,
    ObservedJob,
    Operation,
    OperationType,
    Plan,
    Reason,
    Step,
    World,
    admitted_steps,
)
from common.sdk.backups import (
    CREATED_BY_RESTORE,
    FINAL_PHASES,
    NewCopy,
    OnDemandObservation,
    build_job,
    create_cluster_call,
    default_destination,
    final_condition,
    final_status,
    find_missing_secrets,
    in_progress_plan,
    initial_restore_name,
    jobs_with_pods,
    missing_secret_message,
    name_too_long,
    observe_job,
    on_demand_job_name,
    run_operation,
    status_with_start_time,
    waiting_reason,
    without_empty,
)
from common.sdk.control import RECONCILE_FAILED, REQUEUE_WAIT_SECONDS
from common.sdk.operations import OPERATION_WAITS
from common.sdk.recovery import granted_destinations, is_refresh_restore
from common.sdk.rehearsal import is_rehearsal_copy, observe_new_copy, original_of
from common.sdk.workload import standard_labels
from es_operator.api import v1, v1_restore
from es_operator.api.plain_spec import plain_spec
from es_operator.api.snapshots import RestoreFrom
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.backup.objects import RESTORE_APPLICATION, repository_for
from es_operator.backup.observe import ALREADY_RESTORED, observe_backup_search
from es_operator.cluster.observe_cache import find_cluster
from es_operator.rehearsal.observe import has_fewer_nodes
from es_operator.repositories.controller_access import ClusterAccess, observe_access
from es_operator.restore.objects import RESTORE_JOB_SUFFIX, restore_task
from es_operator.restore.observation import Recovery, RestoreResult, SnapshotLocation, SourceRepository
from es_operator.restore.observe import locate_snapshot, locate_sources, restore_progress
from es_operator.restore.recovery_sources import destination_id, recorded_sources
from es_operator.workload.names import APPLICATION, MASTER_LABEL, OPERATOR, SERVING_LABEL

PROGRESS_POLL_SECONDS = 3.0
PENDING_POLL_SECONDS = 10.0  # a pending restore may wait for something that no watch reports


class RestoreObservation(OnDemandObservation, frozen=True, kw_only=True):
    """The observed state of an ElasticsearchRestore and its target cluster."""

    spec: ElasticsearchRestoreSpec
    source: ClusterAccess | None = None
    """None if the cluster does not exist."""
    new_copy: NewCopy | None = None
    formed: bool = False
    """Whether the cluster has ever elected a master."""
    place: SnapshotLocation | str = ""
    """The location of the snapshots, or a message that explains why it is unknown."""
    missing_secrets: tuple[str, ...] = ()
    run: ObservedJob[RestoreResult] | None = None
    percent: str = ""
    safety_repository: str = ""
    """The repository of the cluster's first schedule, if it has one."""
    absent_nodes: int = 0
    """How many nodes have yet to join a cluster that was created for this restore."""
    new_cluster: bool = False
    """Whether the cluster was created for this restore, and so has nothing to save."""
    repositories: tuple[tuple[SourceRepository, ClusterAccess], ...] = ()
    """The sources of an optional restore, each with the nodes' access to it."""
    rehearsal: bool = False
    """Whether the cluster is the copy of a rehearsal."""
    fewer_nodes: bool = False
    copy: bool = False
    """Whether the cluster is a lasting copy."""
    is_overruled: bool = False
    """Whether the cluster that it has created has a history of its own that began with it, or may have one."""
    recovery: str = ""
    """The restore with which that cluster recovers this history."""


async def observe(key: Key, resource: CustomResource, world: World) -> RestoreObservation:
    """Observe the target cluster, the restore Job and its progress."""
    observed = await _observe_alone(key, resource, world)
    if observed.source is None or not _would_start(observed):
        return observed
    gate = observed.source.gate.including(*await _earlier_restores(observed, world))
    return replace(observed, source=replace(observed.source, gate=gate))


async def _earlier_restores(observed: RestoreObservation, world: World) -> list[Operation]:
    """Return the older restores that can start, although their status may not say so yet, as after a resume."""
    own = run_operation(OperationType.RESTORE, observed.meta)
    found = []
    for other in world.runs(v1_restore.KIND, observed.key.namespace, observed.spec.cluster_name):
        operation = run_operation(OperationType.RESTORE, other.metadata)
        pending = other.status.get("phase") == "Pending" and other.condition("Accepted").get("status") != "False"
        if operation.identity < own.identity and pending and not other.condition(RECONCILE_FAILED):
            key = Key(observed.key.kind, observed.key.namespace, other.metadata.name)
            if _would_start(await _observe_alone(key, other, world)):
                found.append(operation)
    return found


def _would_start(observed: RestoreObservation) -> bool:
    return any(isinstance(step.action, Apply) for step in analyze(observed).steps)


async def _observe_alone(key: Key, resource: CustomResource, world: World) -> RestoreObservation:
    spec: ElasticsearchRestoreSpec = resource.spec
    observed = RestoreObservation(key=key, meta=resource.metadata, spec=spec, status=resource.status, now=world.now)
    found = find_cluster(world, key.namespace, spec.cluster_name)
    if found is None or found[1].spec is None:
        labels = standard_labels(OPERATOR, APPLICATION, v1.KIND.key, spec.cluster_name)
        pod_labels = labels | {MASTER_LABEL: "true", SERVING_LABEL: "true"}
        return replace(observed, new_copy=await observe_new_copy(resource, world, pod_labels))
    cluster_key, cluster = found
    place = locate_snapshot(spec, key.namespace, world)
    granted = granted_destinations(cluster, world)
    sources = locate_sources(recorded_sources(resource.metadata.annotations), cluster.hub.snapshots, granted)
    if isinstance(sources, str):
        place = sources
        sources = ()
    elif sources and isinstance(place, SnapshotLocation):
        place = replace(place, schedules=tuple(cluster.hub.snapshots))
    destination = place.destination if isinstance(place, SnapshotLocation) else None
    secret = destination.secret_name if destination is not None else None
    name = on_demand_job_name(resource.metadata, RESTORE_JOB_SUFFIX)
    jobs = jobs_with_pods(cluster_key, world, RESTORE_APPLICATION)
    run = next((observe_job(job, pods, RestoreResult) for job, pods in jobs if job.metadata.name == name), None)
    under_way = run is not None and not run.ended and not run.start_error
    own = default_destination(cluster.hub.snapshots)
    access = await observe_access(resource, cluster_key, cluster, destination, world)
    new_cluster = bool(access.closed_since) or _was_created_for(resource, cluster)
    accesses = [await observe_access(resource, cluster_key, cluster, one.destination, world) for one in sources]
    if cluster.metadata.annotations.get(CREATED_BY_RESTORE) == resource.metadata.uid:
        recovery = world.resource(key._replace(name=initial_restore_name(cluster.metadata)))
        observed = replace(
            observed,
            is_overruled=observe_backup_search(cluster_key, cluster, cluster.hub, world).overrules_source,
            recovery="" if recovery is None else recovery.metadata.name,
        )
    return replace(
        observed,
        source=access,
        repositories=tuple(zip(sources, accesses, strict=True)),
        formed=bool(cluster.status.get("clusterUUID")),
        place=place,
        missing_secrets=find_missing_secrets(key, world, [secret] if secret else []),
        run=run,
        safety_repository=repository_for(cluster_key, cluster.metadata.uid, own).name if own is not None else "",
        percent=await restore_progress(cluster_key, cluster, resource.metadata.uid, world) if under_way else "",
        absent_nodes=_absent_nodes(cluster) if new_cluster else 0,
        new_cluster=new_cluster,
        rehearsal=is_rehearsal_copy(cluster.metadata),
        fewer_nodes=is_rehearsal_copy(cluster.metadata) and has_fewer_nodes(cluster, world),
        copy=bool(original_of(cluster.metadata)),
    )


def _was_created_for(restore: CustomResource, cluster: CustomResource) -> bool:
    owner = restore.metadata.controller
    created = cluster.metadata.annotations.get(CREATED_BY_RESTORE) == restore.metadata.uid
    return created or (owner is not None and owner.uid == cluster.metadata.uid)


def _absent_nodes(cluster: CustomResource) -> int:
    """Count the nodes that a new cluster still lacks. A shard that no node accepts fails the restore at once.

    An existing cluster is not waited for, because the restore may be the way to recover it.
    """
    desired: int = sum(node_set.count for node_set in cluster.hub.node_sets)
    return max(0, desired - int(cluster.status.get("nodes", 0)))


def analyze(observed: RestoreObservation) -> Plan:
    """Create the restore Job once and report its state."""
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=(_final_condition(observed.status),))
    if observed.run is not None:
        return _report_job(observed, observed.run)
    if (problem := name_too_long(observed.key)) is not None:
        return _finished(observed, RestoreResult(reason=problem.code, message=problem.message))
    if observed.source is None:
        return _without_cluster(observed)
    if observed.recovery:
        return _superseded(observed)
    if observed.is_overruled:
        message = f"Waiting for cluster {observed.spec.cluster_name} to search its own backups; see its conditions"
        return _in_progress(observed, "Pending", message)
    if isinstance(observed.place, str):
        return _in_progress(observed, "Pending", observed.place)
    if observed.missing_secrets:
        return _in_progress(observed, "Pending", missing_secret_message(observed.missing_secrets[0]))
    if not observed.formed:
        return _in_progress(observed, "Pending", f"Waiting for cluster {observed.spec.cluster_name} to elect a master")
    if observed.absent_nodes:
        message = (
            f"Waiting for all nodes to join cluster {observed.spec.cluster_name} ({observed.absent_nodes} missing)"
        )
        return _in_progress(observed, "Pending", message)
    return _start_in_turn(observed, observed.source, observed.place)


def _start_in_turn(observed: RestoreObservation, cluster: ClusterAccess, place: SnapshotLocation) -> Plan:
    meta = observed.meta
    operation = run_operation(OperationType.RESTORE, meta)
    if (queued := waiting_reason(cluster.gate, operation, observed.spec.cluster_name)) is not None:
        return _waiting(observed, queued)
    if cluster.gate.find(OperationType.RESUME) is not None:
        return _in_progress(observed, "Pending", f"Waiting for cluster {observed.spec.cluster_name} to resume")
    client = cluster.repository_client(place.destination)
    if isinstance(client, Plan):
        return _waiting(observed, client.reasons[0], client.steps)
    takes_everything = bool(cluster.closed_since) or _is_refresh(observed)
    recovery = _recovery(observed, cluster.closed_since, place) if takes_everything else None
    if isinstance(recovery, Plan):
        return _waiting(observed, recovery.reasons[0], recovery.steps)
    desired = restore_task(
        cluster.target,
        place,
        client,
        observed.spec,
        observed.key.name,
        meta.uid,
        observed.safety_repository,
        new_cluster=observed.new_cluster,
        copy=observed.copy,
        recovery=recovery,
    )
    job = build_job(on_demand_job_name(meta, RESTORE_JOB_SUFFIX), replace(desired, exclusive=True))
    steps = admitted_steps([Step(Apply(job), "Starting the restore Job")], cluster.target.key, operation)
    return _in_progress(observed, "Restoring", "Selecting the snapshot", steps)


def _is_refresh(observed: RestoreObservation) -> bool:
    return observed.new_cluster and is_refresh_restore(observed.meta) and bool(observed.repositories)


def _recovery(observed: RestoreObservation, closed_since: str, place: SnapshotLocation) -> Recovery | Plan:
    """Return the options of a recovery, or the plan that waits until the nodes can read all of its repositories."""
    sources = []
    for source, access in observed.repositories:
        client = access.repository_client(source.destination or place.destination)
        if isinstance(client, Plan):
            return client
        sources.append(replace(source, client=client))
    recorded = recorded_sources(observed.meta.annotations)
    return Recovery(
        closed_since=closed_since,
        is_refresh=_is_refresh(observed),
        sources=tuple(sources),
        ancestry=recorded.ancestry,
        left_out=recorded.left_out if sources else _other_destinations(place),
        rehearsal=observed.rehearsal,
        fewer_nodes=observed.fewer_nodes,
    )


def _other_destinations(place: SnapshotLocation) -> tuple[str, ...]:
    """Only an optional restore searches the destinations of all schedules."""
    others = (one for one in place.schedules if destination_id(one.destination) != destination_id(place.destination))
    return tuple(f"Snapshots of schedule {one.name}: in another destination" for one in others)


def _waiting(observed: RestoreObservation, reason: Reason, steps: tuple[Step, ...] = ()) -> Plan:
    """Only a restore that waits for its turn delays other operations. Any other may need them, such as a restart."""
    plan = _in_progress(observed, "Pending", reason.message, steps)
    if reason.code != OPERATION_WAITS:
        return plan
    return in_progress_plan(reason.code, plan.status, steps, REQUEUE_WAIT_SECONDS)


def _without_cluster(observed: RestoreObservation) -> Plan:
    name = observed.spec.cluster_name
    if observed.spec.template is None:
        message = f"Elasticsearch cluster {name} does not exist. Create it or set spec.template."
        return _in_progress(observed, "Pending", message)
    template = plain_spec(replace(observed.spec.template, restore_from=_seed(observed)))
    call = create_cluster_call(
        v1.KIND.resource, observed.key.namespace, name, observed.meta.uid, template, copy=observed.new_copy
    )
    message = f"Creating cluster {name} from spec.template"
    return _in_progress(observed, "Pending", message, (Step(call, message),))


def _seed(observed: RestoreObservation) -> RestoreFrom:
    """The cluster records this request in its backups, and leaves it to the restore to carry it out."""
    spec = observed.spec
    return RestoreFrom(
        **asdict(spec.source),
        indices=spec.indices,
        rename=spec.rename,
        include_global_state=spec.include_global_state,
        feature_states=spec.feature_states,
        id=observed.request_id,
    )


def _superseded(observed: RestoreObservation) -> Plan:
    message = (
        f"{ALREADY_RESTORED}: The backups of cluster {observed.spec.cluster_name} began with this restore. "
        f"ElasticsearchRestore {observed.recovery} recovers the newest of them"
    )
    status = final_status(observed, None) | {"message": message}
    return Plan(status=status, conditions=(_final_condition(status),))


def _report_job(observed: RestoreObservation, run: ObservedJob[RestoreResult]) -> Plan:
    if run.ended:
        return _finished(observed, run.result, succeeded=run.succeeded)
    result = run.start_error or ("Restoring shards" if observed.percent else "Selecting the snapshot")
    return _in_progress(observed, "Restoring", result)


def _in_progress(observed: RestoreObservation, phase: str, message: str, steps: tuple[Step, ...] = ()) -> Plan:
    status = status_with_start_time(observed.status, observed.now, phase, message)
    if observed.percent:
        status["progress"] = observed.percent
    return in_progress_plan(phase, status, steps, PENDING_POLL_SECONDS if phase == "Pending" else PROGRESS_POLL_SECONDS)


def _finished(observed: RestoreObservation, result: RestoreResult, *, succeeded: bool = False) -> Plan:
    status = final_status(observed, None if succeeded else Reason(result.reason, result.message))
    status |= {"key": result.key, "indices": result.indices}
    if succeeded:
        status["progress"] = "100%"
    status |= without_empty({"featureStates": list(result.feature_states), "skipped": list(result.skipped)})
    ancestry = result.ancestry or recorded_sources(observed.meta.annotations).ancestry
    status |= without_empty({"parts": list(result.parts), "ancestry": ancestry if succeeded else ""})
    if result.safety_snapshot:
        status["safetySnapshot"] = result.safety_snapshot
        status["undo"] = _undo_instructions(observed.spec, result)
    elif result.unprotected:
        why = _why_unprotected(observed)
        status["undo"] = f"This restore cannot be undone. No safety snapshot was taken because {why}."
    return Plan(status=status, conditions=(_final_condition(status),))


def _why_unprotected(observed: RestoreObservation) -> str:
    if observed.spec.skip_safety_snapshot:
        return "spec.skipSafetySnapshot is set"
    if observed.safety_repository or observed.new_cluster or observed.copy:
        return "the cluster has no working schedule"
    return "the cluster has no schedule, and the source's destination refused it"


def _undo_instructions(spec: ElasticsearchRestoreSpec, result: RestoreResult) -> str:
    fields = [f"clusterName: {spec.cluster_name}", f"source.key: {result.safety_snapshot}"]
    if result.safety_prefix:
        fields.append(f"source.destination: the one that was restored from, but with prefix: {result.safety_prefix}")
    if spec.include_global_state:
        fields.append("includeGlobalState: true")
    if spec.feature_states:
        fields.append(f"featureStates: [{', '.join(spec.feature_states)}]")
    return (
        "To undo this restore, close the indices that it replaced and create an ElasticsearchRestore with "
        f"{', '.join(fields)}. Indices that it added are not removed."
    )


def _final_condition(status: dict[str, object]) -> Condition:
    """Derive the condition of a finished restore from its status."""
    reason, _, message = str(status.get("message", "")).partition(": ")
    if reason == ALREADY_RESTORED:
        return final_condition(status, reason, message)
    message = f"Restored {status.get('indices', 0)} indices from {status.get('key', '')}"
    if isinstance(parts := status.get("parts"), list) and len(parts) > 1:
        message += " and the earlier snapshots in status.parts"
    if status.get("skipped"):
        message += "; status.skipped lists what was not restored"
    return final_condition(status, "Restored", message)

"""The EtcdRestore controller: selects the snapshot and reports progress. The cluster's reconciler restores it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from common.sdk import (
    POD,
    PVC,
    STATEFUL_SET,
    Condition,
    CustomResource,
    Key,
    Operation,
    OperationType,
    Plan,
    Reason,
    StatefulSet,
    Step,
    World,
    timestamp,
)
from common.sdk.backups import (
    CREATED_BY_RESTORE,
    FINAL_PHASES,
    NewCopy,
    OnDemandObservation,
    create_cluster_call,
    final_condition,
    find_missing_secrets,
    in_progress_plan,
    job_image,
    missing_secret_message,
    name_too_long,
    observe_volumes,
    status_with_start_time,
)
from common.sdk.control import NAME_TAKEN, block_repeat, stored_spec
from common.sdk.kube import to_bytes
from common.sdk.operations import waiting_message
from common.sdk.recovery import EARLIER_BACKUPS_IGNORED
from common.sdk.rehearsal import observe_new_copy
from common.sdk.workload import APPLICATION_LABEL, owner_reference, to_unstructured
from etcd_operator.api import coreos_v1beta2_restore, v1
from etcd_operator.api.hub import spec_of
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.cluster.observe_resources import effective_spec, find_cluster
from etcd_operator.cluster.state import ClusterRecord
from etcd_operator.keys.observation import KeyRestoreObservation
from etcd_operator.keys.observe import observe_key_restore
from etcd_operator.keys.rules import analyze_key_restore
from etcd_operator.membership.observation import MAX_MEMBERS
from etcd_operator.operations.observe import cached_gate
from etcd_operator.restore.objects import RESELECTING, JobContext, discard_selection, selection_steps
from etcd_operator.restore.observation import (
    RESTORE_FROM_FIELD,
    ObservedRestoreJob,
    RestoreRequest,
    restore_from_id,
    restore_volume_problem,
)
from etcd_operator.restore.observe import (
    earlier_restore,
    find_members_config_map,
    find_repeated_restore,
    is_finished,
    legacy_final_status,
    newest_on_demand,
    observe_restore_jobs,
    pending_requests,
    read_record,
    request_for,
    restorable_snapshots,
    restores_keys,
    target_cluster_name,
)
from etcd_operator.restore.progress import can_restore_without, insufficient_space
from etcd_operator.restore.recovery import FinishedRecovery, RecoveryState, describe_selection
from etcd_operator.restore.report import describe_recovery
from etcd_operator.restore.result import VOLUME_TOO_SMALL
from etcd_operator.restore.safety import SAFETY_SNAPSHOT_BLOCKED, skip_advice, undo_advice
from etcd_operator.restore.selection import OTHER_DESTINATION_REMEDY, select
from etcd_operator.workload.names import APPLICATION, DATA_VOLUME, VERSION_ANNOTATION, object_labels
from etcd_operator.workload.observe_pods import is_stuck_terminating, pod_problem

REQUEUE_SECONDS = 2.0
PENDING_REQUEUE_SECONDS = 10.0  # polls for changes that no watch reports
_RESTORE = Operation(OperationType.RESTORE, "the restore")
_LASTING_WAITS = {
    OperationType.PAUSE: "is paused; unset its spec.paused to start the restore",
    OperationType.HIBERNATE: "is hibernated; unset its spec.hibernated to start the restore",
    OperationType.STANDBY: "is a standby; this restore would overwrite it once it is promoted",
    OperationType.IMPORT: "is importing another; this restore would overwrite it once that has completed",
}
"""The snapshot is selected only after these, because the result of its Job expires."""


class EtcdRestoreObservation(OnDemandObservation, frozen=True, kw_only=True):
    """An EtcdRestore and its target cluster."""

    cluster: str
    name_mismatch: bool = False
    """True if a legacy EtcdRestore is not named after its cluster, as that API requires."""
    template: dict[str, object] | None = None
    """The spec of the cluster to create if it does not exist."""
    new_copy: NewCopy | None = None
    context: JobContext | None = None
    """None if the cluster does not exist."""
    cluster_invalid: bool = False
    version: str = ""
    request: RestoreRequest
    created_by_restore: bool = False
    search_progress: str = ""
    """Why a new cluster does not know yet whether its own backups take the place of the source."""
    started: bool = False
    """True once the cluster's members ConfigMap exists."""
    waits_for: str = ""
    """The name of an earlier EtcdRestore of the same cluster."""
    blocker: str = ""
    """Why the cluster cannot start any restore now."""
    recovery_state: RecoveryState = RecoveryState()
    repeats: FinishedRecovery | None = None
    """The finished restore that this resource appears to repeat."""
    runs: tuple[ObservedRestoreJob, ...] = ()
    missing_secret: str = ""
    volumes: tuple[int, ...] = ()
    """The size in bytes of each member's PVC."""
    safety_blocker: str = ""
    """Why the cluster cannot take its safety snapshot, according to its status."""
    blocking_operation: Operation | None = None
    """The operation of the cluster that has to finish first."""

    @property
    def run(self) -> ObservedRestoreJob | None:
        """The selection Job that decides how the restore goes on."""
        if self.request.source is None:
            return next((run for run in self.runs if (run.id, run.part) == (self.request.id, "choose")), None)
        return select(self.request, self.runs).run


async def observe(key: Key, resource: CustomResource, world: World) -> EtcdRestoreObservation | KeyRestoreObservation:
    """Observe the target cluster, its recovery state and the selection Job."""
    if restores_keys(resource):
        return await observe_key_restore(key, resource, world)
    name = target_cluster_name(resource)
    found = find_cluster(world, key.namespace, name)
    old = resource.kind is coreos_v1beta2_restore.KIND
    named = [] if old else [resource.spec.source.snapshot_name]
    taken = restorable_snapshots(world, key.namespace, named)
    template = None if old or resource.spec.template is None else resource.spec.template
    request = request_for(resource, (), taken)
    observed = EtcdRestoreObservation(
        key=key,
        meta=resource.metadata,
        status=resource.status,
        now=world.now,
        cluster=name,
        name_mismatch=old and name != key.name,
        request=request,
    )
    if template is not None:
        seed = {**to_unstructured(resource.spec.source), "id": observed.request_id}
        observed = replace(observed, template={**to_unstructured(template), "restoreFrom": seed})
    if found is None:
        pod_labels = object_labels(Key(v1.KIND.key, key.namespace, name))
        return replace(observed, new_copy=await observe_new_copy(resource, world, pod_labels))
    cluster_key, cluster = found
    spec = spec_of(cluster)
    if spec is None:
        return replace(observed, cluster_invalid=True)
    named += [] if spec.restore_from is None else [spec.restore_from.snapshot_name]
    taken = restorable_snapshots(world, key.namespace, named, spec.snapshots)
    ours = cluster.metadata.annotations.get(CREATED_BY_RESTORE) == resource.metadata.uid
    on_demand = newest_on_demand(cluster_key, world, spec.snapshots)
    request = request_for(resource, spec.snapshots, taken, on_demand, cluster.metadata.uid)
    if ours and spec.restore_from is not None:
        request = replace(request, id=restore_from_id(cluster.metadata.uid, spec.restore_from))
    pending = pending_requests(cluster_key, cluster, world, spec.snapshots, taken)
    missing: Sequence[str] = ()
    unusable = None
    runs = observe_restore_jobs(cluster_key, world)
    if request.source is not None and not is_finished(resource):
        source, _, searches = select(request, runs)
        secrets = (name for search in searches for name in search.source.destination.secret_names)
        missing = find_missing_secrets(key, world, tuple(dict.fromkeys(secrets)))
        volumes = await observe_volumes(key.namespace, [source.destination], world)
        unusable = restore_volume_problem(volumes, source, spec.size)
    members = find_members_config_map(cluster, world)
    record = read_record(members)
    degraded = cluster.condition("Degraded")
    search = cluster.condition(EARLIER_BACKUPS_IGNORED)
    return replace(
        observed,
        request=request,
        created_by_restore=ours,
        search_progress=search.get("message", "") if search.get("status") == "Unknown" else "",
        context=JobContext(
            cluster_key.kind,
            key.namespace,
            name,
            job_image(),
            owner_reference(resource.kind.resource, resource.metadata),
            effective_spec(cluster_key, cluster, spec, world).pod_template,
            world.registry,
            spec.jobs,
        ),
        version=_etcd_version(world.store(STATEFUL_SET).get(key.namespace, name), spec),
        waits_for=earlier_restore(resource, cluster_key, cluster, world, pending),
        blocker=unusable.message if unusable else _blocker(cluster_key, cluster, spec, record, world),
        blocking_operation=cached_gate(cluster_key, world).blocker(_RESTORE),
        started=members is not None,
        recovery_state=record.recovery,
        repeats=find_repeated_restore(resource, request, world),
        runs=runs,
        missing_secret=next(iter(missing), ""),
        volumes=_pvc_sizes(world, key.namespace, name),
        safety_blocker=degraded.get("message", "") if degraded.get("reason") == SAFETY_SNAPSHOT_BLOCKED else "",
    )


def analyze(observed: EtcdRestoreObservation | KeyRestoreObservation) -> Plan:
    """Plan a restore of selected keys, or of the whole cluster."""
    return analyze_key_restore(observed) if isinstance(observed, KeyRestoreObservation) else _analyze_whole(observed)


def _analyze_whole(observed: EtcdRestoreObservation) -> Plan:
    """Plan the selection of the snapshot, which runs once, and report the progress of the restore."""
    before = legacy_final_status(observed.status)
    if before is not None:
        return Plan(status=before, conditions=(_final_condition(before),))
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=(_final_condition(observed.status),))
    done = next((f for f in observed.recovery_state.finished if _is_result(observed, f)), None)
    if done is not None:
        return _succeeded(observed, done)
    active = observed.recovery_state.restoring
    if active is not None and active.id == observed.request.id:
        starting = f"Starting all members from {describe_selection(active.chosen)}"
        message = starting if active.stage == "Restoring" else "Stopping all members"
        return _in_progress(observed, active.stage, message + undo_advice(active.safety))
    if observed.name_mismatch:
        message = f"spec.etcdCluster.name must be {observed.key.name}, the name of this resource"
        return _failed(observed, "NameDiffers", message)
    if observed.cluster_invalid:
        return _in_progress(observed, "Pending", f"Cluster {observed.cluster} is invalid; see its conditions")
    if observed.context is None:
        return _create_cluster(observed)
    if observed.created_by_restore:
        if observed.started and not (observed.recovery_state.in_progress or observed.recovery_state.finished):
            message = f"Cluster {observed.cluster} was created, but it reused the PVCs of an earlier cluster"
            return _failed(observed, "NotRestored", f"{message}; create another EtcdRestore to overwrite them")
        if observed.run is not None and observed.run.ended and not observed.run.succeeded:
            return _in_progress(observed, "Verifying", f"{observed.run.why}; cluster {observed.cluster} cannot start")
        message = observed.search_progress or f"Cluster {observed.cluster} is selecting its initial snapshot"
        return _in_progress(observed, "Verifying", message)
    if observed.repeats is not None:
        message = f"{observed.cluster} was restored from {observed.repeats.source} at {observed.repeats.time}"
        return block_repeat("AlreadyRestored", message)
    return _select_snapshot(observed, observed.context)


def _is_result(observed: EtcdRestoreObservation, done: FinishedRecovery) -> bool:
    """A cluster that this restore has created may recover its own history instead, which has another ID."""
    is_initial = done.asked_by == RESTORE_FROM_FIELD and done.time >= observed.meta.creation_timestamp
    return (is_initial and observed.created_by_restore) or done.id == observed.request.id


def _select_snapshot(observed: EtcdRestoreObservation, context: JobContext) -> Plan:
    if observed.waits_for:
        return _in_progress(observed, "Pending", f"Waiting for EtcdRestore {observed.waits_for} to finish")
    if (problem := name_too_long(observed.key)) is not None:
        return _failed(observed, problem.code, problem.message)
    if observed.request.source is None and observed.key.kind == coreos_v1beta2_restore.KIND.key:
        return _failed(observed, "NotServed", observed.request.source_error)
    if observed.request.source is None:
        return _in_progress(observed, "Pending", observed.request.source_error)
    if observed.missing_secret:
        message = missing_secret_message(observed.missing_secret)
        if observed.request.source.alternatives:
            message = f"{message.removesuffix('.')}. {OTHER_DESTINATION_REMEDY}"
        return _in_progress(observed, "Pending", message)
    if observed.blocking_operation is not None and (state := _LASTING_WAITS.get(observed.blocking_operation.type)):
        return _in_progress(observed, "Pending", f"Cluster {observed.cluster} {state}")
    if observed.blocker:  # checked first: a finished Job expires, and its successor would read the snapshot again
        return _in_progress(observed, "Pending", observed.blocker)
    return _verify(observed, context)


def _verify(observed: EtcdRestoreObservation, context: JobContext) -> Plan:
    selection = select(observed.request, observed.runs)
    run = selection.run
    if run is not None and not run.reads(selection.source.destination):
        return _in_progress(observed, "Verifying", RESELECTING, discard_selection(context.namespace, run))
    if run is not None and run.ended and not run.succeeded:
        return _failed(observed, run.outcome.reason or "Failed", run.why)
    if run is not None and run.outcome.chosen is not None:
        if small := insufficient_space(run.outcome.chosen.restored_bytes, observed.volumes):
            return _failed(observed, VOLUME_TOO_SMALL, small)
        sentences = (f"Verified {describe_selection(run.outcome.chosen)}", run.outcome.chosen.warning)
        return _in_progress(observed, "Verifying", ". ".join(filter(None, (*sentences, _next_step(observed)))))
    message = (run.stall_reason if run is not None else "") or "Selecting and verifying the snapshot"
    steps = selection_steps(context, observed.request, selection, observed.version)
    return _in_progress(observed, "Verifying", message, steps)


def _next_step(observed: EtcdRestoreObservation) -> str:
    if observed.blocking_operation is not None and not observed.safety_blocker:
        return waiting_message(_RESTORE, observed.blocking_operation.description)
    staging = observed.recovery_state.staging
    if staging is not None and staging.id == observed.request.id and staging.pending:
        return "Jobs write it to the volumes, while the members still serve"
    if observed.request.skip_safety_snapshot:
        return "The cluster stops without a safety snapshot"
    return observed.safety_blocker or f"The cluster saves its current data, then stops. {skip_advice(observed.request)}"


def _create_cluster(observed: EtcdRestoreObservation) -> Plan:
    if observed.template is None:
        message = f"Cluster {observed.cluster} does not exist; create it or set spec.template"
        return _in_progress(observed, "Pending", message)
    call = create_cluster_call(
        v1.KIND.resource,
        observed.key.namespace,
        observed.cluster,
        observed.meta.uid,
        observed.template,
        copy=observed.new_copy,
    )
    step = Step(call, f"Creating cluster {observed.cluster} from spec.template")
    return _in_progress(observed, "Verifying", f"Creating cluster {observed.cluster}", (step,))


def shape_status(status: Mapping[str, object]) -> dict[str, object]:
    """Add the `succeeded` and `reason` fields of the legacy API to the status."""
    phase = status.get("phase", "")
    reason = status.get("message", "") if phase == "Failed" else ""
    return {**status, "succeeded": phase == "Succeeded", "reason": reason}


def _in_progress(observed: EtcdRestoreObservation, phase: str, message: str, steps: tuple[Step, ...] = ()) -> Plan:
    requeue_after = PENDING_REQUEUE_SECONDS if phase == "Pending" else REQUEUE_SECONDS
    return in_progress_plan(phase, _status(observed, phase, message), steps, requeue_after)


def _failed(observed: EtcdRestoreObservation, reason: str, message: str) -> Plan:
    status = _status(observed, "Failed", f"{reason}: {message}") | {"completionTime": timestamp(observed.now)}
    return Plan(status=status, conditions=(_final_condition(status),), reasons=(Reason(reason, message),))


def _succeeded(observed: EtcdRestoreObservation, done: FinishedRecovery) -> Plan:
    status = _status(observed, "Succeeded", describe_recovery(done)) | {
        "key": done.source,
        "revision": done.snapshot,
        "revisionBefore": done.before,
        "revisionAfter": done.after,
        "completionTime": done.time,
    }
    if done.safety is not None and done.safety.key:
        status["safetySnapshotKey"] = done.safety.key
    if done.timeline:
        status |= {"timeline": done.timeline, "revisionTime": done.revision_time}
    return Plan(status=status, conditions=(_final_condition(status),))


def _status(observed: EtcdRestoreObservation, phase: str, message: str) -> dict[str, object]:
    status = status_with_start_time(observed.status, observed.now, phase, message)
    active = observed.recovery_state.restoring
    selected = active.chosen if active is not None and active.id == observed.request.id else None
    selected = selected or (observed.run.outcome.chosen if observed.run is not None else None)
    if selected is not None:
        status |= {"key": selected.key, "revision": selected.restored_revision}
        if selected.replay is not None:
            status |= {"timeline": selected.replay.timeline, "revisionTime": selected.replay.time}
    return status


def _final_condition(status: Mapping[str, object]) -> Condition:
    return final_condition(status, "Restored", str(status.get("message", "")))


def _blocker(key: Key, cluster: CustomResource, spec: EtcdClusterSpec, record: ClusterRecord, world: World) -> str:
    accepted = cluster.condition("Accepted")
    progressing = cluster.condition("Progressing")
    continues = cluster.submitted is not None and progressing.get("reason") != accepted.get("reason")
    # A running cluster can be restored although a user's object has the name of its Service or disruption budget.
    lacks_object = accepted.get("reason") == NAME_TAKEN and stored_spec(cluster)
    if accepted.get("status") == "False" and not (continues or lacks_object):
        return f"Cluster {key.name} must be fixed first: {accepted.get('message', '')}"
    if deleted := [pvc.metadata.name for pvc in world.owned(key, PVC) if pvc.metadata.deletion_timestamp]:
        return f"PVC {', '.join(deleted)} is being deleted; see the AtRisk condition of {key.name}"
    pods = [p for p in world.owned(key, POD) if p.metadata.labels.get(APPLICATION_LABEL) == APPLICATION]
    stuck = {p.metadata.name: p for p in pods if is_stuck_terminating(p, world.now)}
    if can_restore_without(stuck, record, spec.size):
        return ""
    stuck_pod = next(iter(stuck.values()))
    return f"All members must stop, but {stuck_pod.metadata.name} cannot: {pod_problem(stuck_pod, world.now)}"


def _pvc_sizes(world: World, namespace: str, name: str) -> tuple[int, ...]:
    pvcs = (world.store(PVC).get(namespace, f"{DATA_VOLUME}-{name}-{i}") for i in range(MAX_MEMBERS))
    return tuple(to_bytes(c.spec.resources.requests.get("storage", "0")) for c in pvcs if c is not None)


def _etcd_version(manifest: StatefulSet | None, spec: EtcdClusterSpec) -> str:
    deployed = manifest.metadata.annotations.get(VERSION_ANNOTATION, "") if manifest is not None else ""
    return deployed or spec.version.removeprefix("v")

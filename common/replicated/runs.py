"""The controllers of a replicated application's snapshot and restore resources."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Plan, Reason, Step
from common.features.backups.api import Destination
from common.features.backups.one_time import on_demand
from common.features.backups.one_time.restore import CREATED_BY_RESTORE, NewCopy, create_cluster_call
from common.features.backups.schedules.observation import OnDemandObservation, OnDemandSnapshot
from common.features.backups.schedules.observe import observe_snapshot_request, observe_snapshot_run
from common.features.backups.workloads.arguments import default_destination
from common.features.backups.workloads.jobs import JobTemplate
from common.features.copies.observe import observe_new_copy
from common.kube.resource import PVC
from common.replicated import objects, origin
from common.replicated.api import RestoreSpec, SnapshotInfo, SnapshotSpec
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import RESTORED, ClusterObservation
from common.replicated.observe import observe_objects, snapshot_format
from common.replicated.operations import cached_gate, is_interrupted
from common.resources.kind import CustomResource
from common.workload.manifests import owner_reference

RESTORE_POLL_SECONDS = 3.0
Snapshot = OnDemandSnapshot[SnapshotInfo, ClusterObservation]


async def observe_snapshot(
    app: ReplicatedApplication, key: Key, resource: CustomResource[SnapshotSpec], world: World
) -> Snapshot:
    """Observe the cluster and the Job of a snapshot."""
    observed: Snapshot = observe_snapshot_request(key, resource, "snapshot")
    cluster_key = Key(app.kind.key, key.namespace, resource.spec.cluster_name)
    cluster = world.resource(cluster_key)
    if cluster is None or cluster.problem is not None:
        return replace(observed, cluster_invalid=cluster is not None)
    destination = resource.spec.destination or default_destination(cluster.spec.snapshots)
    source = observe_objects(app, cluster_key, cluster, world)
    observed = replace(observed, source=source, destination=destination)
    return observe_snapshot_run(observed, cluster_key, world, snapshot_format(app), cached_gate(source))


def analyze_snapshot(app: ReplicatedApplication, observed: Snapshot) -> Plan:
    """Create the Job once, and report its result."""

    def job(cluster: ClusterObservation, destination: Destination) -> JobTemplate | Plan:
        if is_interrupted(cluster):
            return on_demand.waiting_plan(
                Reason("NotServing", f"Waiting for {cluster.key.name} to serve after a restart")
            )
        if origin.lacks_snapshot_source(cluster):
            return on_demand.waiting_plan(Reason("NotServing", f"Waiting for {cluster.key.name} to have its data"))
        owner = owner_reference(app.run_kinds[0].resource, observed.meta)
        return replace(objects.snapshot_job(app, cluster, destination, observed.key.name), owner=owner)

    return on_demand.analyze_on_demand_snapshot(observed, app.name, job, lambda *_: {})


class Restore(OnDemandObservation, frozen=True, kw_only=True):
    """A restore, and the cluster that it creates."""

    spec: RestoreSpec
    cluster: ClusterObservation | None
    is_name_taken: bool
    """Whether the name belongs to a cluster or to PVCs that this restore did not create."""
    new_copy: NewCopy | None = None


async def observe_restore(
    app: ReplicatedApplication, key: Key, resource: CustomResource[RestoreSpec], world: World
) -> Restore:
    """Observe the target of a restore."""
    target = Key(app.kind.key, key.namespace, resource.spec.cluster_name)
    meta = resource.metadata
    cluster = world.resource(target)
    own = cluster is not None and cluster.metadata.annotations.get(CREATED_BY_RESTORE) == meta.uid
    return Restore(
        key=key,
        meta=meta,
        status=resource.status,
        now=world.now,
        spec=resource.spec,
        cluster=observe_objects(app, target, cluster, world) if own and cluster and not cluster.problem else None,
        is_name_taken=not own and (cluster is not None or bool(world.owned(target, PVC))),
        new_copy=await observe_new_copy(resource, world, objects.labels(app, target)) if cluster is None else None,
    )


def analyze_restore(app: ReplicatedApplication, observed: Restore) -> Plan:
    """Create the cluster with `restoreFrom`, and report what becomes of it. No data is ever overwritten."""
    name = observed.spec.cluster_name
    cluster = observed.cluster
    if observed.status.get("phase") in on_demand.FINAL_PHASES:
        return _finished(observed.status)
    if (failure := _failure(observed)) is not None:
        return _finished(on_demand.final_status(observed, failure))
    steps = tuple[Step, ...]()
    message = f"Creating {app.kind.resource.kind} {name}"
    if cluster is None:
        if app.validate is not None:
            app.validate(observed.spec.template)
        source = replace(observed.spec.source, id=observed.spec.source.id or observed.request_id)
        spec = replace(observed.spec.template, restore_from=source)
        call = create_cluster_call(
            app.kind.resource, observed.key.namespace, name, observed.meta.uid, spec, copy=observed.new_copy
        )
        steps = (Step(call, message),)
    elif RESTORED in cluster.state and cluster.resource.condition("Available").get("status") == "True":
        return _finished(on_demand.final_status(observed, None) | {"key": cluster.state[RESTORED]})
    else:
        message = cluster.resource.condition("Ready").get("message") or message
    status = on_demand.status_with_start_time(
        observed.status, observed.now, "Running" if cluster else "Pending", message
    )
    return on_demand.in_progress_plan("Restoring", status, steps, RESTORE_POLL_SECONDS)


def _failure(observed: Restore) -> Reason | None:
    name = observed.spec.cluster_name
    job = observed.cluster.restore if observed.cluster else None
    if observed.is_name_taken:
        return Reason("NameTaken", f"Cluster {name} or its PVCs already exist; restore under another name")
    if observed.cluster is None and observed.status.get("phase") == "Running":
        return Reason("ClusterMissing", f"Cluster {name} was deleted during the restore")
    return Reason(job.result.reason, job.result.message) if job and job.ended and not job.succeeded else None


def _finished(status: dict[str, object]) -> Plan:
    succeeded = on_demand.final_condition(status, "Restored", f"Restored {status.get('key')}")
    return Plan(status=status, conditions=(succeeded,))

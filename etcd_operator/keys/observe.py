"""Observes an EtcdRestore of selected keys."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import CustomResource, Key, World
from common.sdk.backups import find_missing_secrets, missing_secret_message, observe_volumes, volume_problem
from common.sdk.workload import owner_reference
from etcd_operator.api.hub import spec_of
from etcd_operator.backup.observe_source import observe_source
from etcd_operator.cluster.observe_resources import effective_spec, find_cluster
from etcd_operator.keys.observation import KeyRestoreObservation
from etcd_operator.operations.observe import cached_gate
from etcd_operator.restore.observation import RestoreRequest
from etcd_operator.restore.observe import (
    earlier_restore,
    is_finished,
    observe_restore_jobs,
    pending_requests,
    request_for,
    restorable_snapshots,
)


async def observe_key_restore(key: Key, resource: CustomResource, world: World) -> KeyRestoreObservation:
    """Observe the cluster and the Job, if they exist."""
    name = resource.spec.cluster_name
    observed = KeyRestoreObservation(
        key=key,
        meta=resource.metadata,
        status=resource.status,
        now=world.now,
        keys=resource.spec.keys,
        request=request_for(resource, (), {}),
    )
    found = find_cluster(world, key.namespace, name)
    if found is None or is_finished(resource):
        return replace(observed, obstacle=f"Cluster {name} does not exist")
    cluster_key, cluster = found
    runs = observe_restore_jobs(cluster_key, world)
    observed = replace(observed, run=next((run for run in runs if run.id == observed.request.id), None))
    if (spec := spec_of(cluster)) is None:
        return replace(observed, obstacle=f"Cluster {name} is invalid; see its conditions")
    spec = effective_spec(cluster_key, cluster, spec, world)
    taken = restorable_snapshots(world, key.namespace, [resource.spec.source.snapshot_name], spec.snapshots)
    request = request_for(resource, spec.snapshots, taken, cluster_uid=cluster.metadata.uid)
    owner = owner_reference(resource.kind.resource, resource.metadata)
    pending = pending_requests(cluster_key, cluster, world, spec.snapshots, taken)
    earlier = earlier_restore(resource, cluster_key, cluster, world, pending)
    return replace(
        observed,
        request=request,
        cluster=await observe_source(cluster_key, cluster, spec, world, owner),
        obstacle=f"Waiting for EtcdRestore {earlier} to finish"
        if earlier
        else await _source_problem(key, request, world),
        gate=cached_gate(cluster_key, world),
    )


async def _source_problem(key: Key, request: RestoreRequest, world: World) -> str:
    if request.source is None:
        return request.source_error
    destination = request.source.destination
    if missing := find_missing_secrets(key, world, destination.secret_names):
        return missing_secret_message(missing[0])
    unusable = volume_problem(await observe_volumes(key.namespace, [destination], world), destination)
    return unusable.message if unusable else ""

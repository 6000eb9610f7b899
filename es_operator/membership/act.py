"""Scales StatefulSets down, and deletes those of initial masters that never started."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.sdk import POD, STATEFUL_SET, Key, Pod, StatefulSet, World
from common.sdk import Client as Kubernetes
from es_operator.client.cluster import Client
from es_operator.client.node_shutdown import shutdown_records
from es_operator.cluster.act_preconditions import (
    PreconditionFailed,
    label_selector,
    read_cluster_state,
    read_pods_and_pvcs,
    refresh_cache,
)
from es_operator.cluster.calls import DeleteUnstartedMasters, LowerReplicas, RetainClaimsWhenScaled
from es_operator.membership.drain import joined_twice
from es_operator.membership.remediation import STARTUP_TIMEOUT_SECONDS
from es_operator.node_shutdown.readiness import shutdown_blocker
from es_operator.volumes.act import mark_drained
from es_operator.volumes.rules import scale_down_in_progress, terminating_pvc_blocker
from es_operator.workload.observe import parse_pod


async def scale_down(client: Client, kubernetes: Kubernetes, key: Key, world: World, call: LowerReplicas) -> None:
    """Scale down if a live read shows that the nodes hold no shards and the StatefulSet is unchanged.

    A stale cache must never cause a scale-down (ECK #5274).
    """
    cluster = await read_cluster_state(client)
    for name in call.nodes:
        copies = cluster.copies_on(name)
        if copies:
            raise PreconditionFailed(f"Cannot remove {name}: it holds {len(copies)} shards")
        if cluster.may_hold_missing_shard(name):
            raise PreconditionFailed(f"Cannot remove {name}: a missing shard may be on its volume")
        if joined_twice(cluster, name):
            raise PreconditionFailed(f"Cannot remove {name}: another node with this name has not left yet")
    staying = [n.name for n in cluster.nodes if n.master and n.name not in call.nodes]
    if not staying:
        raise PreconditionFailed("Cannot remove the last master-eligible node")
    observed = await read_pods_and_pvcs(kubernetes, key, world)
    if (terminating := terminating_pvc_blocker(observed)) is not None:
        raise PreconditionFailed(terminating.message)
    cluster = replace(cluster, shutdowns=await shutdown_records(client, cluster.nodes))
    for name in call.nodes:
        if (unprepared := shutdown_blocker(replace(observed, cluster=cluster), name)) is not None:
            raise PreconditionFailed(unprepared.message)
    for pvc in observed.claims:
        if pvc.node in call.nodes and pvc.drained != call.volumes_go:
            await mark_drained(kubernetes, key, world, pvc.name, pvc.uid, drained=call.volumes_go)
    await _patch_replicas(kubernetes, key, world, call)


async def reset_retention_policy(kubernetes: Kubernetes, key: Key, world: World, call: RetainClaimsWhenScaled) -> None:
    """Reset `whenScaled` once a live read shows that the drained nodes are gone; their PVCs depend on the policy."""
    observed = await read_pods_and_pvcs(kubernetes, key, world)
    if scale_down_in_progress(call.workload, call.replicas, observed.pods, observed.claims):
        raise PreconditionFailed(f"A node of {call.workload} is still being removed")
    await _patch_replicas(kubernetes, key, world, call)


async def _patch_replicas(
    kubernetes: Kubernetes, key: Key, world: World, call: LowerReplicas | RetainClaimsWhenScaled
) -> None:
    policy = {"whenScaled": "Retain"}
    patch = {
        "metadata": {"uid": call.uid, "resourceVersion": call.resource_version},
        "spec": {"replicas": call.replicas, "persistentVolumeClaimRetentionPolicy": policy},
    }
    written = await kubernetes.merge_patch(STATEFUL_SET, key.namespace, call.workload, patch)
    # Update the cache now, or the next reconcile would apply the old replica count again.
    world.store(STATEFUL_SET).put(msgspec.json.decode(written, type=StatefulSet))


async def abandon_initial_masters(kubernetes: Kubernetes, key: Key, world: World, call: DeleteUnstartedMasters) -> None:
    """Delete the StatefulSet unless one of its pods is starting, because that master may bootstrap the cluster."""
    pods, _ = await kubernetes.list_(POD, key.namespace, Pod, label_selector=label_selector(key))
    for pod in map(parse_pod, pods):
        waits = pod.failure_reason or pod.terminating or world.now - pod.created > STARTUP_TIMEOUT_SECONDS
        if pod.group == call.name and (pod.started or not waits):
            raise PreconditionFailed(f"{pod.name} is starting, so its StatefulSet is not deleted")
    await kubernetes.delete(
        STATEFUL_SET, key.namespace, call.name, uid=call.uid, resource_version=call.resource_version
    )
    await refresh_cache(STATEFUL_SET, StatefulSet, kubernetes, key, world, call.name)

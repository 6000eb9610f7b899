"""Scales StatefulSets down, and deletes those of initial masters that never started."""

from __future__ import annotations

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.kube.client import Client as Kubernetes
from common.kube.objects import Pod, StatefulSet
from common.kube.resource import POD, STATEFUL_SET
from es_operator.act.preconditions import (
    PreconditionFailed,
    label_selector,
    read_cluster_state,
    read_pods_and_pvcs,
    refresh_cache,
)
from es_operator.act.storage import mark_drained
from es_operator.client.cluster import Client
from es_operator.observation.calls import GiveUpMasters, KeepVolumes, LowerReplicas
from es_operator.observe.workloads import parse_pod
from es_operator.rules.drain import joined_twice
from es_operator.rules.remediation import STARTUP_TIMEOUT_SECONDS
from es_operator.rules.storage import scale_down_in_progress, terminating_pvc_blocker


async def scale_down(client: Client, kubernetes: Kubernetes, key: Key, world: World, call: LowerReplicas) -> None:
    """Only while the nodes that go hold nothing, by a live look, and the StatefulSet is the one that was seen.

    A cache that lagged behind once scaled a cluster down (ECK #5274).
    """
    cluster = await read_cluster_state(client)
    for name in call.nodes:
        copies = cluster.copies_on(name)
        if copies:
            raise PreconditionFailed(f"{name} is not taken away: it holds {len(copies)} shards")
        if cluster.may_hold_missing_shard(name):
            raise PreconditionFailed(f"{name} is not taken away: a shard is missing, and may be on its volume")
        if joined_twice(cluster, name):
            raise PreconditionFailed(f"{name} is not taken away: another node of its name has not left yet")
    staying = [n.name for n in cluster.nodes if n.master and n.name not in call.nodes]
    if not staying:
        raise PreconditionFailed("the last master is not taken away")
    observed = await read_pods_and_pvcs(kubernetes, key, world)
    if (terminating := terminating_pvc_blocker(observed)) is not None:
        raise PreconditionFailed(terminating.message)
    for claim in observed.claims:
        if claim.node in call.nodes and claim.drained != call.volumes_go:
            await mark_drained(kubernetes, key, world, claim.name, claim.uid, drained=call.volumes_go)
    await _patch_replicas(kubernetes, key, world, call)


async def reset_retention_policy(kubernetes: Kubernetes, key: Key, world: World, call: KeepVolumes) -> None:
    """Only if no drained node is there any more, by a live look: its volume goes by the policy that this one ends."""
    observed = await read_pods_and_pvcs(kubernetes, key, world)
    if scale_down_in_progress(call.workload, call.replicas, observed.pods, observed.claims):
        raise PreconditionFailed(f"a node of {call.workload} is still on its way out")
    await _patch_replicas(kubernetes, key, world, call)


async def _patch_replicas(kubernetes: Kubernetes, key: Key, world: World, call: LowerReplicas | KeepVolumes) -> None:
    policy = {"whenScaled": "Retain"}
    patch = {
        "metadata": {"uid": call.uid, "resourceVersion": call.resource_version},
        "spec": {"replicas": call.replicas, "persistentVolumeClaimRetentionPolicy": policy},
    }
    written = await kubernetes.merge_patch(STATEFUL_SET, key.namespace, call.workload, patch)
    # into the cache at once: the next look would otherwise ask for the old number again
    world.store(STATEFUL_SET).put(msgspec.json.decode(written, type=StatefulSet))


async def abandon_initial_masters(kubernetes: Kubernetes, key: Key, world: World, call: GiveUpMasters) -> None:
    """A master that had no place a moment ago may form the cluster now; its volume would keep others off the list."""
    pods, _ = await kubernetes.list_(POD, key.namespace, Pod, label_selector=label_selector(key))
    for pod in map(parse_pod, pods):
        waits = pod.trouble or pod.leaving or world.now - pod.created > STARTUP_TIMEOUT_SECONDS
        if pod.group == call.name and (pod.started or not waits):
            raise PreconditionFailed(f"{pod.name} starts after all")
    await kubernetes.delete(
        STATEFUL_SET, key.namespace, call.name, uid=call.uid, resource_version=call.resource_version
    )
    await refresh_cache(STATEFUL_SET, StatefulSet, kubernetes, key, world, call.name)

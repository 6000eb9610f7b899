"""Deletes pods to restart or replace them."""

from __future__ import annotations

from common.sdk import POD, PVC, Key, PersistentVolumeClaim, Pod, World
from common.sdk import Client as Kubernetes
from es_operator.client.cluster import Client
from es_operator.cluster.act_preconditions import (
    PreconditionFailed,
    label_selector,
    observe_live,
    read_pods_and_pvcs,
    refresh_cache,
)
from es_operator.cluster.calls import ReplaceRejectedNode, RestartNode, ResumeBootstrap
from es_operator.cluster.observation import Observation
from es_operator.node_shutdown.readiness import missing_restart_record, restart_not_prepared
from es_operator.rollout.hibernation import pvcs_lost_by_stopping
from es_operator.rollout.predicates import restart_blockers
from es_operator.rollout.restarts import restart_batch
from es_operator.workload.observation import Pod as NodePod
from es_operator.workload.observe import parse_pod


async def restart_node(client: Client, kubernetes: Kubernetes, key: Key, world: World, call: RestartNode) -> None:
    """Restart a node after rechecking the restart predicates against live state.

    The caches may not show yet that another pod was just deleted, and its node may still respond.
    """
    observed = await observe_live(client, kubernetes, key, world)
    first = next((p for p in observed.outdated if p.uid == call.uid), None)
    if first is None:
        raise PreconditionFailed(f"{call.pod} no longer needs a restart")
    blocker = restart_blockers(observed).get(call.pod)
    if blocker is not None:
        raise PreconditionFailed(f"Cannot restart {call.pod}: {blocker.message}")
    if not _is_prepared(observed, first):
        raise PreconditionFailed(f"Cannot restart {call.pod}: its shutdown record is missing or not complete")
    await _delete_pod(kubernetes, key, world, call.pod, call.uid)
    for pod in restart_batch(observed, call.pod):
        if pod.name in call.along and _is_prepared(observed, pod):
            await _delete_pod(kubernetes, key, world, pod.name, pod.uid)


def _is_prepared(observed: Observation, pod: NodePod) -> bool:
    return missing_restart_record(observed, pod) is None and restart_not_prepared(observed, pod) is None


async def confirm_stop(kubernetes: Kubernetes, key: Key, world: World) -> None:
    """Raise PreconditionFailed if a PVC is terminating, which the cache may not show yet."""
    if lost := pvcs_lost_by_stopping(await read_pods_and_pvcs(kubernetes, key, world)):
        raise PreconditionFailed(f"Cannot hibernate: PVC {lost[0].name} is being deleted and would be lost")


async def replace_rejected_node(
    client: Client | None, kubernetes: Kubernetes, key: Key, world: World, call: ReplaceRejectedNode
) -> None:
    """Delete the pod of a node that does not serve, unless it has joined. There is no client if no pod is ready."""
    if client is not None and call.pod in (await observe_live(client, kubernetes, key, world)).joined:
        raise PreconditionFailed(f"{call.pod} has joined the cluster and is not replaced")
    await _delete_pod(kubernetes, key, world, call.pod, call.uid)


async def resume_bootstrap(
    client: Client, kubernetes: Kubernetes, key: Key, world: World, call: ResumeBootstrap
) -> None:
    """Delete the pod of an initial master, unless the cluster has formed in the meantime."""
    if await client.health() is not None:
        raise PreconditionFailed(f"A master has been elected, so {call.pod} is not restarted")
    await _delete_pod(kubernetes, key, world, call.pod, call.uid)


async def replace_broken_pod(kubernetes: Kubernetes, key: Key, world: World, name: str, uid: str) -> None:
    """Delete a pod that failed to start, unless it has started in the meantime."""
    pod = await kubernetes.get_as(POD, key.namespace, name, Pod)
    if pod is None or pod.metadata.uid != uid:
        return
    current = parse_pod(pod)
    if current.ready or (current.started and not current.failure_reason):
        raise PreconditionFailed(f"{name} has started and is not replaced")  # the other masters may need its vote
    await _delete_pod(kubernetes, key, world, name, uid)


async def _delete_pod(kubernetes: Kubernetes, key: Key, world: World, name: str, uid: str) -> None:
    """Delete a pod and update the cache immediately.

    The node responds for a few more seconds. A reconcile that found it ready and joined would consider the restart
    complete and let its shards be rebuilt on other nodes.
    """
    pvcs, _ = await kubernetes.list_(PVC, key.namespace, PersistentVolumeClaim, label_selector=label_selector(key))
    for pvc in (found.metadata for found in pvcs):
        if pvc.deletion_timestamp is not None and pvc.name.endswith(f"-{name}"):
            raise PreconditionFailed(f"Cannot restart {name}: PVC {pvc.name} is being deleted and would be lost")
    await kubernetes.delete(POD, key.namespace, name, uid=uid)
    await refresh_cache(POD, Pod, kubernetes, key, world, name)

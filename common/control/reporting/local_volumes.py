"""Reports the members whose local volume is on a node that has failed or was deleted.

Such a pod can run nowhere else. Only the user knows whether the machine will return with the data.
"""

from __future__ import annotations

from contextlib import suppress

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Plan, SpecFinding
from common.control.verdict import VOLUMES_REACHABLE, failing_condition
from common.kube.lookup import LookupForbidden
from common.kube.objects import PersistentVolumeClaim, Pod
from common.kube.resource import POD, PVC
from common.text import epoch
from common.workload.local_volumes import NodeHealth, VolumeNodes, find_volume_nodes

VOLUME_NODE_LOST = "VolumeNodeLost"
NODE_DOWN_SECONDS = 300.0  # as long as Kubernetes waits before it evicts the pods, so that a reboot is not reported
POLL_SECONDS = 30.0  # not every operator watches the nodes


async def report_lost_volumes(key: Key, world: World) -> Plan | None:
    """Return the condition of a cluster. Nothing is read unless a pod looks as if its node had failed."""
    lookup = world.lookup
    if lookup is None or not {POD, PVC} <= world.stores.keys():
        return None
    findings = []
    requeue_after = None
    for pod, pvc in _suspects(key, world):
        with suppress(LookupForbidden):  # `triad why` then has only the scheduler's message to go by
            if (nodes := await find_volume_nodes(pvc.spec.volume_name, lookup)) is None:
                continue
            requeue_after = POLL_SECONDS
            if all(_is_down(node, world.now) for node in nodes.existing):
                findings.append(SpecFinding(VOLUME_NODE_LOST, _message(pod, pvc, nodes), error=False))
    return Plan(
        conditions=(failing_condition(VOLUMES_REACHABLE, findings),) if findings else (), requeue_after=requeue_after
    )


def _suspects(key: Key, world: World) -> list[tuple[Pod, PersistentVolumeClaim]]:
    """Return the members that may have lost their node, each with its bound PVCs."""
    pods = [pod for pod in world.owned(key, POD) if pod.revision and _may_have_lost_node(pod, world.now)]
    bound = [pvc for pvc in world.owned(key, PVC) if pvc.spec.volume_name] if pods else []
    return [(pod, pvc) for pod in pods for pvc in bound if pvc.metadata.name.endswith(f"-{pod.metadata.name}")]


def _may_have_lost_node(pod: Pod, now: float) -> bool:
    """When a node stops reporting, Kubernetes marks its pods as not ready, but not their containers."""
    if pod.ready:
        return False
    if pod.metadata.deletion_timestamp is not None and epoch(pod.metadata.deletion_timestamp) < now:
        return True
    is_abandoned = pod.condition("Ready", "False") and pod.condition("ContainersReady", "True")
    return bool(is_abandoned or pod.condition("PodScheduled", "False"))


def _is_down(node: NodeHealth, now: float) -> bool:
    return node.down_since is not None and now - epoch(node.down_since) >= NODE_DOWN_SECONDS


def _message(pod: Pod, pvc: PersistentVolumeClaim, nodes: VolumeNodes) -> str:
    """The Node goes first: until then, no pod on it finishes terminating, and each of them keeps its PVC."""
    meta = pod.metadata
    commands = f"`kubectl -n {meta.namespace} delete pvc/{pvc.metadata.name} pod/{meta.name}`"
    if nodes.existing:
        names = " ".join(node.metadata.name for node in nodes.existing)
        problem = f"node {names}, which is down"
        commands = f"`kubectl delete node {names}` and then {commands}"
    else:
        problem = f"node {' '.join(nodes.names)}, which no longer exists"
    return (
        f"Pod {meta.name} cannot run, because its volume is local to {problem}. Bring that machine back. If it is "
        f"gone for good, run {commands}. The pod then starts on an empty volume, and data without another copy is lost"
    )

"""Faults and user actions that apply to any application. Each takes the world and may do nothing."""

from __future__ import annotations

from common.kube.objects import PersistentVolumeClaim
from common.kube.resource import POD, PVC
from tests.support.simulation.cluster import Node
from tests.support.simulation.world import World


def kill_pod(world: World) -> None:
    """Delete a pod."""
    pods = [p for p in world.api.of(POD).values() if p.metadata.deletion_timestamp is None]
    if not pods:
        return
    pod = world.rng.choice(pods)
    if world.ephemeral and not world.may_lose(pod.metadata.uid):
        return
    world.trace.log("!! {} is deleted", pod.metadata.name)
    world.kubernetes.end(pod)


def kill_all_pods(world: World) -> None:
    """Delete all pods at once."""
    if world.ephemeral:
        return
    world.trace.log("!! all pods are deleted")
    for pod in list(world.api.of(POD).values()):
        world.kubernetes.end(pod)


def lose_volume(world: World) -> None:
    """Force-delete a PVC and its pod, even while it is in use."""
    pvcs = list(world.api.of(PVC).values())
    if not pvcs:
        return
    pvc = world.rng.choice(pvcs)
    if not world.may_lose(pvc.metadata.uid):
        return
    destroy(world, pvc)


def destroy(world: World, pvc: PersistentVolumeClaim) -> None:
    """Destroy a volume together with its PVC and its pod."""
    world.trace.log("!! the volume of {} is lost", pvc.metadata.name)
    pod = world.api.get(POD, pvc.metadata.name.removeprefix("data-"))
    if pod is not None:
        world.kubernetes.vanish(pod)
    world.kubernetes.destroy_pvc(pvc)
    world.kubernetes.retained.pop(pvc.metadata.name, None)


def user_deletes_pvc(world: World) -> None:
    """Delete a PVC and its pod without force, as a user who follows a runbook would."""
    pvcs = list(world.api.of(PVC).values())
    if not pvcs:
        return
    pvc = world.rng.choice(pvcs)
    pod = world.api.get(POD, pvc.metadata.name.removeprefix("data-"))
    if pod is None or not world.may_lose(pvc.metadata.uid):
        return
    world.trace.log("!! the user deletes {} and its pod", pvc.metadata.name)
    world.kubernetes.delete_pvc(pvc)
    world.kubernetes.end(pod)


def node_down(world: World) -> None:
    """Stop a node."""
    node = some_node(world)
    if node is not None and node not in world.kubernetes.stopped_nodes and not world.ephemeral:
        world.trace.log("!! {} is down", node.name)
        world.kubernetes.node_down(node)


def node_back(world: World) -> None:
    """Bring a stopped node back."""
    if stopped := world.kubernetes.stopped_nodes:
        world.trace.log("   {} is back", stopped[0].name)
        world.kubernetes.node_up(stopped[0])


def node_gone(world: World) -> None:
    """Replace a node permanently. Its local volumes and their PVCs are lost."""
    node = some_node(world)
    if node is None or any(volume.node == node.name for volume in world.kubernetes.retained.values()):
        return
    here = [p for p in world.api.of(POD).values() if p.spec.node_name == node.name]
    lost = [u for u, v in world.kubernetes.volumes.items() if v.node == node.name and v.data is not None]
    lost += [p.metadata.uid for p in here] if world.ephemeral else []
    if len(lost) > 1 or any(not world.may_lose(uid) for uid in lost):
        return
    world.trace.log("!! {} is permanently lost", node.name)
    world.kubernetes.replace_node(node)
    for pvc in list(world.api.of(PVC).values()):
        volume = world.kubernetes.volumes[pvc.metadata.uid]
        if volume.node and volume.node not in world.kubernetes.nodes:
            world.kubernetes.delete_pvc(pvc)


def cordon(world: World) -> None:
    """Cordon a node temporarily."""
    node = some_node(world)
    if node is not None:
        cordoned = not world.kubernetes.is_cordoned(node)
        world.trace.log("!! {} is {}", node.name, "cordoned" if cordoned else "uncordoned")
        world.kubernetes.cordon(node, cordoned)


def pause(world: World) -> None:
    """Pause or resume reconciliation."""
    paused = not world.spec.get("paused", False)
    world.trace.log("** spec.paused: {}", paused)
    world.edit_spec(paused=paused)


def kill_operator(world: World) -> None:
    """Kill the operator after a few more writes."""
    world.gate.killed_in = world.rng.randint(0, 6)


def failing_api(world: World) -> None:
    """Start or stop failing writes, before or after they take effect."""
    world.gate.failing = 0.0 if world.gate.failing else world.rng.choice((0.1, 0.3, 0.8))
    world.trace.log("!! {:.0%} of the writes fail", world.gate.failing)


def some_node(world: World) -> Node | None:
    """Pick a node, preferably one that runs a member."""
    nodes = list(world.kubernetes.nodes.values())
    used = [n for n in nodes if any(p.spec.node_name == n.name for p in world.api.of(POD).values())]
    return world.rng.choice(used or nodes) if nodes else None

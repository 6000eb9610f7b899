"""Faults and user actions for etcd. Each takes the world and may do nothing."""

from __future__ import annotations

from collections.abc import Callable

from common.kube.resource import CONFIG_MAP, DISRUPTION_BUDGET, POD, PVC, SERVICE, STATEFUL_SET
from etcd_operator.api.v1 import DEFAULT_REPOSITORY
from tests.support.simulation.cluster import Node
from tests.support.simulation.etcd.raft import Process, majority, voters
from tests.support.simulation.etcd.world import VERSIONS, WINDOW, EtcdWorld
from tests.support.simulation.faults import (
    cordon,
    destroy,
    failing_api,
    kill_all_pods,
    kill_operator,
    kill_pod,
    lose_volume,
    node_back,
    node_down,
    node_gone,
    pause,
    some_node,
    user_deletes_pvc,
)
from tests.support.simulation.objects import NAME
from tests.support.simulation.operations import (
    export_and_import,
    invalid_edit,
    orphan_and_recreate,
    prune_pvcs,
    recreate_crd,
)
from tests.support.simulation.volumes import is_expanding

Fault = Callable[[EtcdWorld], None]


def crash_member(world: EtcdWorld) -> None:
    """Crash a member. The kubelet restarts its container."""
    process = _some_member(world)
    if process is not None:
        world.trace.log("!! {} crashes", process.pod)
        world.etcd.stop(process.uid)
        world.kubernetes.crashed(world.api.get(POD, process.pod), "signal: killed")


def lose_majority(world: EtcdWorld) -> None:
    """Destroy the volumes of a majority. This happens at most once, and only for some seeds."""
    peers = voters(world.checker.config())
    if (
        world.etcd.alarms.raised
        or not world.may_lose_majority
        or not world.formed
        or not world.checker.intact()
        or not world.runs_spec_version()
    ):
        return
    lost = world.rng.sample([p.pod for p in peers], majority(len(peers)))
    pvcs = [c for pod in lost if (c := world.api.get(PVC, f"data-{pod}")) is not None]
    if not world.checker.known(pvcs) or any(world.checker.unnoticed(c.metadata.uid) for c in pvcs):
        return
    world.may_lose_majority = False
    world.checker.destroyed = True
    world.checker.ever_destroyed = True
    for pvc in pvcs:
        destroy(world, pvc)


def partition_network(world: EtcdWorld) -> None:
    """Partition a node from the other nodes, from the operator, or from both; or a member in one direction."""
    node = some_node(world)
    if node is None:
        return
    chance = world.rng.random()
    if chance < 0.25:
        _mute_member(world)
        return
    node.isolated = chance < 0.7
    node.unreachable = not node.isolated or world.rng.random() < 0.5
    world.etcd.ensemble.notice()
    world.trace.log("!! {} is cut off from {}", node.name, "its peers" if node.isolated else "the operator")


def _mute_member(world: EtcdWorld) -> None:
    process = _some_member(world)
    if process is not None and process.leader in process.data.config:
        process.muted = True
        world.etcd.ensemble.notice()
        world.trace.log("!! {} hears its peers, but cannot send to them", process.pod)


def heal_network(world: EtcdWorld) -> None:
    """End all network partitions."""
    for process in world.etcd.ensemble:
        if process.muted:
            process.muted = False
            process.since = world.api.now
    for node in world.kubernetes.nodes.values():
        if node.isolated or node.unreachable:
            node.isolated = node.unreachable = False
            _reconnect(world, node)
            world.trace.log("   {} is reachable again", node.name)


def slow_member(world: EtcdWorld) -> None:
    """Start or stop slowing down replication to a member."""
    process = _some_member(world)
    if process is not None:
        process.slow = not process.slow
        world.trace.log("!! {} is {}", process.pod, "slow" if process.slow else "fast again")


def write_burst(world: EtcdWorld) -> None:
    """Perform several client writes at once."""
    if world.formed:
        for _ in range(world.rng.randint(2, 8)):
            world.etcd.write()


def fill_space(world: EtcdWorld) -> None:
    """Fill a member's database with history up to the quota."""
    leader = world.checker.leader()
    if leader is not None and world.formed:
        process = world.rng.choice(list(world.checker.alive(leader).values()))
        world.trace.log("!! the database of {} has reached its quota", process.pod)
        world.etcd.alarms.fill(process)


def corrupt_data(world: EtcdWorld) -> None:
    """Make a member's data unreadable, or make it diverge from that of the others."""
    process = _some_member(world)
    leader = world.checker.leader()
    if (
        process is None
        or leader is None
        or process.member not in world.checker.alive(leader)
        or world.checker.destroyed
    ):
        return
    if not world.may_lose(world.kubernetes.volume_id(world.api.get(POD, process.pod))):
        return
    if world.rng.random() < 0.5 and len(leader.data.config) > 2:
        world.trace.log("!! the data of {} diverges", process.pod)
        world.etcd.alarms.differ(process.data)
    else:
        world.trace.log("!! the data of {} is unreadable", process.pod)
        process.data.broken = "panic: walpb: crc mismatch"
        world.etcd.stop(process.uid)
        world.kubernetes.crashed(world.api.get(POD, process.pod), process.data.broken)


def resize(world: EtcdWorld) -> None:
    """Change the number of members."""
    size = world.rng.choice((1, 3, 3, 5))
    world.trace.log("** spec.size: {}", size)
    world.edit_spec(size=size)


def expand_storage(world: EtcdWorld) -> None:
    """Request larger volumes."""
    if not world.ephemeral:
        size = f"{int(world.storage.removesuffix('Gi')) + 8}Gi"
        world.trace.log("** spec.storage.size: {}", size)
        world.edit_spec(storage={**world.spec.get("storage", {}), "size": size})


def move_volumes(world):
    """Ask for another class or size, or revert the last such edit."""
    if not world.ephemeral and world.formed and not world.checker.destroyed:
        other = {"size": world.rng.choice(("4Gi", "8Gi")), "storageClassName": world.rng.choice(("standard", "fast"))}
        storage = world.rng.choice((other, other, world.previous_storage))
        world.previous_storage = {"storageClassName": "standard", **world.spec.get("storage", {})}
        world.may_stay_larger |= {pvc.metadata.uid for pvc in world.api.of(PVC).values() if is_expanding(pvc)}
        world.trace.log("** spec.storage: {}", storage)
        world.edit_spec(storage=storage)


def toggle_window(world):
    windows = [] if world.spec.get("maintenanceWindows") else [WINDOW]
    world.trace.log("** spec.maintenanceWindows: {}", windows)
    world.edit_spec(maintenanceWindows=windows)


def toggle_hibernation(world):
    hibernated = not world.spec.get("hibernated")
    world.trace.log("** spec.hibernated: {}", hibernated)
    world.checker.may_hibernate = not world.ephemeral
    world.edit_spec(hibernated=hibernated)


def edit_template(world: EtcdWorld) -> None:
    """Edit the pod template."""
    world.trace.log("** the pod template is edited")
    world.edit_spec(podTemplate={"metadata": {"annotations": {"edit": str(world.edits)}}})


def change_version(world: EtcdWorld) -> None:
    """Change the version, possibly to one that the operator refuses."""
    if world.edits > 1 and world.api.get(STATEFUL_SET, NAME) is None and not world.formed:
        return  # both records of the running version were deleted (docs/etcd/failure-modes.md)
    version = world.rng.choice(VERSIONS)
    world.trace.log("** spec.version: {}", version)
    world.edit_spec(version=version)


def break_image(world: EtcdWorld) -> None:
    """Start or stop failing the pulls of an image."""
    image = f"{DEFAULT_REPOSITORY}:v{world.rng.choice((world.spec['version'], *VERSIONS))}"
    broken = world.kubernetes.images
    world.trace.log("!! {} {}", image, "can be pulled again" if image in broken else "cannot be pulled")
    broken.discard(image) if image in broken else broken.add(image)


def delete_managed_object(world: EtcdWorld) -> None:
    """Delete an object that the operator manages."""
    resource = world.rng.choice((CONFIG_MAP, SERVICE, DISRUPTION_BUDGET))
    names = sorted(world.api.of(resource))
    if names and world.formed and not world.checker.destroyed and world.api.get(STATEFUL_SET, NAME) is not None:
        name = world.rng.choice(names)
        world.trace.log("!! the user deletes {} {}", resource.kind, name)
        world.api.remove(resource, name)


def orphan_set(world: EtcdWorld) -> None:
    """Delete the StatefulSet and orphan its pods."""
    if world.formed and world.api.get(STATEFUL_SET, NAME) is not None:
        world.trace.log("!! the user deletes the StatefulSet and orphans its pods")
        world.api.remove(STATEFUL_SET, NAME)


def delete_all_but_pvcs(world: EtcdWorld) -> None:
    """Delete the StatefulSet, its pods, the ConfigMaps and the Services, but not the PVCs."""
    if world.formed and not world.ephemeral and _can_lose_record(world):
        world.trace.log("!! the user deletes everything except the PVCs")
        for resource in (STATEFUL_SET, CONFIG_MAP, SERVICE):
            for name in list(world.api.of(resource)):
                world.api.remove(resource, name)
        for pod in list(world.api.of(POD).values()):
            world.kubernetes.end(pod)


def delete_crd(world):
    if _can_lose_record(world):
        recreate_crd(world)


def back_up_and_restore(world):
    if not world.checker.destroyed:
        export_and_import(world)


FAULTS: dict[Fault, int] = {
    kill_pod: 10, kill_all_pods: 2, crash_member: 6, lose_volume: 12, lose_majority: 3, user_deletes_pvc: 4,
    node_down: 4, node_back: 4, node_gone: 3, cordon: 2, partition_network: 5, heal_network: 6, slow_member: 6,
    write_burst: 8, fill_space: 2, corrupt_data: 4,
    break_image: 2, kill_operator: 8, failing_api: 4, delete_managed_object: 3, orphan_set: 1, delete_all_but_pvcs: 1,
    resize: 6, expand_storage: 3, edit_template: 4, change_version: 4, pause: 1,
    invalid_edit: 4, prune_pvcs: 3, orphan_and_recreate: 1, delete_crd: 1, back_up_and_restore: 2,
    move_volumes: 6, toggle_window: 3, toggle_hibernation: 2,
}  # fmt: skip
"""The faults with their weights."""
MID_RECONCILE_FAULTS = (kill_pod, crash_member, lose_volume, node_down, partition_network, write_burst)
"""The faults that may occur between two steps of a reconcile."""


def clear_faults(world: EtcdWorld) -> None:
    """Reconnect all members, restore their replication speed, and resume from hibernation."""
    if world.spec.get("hibernated"):
        world.edit_spec(hibernated=False)
    for process in world.etcd.ensemble:
        process.since = world.api.now
        process.slow = False
        process.muted = False


def follow_status(world):
    release_pvcs(world)
    resource = world.resource
    current = resource.status.get("observedGeneration") == resource.metadata.generation
    if current and "starts the move" in world.conditions.get("FieldsNotActedOn", {}).get("message", ""):
        world.edit_spec(service={"annotations": {"edit": str(world.edits)}})


def release_pvcs(world):
    """Follow the AtRisk condition: the volumes are retained, so delete the pods to release their PVCs."""
    at_risk = world.conditions.get("AtRisk", {})
    for name, pvc in world.api.of(PVC).items():
        pod = world.api.get(POD, name.removeprefix("data-"))
        if pod is not None and pvc.metadata.deletion_timestamp and name in at_risk.get("message", ""):
            world.kubernetes.end(pod)


def _can_lose_record(world):
    """Whether the spec and the PVCs alone are enough to recover the version and the number of members."""
    return not world.checker.destroyed and world.runs_spec_version() and not world.kubernetes.retained


def _some_member(world: EtcdWorld) -> Process | None:
    members = list(world.etcd.ensemble)
    return world.rng.choice(members) if members else None


def _reconnect(world: EtcdWorld, node: Node) -> None:
    for process in world.etcd.ensemble:
        if world.node_of(process) is node:
            process.since = world.api.now

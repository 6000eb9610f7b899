"""Faults and user actions for etcd. Each takes the world and may do nothing."""

from __future__ import annotations

from collections.abc import Callable

from common.kube.resource import CONFIG_MAP, DISRUPTION_BUDGET, POD, PVC, SERVICE, STATEFUL_SET
from etcd_operator.api.v1 import DEFAULT_REPOSITORY
from tests.support.simulation.cluster import NAME
from tests.support.simulation.etcd.raft import Process, majority, voters
from tests.support.simulation.etcd.world import VERSIONS, EtcdWorld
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
    user_deletes_claim,
)
from tests.support.simulation.machines import Node
from tests.support.simulation.operations import (
    export_and_import,
    invalid_edit,
    orphan_and_recreate,
    prune_claims,
    recreate_crd,
)

Fault = Callable[[EtcdWorld], None]


def crash_member(world: EtcdWorld) -> None:
    """Crash a member. The kubelet restarts its container."""
    process = _some_member(world)
    if process is not None:
        world.story.say("!! {} crashes", process.pod)
        world.etcd.stop(process.uid)
        world.kubernetes.crashed(world.api.get(POD, process.pod), "signal: killed")


def lose_majority(world: EtcdWorld) -> None:
    """Destroy the volumes of a majority. This happens at most once, and only for some seeds."""
    peers = voters(world.judge.config())
    if (
        world.etcd.alarms.raised
        or not world.doomed
        or not world.formed
        or not world.judge.intact()
        or not world.made_as_asked()
    ):
        return
    lost = world.rng.sample([p.pod for p in peers], majority(len(peers)))
    claims = [c for pod in lost if (c := world.api.get(PVC, f"data-{pod}")) is not None]
    if not world.judge.known(claims) or any(world.judge.unnoticed(c.metadata.uid) for c in claims):
        return
    world.doomed, world.judge.destroyed, world.judge.ever_destroyed = False, True, True
    for claim in claims:
        destroy(world, claim)


def part_network(world: EtcdWorld) -> None:
    """Partition a node from the other nodes, from the operator, or from both."""
    node = some_node(world)
    if node is not None:
        node.isolated = world.rng.random() < 0.7
        node.unseen = not node.isolated or world.rng.random() < 0.5
        world.etcd.ensemble.notice()
        world.story.say("!! {} is cut off from {}", node.name, "its peers" if node.isolated else "the operator")


def heal_network(world: EtcdWorld) -> None:
    """End all network partitions."""
    for node in world.kubernetes.nodes.values():
        if node.isolated or node.unseen:
            node.isolated = node.unseen = False
            _reconnect(world, node)
            world.story.say("   {} is reachable again", node.name)


def slow_member(world: EtcdWorld) -> None:
    """Start or stop slowing down replication to a member."""
    process = _some_member(world)
    if process is not None:
        process.slow = not process.slow
        world.story.say("!! {} is {}", process.pod, "slow" if process.slow else "fast again")


def write_burst(world: EtcdWorld) -> None:
    """Perform several client writes at once."""
    if world.formed:
        for _ in range(world.rng.randint(2, 8)):
            world.etcd.write()


def fill_space(world: EtcdWorld) -> None:
    """Fill a member's database with history up to the quota."""
    leader = world.judge.leader()
    if leader is not None and world.formed:
        process = world.rng.choice(list(world.judge.alive(leader).values()))
        world.story.say("!! the database of {} has reached its quota", process.pod)
        world.etcd.alarms.fill(process)


def spoil_data(world: EtcdWorld) -> None:
    """Make a member's data unreadable, or make it diverge from that of the others."""
    process = _some_member(world)
    leader = world.judge.leader()
    if process is None or leader is None or process.member not in world.judge.alive(leader) or world.judge.destroyed:
        return
    run = world.kubernetes.running[process.uid]
    if not world.may_lose(run.volume):
        return
    if world.rng.random() < 0.5 and len(leader.data.config) > 2:
        world.story.say("!! the data of {} diverges", process.pod)
        world.etcd.alarms.differ(process.data)
    else:
        world.story.say("!! the data of {} is unreadable", process.pod)
        process.data.broken = "panic: walpb: crc mismatch"
        world.etcd.stop(process.uid)
        world.kubernetes.crashed(world.api.get(POD, process.pod), process.data.broken)


def resize(world: EtcdWorld) -> None:
    """Change the number of members."""
    size = world.rng.choice((1, 3, 3, 5))
    world.story.say("** spec.size: {}", size)
    world.wish(size=size)


def ask_for_room(world: EtcdWorld) -> None:
    """Request larger volumes."""
    if not world.ephemeral:
        size = f"{int(world.storage.removesuffix('Gi')) + 8}Gi"
        world.story.say("** spec.storage.size: {}", size)
        world.wish(storage={"size": size})


def edit_template(world: EtcdWorld) -> None:
    """Edit the pod template."""
    world.story.say("** the pod template is edited")
    world.wish(podTemplate={"metadata": {"annotations": {"edit": str(world.edits)}}})


def change_version(world: EtcdWorld) -> None:
    """Change the version, possibly to one that the operator refuses."""
    if world.edits > 1 and world.api.get(STATEFUL_SET, NAME) is None and not world.formed:
        return  # both records of the running version were deleted (docs/etcd/failure-modes.md)
    version = world.rng.choice(VERSIONS)
    world.story.say("** spec.version: {}", version)
    world.wish(version=version)


def break_image(world: EtcdWorld) -> None:
    """Start or stop failing the pulls of an image."""
    image = f"{DEFAULT_REPOSITORY}:v{world.rng.choice((world.spec['version'], *VERSIONS))}"
    broken = world.kubernetes.images
    world.story.say("!! {} {}", image, "can be pulled again" if image in broken else "cannot be pulled")
    broken.discard(image) if image in broken else broken.add(image)


def meddle(world: EtcdWorld) -> None:
    """Delete an object that the operator manages."""
    resource = world.rng.choice((CONFIG_MAP, SERVICE, DISRUPTION_BUDGET))
    names = sorted(world.api.of(resource))
    if names and world.formed and not world.judge.destroyed and world.api.get(STATEFUL_SET, NAME) is not None:
        name = world.rng.choice(names)
        world.story.say("!! the user deletes {} {}", resource.kind, name)
        world.api.remove(resource, name)


def orphan_set(world: EtcdWorld) -> None:
    """Delete the StatefulSet and orphan its pods."""
    if world.formed and world.api.get(STATEFUL_SET, NAME) is not None:
        world.story.say("!! the user deletes the StatefulSet and orphans its pods")
        world.api.remove(STATEFUL_SET, NAME)


def clear_out(world: EtcdWorld) -> None:
    """Delete the StatefulSet, its pods, the ConfigMaps and the Services, but not the PVCs."""
    if world.formed and not world.ephemeral and _can_lose_record(world):
        world.story.say("!! the user deletes everything except the PVCs")
        for resource in (STATEFUL_SET, CONFIG_MAP, SERVICE):
            for name in list(world.api.of(resource)):
                world.api.remove(resource, name)
        for pod in list(world.api.of(POD).values()):
            world.kubernetes.end(pod)


def delete_crd(world):
    if _can_lose_record(world):
        recreate_crd(world)


def back_up_and_restore(world):
    if not world.judge.destroyed:
        export_and_import(world)


FAULTS: dict[Fault, int] = {
    kill_pod: 10, kill_all_pods: 2, crash_member: 6, lose_volume: 12, lose_majority: 3, user_deletes_claim: 4,
    node_down: 4, node_back: 4, node_gone: 3, cordon: 2, part_network: 5, heal_network: 6, slow_member: 6,
    write_burst: 8, fill_space: 2, spoil_data: 4,
    break_image: 2, kill_operator: 8, failing_api: 4, meddle: 3, orphan_set: 1, clear_out: 1,
    resize: 6, ask_for_room: 3, edit_template: 4, change_version: 4, pause: 1,
    invalid_edit: 4, prune_claims: 3, orphan_and_recreate: 1, delete_crd: 1, back_up_and_restore: 2,
}  # fmt: skip
"""The faults with their weights."""
SUDDEN = (kill_pod, crash_member, lose_volume, node_down, part_network, write_burst)
"""The faults that may occur between two steps of a reconcile."""


def mend(world: EtcdWorld) -> None:
    """Reconnect all members and restore their replication speed."""
    for process in world.etcd.ensemble:
        process.since, process.slow = world.api.now, False


def rescue_claims(world):
    """Follow the AtRisk condition: the volumes are retained, so delete the pods to release their PVCs."""
    at_risk = world.conditions.get("AtRisk", {})
    for name, claim in world.api.of(PVC).items():
        pod = world.api.get(POD, name.removeprefix("data-"))
        if pod is not None and claim.metadata.deletion_timestamp and name in at_risk.get("message", ""):
            world.kubernetes.end(pod)


def _can_lose_record(world):
    """Whether the spec and the PVCs alone are enough to recover the version and the number of members."""
    return not world.judge.destroyed and world.made_as_asked() and not world.kubernetes.retained


def _some_member(world: EtcdWorld) -> Process | None:
    members = list(world.etcd.ensemble)
    return world.rng.choice(members) if members else None


def _reconnect(world: EtcdWorld, node: Node) -> None:
    for process in world.etcd.ensemble:
        if world.node_of(process) is node:
            process.since = world.api.now

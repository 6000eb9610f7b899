"""What befalls etcd, and what people ask of it. Each takes the world and does one thing, or nothing."""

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
    """A member ends, and its container is started again."""
    process = _some_member(world)
    if process is not None:
        world.story.say("!! {} crashes", process.pod)
        world.etcd.stop(process.uid)
        world.kubernetes.crashed(world.api.get(POD, process.pod), "signal: killed")


def lose_majority(world: EtcdWorld) -> None:
    """Once, in some worlds: the volumes of a majority are lost for good."""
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
    """A machine is cut off from the other machines, from the operator, or from both."""
    node = some_node(world)
    if node is not None:
        node.isolated = world.rng.random() < 0.7
        node.unseen = not node.isolated or world.rng.random() < 0.5
        world.etcd.ensemble.notice()
        world.story.say("!! {} is cut off from {}", node.name, "its peers" if node.isolated else "the operator")


def heal_network(world: EtcdWorld) -> None:
    """All machines reach each other again."""
    for node in world.kubernetes.nodes.values():
        if node.isolated or node.unseen:
            node.isolated = node.unseen = False
            _reconnect(world, node)
            world.story.say("   {} is reached again", node.name)


def slow_member(world: EtcdWorld) -> None:
    """A member takes in the log slowly, or no longer does."""
    process = _some_member(world)
    if process is not None:
        process.slow = not process.slow
        world.story.say("!! {} is {}", process.pod, "slow" if process.slow else "quick again")


def write_burst(world: EtcdWorld) -> None:
    """Clients write much at once."""
    if world.formed:
        for _ in range(world.rng.randint(2, 8)):
            world.etcd.write()


def fill_space(world: EtcdWorld) -> None:
    """History fills a member's database up to the quota."""
    leader = world.judge.leader()
    if leader is not None and world.formed:
        process = world.rng.choice(list(world.judge.alive(leader).values()))
        world.story.say("!! the database of {} has reached its quota", process.pod)
        world.etcd.alarms.fill(process)


def spoil_data(world: EtcdWorld) -> None:
    """The data of a member cannot be read, or differs from what the others have."""
    process = _some_member(world)
    leader = world.judge.leader()
    if process is None or leader is None or process.member not in world.judge.alive(leader) or world.judge.destroyed:
        return
    run = world.kubernetes.running[process.uid]
    if not world.may_lose(run.volume):
        return
    if world.rng.random() < 0.5 and len(leader.data.config) > 2:
        world.story.say("!! the data of {} differs", process.pod)
        world.etcd.alarms.differ(process.data)
    else:
        world.story.say("!! the data of {} is broken", process.pod)
        process.data.broken = "panic: walpb: crc mismatch"
        world.etcd.stop(process.uid)
        world.kubernetes.crashed(world.api.get(POD, process.pod), process.data.broken)


def resize(world: EtcdWorld) -> None:
    """A person asks for another size."""
    size = world.rng.choice((1, 3, 3, 5))
    world.story.say("** spec.size: {}", size)
    world.wish(size=size)


def ask_for_room(world: EtcdWorld) -> None:
    """A person asks for larger volumes."""
    if not world.ephemeral:
        size = f"{int(world.storage.removesuffix('Gi')) + 8}Gi"
        world.story.say("** spec.storage.size: {}", size)
        world.wish(storage={"size": size})


def edit_template(world: EtcdWorld) -> None:
    """A person changes the pods."""
    world.story.say("** the pod template is edited")
    world.wish(podTemplate={"metadata": {"annotations": {"edit": str(world.edits)}}})


def change_version(world: EtcdWorld) -> None:
    """A person asks for another version, be it one that cannot be had."""
    if world.edits > 1 and world.api.get(STATEFUL_SET, NAME) is None and not world.formed:
        return  # both places where the present version stands were deleted (docs/etcd.md)
    version = world.rng.choice(VERSIONS)
    world.story.say("** spec.version: {}", version)
    world.wish(version=version)


def break_image(world: EtcdWorld) -> None:
    """The registry does not give an image out, or gives it out again."""
    image = f"{DEFAULT_REPOSITORY}:v{world.rng.choice((world.spec['version'], *VERSIONS))}"
    broken = world.kubernetes.images
    world.story.say("!! {} {}", image, "can be pulled again" if image in broken else "cannot be pulled")
    broken.discard(image) if image in broken else broken.add(image)


def meddle(world: EtcdWorld) -> None:
    """A person deletes an object of the operator's."""
    resource = world.rng.choice((CONFIG_MAP, SERVICE, DISRUPTION_BUDGET))
    names = sorted(world.api.of(resource))
    if names and world.formed and not world.judge.destroyed and world.api.get(STATEFUL_SET, NAME) is not None:
        name = world.rng.choice(names)
        world.story.say("!! a person deletes {} {}", resource.kind, name)
        world.api.remove(resource, name)


def orphan_set(world: EtcdWorld) -> None:
    """A person deletes the StatefulSet, and leaves its pods."""
    if world.formed and world.api.get(STATEFUL_SET, NAME) is not None:
        world.story.say("!! a person deletes the StatefulSet, and leaves its pods")
        world.api.remove(STATEFUL_SET, NAME)


def clear_out(world: EtcdWorld) -> None:
    """A person deletes all that is labelled, but the volumes."""
    if world.formed and not world.ephemeral and _can_lose_record(world):
        world.story.say("!! a person deletes everything but the volumes")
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
"""What happens, and how often."""
SUDDEN = (kill_pod, crash_member, lose_volume, node_down, part_network, write_burst)
"""What may happen between two steps of one look."""


def mend(world: EtcdWorld) -> None:
    """All members reach each other, and are quick."""
    for process in world.etcd.ensemble:
        process.since, process.slow = world.api.now, False


def rescue_claims(world):
    """The user follows the AtRisk condition: with the volumes retained, the pods can let go of their PVCs."""
    at_risk = world.conditions.get("AtRisk", {})
    for name, claim in world.api.of(PVC).items():
        pod = world.api.get(POD, name.removeprefix("data-"))
        if pod is not None and claim.metadata.deletion_timestamp and name in at_risk.get("message", ""):
            world.kubernetes.end(pod)


def _can_lose_record(world):
    """Afterwards only the manifest tells the version, and only the PVCs tell how many pods there were."""
    return not world.judge.destroyed and world.made_as_asked() and not world.kubernetes.retained


def _some_member(world: EtcdWorld) -> Process | None:
    members = list(world.etcd.ensemble)
    return world.rng.choice(members) if members else None


def _reconnect(world: EtcdWorld, node: Node) -> None:
    for process in world.etcd.ensemble:
        if world.node_of(process) is node:
            process.since = world.api.now

"""What befalls Elasticsearch, and what people ask of it. Each takes the world and does one thing, or nothing."""

from __future__ import annotations

from collections.abc import Callable

from common.kube.resource import CONFIG_MAP, DISRUPTION_BUDGET, POD, PVC, SERVICE, STATEFUL_SET
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.objects.names import CLUSTER_RECORD_ANNOTATION
from es_operator.observation.settings import ALLOCATION_SETTING
from tests.support.simulation.cluster import NAME
from tests.support.simulation.es.node import Node
from tests.support.simulation.es.world import VERSIONS, EsWorld, node_set, size_of
from tests.support.simulation.faults import (
    cordon,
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
from tests.support.simulation.operations import (
    export_and_import,
    invalid_edit,
    orphan_and_recreate,
    prune_claims,
    recreate_crd,
)
from tests.support.simulation.volumes import too_small

Fault = Callable[[EsWorld], None]


def crash_node(world: EsWorld) -> None:
    """A node ends, and its container is started again."""
    nodes = list(world.es.running.values())
    if nodes:
        node: Node = world.rng.choice(nodes)
        world.story.say("!! {} crashes", node.name)
        world.es.stop(node.uid)
        world.kubernetes.crashed(world.api.get(POD, node.name), "java.lang.OutOfMemoryError: Java heap space")


def lose_machine(world: EsWorld) -> None:
    """A machine is gone for good, unless it has a retained volume, which may be a last copy."""
    if not any(volume.node for volume in world.kubernetes.retained.values()):
        node_gone(world)


def delete_crd(world: EsWorld) -> None:
    """The CRD is deleted and re-created, once the operator has had the chance to record the version on the PVCs."""
    versions = [volume.data.version for volume in world.kubernetes.volumes.values() if volume.data]
    records = [claim.metadata.annotations.get(CLUSTER_RECORD_ANNOTATION, "") for claim in world.api.of(PVC).values()]
    if versions and all(f" {max(versions)} " in record for record in records):
        recreate_crd(world)


def cut_off_operator(world: EsWorld) -> None:
    """The operator does not get through to the pods of a machine, or gets through again."""
    node = some_node(world)
    if node is not None:
        node.unseen = not node.unseen
        world.story.say("!! {} is {}", node.name, "cut off from the operator" if node.unseen else "reached again")


def create_index(world: EsWorld) -> None:
    """A client makes an index."""
    if len(world.es.shards) < 5:
        replicas = world.rng.choice((0, 1, 1, 1, 2))
        world.story.say("** an index with {} replicas", replicas)
        world.create_index(replicas)


def delete_index(world: EsWorld) -> None:
    """A client deletes an index."""
    if world.es.shards and world.es.master is not None:
        shard = world.es.shards.pop(world.rng.randrange(len(world.es.shards)))
        world.story.say("** {} is deleted", shard.index)


def change_replicas(world: EsWorld) -> None:
    """A client wants another number of replicas."""
    if world.es.shards and world.es.master is not None:
        shard = world.rng.choice(world.es.shards)
        replicas = world.rng.choice((0, 1, 1, 2))
        world.story.say("** {}: {} replicas", shard.index, replicas)
        shard.resize(replicas)


def resize(world: EsWorld) -> None:
    """A person asks for another number of nodes."""
    if world.formed and unmade(world):
        return
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    chosen["count"] = world.rng.choice((1, 2, 3, 3, 4) if "data" in chosen["roles"] else (1, 3, 3))
    world.story.say("** {}: {} nodes", chosen["name"], chosen["count"])
    world.wish(nodeSets=sets)


def edit_template(world: EsWorld) -> None:
    """A person changes the pods of all nodes, or of some."""
    sets = [dict(s) for s in world.spec["nodeSets"]]
    for chosen in sets if world.rng.random() < 0.5 else sets[:1]:
        chosen["javaOptions"] = f"-Dedit={world.edits}"
    world.story.say("** the node sets' javaOptions are edited")
    world.wish(nodeSets=sets)


def add_set(world: EsWorld) -> None:
    """A person asks for further nodes of another kind."""
    sets = world.spec["nodeSets"]
    if len(sets) < 4:
        world.sets += 1
        added = node_set(f"n{world.sets}", world.rng.choice((1, 2)), *world.rng.choice((("data",), ("master", "data"))))
        world.story.say("** a node set: {}", added)
        world.wish(nodeSets=[*sets, added])


def remove_set(world: EsWorld) -> None:
    """A person takes a node set out; some master and some data node stay asked for."""
    sets = world.spec["nodeSets"]
    chosen = world.rng.choice(sets)
    left = [s for s in sets if s is not chosen]
    enough = all(any(role in s["roles"] for s in left) for role in ("master", "data"))
    if enough and world.formed and not half_made(world):
        world.story.say("** the node set {} is taken out", chosen["name"])
        world.taken_out[chosen["name"]] = chosen
        world.wish(nodeSets=left)


def rename_set(world: EsWorld) -> None:
    """A person gives a node set another name, which makes it another one."""
    if not world.formed or half_made(world):
        return
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    world.taken_out[chosen["name"]] = dict(chosen)
    world.sets += 1
    world.story.say("** the node set {} is named n{}", chosen["name"], world.sets)
    chosen["name"] = f"n{world.sets}"
    world.wish(nodeSets=sets)


def change_roles(world: EsWorld) -> None:
    """A person gives a node set other roles; some data node stays asked for.

    Never is a vote taken by that: were the others killed then, nobody could decide any more (docs/elasticsearch.md).
    """
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    chosen["roles"] = ["master"] if set(chosen["roles"]) == {"master", "data"} else ["master", "data"]
    if any("data" in s["roles"] for s in sets):
        world.story.say("** {}: roles {}", chosen["name"], chosen["roles"])
        world.wish(nodeSets=sets)


def turn_allocation_off(world: EsWorld) -> None:
    """A person turns the allocation of shards off, as guides say before work on machines, or on again."""
    if world.es.master is not None:
        off = world.es.transient.pop(ALLOCATION_SETTING, None) is None
        world.story.say("** the allocation of shards is {}", "off" if off else "on")
        if off:
            world.es.transient[ALLOCATION_SETTING] = "none"


def break_image(world: EsWorld) -> None:
    """The registry does not give an image out, or gives it out again."""
    image = f"{DISTRIBUTIONS['elasticsearch'].repository}:{world.rng.choice((world.spec['version'], *VERSIONS))}"
    broken = world.kubernetes.images
    world.story.say("!! {} {}", image, "can be pulled again" if image in broken else "cannot be pulled")
    broken.discard(image) if image in broken else broken.add(image)


def ask_for_room(world: EsWorld) -> None:
    """A person asks for larger volumes."""
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    size = int(size_of(chosen).removesuffix("Gi")) + 10
    world.story.say("** {}: volumes of {} Gi", chosen["name"], size)
    chosen["storage"] = {"size": f"{size}Gi"}
    world.wish(nodeSets=sets)


def mistake_in_config(world: EsWorld) -> None:
    """A person writes a setting that Elasticsearch does not know, or takes it out."""
    config = {} if world.spec.get("config") else {"indexes.fielddata.cache.size": "20%"}
    world.story.say("** spec.config: {}", config)
    world.wish(config=config)


def change_version(world: EsWorld) -> None:
    """A person asks for another version, be it one that cannot be had."""
    version = world.rng.choice(VERSIONS)
    world.story.say("** spec.version: {}", version)
    world.wish(version=version)


def meddle(world: EsWorld) -> None:
    """A person deletes an object of the operator's, unless a node set may be leaving (docs/limits.md)."""
    resource = world.rng.choice((CONFIG_MAP, SERVICE, DISRUPTION_BUDGET))
    names = sorted(world.api.of(resource))
    wanted = {f"{NAME}-es-{s['name']}" for s in world.spec["nodeSets"]}
    if names and world.formed and not world.arrivals and world.api.of(STATEFUL_SET).keys() <= wanted:
        name = world.rng.choice(names)
        world.story.say("!! a person deletes {} {}", resource.kind, name)
        world.api.remove(resource, name)


def orphan_set(world: EsWorld) -> None:
    """A person deletes a StatefulSet, and leaves its pods."""
    names = [n for s in world.spec["nodeSets"] if (n := f"{NAME}-es-{s['name']}") in world.api.of(STATEFUL_SET)]
    if names and world.formed:
        name = world.rng.choice(names)
        world.story.say("!! a person deletes the StatefulSet {}, and leaves its pods", name)
        world.api.remove(STATEFUL_SET, name)


def unmade(world: EsWorld) -> bool:
    """A StatefulSet that is asked for is not there. Where its pods are gone too, nobody knows how many they were."""
    return any(f"{NAME}-es-{s['name']}" not in world.api.of(STATEFUL_SET) for s in world.spec["nodeSets"])


def half_made(world: EsWorld) -> bool:
    """A StatefulSet or the ConfigMap was deleted, and what is asked for has yet to make it anew.

    Who takes the node set out in that moment leaves its pods without what would bring them back (docs/roadmap.md).
    """
    wanted = {f"{NAME}-es-{s['name']}": s for s in world.spec["nodeSets"]}
    sets = world.api.of(STATEFUL_SET)
    return (
        unmade(world)
        or world.api.get(CONFIG_MAP, f"{NAME}-es-config") is None
        or any(too_small(world.api, name, size_of(s)) for name, s in wanted.items() if name in sets)
    )


def mend(world: EsWorld) -> None:
    """Who turned the allocation off turns it on again."""
    world.es.transient.pop(ALLOCATION_SETTING, None)


FAULTS: dict[Fault, int] = {
    kill_pod: 10, kill_all_pods: 2, crash_node: 6, lose_volume: 10, user_deletes_claim: 4, node_down: 4,
    node_back: 5,
    lose_machine: 3, cordon: 2, cut_off_operator: 3, kill_operator: 8, failing_api: 4,
    create_index: 8, delete_index: 2, change_replicas: 3,
    resize: 8, edit_template: 6, pause: 1, meddle: 2, orphan_set: 1,
    add_set: 2, remove_set: 2, rename_set: 2, ask_for_room: 3, mistake_in_config: 3,
    change_version: 4, change_roles: 2, break_image: 2, turn_allocation_off: 1,
    invalid_edit: 4, prune_claims: 3, orphan_and_recreate: 1, delete_crd: 1, export_and_import: 2,
}  # fmt: skip
SUDDEN = (kill_pod, crash_node, lose_volume, node_down, create_index)

"""Faults and user actions for Elasticsearch. Each takes the world and may do nothing."""

from __future__ import annotations

from collections.abc import Callable

from common.kube.resource import CONFIG_MAP, DISRUPTION_BUDGET, POD, PVC, SERVICE, STATEFUL_SET
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.settings.observation import ALLOCATION_SETTING
from es_operator.workload.names import CLUSTER_RECORD_ANNOTATION
from tests.support.simulation import operations
from tests.support.simulation.es.node import Node
from tests.support.simulation.es.routine import (
    may_be_hibernated,
    move_volumes,
    resume,
    toggle_hibernation,
    toggle_window,
    unfinished_volumes,
)
from tests.support.simulation.es.shutdown_record import Shutdown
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
    user_deletes_pvc,
)
from tests.support.simulation.objects import NAME
from tests.support.simulation.operations import (
    export_and_import,
    invalid_edit,
    orphan_and_recreate,
    recreate_crd,
)

Fault = Callable[[EsWorld], None]


def crash_node(world: EsWorld) -> None:
    """Crash an Elasticsearch node. The kubelet restarts its container."""
    nodes = list(world.es.running.values())
    if nodes:
        node: Node = world.rng.choice(nodes)
        world.trace.log("!! {} crashes", node.name)
        world.es.stop(node.uid)
        world.kubernetes.crashed(world.api.get(POD, node.name), "java.lang.OutOfMemoryError: Java heap space")


def lose_machine(world: EsWorld) -> None:
    """Remove a Kubernetes node permanently, unless a retained local volume may hold the last copy of a shard."""
    if not any(volume.node for volume in world.kubernetes.retained.values()):
        node_gone(world)


def delete_crd(world: EsWorld) -> None:
    """Delete and recreate the CRD, once the operator has recorded the version on the PVCs."""
    versions = [volume.data.version for volume in world.kubernetes.volumes.values() if volume.data]
    records = [pvc.metadata.annotations.get(CLUSTER_RECORD_ANNOTATION, "") for pvc in world.api.of(PVC).values()]
    if versions and all(f" {max(versions)} " in record for record in records):
        recreate_crd(world)


def prune_pvcs(world: EsWorld) -> None:
    """Prune PVCs, unless a removed node set has lost its StatefulSet.

    The simulated user binds a retained volume only to the PVC that a StatefulSet creates in place of the pruned one.
    """
    desired = {f"{NAME}-es-{s['name']}" for s in world.spec["nodeSets"]}
    if {name.rpartition("-")[0] for name in world.api.of(POD)} <= desired | world.api.of(STATEFUL_SET).keys():
        operations.prune_pvcs(world)


def cut_off_operator(world: EsWorld) -> None:
    """Start or end a partition between the operator and the pods of a Kubernetes node."""
    node = some_node(world)
    if node is not None:
        node.unreachable = not node.unreachable
        world.trace.log(
            "!! {} is {}", node.name, "cut off from the operator" if node.unreachable else "reachable again"
        )


def create_index(world: EsWorld) -> None:
    """Create an index."""
    if len(world.es.shards) < 5:
        replicas = world.rng.choice((0, 1, 1, 1, 2))
        world.trace.log("** an index with {} replicas", replicas)
        world.create_index(replicas)


def delete_index(world: EsWorld) -> None:
    """Delete an index."""
    if world.es.shards and world.es.master is not None:
        shard = world.es.shards.pop(world.rng.randrange(len(world.es.shards)))
        world.trace.log("** {} is deleted", shard.index)


def change_replicas(world: EsWorld) -> None:
    """Change the number of replicas of an index."""
    if world.es.shards and world.es.master is not None:
        shard = world.rng.choice(world.es.shards)
        replicas = world.rng.choice((0, 1, 1, 2))
        if replicas < shard.replicas and any(node.ended for node in world.es.members.values()):
            return  # the master may keep only the copy of a node whose loss it has not noticed
        world.trace.log("** {}: {} replicas", shard.index, replicas)
        shard.resize(replicas)


def resize(world: EsWorld) -> None:
    """Change the node count of a node set."""
    if world.formed and stateful_set_missing(world):
        return
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    chosen["count"] = world.rng.choice((1, 2, 3, 3, 4) if "data" in chosen["roles"] else (1, 3, 3))
    world.trace.log("** {}: {} nodes", chosen["name"], chosen["count"])
    world.edit_spec(nodeSets=sets)


def edit_template(world: EsWorld) -> None:
    """Change the pod template of the first node set or of all of them."""
    sets = [dict(s) for s in world.spec["nodeSets"]]
    for chosen in sets if world.rng.random() < 0.5 else sets[:1]:
        chosen["javaOptions"] = f"-Dedit={world.edits}"
    world.trace.log("** the node sets' javaOptions are edited")
    world.edit_spec(nodeSets=sets)


def add_set(world: EsWorld) -> None:
    """Add a node set."""
    sets = world.spec["nodeSets"]
    if len(sets) < 4:
        world.sets += 1
        added = node_set(f"n{world.sets}", world.rng.choice((1, 2)), *world.rng.choice((("data",), ("master", "data"))))
        world.trace.log("** a node set is added: {}", added)
        world.edit_spec(nodeSets=[*sets, added])


def remove_set(world: EsWorld) -> None:
    """Remove a node set, as long as the spec keeps a master node and a data node."""
    sets = world.spec["nodeSets"]
    chosen = world.rng.choice(sets)
    left = [s for s in sets if s is not chosen]
    enough = all(any(role in s["roles"] for s in left) for role in ("master", "data"))
    if enough and world.formed and not recreation_pending(world) and not may_be_hibernated(world):
        world.trace.log("** the node set {} is removed", chosen["name"])
        world.removed_sets[chosen["name"]] = chosen
        world.edit_spec(nodeSets=left)


def rename_set(world: EsWorld) -> None:
    """Rename a node set, which replaces it with a new one."""
    if not world.formed or recreation_pending(world) or may_be_hibernated(world):
        return
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    world.removed_sets[chosen["name"]] = dict(chosen)
    world.sets += 1
    world.trace.log("** the node set {} is renamed to n{}", chosen["name"], world.sets)
    chosen["name"] = f"n{world.sets}"
    world.edit_spec(nodeSets=sets)


def change_roles(world: EsWorld) -> None:
    """Change the roles of a node set, as long as the spec keeps a data node.

    The master role is never removed: if the other masters were killed at that moment, the cluster could not elect a
    master again.
    """
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    chosen["roles"] = ["master"] if set(chosen["roles"]) == {"master", "data"} else ["master", "data"]
    if any("data" in s["roles"] for s in sets) and not may_be_hibernated(world):
        world.trace.log("** {}: roles {}", chosen["name"], chosen["roles"])
        world.edit_spec(nodeSets=sets)


def turn_allocation_off(world: EsWorld) -> None:
    """Disable shard allocation, as maintenance guides advise, or enable it again."""
    if world.es.master is not None:
        off = world.es.transient.pop(ALLOCATION_SETTING, None) is None
        world.trace.log("** shard allocation is {}", "off" if off else "on")
        if off:
            world.es.transient[ALLOCATION_SETTING] = "none"


def start_ml_job(world: EsWorld) -> None:
    """Give a node a job that takes a while to move."""
    if nodes := [node for node in world.es.running.values() if node.id not in world.es.shutdowns]:
        node = world.rng.choice(nodes)
        node.handover = world.rng.uniform(5.0, 60.0)
        world.trace.log("** {} runs a machine learning job", node.name)


def register_shutdown(world: EsWorld) -> None:
    """Register a node for a restart or removal as an administrator would, or delete such records."""
    es = world.es
    if es.master is None or _delete_foreign_records(world):
        return
    if nodes := [node for node in es.members.values() if node.id not in es.shutdowns]:
        node = world.rng.choice(nodes)
        type_ = world.rng.choice(("RESTART", "REMOVE"))
        world.trace.log("** {} is registered for {}", node.name, type_)
        es.shutdowns[node.id] = Shutdown(type_, "maintenance", es.now(), seen=True)


def _delete_foreign_records(world: EsWorld) -> bool:
    foreign = [node for node, record in world.es.shutdowns.items() if not record.ours]
    for node in foreign:
        world.trace.log("** the shutdown record of {} is deleted", node)
        del world.es.shutdowns[node]
    return bool(foreign)


def use_shutdown_api(world: EsWorld) -> None:
    """Do something that matters only with the node shutdown API."""
    if world.es.shutdown_module:
        world.rng.choice((start_ml_job, start_ml_job, register_shutdown))(world)


def break_image(world: EsWorld) -> None:
    """Start or stop failing the pulls of an image."""
    image = f"{DISTRIBUTIONS['elasticsearch'].repository}:{world.rng.choice((world.spec['version'], *VERSIONS))}"
    broken = world.kubernetes.images
    world.trace.log("!! {} {}", image, "can be pulled again" if image in broken else "cannot be pulled")
    broken.discard(image) if image in broken else broken.add(image)


def expand_storage(world: EsWorld) -> None:
    """Request larger volumes for a node set."""
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    size = int(size_of(chosen).removesuffix("Gi")) + 10
    world.trace.log("** {}: volumes of {} Gi", chosen["name"], size)
    chosen["storage"] = {**chosen.get("storage", {}), "size": f"{size}Gi"}
    world.edit_spec(nodeSets=sets)


def toggle_unknown_setting(world: EsWorld) -> None:
    """Add a setting that Elasticsearch does not know, or remove it."""
    config = {} if world.spec.get("config") else {"indexes.fielddata.cache.size": "20%"}
    world.trace.log("** spec.config: {}", config)
    world.edit_spec(config=config)


def change_version(world: EsWorld) -> None:
    """Change the version, possibly to one that the operator refuses."""
    version = world.rng.choice(VERSIONS)
    world.trace.log("** spec.version: {}", version)
    world.edit_spec(version=version)


def delete_managed_object(world: EsWorld) -> None:
    """Delete an object that the operator manages, unless a node set is being removed."""
    resource = world.rng.choice((CONFIG_MAP, SERVICE, DISRUPTION_BUDGET))
    names = sorted(world.api.of(resource))
    desired = {f"{NAME}-es-{s['name']}" for s in world.spec["nodeSets"]}
    if names and world.formed and not world.arrivals and world.api.of(STATEFUL_SET).keys() <= desired:
        name = world.rng.choice(names)
        world.trace.log("!! the user deletes {} {}", resource.kind, name)
        world.api.remove(resource, name)


def orphan_set(world: EsWorld) -> None:
    """Delete a StatefulSet and orphan its pods."""
    names = [n for s in world.spec["nodeSets"] if (n := f"{NAME}-es-{s['name']}") in world.api.of(STATEFUL_SET)]
    if names and world.formed:
        name = world.rng.choice(names)
        world.trace.log("!! the user deletes the StatefulSet {} and orphans its pods", name)
        world.api.remove(STATEFUL_SET, name)


def stateful_set_missing(world: EsWorld) -> bool:
    """Whether a node set has no StatefulSet. If its pods are gone too, its previous size is unknown."""
    return any(f"{NAME}-es-{s['name']}" not in world.api.of(STATEFUL_SET) for s in world.spec["nodeSets"])


def recreation_pending(world: EsWorld) -> bool:
    """Whether the operator has yet to recreate a StatefulSet or the ConfigMap, or to expand volumes.

    Removing a node set at that moment would leave its pods without the objects that they need to restart.
    """
    desired = {f"{NAME}-es-{s['name']}": s for s in world.spec["nodeSets"]}
    sets = world.api.of(STATEFUL_SET)
    return (
        stateful_set_missing(world)
        or world.api.get(CONFIG_MAP, f"{NAME}-es-config") is None
        or any(unfinished_volumes(world, s) for name, s in desired.items() if name in sets)
    )


def clear_faults(world: EsWorld) -> None:
    """Undo what the user has set up to keep the operator waiting."""
    resume(world)
    if world.spec.get("maintenanceWindows"):
        toggle_window(world)
    _delete_foreign_records(world)
    world.es.transient.pop(ALLOCATION_SETTING, None)


FAULTS: dict[Fault, int] = {
    kill_pod: 10, kill_all_pods: 2, crash_node: 6, lose_volume: 10, user_deletes_pvc: 4, node_down: 4,
    node_back: 5,
    lose_machine: 3, cordon: 2, cut_off_operator: 3, kill_operator: 8, failing_api: 4,
    create_index: 8, delete_index: 2, change_replicas: 3,
    resize: 8, edit_template: 6, pause: 1, delete_managed_object: 2, orphan_set: 1,
    add_set: 2, remove_set: 2, rename_set: 2, expand_storage: 3, toggle_unknown_setting: 3,
    change_version: 4, change_roles: 2, break_image: 2, turn_allocation_off: 1, use_shutdown_api: 6,
    invalid_edit: 4, prune_pvcs: 3, orphan_and_recreate: 1, delete_crd: 1, export_and_import: 2,
    toggle_window: 3, toggle_hibernation: 2, resume: 4, move_volumes: 4,
}  # fmt: skip
MID_RECONCILE_FAULTS = (kill_pod, crash_node, lose_volume, node_down, create_index)

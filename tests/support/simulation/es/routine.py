"""A user who sets maintenance windows, hibernates the cluster and moves its volumes."""

from __future__ import annotations

import msgspec

from common.kube.objects import HIBERNATED_REPLICAS
from common.kube.quantity import to_bytes
from common.kube.resource import PVC, STATEFUL_SET
from tests.support.simulation.es.invariants import WINDOW
from tests.support.simulation.es.world import EsWorld, size_of
from tests.support.simulation.objects import NAME, set_of
from tests.support.simulation.volumes import is_expanding, requested_bytes


def toggle_window(world: EsWorld) -> None:
    """Set a maintenance window, or remove it."""
    windows = [] if world.spec.get("maintenanceWindows") else [WINDOW]
    world.trace.log("** spec.maintenanceWindows: {}", windows)
    world.edit_spec(maintenanceWindows=windows)


def toggle_hibernation(world: EsWorld) -> None:
    """Hibernate the cluster, or resume it."""
    hibernated = not world.spec.get("hibernated")
    world.trace.log("** spec.hibernated: {}", hibernated)
    world.edit_spec(hibernated=hibernated)


def resume(world: EsWorld) -> None:
    """Resume a hibernated cluster."""
    if world.spec.get("hibernated"):
        toggle_hibernation(world)


def may_be_hibernated(world: EsWorld) -> bool:
    """Whether the nodes are stopped, or the operator may still stop them for a spec that it read earlier."""
    resource = world.resource
    unread = "hibernated" in world.spec and resource.status.get("observedGeneration") != resource.metadata.generation
    stopped = any(HIBERNATED_REPLICAS in found.metadata.annotations for found in world.api.of(STATEFUL_SET).values())
    return bool(world.spec.get("hibernated") or unread or stopped)


def move_volumes(world: EsWorld) -> None:
    """Change the StorageClass or the size of a node set. With so few choices, this often reverts an earlier edit."""
    sets = [dict(s) for s in world.spec["nodeSets"]]
    chosen = world.rng.choice(sets)
    change = world.rng.choice(({"storageClassName": "fast"}, {"storageClassName": "faster"}, {"size": "8Gi"}))
    chosen["storage"] = {"size": "10Gi", **chosen.get("storage", {}), **change}
    world.trace.log("** {}: volumes {}", chosen["name"], chosen["storage"])
    world.edit_spec(nodeSets=sets)


def unfinished_volumes(world: EsWorld, node_set: dict) -> str:
    """Describe the volumes of a node set that the operator has yet to change, or return an empty string.

    A volume stays larger if an expansion is reverted, or if a move loses its record with the resource.
    """
    name = f"{NAME}-es-{node_set['name']}"
    size = to_bytes(size_of(node_set))
    template = msgspec.json.decode(world.api.get(STATEFUL_SET, name).spec)["volumeClaimTemplates"][0]["spec"]
    actual = (template.get("storageClassName"), to_bytes(template["resources"]["requests"]["storage"]))
    if actual != (node_set.get("storage", {}).get("storageClassName"), size):
        return f"the next volume of {name} would be {actual}"
    pvcs = [pvc for claim, pvc in world.api.of(PVC).items() if set_of(claim) == f"data-{name}"]
    used = [pvc for pvc in pvcs if int(pvc.metadata.name.rpartition("-")[2]) < node_set["count"]]
    small = [pvc.metadata.name for pvc in used if is_expanding(pvc) or requested_bytes(pvc) < size]
    return f"too small: {small}" if small else ""


def move_divergence(world: EsWorld) -> str:
    """Describe a move that is unfinished, or a PVC in another class that the status does not report."""
    if left := [name for name in world.resource.metadata.annotations if "volume-move" in name]:
        return f"the annotations {left} remain"
    for node_set in world.spec["nodeSets"]:
        desired = node_set.get("storage", {}).get("storageClassName")
        pvcs = (world.api.get(PVC, f"data-{NAME}-es-{node_set['name']}-{i}") for i in range(node_set["count"]))
        other = [pvc.metadata.name for pvc in pvcs if desired and pvc.spec.storage_class_name != desired]
        if other and "StorageAsAsked" not in world.conditions:
            return f"not of class {desired}: {other}"
    return ""

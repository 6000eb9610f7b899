"""A user who follows the instructions in the status."""

from __future__ import annotations

import re

from common.kube.resource import POD, PVC
from tests.support.simulation.es.world import EsWorld
from tests.support.simulation.faults import destroy
from tests.support.simulation.objects import NAME


def follow_status(world: EsWorld) -> None:
    """Take the manual action that the status asks for. Replicas are lowered only while no node is missing."""
    if world.resource.status.get("observedGeneration") != world.resource.metadata.generation:
        return  # the advice is for an earlier spec
    messages = {c["reason"]: c["message"] for c in world.conditions.values() if c["message"]}
    if "DrainImpossible" in messages and not any(node.ended for node in world.es.members.values()):
        found = re.search(r"Index (\S+) has .* Lower its number_of_replicas to (\d+)", messages["DrainImpossible"])
        assert found is not None, messages["DrainImpossible"]
        for shard in world.es.shards:
            if shard.index == found[1]:
                world.trace.log("** {}: {} replicas, as the status advises", *found.groups())
                shard.resize(int(found[2]))
    if "PVCTerminating" in messages:
        for name, pvc in world.api.of(PVC).items():
            pod = world.api.get(POD, name.removeprefix("data-"))
            if pvc.metadata.deletion_timestamp and pod is not None and name in world.conditions["AtRisk"]["message"]:
                world.trace.log("** {} is deleted to release its PVC, as the status advises", pod.metadata.name)
                world.kubernetes.end(pod)
    _empty_nodes_of_another_cluster(world, messages.get("NodesMissing", ""))
    _empty_nodes_that_elect_no_master(world, messages.get("Forming", ""))
    _edit_as_advised(world, messages)


def _edit_as_advised(world: EsWorld, messages: dict[str, str]) -> None:
    if "SettingRefused" in messages and world.spec.get("config"):
        world.trace.log("** spec.config is emptied, as the status advises")
        world.edit_spec(config={})
    elif back := next((text for text in messages.values() if "Add its node set back" in text), ""):
        name = next(n for n in world.removed_sets if back.startswith(f"{NAME}-es-{n}-"))
        world.trace.log("** the node set {} is added again, as the status advises", name)
        world.edit_spec(nodeSets=[*world.spec["nodeSets"], world.removed_sets.pop(name)])
    if found := re.match(rf"{NAME}-es-(\S+)-\d+: node does not have the data role", messages.get("EndsAtStart", "")):
        sets = [{**s, "roles": [*s["roles"], "data"]} if s["name"] == found[1] else s for s in world.spec["nodeSets"]]
        if sets != world.spec["nodeSets"]:
            world.trace.log("** {} gets the data role again, as the status advises", found[1])
            world.edit_spec(nodeSets=sets)
    if found := re.search(r"Set the version to (\S+) to continue", messages.get("DowngradeRefused", "")):
        world.trace.log("** spec.version: {}, as the status advises", found[1])
        world.edit_spec(version=found[1])


def _empty_nodes_of_another_cluster(world: EsWorld, message: str) -> None:
    """Follow "A node of a new cluster does not join" in docs/elasticsearch/failure-modes.md."""
    for node in list(world.es.running.values()):
        pvc = world.api.get(PVC, f"data-{node.name}")
        if node.name in message and node.disk.uuid not in ("", world.es.uuid) and pvc is not None:
            world.trace.log("** {} belongs to another cluster, and is deleted with its PVC", node.name)
            destroy(world, pvc)


def _empty_nodes_that_elect_no_master(world: EsWorld, message: str) -> None:
    """Older versions do not report whether a restarted node has formed a cluster, so the user has to decide."""
    if "delete each such pod and its PVC" not in message or world.es.has_quorum() or world.checker.has_served:
        return
    for name, pvc in list(world.api.of(PVC).items()):
        if name.removeprefix("data-") in message:
            world.trace.log("** {} and its pod are deleted, as the status advises", name)
            destroy(world, pvc)

"""A user who follows the instructions in the status."""

from __future__ import annotations

import re

from common.kube.resource import POD, PVC
from tests.support.simulation.cluster import NAME
from tests.support.simulation.es.world import EsWorld


def heed(world: EsWorld) -> None:
    """Take the manual action that the status asks for. Replicas are lowered only while no node is missing."""
    said = {c["reason"]: c["message"] for c in world.conditions.values() if c["message"]}
    if "DrainImpossible" in said and not any(node.ended for node in world.es.members.values()):
        found = re.search(r"index (\S+) keeps .* lower its number_of_replicas to (\d+)", said["DrainImpossible"])
        assert found is not None, said["DrainImpossible"]
        for shard in world.es.shards:
            if shard.index == found[1]:
                world.story.say("** {}: {} replicas, as the status advises", *found.groups())
                shard.resize(int(found[2]))
    if "PVCTerminating" in said:
        for name, claim in world.api.of(PVC).items():
            pod = world.api.get(POD, name.removeprefix("data-"))
            if claim.metadata.deletion_timestamp and pod is not None and name in world.conditions["AtRisk"]["message"]:
                world.story.say("** {} is deleted to release its PVC, as the status advises", pod.metadata.name)
                world.kubernetes.end(pod)
    if "SettingRefused" in said and world.spec.get("config"):
        world.story.say("** spec.config is emptied, as the status advises")
        world.wish(config={})
    elif back := next((text for text in said.values() if "put its node set back" in text), ""):
        name = next(n for n in world.taken_out if back.startswith(f"{NAME}-es-{n}-"))
        world.story.say("** the node set {} is added again, as the status advises", name)
        world.wish(nodeSets=[*world.spec["nodeSets"], world.taken_out.pop(name)])
    if found := re.match(rf"{NAME}-es-(\S+)-\d+: node does not have the data role", said.get("EndsAtStart", "")):
        sets = [{**s, "roles": [*s["roles"], "data"]} if s["name"] == found[1] else s for s in world.spec["nodeSets"]]
        if sets != world.spec["nodeSets"]:
            world.story.say("** {} gets the data role again, as the status advises", found[1])
            world.wish(nodeSets=sets)
    if found := re.search(r"set the version to (\S+) to go on", said.get("DowngradeRefused", "")):
        world.story.say("** spec.version: {}, as the status advises", found[1])
        world.wish(version=found[1])

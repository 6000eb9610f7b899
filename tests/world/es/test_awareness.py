"""Allocation awareness by Kubernetes node, against an allocator that enforces it."""

import asyncio

import pytest

from common.kube.resource import POD
from es_operator.settings import rules as settings_rules
from es_operator.settings.observation import AWARENESS_SETTING
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.invariants import InvariantViolation
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import converge
from tests.world.es.test_cases import SEEDS, converged, edited


async def two_pods_share_a_node(seed):
    world = await converged(seed)
    for volume in world.kubernetes.volumes.values():
        volume.node = ""  # network storage, so that pods can move
    with world.connected():
        for ordinal, target in enumerate(("node-0", "node-0", "node-1")):
            for node in world.kubernetes.nodes.values():
                world.kubernetes.cordon(node, node.name != target)
            world.kubernetes.end(world.api.get(POD, f"{NAME}-es-d-{ordinal}"))
            await converge(ES, world)
    assert world.es.setting(AWARENESS_SETTING) == "k8s_node"
    return world


async def remove_the_pod_on_the_other_node(seed):
    world = await two_pods_share_a_node(seed)
    world.create_index(1)
    while not world.es.shards[-1].building:  # Elasticsearch allocates at once, so no poll finds it idle and yellow
        world.pass_time(1)
    with world.connected():
        await converge(ES, world)
        assert {world.es.members[i].machine for i in world.es.shards[-1].started} == {"node-0", "node-1"}
        world.edit_spec(nodeSets=edited(world, d={"count": 2}))
        await converge(ES, world)


@pytest.mark.parametrize("seed", SEEDS)
def test_awareness_spreads_copies_and_does_not_stall_a_scale_down(seed):
    asyncio.run(remove_the_pod_on_the_other_node(seed))


def test_the_scale_down_stalls_if_awareness_stays_on(monkeypatch):
    monkeypatch.setattr(settings_rules, "_awareness_blocker", lambda *_: "")
    with pytest.raises(InvariantViolation, match="does not converge"):
        asyncio.run(remove_the_pod_on_the_other_node(0))

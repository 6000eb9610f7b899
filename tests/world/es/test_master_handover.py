"""A node set loses the master role while its pods are deleted before their turn."""

import pytest

from common.kube.resource import POD
from tests.support.sampling import sampled
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.es.world import node_set
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import converge
from tests.world.es.test_cases import DATA, MASTERS, converged, run_reconciles
from tests.world.es.test_forecast import carried_out

OLD = node_set("old", 3)
DEMOTED = node_set("old", 3, "data")
MOVES = {
    "to a new node set": ([OLD], [DEMOTED, MASTERS]),
    "to an existing node set": ([OLD, DATA], [DEMOTED, node_set("d", 3)]),
    "to the only other master": ([OLD, node_set("m", 1, "master")], [DEMOTED, node_set("m", 1, "master")]),
}


@pytest.mark.parametrize("move", MOVES)
@pytest.mark.parametrize("reconciles", sampled([1, 4, 8, 12, 16, 24], every=2))
async def test_a_master_is_elected_whenever_the_pods_are_deleted(move, reconciles):
    before, after = MOVES[move]
    world = await converged(reconciles, *before)
    world.edit_spec(nodeSets=after)
    with world.connected():
        await run_reconciles(world, reconciles)
        for ordinal in range(3):
            if (pod := world.api.get(POD, f"{NAME}-es-old-{ordinal}")) is not None:
                world.kubernetes.end(pod)
        await converge(ES, world)


@pytest.mark.parametrize("move", MOVES)
async def test_each_former_master_restarts_once_as_forecast(move):
    before, after = MOVES[move]
    world = await converged(0, *before)
    predicted = await carried_out(world, lambda: world.edit_spec(nodeSets=after))
    assert sorted(r.pod for r in predicted.restarts if "-old-" in r.pod) == [f"{NAME}-es-old-{i}" for i in range(3)]


async def test_role_stays_on_more_nodes_than_can_be_excluded_from_voting():
    world = await converged(0, node_set("old", 9))
    world.submit({"nodeSets": [node_set("old", 9, "data"), MASTERS]})
    with world.connected():
        await run_reconciles(world, 30)
        assert world.conditions["Accepted"]["reason"] == "MasterRoleStays"
        for pod in list(world.api.of(POD).values()):
            world.kubernetes.end(pod)
        await converge(ES, world)

        world.edit_spec(nodeSets=[node_set("new", 3, "data"), MASTERS])  # the remedy
        await converge(ES, world)

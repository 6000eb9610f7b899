"""Bugs that rare seeds found, reproduced directly because any change to a rule changes what a seed does."""

from __future__ import annotations

import asyncio

import pytest

from common.kube.resource import CONFIG_MAP, POD, PVC, STATEFUL_SET
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.cluster.state import INITIAL_MASTERS_KEY, UUID_KEY
from tests.support.simulation import operations
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.es.world import EsWorld, node_set
from tests.support.simulation.faults import destroy
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import converge
from tests.world.es.test_cases import DATA, MASTERS, SEEDS, converged, edited, run_reconciles


@pytest.mark.parametrize("seed", SEEDS)
def test_drained_node_gets_no_shard_while_it_terminates(seed: int) -> None:
    """Otherwise a new index is allocated to the empty node and is lost with its volume."""

    async def case() -> None:
        world = await converged(seed)
        world.edit_spec(nodeSets=edited(world, d={"count": 2}))
        with world.connected():
            while world.api.of(STATEFUL_SET)[f"{NAME}-es-d"].replicas == 3:
                world.pass_time(2.0)
                await world.reconcile()
            for _ in range(3):
                await world.reconcile()
            assert f"{NAME}-es-d-2" in world.es.excluded
            await converge(ES, world)
        assert not world.es.temporary_settings

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_bootstrap_is_recorded_if_the_quorum_is_lost_before_it_is_observed(seed: int) -> None:
    """Otherwise the initial masters stay configured, and nodes with empty volumes form a second cluster."""

    async def case() -> None:
        world = EsWorld(seed)
        world.edit_spec(version="8.19.4", nodeSets=[MASTERS, DATA])
        with world.connected():
            await world.reconcile()
            while len(world.es.members) < 6:
                world.pass_time(2.0)
            for ordinal in (0, 1):
                world.es.stop(world.api.of(POD)[f"{NAME}-es-m-{ordinal}"].metadata.uid)
            world.pass_time(60.0)
            await run_reconciles(world, 5)
        assert world.es.master is None
        record = world.api.server.require(CONFIG_MAP, f"{NAME}-es-config")
        assert record["data"][UUID_KEY] == world.es.uuid
        assert INITIAL_MASTERS_KEY not in record["data"]

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("lost", [2, 3])
async def test_no_write_is_lost_if_a_second_cluster_forms_while_the_operator_is_down(seed: int, lost: int) -> None:
    world = EsWorld(seed)
    world.edit_spec(version="8.19.4", nodeSets=[MASTERS, DATA])
    with world.connected():
        await world.reconcile()
        while len(world.es.members) < 6:
            world.pass_time(2.0)
        first = world.es.uuid
        world.create_index(replicas=1)
        for ordinal in range(lost):
            destroy(world, world.api.get(PVC, f"data-{NAME}-es-m-{ordinal}"))
        for _ in range(60):
            world.pass_time(2.0)
        assert world.es.uuid != first
        assert not world.es.shards
        await converge(ES, world)
        world.create_index(replicas=1)
        assert world.es.shards


@pytest.mark.parametrize("write", range(4))
async def test_service_opens_after_the_initial_masters_are_removed(write: int) -> None:
    """The operator is killed after each write in turn, and comes back to a paused cluster."""
    world = EsWorld(write)
    world.edit_spec(version="8.19.4", nodeSets=[MASTERS, DATA])
    with world.connected():
        await world.reconcile()
        for _ in range(60):
            world.pass_time(2.0)
        world.gate.killed_in = write
        await world.reconcile()
        assert world.formed or not world.checker.has_served
        world.gate.killed_in = None
        world.edit_spec(paused=True)
        await run_reconciles(world, 20)
        assert (world.conditions["Available"]["status"] == "True") == world.checker.has_served
        world.edit_spec(paused=False)
        await converge(ES, world)
    assert world.checker.has_served
    assert world.conditions["Available"]["status"] == "True"


async def unreachable_masters(seed: int, count: int = 3) -> EsWorld:
    """Return a new cluster whose pods have been created, but will not be reachable for the operator."""
    world = EsWorld(seed)
    world.edit_spec(version="8.19.4", nodeSets=[node_set("all", count)])
    for node in world.kubernetes.nodes.values():
        node.unreachable = True
    with world.connected():
        await world.reconcile()
    return world


def reach_all(world: EsWorld) -> None:
    for node in world.kubernetes.nodes.values():
        node.unreachable = False


@pytest.mark.parametrize("seed", SEEDS)
async def test_empty_volumes_form_no_second_cluster_next_to_one_that_was_never_reached(seed: int) -> None:
    world = await unreachable_masters(seed)
    with world.connected():
        await run_reconciles(world, 40)
        assert world.es.uuid
        assert not world.formed
        world.es.stop(world.api.get(POD, f"{NAME}-es-all-0").metadata.uid)
        for ordinal in (1, 2):
            destroy(world, world.api.get(PVC, f"data-{NAME}-es-all-{ordinal}"))
        reach_all(world)
        await run_reconciles(world, 60)
    assert [node.disk.uuid for node in world.es.running.values()] == ["", ""]
    assert f"Waiting for {NAME}-es-all-0 to respond" in world.conditions["Progressing"]["message"]


@pytest.mark.parametrize("write", range(6))
async def test_suspended_bootstrap_resumes_although_no_running_master_has_the_list(write: int) -> None:
    """The operator is killed after each write in turn."""
    world = await unreachable_masters(write, count=1)
    with world.connected():
        await run_reconciles(world, 40)
        destroy(world, world.api.get(PVC, f"data-{NAME}-es-all-0"))
        world.es.uuid, world.es.members = "", {}  # nothing is left of the first cluster
        await run_reconciles(world, 40)
        assert [node.initial_masters for node in world.es.running.values()] == [()]
        reach_all(world)
        world.gate.killed_in = write
        await converge(ES, world)


@pytest.mark.parametrize("seed", SEEDS)
async def test_initial_masters_that_never_ran_are_replaced(seed: int) -> None:
    world = EsWorld(seed)
    world.edit_spec(version="8.19.4", nodeSets=[MASTERS, DATA])
    world.kubernetes.images.add(f"{DISTRIBUTIONS['elasticsearch'].repository}:8.19.4")
    with world.connected():
        await run_reconciles(world, 20)
        world.edit_spec(nodeSets=edited(world, m={"name": "masters"}))
        await run_reconciles(world, 20)
        assert not world.kubernetes.pods_of(f"{NAME}-es-m")
        world.kubernetes.images.clear()
        await converge(ES, world)


@pytest.mark.parametrize("seed", SEEDS)
async def test_refused_version_does_not_start_when_only_the_status_and_the_volumes_are_left(seed: int) -> None:
    world = await converged(seed, node_set("all", 3))
    world.edit_spec(version="7.17.29")
    world.api.remove(STATEFUL_SET, f"{NAME}-es-all")
    world.api.remove(CONFIG_MAP, f"{NAME}-es-config")
    for name, pvc in list(world.api.of(PVC).items()):
        volume = world.kubernetes.volumes[pvc.metadata.uid]
        destroy(world, pvc)
        if not name.endswith("-0"):  # an older version would start on the empty volume
            world.kubernetes.retained[name] = volume
    with world.connected():
        await run_reconciles(world, 30)
    assert [str(node.version) for node in world.es.running.values()] == ["8.19.4"] * 3


@pytest.mark.parametrize("seed", SEEDS)
async def test_objects_are_recreated_while_a_running_pod_has_a_terminating_pvc(seed: int) -> None:
    world = await converged(seed, node_set("all", 3))
    operations.prune_pvcs(world)
    world.api.remove(STATEFUL_SET, f"{NAME}-es-all")
    world.api.remove(CONFIG_MAP, f"{NAME}-es-config")
    with world.connected():
        await converge(ES, world)


@pytest.mark.parametrize("seed", SEEDS)
async def test_removed_node_that_lost_its_settings_does_not_block_the_drain(seed: int) -> None:
    world = await converged(seed)
    world.edit_spec(nodeSets=edited(world, m={"name": "masters"}))
    world.api.remove(CONFIG_MAP, f"{NAME}-es-config")
    world.kubernetes.end(world.api.get(POD, f"{NAME}-es-m-2"))
    with world.connected():
        await converge(ES, world)


@pytest.mark.parametrize("seed", SEEDS)
async def test_only_data_node_is_replaced_once_its_indices_have_no_replicas(seed: int) -> None:
    """The new node takes the unassigned replicas, which leaves no place for the primaries."""
    world = await converged(seed, MASTERS, node_set("d", 1, "data"))
    world.edit_spec(nodeSets=edited(world, d={"name": "hot"}))
    with world.connected():
        await run_reconciles(world, 60)
        assert world.conditions["Progressing"]["reason"] == "DrainImpossible"
        await converge(ES, world)
    assert [shard.replicas for shard in world.es.shards] == [0, 0, 0]

"""Volume moves, maintenance windows and hibernation, under the same invariants as the random runs."""

from __future__ import annotations

from dataclasses import replace

import pytest

from common.keys.core_keys import CREATED_FOR_VOLUME
from common.kube.resource import POD, PVC, STATEFUL_SET
from es_operator.api import v1
from tests.support.sampling import sampled
from tests.support.simulation.es.invariants import WINDOW, WINDOW_PERIOD_SECONDS, WINDOW_SECONDS
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.es.world import node_set
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import converge
from tests.world.es.test_cases import DATA, MASTERS, converged, run_reconciles

SMALL = {"size": "8Gi", "storageClassName": "fast"}
CLUSTERS = {
    "dedicated masters": ((MASTERS, DATA), 1),
    "no replicas": ((node_set("all", 3),), 0),
    "two masters": ((node_set("all", 2),), 1),
    "single node": ((node_set("all", 1),), 0),
    "single node with unassigned replicas": ((node_set("all", 1),), 1),
}


def set_storage(world, storage, **spec):
    world.edit_spec(nodeSets=[{**s, "storage": storage} for s in world.spec["nodeSets"]], **spec)


def volumes(world):
    return {(c.spec.storage_class_name, c.spec.resources.requests["storage"]) for c in world.api.of(PVC).values()}


def pvc_uids(world):
    return {pvc.metadata.uid for pvc in world.api.of(PVC).values()}


async def converge_without_losing_redundancy(world, kill=False):
    copies = {shard.index: len(shard.started) for shard in world.es.shards}
    nodes = sum(s["count"] for s in world.spec["nodeSets"])

    def check(world):
        assert all(len(shard.started) >= copies[shard.index] for shard in world.es.shards)
        assert sum(not node.ended for node in world.es.members.values()) >= nodes
        world.write()
        world.gate.killed_in = world.rng.randint(1, 3) if kill else None
        world.absent = 0

    await converge(replace(ES, follow_status=check), world)


@pytest.mark.parametrize("kill", [False, True])
@pytest.mark.parametrize("name", CLUSTERS)
async def test_move_never_lowers_redundancy(name, kill):
    node_sets, replicas = CLUSTERS[name]
    world = await converged(len(name), *node_sets, replicas=replicas)
    with world.connected():
        set_storage(world, SMALL)
        await converge_without_losing_redundancy(world, kill)
    assert volumes(world) == {("fast", "8Gi")}
    assert world.api.of(PVC).keys() == {f"data-{pod}" for pod in world.api.of(POD)}


@pytest.mark.parametrize("reconciles", sampled([1, 2, 3, 5, 8, 12, 17, 23, 30, 38, 47, 60, 80], every=2))
async def test_move_can_be_reverted_at_any_step(reconciles):
    world = await converged(reconciles, node_set("all", 2))
    with world.connected():
        set_storage(world, SMALL)
        await run_reconciles(world, reconciles)
        set_storage(world, {"storageClassName": "standard"} if reconciles > 50 else {})  # once it is complete
        await converge_without_losing_redundancy(world)
    assert volumes(world) == {("standard", "10Gi")}


async def test_move_to_volumes_that_never_become_usable_can_be_reverted():
    world = await converged(0, node_set("all", 3))
    before = pvc_uids(world)
    with world.connected():
        set_storage(world, SMALL)
        for _ in range(30):
            await run_reconciles(world, 1)
            for uid in pvc_uids(world) - before:
                world.kubernetes.volumes[uid].available_at = float("inf")
        assert world.conditions["Degraded"]["reason"] == "NodesMissing"
        set_storage(world, {})
        await converge_without_losing_redundancy(world)
    assert pvc_uids(world) == before


async def test_replicas_on_the_extra_node_do_not_count_against_a_single_node():
    world = await converged(0, node_set("all", 1), replicas=1)
    with world.connected():
        set_storage(world, {"size": f"{len(world.es.shards) + 1}Gi"})
        await converge(ES, world)
    assert volumes(world) == {("standard", f"{len(world.es.shards) + 1}Gi")}


async def test_nothing_changes_while_the_data_does_not_fit():
    world = await converged(0, node_set("all", 1), replicas=0)
    before = pvc_uids(world), world.api.get(STATEFUL_SET, "db-es-all").metadata.uid
    with world.connected():
        set_storage(world, {"size": "3Gi"})
        await run_reconciles(world, 20)
        assert world.conditions["Stalled"]["reason"] == "DataDoesNotFit"
        assert (pvc_uids(world), world.api.get(STATEFUL_SET, "db-es-all").metadata.uid) == before
        world.es.shards.pop()
        await converge(ES, world)
    assert volumes(world) == {("standard", "3Gi")}


@pytest.mark.parametrize(
    ("storage", "condition", "reason"),
    [
        ({"storageClassName": "fast"}, "StorageAsAsked", "StorageClassStays"),
        ({"size": "8Gi"}, "Accepted", "StorageShrinks"),
    ],
)
async def test_edit_that_an_earlier_release_refused_moves_nothing_until_the_next_edit(storage, condition, reason):
    world = await converged(0, node_set("all", 1), replicas=0)
    before = pvc_uids(world)
    world.api.server.patch(STATEFUL_SET, "db-es-all", {"metadata": {"annotations": {CREATED_FOR_VOLUME: None}}})
    set_storage(world, storage)
    observed = {"observedGeneration": world.resource.metadata.generation}
    world.api.server.patch(v1.RESOURCE, NAME, {"status": observed}, "status")
    world.invalid = storage if condition == "Accepted" else {}
    with world.connected():
        await run_reconciles(world, 20)
        assert (pvc_uids(world), world.conditions[condition]["reason"]) == (before, reason)
        world.edit_spec(maxUnavailable=2)
        await converge(ES, world)
    assert pvc_uids(world).isdisjoint(before)


async def test_restarts_and_a_move_wait_for_the_window():
    world = await converged(1, node_set("all", 3))
    world.pass_time(-world.api.now % WINDOW_PERIOD_SECONDS + WINDOW_SECONDS)
    pods = dict(world.api.of(POD))
    began = world.api.now
    with world.connected():
        set_storage(world, SMALL, maintenanceWindows=[WINDOW], restartedAt="now")
        await run_reconciles(world, 20)
        assert world.api.of(POD) == pods
        assert (world.conditions["Ready"]["status"], world.conditions["Ready"]["reason"]) == (
            "True",
            "MaintenancePending",
        )
        await converge(ES, world)
    assert volumes(world) == {("fast", "8Gi")}
    assert world.api.now - began > WINDOW_PERIOD_SECONDS


@pytest.mark.parametrize("reconciles", [0, 4, 15, 40])
async def test_cluster_hibernates_during_a_move_and_resumes_it(reconciles):
    world = await converged(reconciles, node_set("all", 2), replicas=0)
    with world.connected():
        set_storage(world, SMALL)
        await run_reconciles(world, reconciles)
        world.edit_spec(hibernated=True)
        await run_reconciles(world, 60)
        assert (world.api.of(POD), world.conditions["Ready"]["reason"]) == ({}, "Hibernated")
        writes = world.gate.writes
        await run_reconciles(world, 3)
        assert world.gate.writes == writes
        world.edit_spec(hibernated=False)
        await converge(ES, world)
    assert volumes(world) == {("fast", "8Gi")}

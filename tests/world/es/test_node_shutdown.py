"""Restarts and removals through the node shutdown API, under the same invariants as the random runs."""

import itertools

import pytest

from common.kube.resource import POD
from es_operator.client.cluster import connect
from es_operator.cluster.act_preconditions import PreconditionFailed
from es_operator.cluster.calls import RegisterShutdown
from es_operator.node_shutdown.act import delete_own_record, register_shutdown
from es_operator.rollout.overrides import SKIP_ANNOTATION
from es_operator.settings.observation import ALLOCATION_SETTING
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.es.shutdown_record import Shutdown
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import converge
from tests.world.es.test_cases import converged, edited, kill_after, run_reconciles
from tests.world.es.test_shutdown import shut_down

WITHOUT_API, WITH_API = 0, 1  # seeds
LAST = f"{NAME}-es-d-2"
RESTART = {"javaOptions": "-Dedit=1"}
SCALE_DOWN = {"count": 2}


def node(world, name=LAST):
    return next(n for n in world.es.members.values() if n.name == name)


async def edit(world, change, reconciles):
    world.edit_spec(nodeSets=edited(world, d=change))
    with world.connected():
        await run_reconciles(world, reconciles)


async def settle(world):
    with world.connected():
        await converge(ES, world)


@pytest.mark.parametrize(("seed", "expected"), [(WITH_API, {("RESTART", 600)}), (WITHOUT_API, {"primaries"})])
async def test_a_restart_uses_a_record_or_else_limits_allocation(seed, expected):
    world = await converged(seed)
    used = set()
    for _ in range(10):
        await edit(world, RESTART, 1)
        used |= {(record.type, record.delay) for record in world.es.shutdowns.values()}
        used |= {world.es.setting(ALLOCATION_SETTING)} - {None}
    assert used == expected
    await settle(world)


@pytest.mark.parametrize("change", [RESTART, SCALE_DOWN])
async def test_a_node_is_stopped_only_once_its_jobs_have_moved(change):
    world = await converged(WITH_API)
    busy = node(world)
    busy.handover = 300.0
    await edit(world, change, 60)
    assert world.api.get(POD, LAST).metadata.uid == busy.uid
    assert world.conditions["Progressing"]["reason"] == "PreparingShutdown"
    assert f"add PreparingShutdown to the annotation {SKIP_ANNOTATION}" in world.conditions["Progressing"]["message"]
    assert world.conditions["Degraded"]["status"] == "False"
    await settle(world)


@pytest.mark.parametrize("change", [RESTART, SCALE_DOWN])
async def test_a_reverted_edit_leaves_no_record_wherever_the_operator_is_killed(change):
    recorded = 0
    for write in range(1, 8):
        world = await converged(WITH_API)
        before = world.spec["nodeSets"]
        busy = node(world)
        busy.handover = 300.0
        kill_after(world, write)
        await edit(world, change, 4)
        recorded += bool(world.es.shutdowns)
        world.gate.killed_in = None
        world.edit_spec(nodeSets=before)
        await settle(world)
        assert (world.es.shutdowns, node(world)) == ({}, busy)
    assert recorded


@pytest.mark.parametrize("change", [RESTART, SCALE_DOWN])
async def test_records_are_deleted_when_the_operator_exits(change):
    world = await converged(WITH_API)
    foreign = {"gone": Shutdown("REMOVE", "maintenance", 0.0, seen=False)}
    world.es.shutdowns.update(foreign)
    for _ in itertools.takewhile(lambda _: len(world.es.shutdowns) == 1, range(10)):
        await edit(world, change, 1)
    assert len(world.es.shutdowns) == 2
    await shut_down(world)
    assert world.es.shutdowns == foreign


async def test_a_scale_down_during_a_restart_turns_the_record_into_a_removal():
    world = await converged(WITH_API)
    node(world).handover = 300.0
    for change, type_ in ((RESTART, "RESTART"), (SCALE_DOWN, "REMOVE"), ({"count": 3}, "RESTART")):
        await edit(world, change, 30)
        assert world.es.shutdowns[node(world).id].type == type_
    await settle(world)


async def test_a_stalled_removal_is_reported_with_its_explanation():
    world = await converged(WITH_API, replicas=0)
    shard = world.es.shards[0]
    holder = node(world).id
    shard.primary = holder
    shard.started = {holder}
    shard.in_sync = {holder}
    world.es.transient[ALLOCATION_SETTING] = "none"
    await edit(world, SCALE_DOWN, 6)
    degraded = world.conditions["Degraded"]
    assert degraded["reason"] == "ShutdownStalled"
    assert f"{LAST} has stalled: shard [0] [primary] of index [{shard.index}] cannot move" in degraded["message"]


async def test_a_complete_record_does_not_remove_a_node_that_holds_shards():
    world = await converged(WITH_API)
    shard = world.es.shards[0]
    holders = {node(world).id, node(world, f"{NAME}-es-d-0").id}
    shard.primary = min(holders)
    shard.started = set(holders)
    shard.in_sync = set(holders)
    world.es.transient[ALLOCATION_SETTING] = "none"
    await edit(world, SCALE_DOWN, 10)
    assert node(world).id in world.es.shutdowns
    assert world.conditions["Progressing"]["reason"] == "Draining"


@pytest.mark.parametrize("type_", ["RESTART", "REMOVE"])
@pytest.mark.parametrize("change", [RESTART, SCALE_DOWN])
async def test_records_of_others_are_left_alone(change, type_):
    world = await converged(WITH_API)
    foreign = {node(world).id: Shutdown(type_, "maintenance", 0.0, seen=True)}
    world.es.shutdowns.update(foreign)
    await edit(world, change, 1)
    await settle(world)
    assert world.es.shutdowns == foreign


@pytest.mark.parametrize("reason", ["maintenance", f"triad.dev {LAST} uid"])
async def test_a_record_that_appeared_after_the_plan_is_not_replaced(reason):
    world = await converged(WITH_API)
    target = node(world)
    record = Shutdown("REMOVE", reason, 0.0, seen=True)
    world.es.shutdowns[target.id] = record
    with world.connected():
        async with connect([target.ip], None) as client:
            with pytest.raises(PreconditionFailed):
                await register_shutdown(client, RegisterShutdown(LAST, target.uid, target.id, "restart"))
            assert world.es.shutdowns == {target.id: record}
            await delete_own_record(client, target.id)
    assert bool(world.es.shutdowns) != record.ours

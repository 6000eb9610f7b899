"""Edits are forecast, and then carried out by the operator in the simulated world."""

from __future__ import annotations

from dataclasses import replace

import pytest

from common.kube.resource import POD
from common.testing.kubernetes.api import NAMESPACE
from tests.support.sampling import sampled
from tests.support.simulation.es import faults, routine
from tests.support.simulation.es.forecast import Recorder, forecast_since, read
from tests.support.simulation.es.invariants import WINDOW, WINDOW_PERIOD_SECONDS, WINDOW_SECONDS
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.es.world import EsWorld, node_set
from tests.support.simulation.scenario import converge
from tests.world.es.test_cases import DATA, MASTERS, converged, edited, run_reconciles

SEEDS = sampled(range(18), every=6)
EDITS_PER_SEED = 4
UNATTENDED = replace(ES, follow_status=lambda world: None)
SETTING = {"indices.fielddata.cache.size": "20%"}


async def carried_out(world, edit, access="admin"):
    """Forecast `edit()`, and check the forecast against the operator. A user steps in only if it is blocked."""
    with world.connected():
        before = read(world, access)
        recorder = Recorder(world)
        reasons = set()
        edit()
        predicted = await forecast_since(before, world, access)
        print(world.spec, predicted, sep="\n")

        def follow_status(world):
            reasons.update(condition["reason"] for condition in world.conditions.values())
            ES.follow_status(world)
            for shard in world.es.shards if "IndicesTooOld" in reasons else ():  # reindex
                shard.created = min(node.version for node in world.es.members.values())

        await converge(replace(ES, follow_status=follow_status) if predicted.blocked else UNATTENDED, world)
    recorder.check(predicted)
    assert predicted.blocked is None or predicted.blocked.code in reasons
    return predicted


def change_max_unavailable(world):
    world.edit_spec(maxUnavailable=world.rng.choice((1, 2, 3)))


def change_setting(world):
    world.edit_spec(config={"indices.fielddata.cache.size": f"{world.edits}%"})


def change_pvc_policy(world):
    policy = {"whenScaledDown": world.rng.choice(("Retain", "Delete"))}
    sets = [{**s, "storage": {"size": "10Gi", **s.get("storage", {}), **policy}} for s in world.spec["nodeSets"]]
    world.edit_spec(nodeSets=sets)


EDITS = (
    faults.resize, faults.resize, faults.edit_template, faults.add_set, faults.remove_set, faults.rename_set,
    faults.change_roles, faults.expand_storage, faults.change_version, change_max_unavailable, change_setting,
    change_pvc_policy, routine.move_volumes,
)  # fmt: skip


@pytest.mark.parametrize("seed", SEEDS)
async def test_random_edits(seed):
    world = EsWorld(seed)
    with world.connected():
        await converge(ES, world)
        for _ in range(3):
            world.create_index(world.rng.choice((0, 1, 1)))
        await converge(ES, world)
    for _ in range(EDITS_PER_SEED):
        await carried_out(world, lambda: [edit(world) for edit in world.rng.sample(EDITS, world.rng.randint(1, 3))])


async def test_removed_node_set_keeps_its_volumes_if_the_same_edit_retains_all_others():
    world = await converged(0, node_set("all", 1), replicas=0)
    renamed = node_set("next", 1, storage={"size": "10Gi", "whenScaledDown": "Retain"})
    predicted = await carried_out(world, lambda: world.edit_spec(nodeSets=[renamed]))
    assert (predicted.removed, predicted.data_loss) == (("db-es-all-0",), ())


async def test_new_cluster():
    predicted = await carried_out(EsWorld(1), lambda: None)
    assert predicted.added


async def test_edit_during_a_pause_is_forecast_at_the_resume():
    world = await converged(0)
    with world.connected():
        before = read(world)
        world.edit_spec(paused=True, config=SETTING, nodeSets=edited(world, d={"count": 2}))
        paused = await forecast_since(before, world)
        await run_reconciles(world, 3)
    assert (paused.restarts, paused.data_loss, paused.blocked.code) == ((), (), "SpecPaused")
    assert "pod restarts: 5, removed pods: 1" in paused.blocked.message
    resumed = await carried_out(world, lambda: world.edit_spec(paused=False))
    assert (len(resumed.restarts), resumed.removed) == (5, ("db-es-d-2",))


@pytest.mark.parametrize(
    ("edit", "restarts"), [({}, 5), ({"config": {}}, 1), ({"config": {"indices.fielddata.cache.size": "9%"}}, 6)]
)
async def test_edit_during_a_rollout(edit, restarts):
    """The rollout continues, is reverted, or starts over."""
    world = await converged(0)
    first = world.api.get(POD, "db-es-d-2").metadata.uid
    world.edit_spec(config=SETTING)
    with world.connected():
        while (pod := world.api.get(POD, "db-es-d-2")) is None or pod.metadata.uid == first:
            await run_reconciles(world, 1)
    predicted = await carried_out(world, lambda: world.edit_spec(**edit))
    assert len(predicted.restarts) == restarts


async def test_edit_that_fixes_a_crashing_node():
    world = await converged(0)
    faults.toggle_unknown_setting(world)
    with world.connected():
        await run_reconciles(world, 40)
    predicted = await carried_out(world, lambda: world.edit_spec(config={}))
    assert ([restart.pod for restart in predicted.restarts], predicted.blocked) == (["db-es-d-2"], None)


async def test_drain_that_cannot_finish():
    world = await converged(0, replicas=2)
    predicted = await carried_out(world, lambda: world.edit_spec(nodeSets=edited(world, d={"count": 2})))
    assert (predicted.blocked.code, predicted.removed) == ("DrainImpossible", ("db-es-d-2",))


async def test_secure_settings_restart_nodes_only_if_their_values_change():
    world = await converged(0, node_set("all", 2))

    def store(value):
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys", "namespace": NAMESPACE}}
        world.api.server.apply({**secret, "data": {"a.b": value}}, "kubectl")
        world.edit_spec(secureSettings=["keys"])

    for value, restarts in (("b25l", 2), ("b25l", 0), ("dHdv", 2)):
        predicted = await carried_out(world, lambda value=value: store(value))
        assert ["secure settings" in restart.why for restart in predicted.restarts] == [True] * restarts


@pytest.mark.parametrize("access", ["view", "no-port-forward"])
async def test_user_who_cannot_reach_the_nodes_gets_the_same_pods_from_the_status(access):
    world = await converged(0, MASTERS, DATA)
    sets = edited(world, d={"count": 2})
    predicted = await carried_out(world, lambda: world.edit_spec(config=SETTING, nodeSets=sets), access)
    assert [restart.wave for restart in predicted.restarts] == [1, 2, 3, 3, 3]
    assert any("could not be queried" in message for message in predicted.messages)


@pytest.mark.parametrize("node_sets", [(MASTERS, DATA), (node_set("all", 1),)])
async def test_volume_move(node_sets):
    world = await converged(0, *node_sets)
    moved = [{**s, "storage": {"size": "8Gi", "storageClassName": "fast"}} for s in node_sets]
    predicted = await carried_out(world, lambda: world.edit_spec(nodeSets=moved))
    assert predicted.added == predicted.removed != ()
    assert len(predicted.restarts) == sum(s["count"] for s in node_sets)
    assert all(loss.replicated for loss in predicted.data_loss)


async def test_volume_move_whose_data_does_not_fit():
    world = await converged(0)
    with world.connected():
        before = read(world)
        viewed = read(world, "no-port-forward")
        world.edit_spec(nodeSets=edited(world, d={"storage": {"size": "1Gi"}}))
        assert (await forecast_since(before, world)).blocked.code == "DataDoesNotFit"
        assert "Whether the data fits" in (await forecast_since(viewed, world, "no-port-forward")).unknown[0]


async def test_nothing_is_disrupted_before_the_window():
    world = await converged(0)
    world.pass_time(-world.api.now % WINDOW_PERIOD_SECONDS + WINDOW_SECONDS)
    with world.connected():
        before = read(world)
        recorder = Recorder(world)
        moved = edited(world, d={"storage": {"size": "8Gi"}})
        world.edit_spec(maintenanceWindows=[WINDOW], version="8.19.9", config=SETTING, nodeSets=moved)
        predicted = await forecast_since(before, world)
        await run_reconciles(world, 20)
    recorder.check(predicted)
    assert (predicted.restarts, predicted.blocked) == ((), None)


async def test_hibernating_and_resuming():
    world = await converged(0)
    with world.connected():
        before = read(world)
        recorder = Recorder(world)
        world.edit_spec(hibernated=True)
        stopping = await forecast_since(before, world)
        await run_reconciles(world, 10)
    recorder.check(stopping)
    assert (len(stopping.removed), stopping.blocked) == (6, None)
    resuming = await carried_out(world, lambda: world.edit_spec(hibernated=False))
    assert sorted(resuming.added) == sorted(stopping.removed)

"""Volume moves, maintenance windows and hibernation in the simulation, and their forecasts."""

import itertools

import pytest

from common.cli.applications import applications
from common.cli.features.forecast import Edit
from common.cli.preview.effects import predict
from common.kube.resource import POD, PVC, STATEFUL_SET
from etcd_operator.operator import OPERATOR
from tests.support.sampling import sampled
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.etcd.world import EtcdWorld
from tests.support.simulation.scenario import converge
from tests.world.etcd.test_forecast import Outcome, caches, effects_of, run_until_idle, simulate

SEEDS = list(itertools.islice((seed for seed in itertools.count() if not EtcdWorld(seed).ephemeral), 6))
FAST = {"size": "4Gi", "storageClassName": "fast"}
LEAP_DAY = [{"schedule": "0 0 29 2 *", "duration": "1h"}]


async def forecast_of(world, **edit):
    before = caches(world)
    world.edit_spec(**edit)
    return await predict(applications()[0], Edit(OPERATOR, world.definition.key, before, caches(world)), None)


def volumes(world):
    return {(pvc.spec.storage_class_name, pvc.status.capacity["storage"]) for pvc in world.api.of(PVC).values()}


def uids(world, resource):
    return {found.metadata.uid for found in world.api.of(resource).values()}


@pytest.mark.parametrize("seed", sampled(SEEDS, every=3))
def test_move_is_carried_out_as_forecast(seed):
    async def scenario(world, rng):
        outcome = Outcome(world)
        size = world.spec["size"]
        predicted = await forecast_of(world, storage=FAST)
        await converge(ETCD, world)
        assert volumes(world) == {("fast", "4Gi")}
        expected = effects_of(predicted)
        actual = outcome.effects(ephemeral=False)
        assert expected.pop("added") == expected["removed"] == [f"db-{size}"]
        assert {**expected, "added": []} == actual
        assert all(loss.replicated for loss in predicted.data_loss)
        assert (predicted.blocked, predicted.unknown) == (None, ())

    simulate(seed, scenario)


@pytest.mark.parametrize("reconciles", sampled(range(1, 100, 7), every=2))
def test_move_can_be_reverted_at_any_step(reconciles):
    async def scenario(world, rng):
        world.edit_spec(storage=FAST)
        for _ in range(reconciles):
            await world.reconcile_if_due()
            world.pass_time(2.0)
            world.write()
        unfinished = volumes(world) != {("fast", "4Gi")}
        world.edit_spec(storage={} if unfinished else {"storageClassName": "standard"})
        await converge(ETCD, world)
        assert volumes(world) == {("standard", "8Gi")}

    simulate(SEEDS[1], scenario)


@pytest.mark.parametrize("reconciles", sampled(range(1, 60, 7), every=2))
def test_move_loses_nothing_if_the_window_closes_at_any_step(reconciles):
    async def scenario(world, rng):
        world.edit_spec(storage=FAST)
        for _ in range(reconciles):
            await world.reconcile_if_due()
            world.pass_time(2.0)
        left = sum(pvc.spec.storage_class_name == "standard" for pvc in world.api.of(PVC).values())
        world.edit_spec(maintenanceWindows=LEAP_DAY)
        await run_until_idle(world)
        assert sum(pvc.spec.storage_class_name == "standard" for pvc in world.api.of(PVC).values()) >= left - 1
        assert world.conditions["Ready"]["status"] == "True"
        world.edit_spec(maintenanceWindows=[])
        await converge(ETCD, world)

    simulate(SEEDS[1], scenario)


def test_no_volume_is_deleted_while_the_copies_differ(monkeypatch):
    async def scenario(world, rng):
        monkeypatch.setattr(
            "tests.support.simulation.etcd.alarms.hash_of", lambda process, _: (process.pod == "db-0", 0)
        )
        before = uids(world, PVC)
        world.edit_spec(storage=FAST)
        await run_until_idle(world)
        assert before < uids(world, PVC)

    simulate(SEEDS[1], scenario)


@pytest.mark.parametrize("seed", sampled(SEEDS, every=3))
@pytest.mark.parametrize("edit", [{"etcd": {"logLevel": "warn"}}, {"storage": FAST}, {"version": "patch"}], ids=str)
def test_edit_waits_for_the_window_as_forecast(seed, edit):
    async def scenario(world, rng):
        hour = int(world.api.now // 3600 + 2) % 24
        opens = (world.api.now // 3600 + 2) * 3600
        world.edit_spec(maintenanceWindows=[{"schedule": f"0 {hour} * * *", "duration": "1h"}])
        await run_until_idle(world)
        pods = uids(world, POD)
        outcome = Outcome(world)
        patch = {"version": f"{world.version.major}.{world.version.minor}.99"}
        predicted = await forecast_of(world, **(patch if "version" in edit else edit))
        await run_until_idle(world)
        assert uids(world, POD) == pods
        assert world.runs_spec_version() == ("version" not in edit)
        ready = world.conditions["Ready"]
        assert (ready["status"], ready["reason"]) == ("True", "MaintenancePending")
        assert f"opens at {predicted.deferred_until}" in ready["message"]
        world.api.now = opens - 5
        await converge(ETCD, world)
        assert effects_of(predicted)["restarts"] == outcome.effects(ephemeral=False)["restarts"] != []

    simulate(seed, scenario)


@pytest.mark.parametrize("seed", sampled(SEEDS, every=3))
def test_hibernation_and_resuming_go_as_forecast(seed):
    async def scenario(world, rng):
        pods = sorted(world.api.of(POD))
        pvcs = uids(world, PVC)
        config = world.checker.config().keys()
        world.checker.may_hibernate = True
        predicted = await forecast_of(world, hibernated=True)
        await run_until_idle(world)
        assert (sorted(predicted.removed), predicted.data_loss, world.api.of(POD)) == (pods, (), {})
        assert (world.conditions["Ready"]["status"], world.conditions["Available"]["status"]) == ("True", "False")
        assert (await forecast_of(world, etcd={"logLevel": "warn"})).restarts == ()
        if rng.random() < 0.5:
            world.api.remove(STATEFUL_SET, "db")
        await run_until_idle(world)
        assert world.api.of(POD) == {}
        predicted = await forecast_of(world, hibernated=False)
        await converge(ETCD, world)
        assert (sorted(predicted.added), predicted.restarts, predicted.blocked, predicted.unknown) == (
            pods,
            (),
            None,
            (),
        )
        assert (uids(world, PVC), world.checker.config().keys()) == (pvcs, config)

    simulate(seed, scenario)

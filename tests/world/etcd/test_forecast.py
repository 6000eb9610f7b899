"""`triad plan` against the simulation: random edits are forecast, then carried out by the operator, and compared."""

import asyncio
import random

import pytest

from common.cli.features.forecast import Edit
from common.kube.resource import POD, PVC
from etcd_operator.cli.forecast import forecast
from etcd_operator.operator import OPERATOR
from tests.support.sampling import sampled
from tests.support.simulation.checkpoints import restored
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.etcd.world import VERSIONS, EtcdWorld
from tests.support.simulation.objects import number
from tests.support.simulation.scenario import converge

SEEDS = sampled(range(20), every=7)
EDITS_PER_SEED = 4
BLOCKING_REASONS = {"UpgradeRefused", "RestartWouldLoseData"}


def random_edit(rng, world):
    """Return one to three changed fields."""
    choices = {
        "size": rng.choice((1, 2, 3, 5)),
        "version": rng.choice(VERSIONS),
        "podTemplate": {"metadata": {"annotations": {"edit": str(world.edits)}}},
        "service": {"annotations": {"edit": str(world.edits)}},
    }
    if not world.ephemeral:
        choices["storage"] = {"size": f"{int(world.storage.removesuffix('Gi')) + 8}Gi"}
    return {field: choices[field] for field in rng.sample(sorted(choices), rng.randint(1, 3))}


def caches(world):
    """Return what a command would read from the simulated API server."""
    return world.new_operator().world


class Outcome:
    """What happens to pods and PVCs from now on, according to the watch events."""

    def __init__(self, world):
        self._api = world.api
        self._since = world.api.server.version
        self._pods = set(world.api.of(POD))

    def _deleted(self, resource, counts=lambda found: True):
        """Return the names in the order of deletion, for the objects that once satisfied `counts`."""
        latest = {}
        counted = set()
        deleted = {}
        for name, found, version in self._api.events.get(resource, ()):
            latest[name] = uid = latest[name] if found is None else found.metadata.uid
            if found is not None and counts(found):
                counted.add(uid)
            if found is None or found.metadata.deletion_timestamp:
                time = "" if found is None else found.metadata.deletion_timestamp
                deleted.setdefault(uid, (time, -number(name), name, version))
        # The StatefulSet deletes all surplus pods at once if it lags.
        return [
            name
            for *_, name, version in sorted(deleted[uid] for uid in counted & deleted.keys())
            if version > self._since
        ]

    def effects(self, ephemeral):
        stopped = self._deleted(POD, lambda pod: pod.ready)
        final = self._api.of(POD)
        return {
            "restarts": [name for name in stopped if name in final],
            "added": sorted(final.keys() - self._pods),
            "removed": [name for name in dict.fromkeys(reversed(self._deleted(POD))) if name not in final][::-1],
            "deleted": {*self._deleted(PVC), *(stopped if ephemeral else ())},
        }


def effects_of(predicted):
    return {
        "restarts": [restart.pod for restart in predicted.restarts],
        "added": list(predicted.added),
        "removed": list(predicted.removed),
        "deleted": {loss.name for loss in predicted.data_loss},
    }


async def run_until_idle(world):
    """Unlike `converge`, this also ends for a cluster that cannot reach its spec."""
    writes = -1
    idle_since = 0.0
    while world.api.now - idle_since < 100 or world.gate.writes != writes:
        if world.gate.writes != writes or world.conditions["Progressing"]["reason"] == "Joining":
            writes = world.gate.writes
            idle_since = world.api.now
        await world.reconcile_if_due()
        world.pass_time(2.0 if world.api.now - idle_since < 20 else 10.0)


async def forecast_and_compare(world, edit, *, reachable=True):
    before = caches(world)
    outcome = Outcome(world)
    writes = world.gate.writes
    world.edit_spec(**edit)
    for node in world.kubernetes.nodes.values():
        node.unreachable = not reachable
    predicted = await forecast(Edit(OPERATOR, world.definition.key, before, caches(world)))
    for node in world.kubernetes.nodes.values():
        node.unreachable = False
    assert world.gate.writes == writes
    await run_until_idle(world)
    assert predicted.unknown == ()
    expected = effects_of(predicted)
    actual = outcome.effects(world.ephemeral)
    if world.spec["size"] == 2:  # each restart causes an election, so the order of a second rollout is open
        for effects in (expected, actual):
            effects["restarts"][2:] = sorted(effects["restarts"][2:])
    assert expected == actual, edit
    blocking = {c["reason"] for c in world.conditions.values() if c["status"] == "True"} & BLOCKING_REASONS
    assert blocking == ({predicted.blocked.code} if predicted.blocked else set()), edit
    return predicted


def simulate(seed, scenario):
    async def build():
        world = EtcdWorld(seed)
        with world.connected():
            await converge(ETCD, world)
            world.write()
            await run_until_idle(world)
        return world

    async def run():
        world = await restored(("etcd", seed), build, seed)
        with world.connected():
            await scenario(world, random.Random(seed))

    asyncio.run(run())


@pytest.mark.parametrize("seed", SEEDS)
def test_operator_does_what_was_forecast(seed):
    async def scenario(world, rng):
        for _ in range(EDITS_PER_SEED):
            edit = random_edit(rng, world)
            if rng.random() < 0.25:
                world.edit_spec(paused=True, **edit)
                await run_until_idle(world)
                edit = {"paused": False}
            await forecast_and_compare(world, edit, reachable=rng.random() < 0.7)

    simulate(seed, scenario)


def test_forecast_of_a_downgrade_with_a_new_template():
    async def scenario(world, rng):
        await forecast_and_compare(world, {"size": 3, "version": "3.6.16"})
        edit = {"version": "3.5.35", "podTemplate": {"metadata": {"annotations": {"a": "b"}}}}
        assert (await forecast_and_compare(world, edit)).restarts

    simulate(0, scenario)


@pytest.mark.parametrize(
    "edit",
    [{"size": 3}, {"service": {"annotations": {"a": "b"}}}, {"etcd": {"logLevel": "warn"}}],
    ids=["size", "service", "template"],
)
@pytest.mark.parametrize("seed", sampled(range(7), every=7))
def test_forecast_includes_the_rest_of_a_rollout(seed, edit):
    async def scenario(world, rng):
        await forecast_and_compare(world, {"size": 5})
        world.edit_spec(podTemplate={"metadata": {"labels": {"first": "edit"}}})
        template = world.kubernetes.revision("db")
        first = set()
        while len(first) < 2:
            await world.reconcile_if_due()
            world.pass_time(1.0)
            first = {name for name, pod in world.api.of(POD).items() if pod.revision != template and pod.ready}
        assert (await forecast_and_compare(world, edit)).restarts

    simulate(seed, scenario)


@pytest.mark.parametrize("seed", SEEDS)
def test_blocked_forecast_lists_what_follows_the_recovery(seed):
    async def scenario(world, rng):
        await forecast_and_compare(world, {"size": 3})
        leaders = world.node_of(world.checker.leader())
        node = rng.choice([node for node in map(world.node_of, world.etcd.ensemble) if node is not leaders])
        node.unreachable = True
        await run_until_idle(world)
        before = caches(world)
        outcome = Outcome(world)
        world.edit_spec(etcd={"logLevel": "warn"})
        predicted = await forecast(Edit(OPERATOR, world.definition.key, before, caches(world)))
        await run_until_idle(world)
        assert outcome.effects(world.ephemeral)["restarts"] == []
        assert predicted.blocked is not None
        node.unreachable = False
        await run_until_idle(world)
        assert effects_of(predicted) == outcome.effects(world.ephemeral)

    simulate(seed, scenario)

"""Failures that users of other operators have reported, reproduced under the same invariants as the random runs."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from common.kube.resource import POD, PVC, STATEFUL_SET
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.cluster.status import HEALTH_POLL_SECONDS
from es_operator.settings.observation import EXCLUDE_SETTING
from tests.support.sampling import sampled
from tests.support.simulation.checkpoints import restored
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.es.world import EsWorld, node_set
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import converge

MASTERS = node_set("m", 3, "master")
DATA = node_set("d", 3, "data")
SEEDS = sampled(range(5), every=3)
"""Without and with the node shutdown API."""


async def converged(seed: int, *node_sets: dict[str, Any], replicas: int = 1) -> EsWorld:
    """Return a converged cluster with three indices. It has the node shutdown API if the seed is odd."""
    sets = list(node_sets or (MASTERS, DATA))

    async def build() -> EsWorld:
        world = EsWorld(seed % 2)
        world.edit_spec(version="8.19.4", nodeSets=sets)
        with world.connected():
            await converge(ES, world)
            for _ in range(3):
                world.create_index(replicas)
            await converge(ES, world)
        return world

    return await restored(("es", seed % 2, repr(sets), replicas), build, seed)


async def run_reconciles(world: EsWorld, reconciles: int, late: float = 0.0) -> None:
    """Run rounds of two seconds while clients write. With lagging caches, each round has a reconcile."""
    for _ in range(reconciles):
        await (world.reconcile(late) if late else world.reconcile_if_due())
        world.pass_time(2.0)
        world.write()


def kill_after(world: EsWorld, write: int) -> None:
    """Kill the operator after this many writes. It restarts afterwards."""
    world.gate.killed_in = write


def edited(world: EsWorld, **changes: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the node sets with changes, which are given by node set name."""
    return [{**s, **changes.get(s["name"], {})} for s in world.spec["nodeSets"]]


def test_container_that_never_started_has_no_restarts() -> None:
    """The operator uses the restart count to tell whether a node ever ran, and a wrong count leaves a pod stuck."""
    world = EsWorld(1)
    world.kubernetes.images.add(f"{DISTRIBUTIONS['elasticsearch'].repository}:{world.spec['version']}")

    async def begin() -> None:
        with world.connected():
            await run_reconciles(world, 30)

    asyncio.run(begin())
    tried = [s for p in world.api.of(POD).values() for s in p.status.container_statuses]
    assert tried
    assert not any(s.restart_count for s in tried)


@pytest.mark.parametrize("seed", SEEDS)
def test_rolling_restart_does_not_wait_for_unreachable_green(seed: int) -> None:
    """With more replicas than nodes, the cluster stays yellow, and an edit must still reach every node."""

    async def case() -> None:
        world = await converged(seed, MASTERS, DATA, replicas=3)
        assert all(shard.missing for shard in world.es.shards)
        world.edit_spec(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}, m={"javaOptions": "-Dedit=1"}))
        with world.connected():
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("write", sampled(range(1, 25, 2), every=2))
def test_allocation_is_restored_after_a_kill_during_a_restart(write: int) -> None:
    """Whichever write the operator is killed after, no temporary setting remains."""

    async def case() -> None:
        world = await converged(write)
        world.edit_spec(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}))
        kill_after(world, write)
        with world.connected():
            await run_reconciles(world, 80)
            assert world.gate.killed_in is None
            await converge(ES, world)
        assert not world.es.temporary_settings
        assert not world.es.transient

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_restart_and_drain_do_not_block_each_other(seed: int) -> None:
    """An edit requires a rolling restart while a node is being drained."""

    async def case() -> None:
        world = await converged(seed)
        world.edit_spec(nodeSets=edited(world, d={"count": 2}))
        with world.connected():
            await run_reconciles(world, 2)
            world.edit_spec(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}))
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("reconciles", sampled(range(1, 12, 2), every=2))
def test_node_set_is_renamed_during_a_rolling_restart(reconciles: int) -> None:
    """All shards move to the new node set, and the old StatefulSet is deleted."""

    async def case() -> None:
        world = await converged(reconciles)
        world.edit_spec(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}))
        with world.connected():
            await run_reconciles(world, reconciles)
            world.edit_spec(nodeSets=edited(world, d={"name": "hot"}))
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_scale_down_with_stale_caches_loses_no_shard(seed: int) -> None:
    """The node set shrinks, grows and shrinks again while the operator's caches lag."""

    async def case() -> None:
        world = await converged(seed)
        with world.connected():
            for count in (1, 3, 2, 3, 1):
                world.edit_spec(nodeSets=edited(world, d={"count": count}))
                await run_reconciles(world, 12, late=0.8)
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("write", range(20))
def test_interrupted_bootstrap_forms_one_cluster(write: int) -> None:
    """The operator is killed after each of its first writes in turn."""

    async def case() -> None:
        world = EsWorld(write)
        world.edit_spec(version="8.19.4", nodeSets=[MASTERS, DATA])
        kill_after(world, write)
        with world.connected():
            await converge(ES, world)
        assert len({node.disk.uuid for node in world.es.running.values()}) == 1

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_unknown_setting_stops_one_node_and_can_be_reverted(seed: int) -> None:
    """One node exits, the others are not restarted, and the status names the setting."""

    async def case() -> None:
        world = await converged(seed)
        world.edit_spec(config={"indexes.fielddata.cache.size": "20%"})
        with world.connected():
            await run_reconciles(world, 60)
            assert "indexes.fielddata.cache.size" in world.conditions["ElasticsearchStarts"]["message"]
            assert sum(world.es.joined(n) for n in world.es.members.values()) == 5
            world.edit_spec(config={})
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("left", [0, 1])
def test_kubectl_scale_deletes_no_pvc(left: int) -> None:
    """The user scales the StatefulSet down before the operator can react."""

    async def case() -> None:
        world = await converged(left)
        pvcs = {name: pvc.metadata.uid for name, pvc in world.api.of(PVC).items()}
        world.api.server.patch(STATEFUL_SET, f"{NAME}-es-d", {"spec": {"replicas": left}})
        for _ in range(3):
            world.pass_time(2.0)
        with world.connected():
            await converge(ES, world)
        assert {name: pvc.metadata.uid for name, pvc in world.api.of(PVC).items()} == pvcs

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_allocation_exclusion_of_the_user_is_kept(seed: int) -> None:
    """The excluded node stays empty while the operator drains another node."""

    async def case() -> None:
        world = await converged(seed, MASTERS, node_set("d", 4, "data"))
        first = f"{NAME}-es-d-0"
        with world.connected():
            world.es.persistent[EXCLUDE_SETTING] = first
            await run_reconciles(world, 40)
            world.edit_spec(nodeSets=edited(world, d={"count": 3}))
            await run_reconciles(world, 120)
            assert world.es.temporary_settings == {EXCLUDE_SETTING: first}
            assert {n.name for n in world.es.members.values() if n.data} == {f"{NAME}-es-d-{i}" for i in range(3)}
            assert not any(world.es.members[i].name == first for s in world.es.shards for i in s.started)
            del world.es.persistent[EXCLUDE_SETTING]
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_healthy_cluster_gets_at_most_seven_requests_a_poll(seed: int) -> None:
    """A request that is added to every reconcile is multiplied by hundreds of clusters.

    The fifth finds shutdown records that a killed operator left behind, of which Kubernetes may show no trace.
    The last two find full disks.
    """

    async def case() -> None:
        world = await converged(seed)
        before = world.network.requests
        minutes = 10
        with world.connected():
            for _ in range(minutes * 60):
                world.pass_time(1.0)
                await world.reconcile_if_due()
        assert 0 < world.network.requests - before <= 7 * minutes * 60 / HEALTH_POLL_SECONDS

    asyncio.run(case())


BOTH = ("master", "data")


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ((MASTERS, DATA), (node_set("m", 3, "data"), node_set("d", 3, "master"))),
        ((MASTERS, DATA), (node_set("d", 3, *BOTH),)),
        ((node_set("m", 3, *BOTH), DATA), (MASTERS, DATA)),
    ],
    ids=["swapped", "to-the-data-nodes", "apart"],
)
def test_roles_are_changed_in_one_edit(before: tuple[dict[str, Any], ...], after: tuple[dict[str, Any], ...]) -> None:
    """A node with shards cannot start without the data role, and old masters must stay until new ones have joined."""

    async def case() -> None:
        world = await converged(1, *before)
        world.edit_spec(nodeSets=list(after))
        with world.connected():
            await converge(ES, world)

    asyncio.run(case())

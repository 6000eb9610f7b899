"""What hurt the users of other operators, each under its name: played on purpose, judged as any random course is."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from common.kube.resource import POD, PVC, STATEFUL_SET
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.observation.settings import EXCLUDE_SETTING
from tests.support.simulation.cluster import NAME
from tests.support.simulation.es.course import ES
from tests.support.simulation.es.world import EsWorld, node_set
from tests.support.simulation.scenario import converge

MASTERS, DATA = node_set("m", 3, "master"), node_set("d", 3, "data")
SEEDS = range(5)


async def settled(seed: int, *node_sets: dict[str, Any], replicas: int = 1) -> EsWorld:
    """A cluster at rest that holds three indices."""
    world = EsWorld(seed)
    world.wish(version="8.19.4", nodeSets=list(node_sets or (MASTERS, DATA)))
    with world.connected():
        await converge(ES, world)
        for _ in range(3):
            world.create_index(replicas)
        await converge(ES, world)
    return world


async def goes_on(world: EsWorld, looks: int, late: float = 0.0) -> None:
    """So many looks, a few seconds apart, while clients write."""
    for _ in range(looks):
        await world.look(late)
        world.pass_time(2.0)
        world.write()


def killed_after(world: EsWorld, write: int) -> None:
    """The operator is to die once it has written so often, and to come up again."""
    world.gate.killed_in = write


def edited(world: EsWorld, **changes: dict[str, Any]) -> list[dict[str, Any]]:
    """The node sets, some of them with something else in them."""
    return [{**s, **changes.get(s["name"], {})} for s in world.spec["nodeSets"]]


def test_the_world_counts_no_restart_of_what_never_ran() -> None:
    """The operator tells by that count whether a node ever ran: taken for one, a pod that hangs was left to hang."""
    world = EsWorld(1)
    world.kubernetes.images.add(f"{DISTRIBUTIONS['elasticsearch'].repository}:{world.spec['version']}")

    async def begin() -> None:
        with world.connected():
            await goes_on(world, 30)

    asyncio.run(begin())
    tried = [s for p in world.api.of(POD).values() for s in p.status.container_statuses]
    assert tried
    assert not any(s.restart_count for s in tried)


@pytest.mark.parametrize("seed", SEEDS)
def test_waits_for_green_for_ever(seed: int) -> None:
    """More replicas are asked for than there are nodes: it stays yellow, and all nodes follow an edit all the same."""

    async def case() -> None:
        world = await settled(seed, MASTERS, DATA, replicas=3)
        assert all(shard.missing for shard in world.es.shards)
        world.wish(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}, m={"javaOptions": "-Dedit=1"}))
        with world.connected():
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("write", range(1, 25, 2))
def test_allocation_left_on_primaries(write: int) -> None:
    """The operator is killed in the middle of a rolling restart, after any write: its settings are put back."""

    async def case() -> None:
        world = await settled(write)
        world.wish(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}))
        killed_after(world, write)
        with world.connected():
            await goes_on(world, 80)
            assert world.gate.killed_in is None
            await converge(ES, world)
        assert not world.es.temporary_settings
        assert not world.es.transient

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_restart_strands_drain(seed: int) -> None:
    """While a node is drained an edit asks all to restart: neither waits for the other for ever."""

    async def case() -> None:
        world = await settled(seed)
        world.wish(nodeSets=edited(world, d={"count": 2}))
        with world.connected():
            await goes_on(world, 2)
            world.wish(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}))
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("looks", range(1, 12, 2))
def test_rename_node_set_during_roll(looks: int) -> None:
    """The data nodes restart one by one as their set is given another name: all data moves, and no set is left."""

    async def case() -> None:
        world = await settled(looks)
        world.wish(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}))
        with world.connected():
            await goes_on(world, looks)
            world.wish(nodeSets=edited(world, d={"name": "hot"}))
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_stale_cache_scale_down(seed: int) -> None:
    """It shrinks, grows and shrinks again while what the operator knows is old: no node goes with its shards."""

    async def case() -> None:
        world = await settled(seed)
        with world.connected():
            for count in (1, 3, 2, 3, 1):
                world.wish(nodeSets=edited(world, d={"count": count}))
                await goes_on(world, 12, late=0.8)
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("write", range(20))
def test_bootstrap_cut_anywhere(write: int) -> None:
    """The operator is killed after any of its first writes: one cluster is formed, and never a second."""

    async def case() -> None:
        world = EsWorld(write)
        world.wish(version="8.19.4", nodeSets=[MASTERS, DATA])
        killed_after(world, write)
        with world.connected():
            await converge(ES, world)
        assert len({node.disk.uuid for node in world.es.running.values()}) == 1

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_bad_config_can_be_mended(seed: int) -> None:
    """One node ends over the setting, the others wait; the status says which it is, and taking it out mends it."""

    async def case() -> None:
        world = await settled(seed)
        world.wish(config={"indexes.fielddata.cache.size": "20%"})
        with world.connected():
            await goes_on(world, 60)
            assert "indexes.fielddata.cache.size" in world.conditions["ElasticsearchStarts"]["message"]
            assert sum(world.es.joined(n) for n in world.es.members.values()) == 5
            world.wish(config={})
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("left", [0, 1])
def test_stopped_by_kubectl_scale(left: int) -> None:
    """A person takes pods away by hand while the operator is busy elsewhere: Kubernetes deleted their volumes."""

    async def case() -> None:
        world = await settled(left)
        claims = {name: claim.metadata.uid for name, claim in world.api.of(PVC).items()}
        scaled = world.api.manifest(world.api.get(STATEFUL_SET, f"{NAME}-es-d"))
        assert scaled is not None
        world.api.apply({**scaled, "spec": {**scaled["spec"], "replicas": left}})
        for _ in range(3):
            world.pass_time(2.0)
        with world.connected():
            await converge(ES, world)
        assert {name: claim.metadata.uid for name, claim in world.api.of(PVC).items()} == claims

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_a_person_empties_a_node(seed: int) -> None:
    """Shards leave it, and do not come back when the operator has emptied another one in the meantime."""

    async def case() -> None:
        world = await settled(seed, MASTERS, node_set("d", 4, "data"))
        first = f"{NAME}-es-d-0"
        with world.connected():
            world.es.persistent[EXCLUDE_SETTING] = first
            await goes_on(world, 40)
            world.wish(nodeSets=edited(world, d={"count": 3}))
            await goes_on(world, 120)
            assert world.es.temporary_settings == {EXCLUDE_SETTING: first}
            assert {n.name for n in world.es.members.values() if n.data} == {f"{NAME}-es-d-{i}" for i in range(3)}
            assert not any(world.es.members[i].name == first for s in world.es.shards for i in s.started)
            del world.es.persistent[EXCLUDE_SETTING]
            await converge(ES, world)

    asyncio.run(case())


@pytest.mark.parametrize("seed", SEEDS)
def test_a_healthy_cluster_is_asked_four_times_a_minute(seed: int) -> None:
    """Counted, so that what a look is to ask for one day is not asked of hundreds of clusters at all times."""

    async def case() -> None:
        world = await settled(seed)
        asked, minutes = world.wires.requests, 10
        with world.connected():
            for _ in range(minutes * 60):
                world.pass_time(1.0)
                if world.operator.wants_to_look():
                    await world.look()
        assert 0 < world.wires.requests - asked <= 4 * minutes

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
def test_roles_changed_in_one_edit(before: tuple[dict[str, Any], ...], after: tuple[dict[str, Any], ...]) -> None:
    """A node with a shard on its volume does not start without a role for data, and masters went before others came."""

    async def case() -> None:
        world = await settled(1, *before)
        world.wish(nodeSets=list(after))
        with world.connected():
            await converge(ES, world)

    asyncio.run(case())

"""Tests of the simulation itself: seeds are reproducible, and the simulated etcd follows the rules of Raft."""

from __future__ import annotations

import asyncio
from typing import Any

import msgspec

from common.workload.templates import Templates
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.etcd.world import EtcdWorld
from tests.support.simulation.run import cached_builders, replay
from tests.support.simulation.scenario import converge, run_seed


def test_seed_replays_exactly() -> None:
    trace, error = replay(ETCD, 7, 30)
    assert error is None
    assert (trace, None) == replay(ETCD, 7, 30)
    assert trace != replay(ETCD, 8, 30)[0]


def test_cached_objects_are_not_modified_in_place() -> None:
    rendered: list[tuple[bytes, dict[str, Any]]] = []
    with cached_builders():
        cached = Templates.render

        def watched(self: Templates, name: str, /, **values: Any) -> dict[str, Any]:
            rendered.append((msgspec.json.encode(outcome := cached(self, name, **values)), outcome))
            return outcome

        Templates.render = watched
        try:
            asyncio.run(run_seed(ETCD, 3, 60))
        finally:
            Templates.render = cached
    assert len(rendered) > 100
    assert all(msgspec.json.encode(manifest) == before for before, manifest in rendered)


def converged(seed: int, **spec: Any) -> EtcdWorld:
    """Return a converged cluster with five writes."""
    world = EtcdWorld(seed)
    world.edit_spec(**spec)

    async def begin() -> None:
        with world.network.connected():
            await converge(ETCD, world)

    asyncio.run(begin())
    for _ in range(5):
        world.etcd.write()
    return world


def test_write_is_not_acknowledged_without_a_quorum() -> None:
    world = converged(1, size=3)
    members = list(world.etcd.ensemble)
    assert world.checker.leader() is not None
    assert world.etcd.acknowledged == [1, 2, 3, 4, 5]
    for process in members[:2]:
        world.etcd.stop(process.uid)
    world.etcd.round()
    assert world.checker.leader() is None
    world.etcd.write()
    assert world.etcd.acknowledged == [1, 2, 3, 4, 5]


def test_partitioned_leader_is_replaced_and_its_log_converges() -> None:
    world = converged(1, size=3)
    leader = world.checker.leader()
    assert leader is not None
    node = world.node_of(leader)
    assert node is not None
    node.isolated = True
    leader.data.log.append(leader.data.log[-1])
    for _ in range(10):
        world.etcd.round()
    other = world.checker.leader()
    assert other is not None
    assert other is not leader
    node.isolated = False
    world.etcd.round()
    assert len({len(p.data.log) for p in world.etcd.ensemble}) == 1

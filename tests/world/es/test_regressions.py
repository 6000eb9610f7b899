"""Bugs that rare seeds found, reproduced directly because any change to a rule changes what a seed does."""

from __future__ import annotations

import asyncio

import pytest

from common.kube.resource import CONFIG_MAP, POD, STATEFUL_SET
from es_operator.observation.state import INITIAL_MASTERS_KEY, UUID_KEY
from tests.support.simulation.cluster import NAME
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.es.world import EsWorld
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
        record = world.api.manifest(world.api.get(CONFIG_MAP, f"{NAME}-es-config"))
        assert record is not None
        assert record["data"][UUID_KEY] == world.es.uuid
        assert INITIAL_MASTERS_KEY not in record["data"]

    asyncio.run(case())

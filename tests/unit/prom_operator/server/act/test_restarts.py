"""The live checks before a restart, against a server on loopback."""

import asyncio

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from common.sdk import Conflict
from prom_operator.server.act.restarts import confirm_restart
from prom_operator.server.observation.calls import ConfirmReplicas
from prom_operator.server.observation.writes import MetricsEndpoint, PodWrites, WriteCounters
from tests.support.prom.deployed import actions
from tests.support.prom.simulated import Simulated


@pytest.fixture
def world():
    found = Simulated()
    found.edit(logLevel="debug")
    return found


async def test_rollout_does_not_start_if_a_write_has_failed_since_the_last_reading(world):
    failed = 0

    async def metrics(request):
        text = f"prometheus_tsdb_wal_writes_failed_total {failed}\nprometheus_tsdb_wal_page_flushes_total 9\n"
        return web.Response(text=text)

    async with RawTestServer(metrics, host="127.0.0.1") as server:
        endpoint = MetricsEndpoint("127.0.0.1", server.port, False, "/metrics")
        writes = PodWrites("prometheus-x-0", endpoint=endpoint).answered(WriteCounters(0, 5))
        plan = await asyncio.to_thread(world.plan_with, writes=(writes,))
        (call,) = (call for call in actions(plan, ConfirmReplicas) if call.writes)
        await confirm_restart(call, "default", world)
        failed = 1
        with pytest.raises(Conflict, match="Writes have failed in pod prometheus-x-0"):
            await confirm_restart(call, "default", world)


async def test_replica_does_not_restart_while_another_is_gone(world):
    call = ConfirmReplicas((), ready=("prometheus-x-1",))
    await confirm_restart(call, "default", world)
    world.remove("Pod", "prometheus-x-1")
    with pytest.raises(Conflict, match="prometheus-x-1 is not ready"):
        await confirm_restart(call, "default", world)

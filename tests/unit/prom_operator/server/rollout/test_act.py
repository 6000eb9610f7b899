"""The live checks before a restart, against a server on loopback."""

import asyncio
import socket
import time

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from common.kube.client import Client
from common.kube.resource import NAMESPACE
from common.sdk import POD, Conflict
from common.testing.kubernetes.api import Api
from common.testing.kubernetes.transport import ACCESS, connect
from prom_operator.server.calls import ConfirmReplicas
from prom_operator.server.full_disks.observation import MetricsEndpoint, PodWrites, WriteCounters
from prom_operator.server.reloads import observe_reloader
from prom_operator.server.rollout.act import confirm_restart
from tests.support.prom.deployed import Deployed, actions


@pytest.fixture
def world():
    found = Deployed()
    found.edit(logLevel="debug")
    return found


@pytest.fixture
def api():
    found = Api(time.time)
    found.create({"metadata": {"name": "default"}}, NAMESPACE)
    return found


@pytest.fixture
def client(api):
    return connect(Client(ACCESS), api, "operator")


async def test_rollout_does_not_start_if_a_write_has_failed_since_the_last_reading(world, client):
    failed = 0

    async def metrics(request):
        text = f"prometheus_tsdb_wal_writes_failed_total {failed}\nprometheus_tsdb_wal_page_flushes_total 9\n"
        return web.Response(text=text)

    async with RawTestServer(metrics, host="127.0.0.1") as server:
        endpoint = MetricsEndpoint("127.0.0.1", server.port, False, "/metrics")
        writes = PodWrites("prometheus-x-0", endpoint=endpoint).answered(WriteCounters(0, 5))
        plan = await asyncio.to_thread(world.plan_with, writes=(writes,))
        (call,) = (call for call in actions(plan, ConfirmReplicas) if call.writes)
        await confirm_restart(call, world.key, world.world, client)
        failed = 1
        with pytest.raises(Conflict, match="Writes have failed in pod prometheus-x-0"):
            await confirm_restart(call, world.key, world.world, client)


async def test_replica_does_not_restart_while_another_is_gone(world, api, client):
    api.create(
        {"metadata": {"name": "prometheus-x-1"}, "spec": {"containers": [{"name": "server", "image": "i"}]}}, POD
    )
    api.set_status(POD, "prometheus-x-1", {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]})
    call = ConfirmReplicas((), ready=("prometheus-x-1",))
    await confirm_restart(call, world.key, world.world, client)
    api.delete(POD, "prometheus-x-1")
    with pytest.raises(Conflict, match="prometheus-x-1 is not ready"):
        await confirm_restart(call, world.key, world.world, client)


async def test_any_http_status_is_an_answer_and_a_closed_port_is_a_refusal():
    async def deny(request):
        return web.Response(status=401)

    async with RawTestServer(deny, host="127.0.0.1") as server:
        port = server.port
        assert await observe_reloader.probe("127.0.0.1", port) is observe_reloader.Response.ANSWERED
    assert await observe_reloader.probe("127.0.0.1", port) is observe_reloader.Response.REFUSED


async def test_a_frozen_server_does_not_respond(monkeypatch):
    monkeypatch.setattr(observe_reloader, "TIMEOUT_SECONDS", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as frozen:
        assert await observe_reloader.probe(*frozen.getsockname()) is observe_reloader.Response.NONE

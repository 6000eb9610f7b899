"""Polling a streamer over HTTP. The server stands in for one that hangs or sends nonsense."""

from __future__ import annotations

import asyncio
from contextlib import asynccontextmanager

import msgspec
import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from common.sdk import ResponseTooLarge
from etcd_operator.stream import observe_reports
from etcd_operator.stream.observe_reports import MAX_REPORT_BYTES, StreamerPoller, fetch_report
from etcd_operator.stream.report import StreamGap
from tests.support.etcd.streams import report
from tests.support.kube.api_server import until

HOST = "127.0.0.1"


@asynccontextmanager
async def serving(body: bytes, status: int = 200):
    """Yield the port, the requests so far, and an event without which no request is answered."""
    requests = []
    answering = asyncio.Event()

    async def handle(request):
        requests.append(request.path)
        await answering.wait()
        return web.Response(body=body, status=status)

    answering.set()
    async with RawTestServer(handle, host=HOST) as server:
        yield server.port, requests, answering
        answering.set()


@pytest.mark.parametrize(
    ("body", "status"),
    [
        (b"<html>", 200),
        (b"{}", 503),
        (b'{"reason": "not a reason"}', 200),
        (msgspec.json.encode(report(last_gap=StreamGap(time="soon", message=""))), 200),
    ],
    ids=["html", "error", "reason", "time"],
)
async def test_an_invalid_answer_is_no_report(body, status):
    async with serving(body, status) as (port, _, _):
        assert await fetch_report(HOST, port) is None


async def test_an_oversized_answer_is_neither_a_report_nor_silence(monkeypatch):
    monkeypatch.setattr(observe_reports, "WAIT_SECONDS", 3600)
    async with serving(b" " * MAX_REPORT_BYTES + b"{}", 200) as (port, _, _):
        assert isinstance(await StreamerPoller(port).report("uid", HOST), ResponseTooLarge)


async def test_a_request_that_hangs_is_not_awaited_or_repeated(monkeypatch):
    monkeypatch.setattr(observe_reports, "REQUEST_TIMEOUT_SECONDS", 3600)
    monkeypatch.setattr(observe_reports, "MIN_INTERVAL_SECONDS", 0)
    monkeypatch.setattr(observe_reports, "WAIT_SECONDS", 0.01)
    async with serving(msgspec.json.encode(report())) as (port, requests, answering):
        poller = StreamerPoller(port)
        answering.clear()
        assert await poller.report("uid", HOST) is None
        await until(lambda: requests)
        monkeypatch.setattr(observe_reports, "WAIT_SECONDS", 3600)
        assert await poller.report("uid", HOST) is None
        assert requests == ["/status"]
        answering.set()
        while (found := await poller.report("uid", HOST)) is None:  # noqa: ASYNC110
            await asyncio.sleep(0.01)
        assert found == report()

"""The HTTP clients stop reading at their limit, and say so."""

import gzip
import tracemalloc

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from common.limits.errors import ResponseTooLarge
from etcd_operator.client.http import fails_health_check
from prom_operator.server.reloads import observe_reloader

HOST = "127.0.0.1"


def serving(**response):
    async def answer(request):
        return web.Response(**response)

    return RawTestServer(answer, host=HOST)


async def test_compressed_response_is_not_decompressed_beyond_the_limit():
    async with serving(body=gzip.compress(bytes(64 << 20)), headers={"Content-Encoding": "gzip"}) as server:
        tracemalloc.start()
        try:
            with pytest.raises(ResponseTooLarge, match="/health exceeds the limit of 4 MiB"):
                await fails_health_check(HOST, server.port, 600)
            _, peak = tracemalloc.get_traced_memory()
        finally:
            tracemalloc.stop()
    assert peak < 16 << 20


async def test_oversized_metrics_are_not_read_in_part(monkeypatch):
    monkeypatch.setattr(observe_reloader, "TIMEOUT_SECONDS", 600)
    async with serving(body=bytes(observe_reloader.MAX_RESPONSE_BYTES + 1)) as server:
        with pytest.raises(observe_reloader.Unreachable, match="exceeds the limit"):
            await observe_reloader.read_metrics(HOST, observe_reloader.Listener(server.port, tls=False))

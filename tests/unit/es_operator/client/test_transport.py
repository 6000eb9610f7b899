"""The author of a cluster chooses its image, so a node's answer must not send the operator elsewhere or exhaust it."""

import gzip
from contextlib import asynccontextmanager

import msgspec
import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from common.limits.memory import memory_account
from common.sdk import ResponseTooLarge
from es_operator.client import cluster
from es_operator.client.transport import MAX_RESPONSE_BYTES
from es_operator.cluster.observe_elasticsearch import observe_elasticsearch
from tests.support.es.observations import running


@pytest.mark.parametrize(("method", "status"), [("GET", 302), ("PUT", 307), ("DELETE", 308)])
async def test_redirect_is_not_followed(monkeypatch, method, status):
    paths = set()

    async def answer(request):
        paths.add(request.path)
        if request.path == "/elsewhere":
            return web.json_response({})
        return web.Response(status=status, headers={"Location": "/elsewhere"})

    async with RawTestServer(answer, host="127.0.0.1") as node:
        monkeypatch.setattr(cluster, "PORT", node.port)
        async with cluster.connect(["127.0.0.1"], None) as connection:
            with pytest.raises(cluster.Unreachable):
                await connection.send(method, "/_cluster/settings")
    assert paths == {"/_cluster/settings"}


@asynccontextmanager
async def answering(monkeypatch, body, status=200, **options):
    compressed = gzip.compress(body, 1)

    async def answer(request):
        headers = {"Content-Encoding": "gzip", "Content-Type": "application/json"}
        return web.Response(status=status, body=compressed, headers=headers)

    async with RawTestServer(answer, host="127.0.0.1") as node:
        monkeypatch.setattr(cluster, "PORT", node.port)
        monkeypatch.setattr(cluster, "timeout_for", lambda *_: 600)
        async with cluster.connect(["127.0.0.1"], None, **options) as client:
            yield client


@pytest.mark.parametrize(
    ("part", "count", "status"), [(b" ", MAX_RESPONSE_BYTES, 200), (b"{},", 1 << 20, 200), (b" ", 1 << 20, 503)]
)
async def test_oversized_response_is_not_taken_for_a_cluster_that_is_down(monkeypatch, part, count, status):
    async with answering(monkeypatch, b"[" + part * count + b"0]", status) as client:
        with pytest.raises(ResponseTooLarge, match="/_cluster/health"):
            await observe_elasticsearch(client, running())


async def test_job_reads_a_response_of_any_size(monkeypatch):
    async with answering(monkeypatch, b" " * MAX_RESPONSE_BYTES + b"[0]", limited=False) as client:
        assert await client.request("GET", "/_snapshot/backups/*") == [0]


async def test_shards_of_a_large_cluster_are_listed(monkeypatch):
    row = {"index": ".ds-logs-kubernetes.container_logs-production-2026.01.01-000001", "shard": "10", "prirep": "p"}
    row |= {"state": "STARTED", "node": "search-es-hot-eu-west-1a-10", "unassigned.reason": None, "unassigned.at": None}
    async with answering(monkeypatch, msgspec.json.encode([row] * 100_000)) as client:
        with memory_account("ns"):
            assert len(await client.copies(with_reasons=True)) == 100_000

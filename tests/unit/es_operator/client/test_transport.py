"""The author of a cluster chooses its image, so a node's answer must not send the operator to another address."""

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from es_operator.client import cluster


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

"""A fake member that sends too much does not count as down."""

from contextlib import asynccontextmanager

import grpc
import pytest
from aetcd import rpc

from common.sdk import ResponseTooLarge
from etcd_operator.client import cluster
from etcd_operator.client.limits import MAX_MEMBERS

HOST = "127.0.0.1"


@asynccontextmanager
async def answering(monkeypatch, service, method, response, compression=None):
    async def answer(request, context):
        return response.SerializeToString()

    monkeypatch.setattr(cluster, "READ_TIMEOUT_SECONDS", 600)
    server = grpc.aio.server(compression=compression)
    handlers = {method: grpc.unary_unary_rpc_method_handler(answer)}
    server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler(f"etcdserverpb.{service}", handlers)])
    port = server.add_insecure_port(f"{HOST}:0")
    await server.start()
    try:
        yield port
    finally:
        await server.stop(None)


@pytest.mark.parametrize("compression", [None, grpc.Compression.Gzip])
async def test_oversized_status_is_an_error(monkeypatch, compression):
    status = rpc.StatusResponse(version="3" * (5 << 20))
    async with answering(monkeypatch, "Maintenance", "Status", status, compression) as port:
        with pytest.raises(ResponseTooLarge, match="1 MiB"):
            await cluster.fetch_statuses([HOST], port)


async def test_overlong_member_list_is_an_error(monkeypatch):
    listed = rpc.MemberListResponse(members=[{}] * (MAX_MEMBERS + 1))
    async with answering(monkeypatch, "Cluster", "MemberList", listed) as port, cluster.session(HOST, port) as member:
        with pytest.raises(ResponseTooLarge, match="members"):
            await member.members()

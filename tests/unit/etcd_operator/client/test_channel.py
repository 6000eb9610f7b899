"""Connecting to a member that is shutting down."""

from __future__ import annotations

import asyncio
import resource
import socket
import sys
from collections.abc import Iterator
from threading import Thread

import grpc
import pytest
from aetcd import rpc

from etcd_operator.backup.jobs.source import SnapshotClient
from etcd_operator.client.cluster import EtcdError, session

SETTINGS = bytes.fromhex("000000 04 00 00000000")
GOAWAY = bytes.fromhex("000008 07 00 00000000 7fffffff 00000000")
MOST_GROWTH = 100 << 10  # KiB; a call with unlimited retries uses more than six times as much


@pytest.fixture
def ending() -> Iterator[int]:
    """Yield the port of a server that sends SETTINGS and GOAWAY together and keeps the connection open.

    etcd with TLS (Go's HTTP/2 server) does this if it shuts down while a client connects.
    """
    held: list[socket.socket] = []

    def serve() -> None:
        while True:
            try:
                peer, _ = listening.accept()
                held.append(peer)
                peer.recv(4096)
                peer.sendall(SETTINGS + GOAWAY)
            except OSError:
                return

    with socket.create_server(("127.0.0.1", 0)) as listening:
        thread = Thread(target=serve, daemon=True)
        thread.start()
        yield listening.getsockname()[1]
        listening.shutdown(socket.SHUT_RDWR)
        thread.join()
    for peer in held:
        peer.close()


def most_memory() -> int:
    """Return the peak memory of this process in KiB."""
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return peak // 1024 if sys.platform == "darwin" else peak  # macOS reports bytes


async def test_call_to_a_stopping_member_is_not_retried(ending: int) -> None:
    before = most_memory()
    async with session("127.0.0.1", ending) as member:
        # With retries it would end with DEADLINE_EXCEEDED after five seconds, which leaves time for a busy machine.
        with pytest.raises(EtcdError, match="UNAVAILABLE"):
            await member.promote(1)
    assert most_memory() - before < MOST_GROWTH


async def test_snapshot_job_does_not_retry_a_stopping_member(ending: int) -> None:
    url = f"http://127.0.0.1:{ending}"

    def ask() -> grpc.StatusCode:
        with SnapshotClient([url]).maintenance(url) as stub, pytest.raises(grpc.RpcError) as failed:
            stub.Status(rpc.StatusRequest(), timeout=5)
        return failed.value.code()

    assert await asyncio.to_thread(ask) is grpc.StatusCode.UNAVAILABLE

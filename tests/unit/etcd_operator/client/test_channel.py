"""Dialling a member that is about to end."""

from __future__ import annotations

import asyncio
import resource
import socket
from collections.abc import Iterator
from threading import Thread

import grpc
import pytest
from aetcd import rpc

from etcd_operator.client.cluster import EtcdError, session
from etcd_operator.jobs.backup_source import SnapshotClient

SETTINGS = bytes.fromhex("000000 04 00 00000000")
GOAWAY = bytes.fromhex("000008 07 00 00000000 7fffffff 00000000")
MOST_GROWTH = 100 << 10  # KiB; a call that was tried without an end took six times that and more


@pytest.fixture
def ending() -> Iterator[int]:
    """The port of a peer that says in one breath that it is there and that it goes, and keeps the connection.

    So does etcd with TLS (Go's HTTP/2 server) when it is told to end while somebody connects.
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
    """The most that this process has had, in KiB."""
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss


async def test_a_member_that_goes_is_asked_once_and_costs_no_memory(ending: int) -> None:
    before = most_memory()
    async with session("127.0.0.1", ending) as member:
        # Tried again and again, it would end with DEADLINE_EXCEEDED, after five seconds: a busy machine needs some.
        with pytest.raises(EtcdError, match="UNAVAILABLE"):
            await member.promote(1)
    assert most_memory() - before < MOST_GROWTH


async def test_nor_does_the_job_that_takes_snapshots_ask_it_again(ending: int) -> None:
    url = f"http://127.0.0.1:{ending}"

    def ask() -> grpc.StatusCode:
        with SnapshotClient([url]).maintenance(url) as stub, pytest.raises(grpc.RpcError) as failed:
            stub.Status(rpc.StatusRequest(), timeout=5)
        return failed.value.code()

    assert await asyncio.to_thread(ask) is grpc.StatusCode.UNAVAILABLE

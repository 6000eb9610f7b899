"""Limits what a client library reads from a pod, for a library that has no such setting."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, closing, suppress

from common.limits.errors import ResponseTooLarge
from common.limits.memory import reserve_memory

CONNECT_TIMEOUT_SECONDS = 5.0
CLOSE_TIMEOUT_SECONDS = 0.2
_LOOPBACK = "127.0.0.1"
_CHUNK_BYTES = 64 << 10
_EXPANSION = 32  # the bytes of Python objects that a byte of response may turn into


@asynccontextmanager
async def limited_connection(address: str, port: int, max_bytes: int = 1 << 20) -> AsyncIterator[tuple[str, int]]:
    """Connect to a pod, and yield a loopback address and port that relay one connection to it. TLS passes through.

    If the pod sends more than `max_bytes`, the connection is closed, and the block raises ResponseTooLarge.
    """
    source = f"{address}:{port}"
    clients: asyncio.Queue[tuple[asyncio.StreamReader, asyncio.StreamWriter]] = asyncio.Queue()
    errors: list[ResponseTooLarge] = []
    received = 0

    def count(size: int) -> None:
        nonlocal received
        received += size
        try:
            if received > max_bytes:
                raise ResponseTooLarge.over(source, max_bytes)
            reserve_memory(size * _EXPANSION, source)
        except ResponseTooLarge as error:
            errors.append(error)
            raise ConnectionAbortedError from error

    async def relay() -> None:
        from_client, to_client = await clients.get()
        server.close()
        await asyncio.gather(_copy(from_client, to_pod, lambda _: None), _copy(from_pod, to_client, count))

    async with asyncio.timeout(CONNECT_TIMEOUT_SECONDS):
        from_pod, to_pod = await asyncio.open_connection(address, port)
    with closing(to_pod):
        server = await asyncio.start_server(lambda reader, writer: clients.put_nowait((reader, writer)), _LOOPBACK, 0)
        task = asyncio.create_task(relay())
        try:
            yield _LOOPBACK, server.sockets[0].getsockname()[1]
            await asyncio.wait([task], timeout=CLOSE_TIMEOUT_SECONDS)  # a server may log an abrupt end as an error
        finally:
            server.close()
            task.cancel()
            if errors:
                raise errors[0]


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, count: Callable[[int], None]) -> None:
    with closing(writer), suppress(OSError):
        while chunk := await reader.read(_CHUNK_BYTES):
            count(len(chunk))
            writer.write(chunk)
            await writer.drain()

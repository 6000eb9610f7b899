"""A relayed connection works in both directions, up to its limit."""

import asyncio
from contextlib import closing

import pytest

from common.sdk import ResponseTooLarge, limited_connection

HOST = "127.0.0.1"


async def fetch(size):
    async def answer(reader, writer):
        with closing(writer):
            writer.write(bytes(int(await reader.readline())))

    async with (
        await asyncio.start_server(answer, HOST, 0) as server,
        limited_connection(HOST, server.sockets[0].getsockname()[1], 1000) as relay,
    ):
        reader, writer = await asyncio.open_connection(*relay)
        with closing(writer):
            writer.write(b"%d\n" % size)
            return await reader.readexactly(size)


async def test_response_within_the_limit_is_relayed():
    assert await fetch(1000) == bytes(1000)


async def test_limit_replaces_the_error_of_the_client():
    with pytest.raises(ResponseTooLarge):
        await fetch(1001)

"""Waits for a test's connections to close."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Mapping

TIMEOUT_SECONDS = 5.0  # a connection that is still open after this has leaked


def still_open() -> list[asyncio.BaseTransport]:
    """Return the running event loop's transports whose sockets are open."""
    known: Mapping[int, asyncio.BaseTransport] = asyncio.get_running_loop()._transports
    return [each for each in known.values() if each.get_extra_info("socket").fileno() >= 0]


async def closed() -> None:
    """Wait, with a timeout, until this event loop has no open connection.

    A request that is cancelled right after its TLS handshake starts a TLS shutdown, which needs a reply from the
    server. aiohttp does not wait for that when its session closes. If the loop stops first, the garbage collector warns
    about the socket in an unrelated test.
    """
    end = time.monotonic() + TIMEOUT_SECONDS
    while True:
        if not still_open() or time.monotonic() > end:
            return
        await asyncio.sleep(0.005)

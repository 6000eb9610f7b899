"""The end of a test's connections."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Mapping

PATIENCE = 5.0  # seconds; what is open after that was never closed


def still_open() -> list[asyncio.BaseTransport]:
    """The running event loop's connections whose sockets are open."""
    known: Mapping[int, asyncio.BaseTransport] = asyncio.get_running_loop()._transports
    return [each for each in known.values() if each.get_extra_info("socket").fileno() >= 0]


async def closed() -> None:
    """Wait until no connection of this event loop is open, as long as that can be a matter of time.

    A request that is cancelled just as its TLS handshake has ended takes leave of the server, and that takes an answer.
    aiohttp does not wait for it when its session is closed. A loop that ends meanwhile leaves a socket to the garbage
    collector, which complains of it in whatever test runs then.
    """
    end = time.monotonic() + PATIENCE
    while True:
        if not still_open() or time.monotonic() > end:
            return
        await asyncio.sleep(0.005)

"""Reads the body of an HTTP response from a pod."""

from __future__ import annotations

from typing import TYPE_CHECKING

from common.limits.errors import ResponseTooLarge
from common.limits.memory import decoded_size, memory_account, reserve_memory

if TYPE_CHECKING:
    from aiohttp import ClientResponse

MAX_ERROR_BYTES = 1 << 20


async def read_body(response: ClientResponse, max_bytes: int, *, retained: bool = True) -> bytes:
    """Return the whole body, or raise ResponseTooLarge. The limit applies after decompression.

    Unless the caller keeps only a few values of it, it is `retained`, and charged to the current account.
    """
    url = response.url
    source = f"{url.host}:{url.port}{url.path[:200]}"
    limit = max_bytes if response.status < 400 else min(max_bytes, MAX_ERROR_BYTES)
    buffer = bytearray()
    body = b""
    try:
        with memory_account():
            async for chunk in response.content.iter_any():
                if len(buffer) + len(chunk) > limit:
                    raise ResponseTooLarge.over(source, limit)
                reserve_memory(len(chunk), source)
                buffer += chunk
        body = bytes(buffer)
        buffer.clear()
        if retained:
            reserve_memory(decoded_size(body), source)
        return body
    finally:
        del buffer, body  # the traceback of an error would keep them, uncharged

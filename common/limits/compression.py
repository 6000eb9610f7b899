"""Decompresses data that a tenant can write. Deflate expands up to a thousandfold. Pure."""

from __future__ import annotations

import zlib


def decompress(compressed: bytes, max_bytes: int) -> bytes:
    """Decompress gzip or zlib data. Raises zlib.error if it is damaged or exceeds the limit."""
    stream = zlib.decompressobj(wbits=zlib.MAX_WBITS | 32)
    data = stream.decompress(compressed, max_bytes + 1)
    if not stream.eof or len(data) > max_bytes:
        raise zlib.error(f"truncated, or larger than {max_bytes} bytes")
    return data

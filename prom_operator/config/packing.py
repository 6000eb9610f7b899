"""Compress configuration files and pack them into Secrets and ConfigMaps of limited size."""

from __future__ import annotations

import gzip
from collections.abc import Iterable

MAX_SECRET_BYTES = 1024 * 1024 - 64 * 1024  # bytes; the API server takes 1 MiB with everything around the data
CHUNK_BYTES = (
    512 * 1024
)  # bytes of rule files in one ConfigMap; prometheus-operator's figure, which leaves room for metadata


def compress(text: str) -> bytes:
    """gzip without the time in it: the same text gives the same bytes, and so no write."""
    return gzip.compress(text.encode(), 6, mtime=0)


def pack_files(files: Iterable[tuple[str, str]]) -> list[dict[str, str]]:
    """The files, in the order of their names, in as many portions as they need; always at least one.

    There is a portion even without files, so that the first rule does not change the pods.
    A file that is too large for any portion has one of its own: the caller has left out what no ConfigMap can hold.
    """
    chunks: list[dict[str, str]] = [{}]
    used = 0
    for name, text in sorted(files):
        length = len(text.encode())
        if chunks[-1] and used + length > CHUNK_BYTES:
            chunks.append({})
            used = 0
        chunks[-1][name] = text
        used += length
    return chunks

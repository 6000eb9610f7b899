"""Compress configuration files and pack them into Secrets and ConfigMaps of limited size."""

from __future__ import annotations

import gzip
from collections.abc import Iterable

MAX_SECRET_BYTES = 1024 * 1024 - 64 * 1024  # the API server's 1 MiB limit, less room for metadata
CHUNK_BYTES = 512 * 1024  # rule files per ConfigMap; as in prometheus-operator, this leaves room for metadata


def compress(text: str) -> bytes:
    """Gzip without a timestamp, so that unchanged text gives the same bytes and causes no write."""
    return gzip.compress(text.encode(), 6, mtime=0)


def pack_files(files: Iterable[tuple[str, str]]) -> list[dict[str, str]]:
    """Pack the files into chunks in name order.

    There is always at least one chunk, so that adding the first rule does not change the pods. An oversized file gets
    its own chunk; the caller has already skipped files that exceed the ConfigMap limit.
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

"""Compress configuration files and pack them into Secrets and ConfigMaps of limited size."""

from __future__ import annotations

import gzip
from collections.abc import Iterable

from common.sdk import SpecFinding

MAX_SECRET_BYTES = 1024 * 1024 - 64 * 1024  # the API server's 1 MiB limit, less room for metadata
NEARLY_TOO_LARGE = "ConfigurationNearlyTooLarge"
_WARNING_SHARE = 0.8
CHUNK_BYTES = 512 * 1024  # rule files per ConfigMap; as in prometheus-operator, this leaves room for metadata


def size_warning(size: int, advice: str) -> tuple[SpecFinding, ...]:
    """Return a warning if a compressed file that cannot be split is near the limit."""
    if size < MAX_SECRET_BYTES * _WARNING_SHARE:
        return ()
    message = (
        f"The compressed configuration fills over {_WARNING_SHARE:.0%} of a Secret, and is not applied once it is full"
    )
    return (SpecFinding(NEARLY_TOO_LARGE, f"{message}. {advice}", error=False),)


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

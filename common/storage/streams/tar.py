"""Writes a tar archive as a stream of chunks, which `tarfile` cannot do without a file to write to."""

from __future__ import annotations

import tarfile
from collections.abc import Callable, Iterable, Iterator

from common.storage.failure import Failure

TarEntry = tuple[str, int, Iterable[bytes]]
"""The name, size and contents of a file."""


def tar_stream(files: Iterable[TarEntry], changed: Callable[[str], Failure]) -> Iterator[bytes]:
    """Yield the archive. `changed` returns the failure for a file, by name, whose contents have another size."""
    for name, size, chunks in files:
        member = tarfile.TarInfo(name)
        member.size = size
        yield member.tobuf(tarfile.GNU_FORMAT)
        left = size
        for chunk in chunks:
            left -= len(chunk)
            yield chunk
        if left:
            raise changed(name)
        yield bytes(-size % tarfile.BLOCKSIZE)
    yield bytes(2 * tarfile.BLOCKSIZE)

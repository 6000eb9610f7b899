"""Streams the files of a TSDB to and from a plain tar archive, which `tar -x` can restore without the operator."""

from __future__ import annotations

import io
import os
import tarfile
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from pathlib import Path

from common.sdk import Failure
from common.sdk.storage import TarEntry, remove_path, tar_stream
from prom_operator.backup.jobs.tsdb import BLOCK_FILE, CHANGED, LOG_FILE, NOT_BLOCKS, BlockMeta, decode_meta

CHUNK_BYTES = 1 << 20
SYNC_BYTES = 64 << 20
"""Dirty pages count towards the pod's memory limit."""


def read_file(path: Path) -> Iterator[bytes]:
    """Yield a file in chunks."""
    with path.open("rb") as content:
        while chunk := content.read(CHUNK_BYTES):
            yield chunk


def write_file(path: Path, chunks: Iterable[bytes]) -> None:
    """Write a file and sync it. The caller syncs its directory."""
    path.parent.mkdir(parents=True, exist_ok=True)
    synced = 0
    with path.open("wb") as file:
        for chunk in chunks:
            file.write(chunk)
            if file.tell() - synced >= SYNC_BYTES:
                os.fdatasync(file)
                synced = file.tell()
        file.flush()
        os.fsync(file.fileno())


def pack_files(files: Iterable[TarEntry]) -> Iterator[bytes]:
    """Yield a tar archive of these files in chunks."""
    return tar_stream(files, lambda name: Failure(CHANGED, f"{name} changed while it was being read"))


def unpack(
    chunks: Iterable[bytes], into: Path, logs: Path, is_selected: Callable[[BlockMeta], bool] | None = None
) -> None:
    """Extract the wanted blocks of an archive that `into` does not have yet, and extract its logs to `logs`."""
    skipped = {path.name for path in into.glob("*")}
    try:
        for name, contents in _entries(chunks):
            if LOG_FILE.fullmatch(name):
                write_file(logs / name, contents)
                continue
            ulid, _, file = name.partition("/")
            if ulid in skipped:
                continue
            write_file(into / name, contents)
            # A block's time range follows its data in the archive.
            if (
                file == "meta.json"
                and is_selected is not None
                and not is_selected(decode_meta(ulid, (into / name).read_bytes()))
            ):
                remove_path(into / ulid)
                skipped.add(ulid)
    except tarfile.TarError as error:
        raise Failure(NOT_BLOCKS, f"The snapshot is not a valid tar archive: {error}") from None


def _entries(chunks: Iterable[bytes]) -> Iterator[tuple[str, Iterator[bytes]]]:
    """Only the files of blocks and logs are accepted, so write access to the bucket cannot reach other paths."""
    stream = _Reader(chunks)
    with tarfile.open(fileobj=stream, mode="r|", bufsize=CHUNK_BYTES) as archive:
        for member in archive:
            is_known = BLOCK_FILE.fullmatch(member.name) or LOG_FILE.fullmatch(member.name)
            content = archive.extractfile(member) if is_known and member.isreg() else None
            if content is None:
                raise Failure(NOT_BLOCKS, f"Archive entry {member.name[:100]!r} is not part of a TSDB")
            yield member.name, iter(partial(content.read, CHUNK_BYTES), b"")
    while stream.read(CHUNK_BYTES):
        pass  # the checksum covers the whole object


class _Reader(io.RawIOBase):
    """Adapts chunks to the file interface that tarfile reads."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._chunks = iter(chunks)
        self._rest = b""

    def read(self, size: int = -1, /) -> bytes:
        """Return up to `size` bytes; empty at the end of the stream."""
        while not self._rest:
            chunk = next(self._chunks, None)
            if chunk is None:
                return b""
            self._rest = chunk
        data = self._rest[:size]
        self._rest = self._rest[size:]
        return data

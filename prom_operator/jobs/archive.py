"""Streams TSDB blocks to and from a plain tar archive, which `tar -x` can restore without the operator."""

from __future__ import annotations

import io
import os
import re
import tarfile
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from pathlib import Path

import msgspec
from msgspec import Struct

from common.sdk import Failure
from common.snapshot.runtime.volume_errors import remove
from common.snapshot.streams.tar import TarEntry, tar_stream

CHUNK_BYTES = 1 << 20
SYNC_BYTES = 64 << 20
"""Dirty pages count towards the pod's memory limit."""
BLOCK_NAME = re.compile(r"[0-9A-HJKMNP-TV-Z]{26}")
"""A block's directory is named with a ULID."""
BLOCK_FILE = re.compile(BLOCK_NAME.pattern + r"/(meta\.json|index|tombstones|chunks/\d{6})")
"""The files of a block. Source: Prometheus, tsdb/docs/format."""
NOT_BLOCKS = "NotBlocks"
CHANGED = "SnapshotChanged"


class TimeSpan(Struct, frozen=True, rename="camel"):
    """The time range of a block, in milliseconds since the epoch. The end is exclusive."""

    min_time: int
    max_time: int


class Compaction(Struct, frozen=True):
    """How a block was made."""

    level: int = 1
    parents: tuple[TimeSpan, ...] = ()


class BlockStats(Struct, frozen=True, rename="camel"):
    """The counts in a block's meta.json."""

    num_samples: int = 0
    num_tombstones: int = 0


class BlockMeta(TimeSpan, frozen=True, rename="camel"):
    """A block's meta.json."""

    ulid: str = ""
    stats: BlockStats = BlockStats()
    compaction: Compaction = Compaction()


def read_blocks(directory: Path) -> list[BlockMeta]:
    """Return the metadata of the blocks in a directory."""
    return [_read_meta(path) for path in sorted(directory.glob("*/meta.json"))]


def _read_meta(path: Path) -> BlockMeta:
    try:
        return msgspec.json.decode(path.read_bytes(), type=BlockMeta)
    except (msgspec.MsgspecError, UnicodeDecodeError) as error:
        raise Failure(NOT_BLOCKS, f"The meta.json of block {path.parent.name} is invalid: {error}") from None


def block_files(directory: Path) -> list[Path]:
    """Return the files of all blocks in a directory."""
    return sorted(
        p for p in directory.rglob("*") if p.is_file() and BLOCK_FILE.fullmatch(p.relative_to(directory).as_posix())
    )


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


def pack(directory: Path) -> Iterator[bytes]:
    """Yield a tar archive of the blocks in chunks."""
    paths = block_files(directory)
    return pack_files((path.relative_to(directory).as_posix(), path.stat().st_size, read_file(path)) for path in paths)


def pack_files(files: Iterable[TarEntry]) -> Iterator[bytes]:
    """Yield a tar archive of these files in chunks."""
    return tar_stream(files, lambda name: Failure(CHANGED, f"{name} changed while it was being read"))


def unpack(chunks: Iterable[bytes], into: Path, wanted: Callable[[BlockMeta], bool] | None = None) -> None:
    """Extract the wanted blocks of an archive, except those that the directory already has."""
    skipped = {path.name for path in into.glob("*")}
    try:
        for name, contents in _entries(chunks):
            ulid, _, file = name.partition("/")
            if ulid in skipped:
                continue
            write_file(into / name, contents)
            # A block's time range follows its data in the archive.
            if file == "meta.json" and wanted is not None and not wanted(_read_meta(into / name)):
                remove(into / ulid)
                skipped.add(ulid)
    except tarfile.TarError as error:
        raise Failure(NOT_BLOCKS, f"The snapshot is not a valid tar archive: {error}") from None


def _entries(chunks: Iterable[bytes]) -> Iterator[tuple[str, Iterator[bytes]]]:
    """Only block files are accepted, so write access to the bucket cannot reach other paths."""
    stream = _Reader(chunks)
    with tarfile.open(fileobj=stream, mode="r|", bufsize=CHUNK_BYTES) as archive:
        for member in archive:
            content = archive.extractfile(member) if BLOCK_FILE.fullmatch(member.name) and member.isreg() else None
            if content is None:
                raise Failure(NOT_BLOCKS, f"Archive entry {member.name[:100]!r} is not part of a TSDB block")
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

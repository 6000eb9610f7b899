"""Streams TSDB blocks to and from a plain tar archive, which `tar -x` can restore without the operator."""

from __future__ import annotations

import io
import re
import shutil
import tarfile
from collections.abc import Iterable, Iterator
from pathlib import Path

import msgspec
from msgspec import Struct

from common.sdk import Failure

CHUNK_BYTES = 1 << 20
_TAR_BLOCK_BYTES = 512  # tar pads every entry to a multiple of this
BLOCK_NAME = re.compile(r"[0-9A-HJKMNP-TV-Z]{26}")
"""A block's directory is named with a ULID."""
_MEMBER = re.compile(BLOCK_NAME.pattern + r"/(meta\.json|index|tombstones|chunks/\d{6})")
"""The files of a block. Source: Prometheus, tsdb/docs/format."""
NOT_BLOCKS, CHANGED = "NotBlocks", "SnapshotChanged"


class BlockMeta(Struct, frozen=True, rename="camel"):
    """The time range in a block's meta.json, in milliseconds since the epoch."""

    min_time: int
    max_time: int


def read_blocks(directory: Path) -> list[BlockMeta]:
    """Return the metadata of the blocks in a directory."""
    return [msgspec.json.decode(m.read_bytes(), type=BlockMeta) for m in sorted(directory.glob("*/meta.json"))]


def block_files(directory: Path) -> list[Path]:
    """Return the files of all blocks in a directory."""
    return sorted(
        p for p in directory.rglob("*") if p.is_file() and _MEMBER.fullmatch(p.relative_to(directory).as_posix())
    )


def pack(directory: Path) -> Iterator[bytes]:
    """Yield a tar archive of the blocks in chunks."""
    for path in block_files(directory):
        member = tarfile.TarInfo(path.relative_to(directory).as_posix())
        member.size, member.mode = path.stat().st_size, 0o644
        yield member.tobuf(tarfile.GNU_FORMAT)
        left = member.size
        with path.open("rb") as content:
            while chunk := content.read(CHUNK_BYTES):
                left -= len(chunk)
                yield chunk
        if left:
            raise Failure(CHANGED, f"{path} changed while it was being read")
        yield bytes(-member.size % _TAR_BLOCK_BYTES)
    yield bytes(2 * _TAR_BLOCK_BYTES)


def unpack(chunks: Iterable[bytes], into: Path) -> None:
    """Extract an archive. Only block files are accepted, so write access to the bucket cannot reach other paths."""
    stream = _Reader(chunks)
    try:
        with tarfile.open(fileobj=stream, mode="r|", bufsize=CHUNK_BYTES) as archive:
            for member in archive:
                content = archive.extractfile(member) if _MEMBER.fullmatch(member.name) and member.isreg() else None
                if content is None:
                    raise Failure(NOT_BLOCKS, f"Archive entry {member.name[:100]!r} is not part of a TSDB block")
                path = into / member.name
                path.parent.mkdir(parents=True, exist_ok=True)
                with path.open("wb") as file:
                    shutil.copyfileobj(content, file, CHUNK_BYTES)
    except tarfile.TarError as error:
        raise Failure(NOT_BLOCKS, f"The snapshot is not a valid tar archive: {error}") from None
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
        data, self._rest = self._rest[:size], self._rest[size:]
        return data

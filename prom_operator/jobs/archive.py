"""Blocks of Prometheus as one stream, and back: a plain tar, so that `tar -x` restores them where no operator is."""

from __future__ import annotations

import io
import re
import shutil
import tarfile
from collections.abc import Iterable, Iterator
from pathlib import Path

import msgspec
from msgspec import Struct

from common.snapshot.failure import Failure

CHUNK_BYTES = 1 << 20
_TAR_BLOCK_BYTES = 512  # bytes; everything in a tar is a multiple of it
BLOCK_NAME = re.compile(r"[0-9A-HJKMNP-TV-Z]{26}")
"""The name of a block's folder: a ULID."""
_MEMBER = re.compile(BLOCK_NAME.pattern + r"/(meta\.json|index|tombstones|chunks/\d{6})")
"""What a block consists of. Source: Prometheus, tsdb/docs/format."""
NOT_BLOCKS, CHANGED = "NotBlocks", "SnapshotChanged"


class BlockMeta(Struct, frozen=True, rename="camel"):
    """What meta.json says of a block."""

    min_time: int
    """Milliseconds since the epoch."""
    max_time: int


def read_blocks(directory: Path) -> list[BlockMeta]:
    """Those in a folder."""
    return [msgspec.json.decode(m.read_bytes(), type=BlockMeta) for m in sorted(directory.glob("*/meta.json"))]


def block_files(directory: Path) -> list[Path]:
    """All that belongs to blocks."""
    return sorted(
        p for p in directory.rglob("*") if p.is_file() and _MEMBER.fullmatch(p.relative_to(directory).as_posix())
    )


def pack(directory: Path) -> Iterator[bytes]:
    """The tar, piece by piece."""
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
            raise Failure(CHANGED, f"{path} changed while it was read")
        yield bytes(-member.size % _TAR_BLOCK_BYTES)
    yield bytes(2 * _TAR_BLOCK_BYTES)


def unpack(chunks: Iterable[bytes], into: Path) -> None:
    """Write the files of a tar, and nothing but blocks: whoever can write to a bucket must not write elsewhere."""
    stream = _Reader(chunks)
    try:
        with tarfile.open(fileobj=stream, mode="r|", bufsize=CHUNK_BYTES) as archive:
            for member in archive:
                content = archive.extractfile(member) if _MEMBER.fullmatch(member.name) and member.isreg() else None
                if content is None:
                    raise Failure(NOT_BLOCKS, f"{member.name[:100]!r} is no part of a block of Prometheus")
                path = into / member.name
                path.parent.mkdir(parents=True, exist_ok=True)
                with path.open("wb") as file:
                    shutil.copyfileobj(content, file, CHUNK_BYTES)
    except tarfile.TarError as error:
        raise Failure(NOT_BLOCKS, f"not a tar: {error}") from None
    while stream.read(CHUNK_BYTES):
        pass  # the checksum is that of the whole object


class _Reader(io.RawIOBase):
    """Pieces as a file; tarfile asks for portions of its own size."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._pieces = iter(chunks)
        self._rest = b""

    def read(self, size: int = -1, /) -> bytes:
        """At most so many bytes; none at the end."""
        while not self._rest:
            chunk = next(self._pieces, None)
            if chunk is None:
                return b""
            self._rest = chunk
        configured, self._rest = self._rest[:size], self._rest[size:]
        return configured

"""The files of a TSDB directory that hold its samples. Source: Prometheus, tsdb/docs/format and tsdb/db.go."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import msgspec
from msgspec import Struct

from common.sdk import Failure

WAL = "wal"
WBL = "wbl"
"""The log of the samples that came out of order."""
BLOCK_NAME = re.compile(r"[0-9A-HJKMNP-TV-Z]{26}")
"""A block's directory is named with a ULID."""
BLOCK_FILE = re.compile(BLOCK_NAME.pattern + r"/(?:meta\.json|index|tombstones|chunks/\d{6})")
LOG_FILE = re.compile(r"(?:wal|wal/checkpoint\.\d+|wbl)/\d+", re.ASCII)
NOT_BLOCKS = "NotBlocks"
CHANGED = "SnapshotChanged"
_PARTIAL_HINTS = frozenset({"from-out-of-order", "from-stale-series", "from-selected-series"})
"""A block with one of these has only some of the samples of its time."""


class TimeSpan(Struct, frozen=True, rename="camel"):
    """A block and its time range, in milliseconds since the epoch. The end is exclusive."""

    min_time: int
    max_time: int
    ulid: str = ""


class Compaction(Struct, frozen=True):
    """How a block was made."""

    level: int = 1
    parents: tuple[TimeSpan, ...] = ()
    sources: tuple[str, ...] = ()
    """The ULIDs of the blocks of level 1 that it descends from."""
    hints: tuple[str, ...] = ()


class BlockStats(Struct, frozen=True, rename="camel"):
    """The counts in a block's meta.json."""

    num_samples: int = 0
    num_tombstones: int = 0


class BlockMeta(TimeSpan, frozen=True, rename="camel"):
    """A block's meta.json."""

    stats: BlockStats = BlockStats()
    compaction: Compaction = Compaction()


class DataFile(NamedTuple):
    """A file whose contents are the same each time that it is read."""

    name: str
    """Relative to the TSDB directory."""
    size: int
    read: Callable[[], Iterator[bytes]]


class Tsdb(Struct, frozen=True, kw_only=True):
    """The contents of a TSDB directory at one moment."""

    blocks: Sequence[BlockMeta]
    block_files: Sequence[DataFile]
    wal: Sequence[DataFile]
    wbl: Sequence[DataFile]


def decode_meta(block: str, body: bytes) -> BlockMeta:
    """Decode the meta.json of a block. Raises Failure."""
    try:
        return msgspec.json.decode(body, type=BlockMeta)
    except (msgspec.MsgspecError, UnicodeDecodeError) as error:
        raise Failure(NOT_BLOCKS, f"The meta.json of block {block} is invalid: {error}") from None


def read_blocks(data: Path) -> list[BlockMeta]:
    """Return the metadata of the blocks in a directory that no server uses."""
    return [decode_meta(path.parent.name, path.read_bytes()) for path in block_files(data) if path.name == "meta.json"]


def replay_start(blocks: Iterable[BlockMeta]) -> float:
    """Return the time before which a starting server ignores the samples of its WAL, because these blocks have them."""
    ends = (block.max_time for block in blocks if _PARTIAL_HINTS.isdisjoint(block.compaction.hints))
    return max(ends, default=float("-inf"))


def block_files(data: Path) -> list[Path]:
    """Return the files of all blocks."""
    blocks = [path for path in _entries(data) if BLOCK_NAME.fullmatch(path.name)]
    paths = (path for block in blocks for path in (*_entries(block / "chunks"), *_entries(block)))
    return [path for path in paths if BLOCK_FILE.fullmatch(path.relative_to(data).as_posix())]


def wal_segments(data: Path) -> list[Path]:
    """Return the segments that a server replays: those of the last checkpoint, and the later ones."""
    checkpoints = _numbered(data / WAL, "checkpoint.")
    last = max(checkpoints, default=-1)
    replacing = _numbered(checkpoints[last]).values() if checkpoints else ()
    return [*replacing, *(path for number, path in _numbered(data / WAL).items() if number > last)]


def wbl_segments(data: Path) -> list[Path]:
    """Return the segments of the WBL, oldest first."""
    return list(_numbered(data / WBL).values())


def _numbered(directory: Path, prefix: str = "") -> dict[int, Path]:
    pattern = re.compile(re.escape(prefix) + "([0-9]+)")
    return dict(
        sorted((int(found[1]), path) for path in _entries(directory) if (found := pattern.fullmatch(path.name)))
    )


def _entries(directory: Path) -> list[Path]:
    """Unlike `glob`, this does not take a directory that cannot be read for an empty one."""
    try:
        return [directory / name for name in sorted(os.listdir(directory))]
    except FileNotFoundError:
        return []

"""Recognizes a server's volume, and remembers what it had. Jobs only read the volume, so the record is in the bucket.

Restoring a namespace changes the UIDs of both the resource and the PVC, so a volume is recognized by its contents.
"""

from __future__ import annotations

import ctypes
import hashlib
import logging
import struct
from collections.abc import Collection, Iterator
from contextlib import suppress
from pathlib import Path

import msgspec
from msgspec import Struct

from common.sdk import Failure
from common.sdk.storage import OBJECT_ARCHIVED, OBJECT_MISSING, Ignoring, Storage
from prom_operator.backup.jobs.capture import capture
from prom_operator.backup.jobs.coverage import History
from prom_operator.backup.jobs.earlier_formats import history_on_volume, id_on_volume
from prom_operator.backup.jobs.tsdb import WAL, DataFile
from prom_operator.backup.jobs.wal.records import SAMPLES
from prom_operator.backup.jobs.wal.segments import read_records
from prom_operator.restore.jobs.volume import DONE_FILE

log = logging.getLogger(__name__)

RECORD_PREFIX = ".volume-"
MAX_STORED_MARKS = 16
_AT_FDCWD = -100
_STATX_BTIME = 0x800
_STATX = struct.Struct("=I76xqI164x")
"""The mask of the valid fields and the creation time in a `struct statx`. Source: statx(2)."""


class VolumeRecord(Struct, frozen=True, kw_only=True):
    """One volume of a shard."""

    id: str = ""
    """The UID that its PVC had at the first snapshot."""
    marks: tuple[str, ...] = ()
    """Digests of what only this volume has, the longest-lived first."""
    history: History = History()


def recognize_volume(
    bucket: Storage, prefix: str, data: Path, owner: str, pvc_uid: str = "", peer_uids: Collection[str] = ()
) -> VolumeRecord:
    """Return the record of the volume of a Prometheus, with its current marks. Raises Failure and OSError."""
    marks = _marks(data, owner)

    def shared(record: VolumeRecord) -> int:
        return len(set(marks).intersection(record.marks))

    # Replicas that were restored together have the same blocks.
    matching = [record for record in _records(bucket, prefix) if shared(record) and record.id not in peer_uids]
    known = max(matching, key=shared, default=None)
    if known is None:
        known = VolumeRecord(id=id_on_volume(data), history=history_on_volume(data))
    return VolumeRecord(id=known.id or pvc_uid, marks=tuple(marks[:MAX_STORED_MARKS]), history=known.history)


def store_volume(bucket: Storage, prefix: str, record: VolumeRecord) -> None:
    """Store a record if possible. A full or immutable bucket must not prevent the snapshot and its retention."""
    key = f"{prefix}/{RECORD_PREFIX}{record.id}.json"
    try:
        bucket.write(key, msgspec.json.encode(record))
    except Failure as refused:
        log.warning("Cannot record the volume", extra={"key": key, "error": refused.message})


def _records(bucket: Storage, prefix: str) -> Iterator[VolumeRecord]:
    for stored in bucket.scan(f"{prefix}/{RECORD_PREFIX}", recursive=False):
        with suppress(msgspec.MsgspecError), Ignoring(OBJECT_MISSING, OBJECT_ARCHIVED):
            yield msgspec.json.decode(bucket.read(stored.key), type=VolumeRecord)


def _marks(data: Path, owner: str) -> list[str]:
    """The creation time lasts as long as the disk, and the blocks and samples survive a copy of the files.

    A restored volume has the blocks of its original, but a record of its restore and usually another owner.
    """
    with capture(data) as tsdb:
        blocks = {ulid.encode() for block in tsdb.blocks for ulid in block.compaction.sources or (block.ulid,)}
        samples = [_first_samples(segment) for segment in reversed(tsdb.wal)]
    origin = owner.encode() + _read_optional(data / DONE_FILE)
    traits = filter(None, [_creation_time(data / WAL).encode(), *sorted(blocks, reverse=True), *samples])
    return [hashlib.sha256(origin + trait).hexdigest()[:16] for trait in traits]


def _first_samples(segment: DataFile) -> bytes:
    return next((record.data for record in read_records(segment.read()) if record.data[0] in SAMPLES), b"")


def _creation_time(path: Path) -> str:
    """Return "" unless the file system records it. Python's `stat` does not have it on Linux."""
    result = ctypes.create_string_buffer(_STATX.size)
    statx = getattr(ctypes.CDLL(None), "statx", None)
    if statx is None or statx(_AT_FDCWD, bytes(path), 0, _STATX_BTIME, result):
        return ""
    mask, seconds, nanoseconds = _STATX.unpack(result.raw)
    return f"{seconds}.{nanoseconds:09d}" if mask & _STATX_BTIME and seconds else ""


def _read_optional(path: Path) -> bytes:
    with suppress(FileNotFoundError):
        return path.read_bytes()
    return b""

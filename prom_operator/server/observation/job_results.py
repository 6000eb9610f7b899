"""The results that snapshot and restore Jobs write to their termination messages."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.snapshot.manifest import Manifest
from common.snapshot.result import MAX_LISTED_SNAPSHOTS, BaseResult, decode_result, encode_with_newest


class SnapshotSummary(Struct, frozen=True, array_like=True):
    """A snapshot in as few bytes as can be."""

    key: str
    time: str
    size: int
    min_time: int
    max_time: int
    version: str


class SnapshotResult(BaseResult, frozen=True, kw_only=True):
    """One run."""

    bucket: str = ""
    shard: int = 0
    taken: SnapshotSummary | None = None
    deleted: int = 0
    """Snapshots that retention took away."""
    warning: str = ""
    """What went wrong after the snapshot was safe."""
    newest: tuple[SnapshotSummary, ...] = ()
    """Good ones of the same schedule in the bucket, newest first, as many as have room."""


def summarize(manifest: Manifest) -> SnapshotSummary:
    """A manifest in short."""
    item = manifest
    return SnapshotSummary(item.key, item.time, item.size, item.min_time, item.max_time, item.version)


def encode_snapshot_result(result: SnapshotResult, newest: Sequence[Manifest] = ()) -> bytes:
    """The message; as many of the newest go in as fit."""
    return encode_with_newest(result, [summarize(m) for m in newest[:MAX_LISTED_SNAPSHOTS]])


def decode_snapshot_result(message: str) -> SnapshotResult | None:
    """The message of a container that has ended; None for one that was killed before it could say anything."""
    return decode_result(message, SnapshotResult)


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """One volume."""

    key: str = ""
    """The snapshot that was chosen."""


def decode_restore_result(message: str) -> RestoreResult | None:
    """The message of a container that has ended; None for one that was killed before it could say anything."""
    return decode_result(message, RestoreResult)

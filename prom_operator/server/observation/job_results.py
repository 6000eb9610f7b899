"""The results that snapshot and restore Jobs write to their termination messages."""

from __future__ import annotations

from msgspec import Struct

from common.snapshot.manifest import Manifest
from common.snapshot.result import BaseResult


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


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """One volume."""

    key: str = ""
    """The snapshot that was chosen."""

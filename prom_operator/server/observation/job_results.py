"""The results that snapshot and restore Jobs write to their termination messages."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import BaseResult
from common.snapshot.manifest import Manifest


class SnapshotSummary(Struct, frozen=True, array_like=True):
    """A snapshot, encoded as an array to save space."""

    key: str
    time: str
    size: int
    min_time: int
    max_time: int
    version: str


class SnapshotResult(BaseResult, frozen=True, kw_only=True):
    """The result of a snapshot Job."""

    bucket: str = ""
    shard: int = 0
    taken: SnapshotSummary | None = None
    deleted: int = 0
    """The number of snapshots that retention deleted."""
    warning: str = ""
    """A failure that occurred after the snapshot was stored."""
    newest: tuple[SnapshotSummary, ...] = ()
    """The schedule's complete snapshots, newest first, as many as fit in the message."""


def summarize(manifest: Manifest) -> SnapshotSummary:
    """Return the summary of a manifest."""
    return SnapshotSummary(
        manifest.key, manifest.time, manifest.size, manifest.min_time, manifest.max_time, manifest.version
    )


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """The result of restoring one volume."""

    key: str = ""
    """The snapshot that was restored."""
    version: str = ""
    """The version of the server that took it."""

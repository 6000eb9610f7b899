"""The results that Jobs write to their termination messages, and the sources that a restore Job is given."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import BaseResult, BaseSnapshotResult
from common.sdk.jobs import Manifest
from common.sdk.recovery import Ancestry


class SnapshotSummary(Struct, frozen=True, array_like=True):
    """A snapshot, encoded as an array to save space."""

    key: str
    time: str
    size: int
    min_time: int
    max_time: int
    version: str


class SnapshotResult(BaseSnapshotResult[SnapshotSummary], frozen=True, kw_only=True):
    """The result of a snapshot Job."""

    shard: int = 0
    uploaded: int = 0
    """The bytes that an incremental snapshot has added."""


def summarize(manifest: Manifest) -> SnapshotSummary:
    """Return the summary of a manifest."""
    return SnapshotSummary(
        manifest.key, manifest.time, manifest.size, manifest.min_time, manifest.max_time, manifest.version
    )


class RestoreSource(Struct, frozen=True, rename="camel", kw_only=True, omit_defaults=True):
    """The snapshots of one Prometheus in one destination."""

    place: dict[str, str | bool | None]
    """The options with which a Job opens the destination, such as `bucket` and `s3-endpoint`."""
    prefix: str
    """The prefix that all shards share."""
    ids: tuple[str, ...] = ()
    """Its IDs in the lineage. Without any, the Job takes the latest Prometheus there, and its ancestors."""
    until: str = ""
    """With `ids`, the time after which its snapshots are not part of the data."""


class RestoredPart(Struct, frozen=True, array_like=True):
    """The samples that came from one snapshot. Their range is in milliseconds since the epoch."""

    key: str
    time: str
    min_time: int
    max_time: int


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """The result of restoring one volume."""

    key: str = ""
    """The newest snapshot that was restored; empty if the shard has none."""
    version: str = ""
    """The highest version of the servers that took the snapshots."""
    shard: int = 0
    parts: tuple[RestoredPart, ...] = ()
    """Newest first, as many as fit in the message."""
    more_parts: int = 0
    """The number of parts that did not fit."""
    left_out: tuple[str, ...] = ()
    """What the backups hold and the new server does not get, and why."""
    ancestry: Ancestry | None = None


class DrillResult(BaseResult, frozen=True, kw_only=True):
    """The result of one shard's restore drill."""

    key: str = ""
    note: str = ""
    """What was checked."""

"""The result that a snapshot Job reports in its termination message, and the styles of snapshot keys."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal

from msgspec import Struct

from common.snapshot.manifest import Manifest
from common.snapshot.result import MAX_LISTED_SNAPSHOTS, BaseResult, encode_with_newest

KeyStyle = Literal["plain", "backup", "once", "2017"]
"""plain: `<prefix>/<time>-<revision>-<schedule>.db`, ours; without the schedule for one by hand. backup and once:
EtcdBackup's, a series and a single one. 2017: that of the first coreos/etcd-operator."""


class SnapshotSummary(Struct, frozen=True, array_like=True):
    """A snapshot in as few bytes as can be."""

    key: str
    time: str
    revision: int
    size: int
    version: str
    sha256: str


class SnapshotResult(BaseResult, frozen=True, kw_only=True):
    """One run."""

    bucket: str = ""
    taken: SnapshotSummary | None = None
    hash_kv: int = 0
    compact_revision: int = 0
    deleted: int = 0
    """Snapshots that retention took away."""
    warning: str = ""
    """What went wrong after the snapshot was safe."""
    newest: tuple[SnapshotSummary, ...] = ()
    """Good ones of the same schedule in the bucket, newest first, as many as have room."""


def summarize_manifest(manifest: Manifest) -> SnapshotSummary:
    """A manifest in short."""
    return SnapshotSummary(
        manifest.key, manifest.time, manifest.revision, manifest.size, manifest.version, manifest.sha256
    )


def encode_snapshot_result(result: SnapshotResult, newest: Sequence[Manifest] = ()) -> bytes:
    """The message; as many of the newest go in as fit."""
    return encode_with_newest(result, [summarize_manifest(m) for m in newest[:MAX_LISTED_SNAPSHOTS]])

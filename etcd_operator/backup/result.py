"""The result that a snapshot Job reports in its termination message, and the styles of snapshot keys."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal

from msgspec import Struct

from common.sdk import BaseSnapshotResult
from common.sdk.jobs import Manifest, encode_with_newest

KeyStyle = Literal["plain", "backup", "once", "2017"]
"""`plain` is `<prefix>/<time>-<revision>[-<schedule>].db`. `backup` and `once` are the periodic and one-time keys of an
EtcdBackup, and `2017` is the format of the early coreos/etcd-operator.
"""


class SnapshotSummary(Struct, frozen=True, array_like=True):
    """A snapshot in a compact encoding."""

    key: str
    time: str
    revision: int
    size: int
    version: str
    sha256: str


class SnapshotResult(BaseSnapshotResult[SnapshotSummary], frozen=True, kw_only=True):
    """The result of one snapshot Job."""

    hash_kv: int = 0
    compact_revision: int = 0


def summarize_manifest(manifest: Manifest) -> SnapshotSummary:
    """Return the summary of a manifest."""
    return SnapshotSummary(
        manifest.key, manifest.time, manifest.revision, manifest.size, manifest.version, manifest.sha256
    )


def encode_snapshot_result(result: SnapshotResult, newest: Sequence[Manifest] = ()) -> bytes:
    """Encode the termination message, with as many of the newest snapshots as fit."""
    return encode_with_newest(result, [summarize_manifest(m) for m in newest])

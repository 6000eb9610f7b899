"""The result that a restore Job or init container reports in its termination message (at most 4,096 bytes)."""

from __future__ import annotations

from msgspec import Struct

from common.snapshot.result import BaseResult

SNAPSHOT_MISSING = "SnapshotMissing"
SNAPSHOT_TOO_NEW = "SnapshotTooNew"
SNAPSHOT_TOO_OLD = "SnapshotTooOld"
VOLUME_TOO_SMALL = "VolumeTooSmall"
RESTORE_NOT_PENDING = "RestoreNotPending"
DRILL_DIFFERS = "DrillDiffers"
ETCD_UNREACHABLE = "EtcdUnreachable"


class SelectedSnapshot(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The object that all members are restored from."""

    bucket: str
    key: str
    size: int
    sha256: str
    revision: int
    version: str = ""
    """The etcd version that took the snapshot; empty if it has no manifest."""
    time: str = ""
    hash_kv: int = 0
    compact_revision: int = 0


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """The result of one restore step."""

    chosen: SelectedSnapshot | None = None
    revision: int = 0
    """The revision of the etcd that was verified."""

"""The result that a restore Job or init container reports in its termination message (at most 4,096 bytes)."""

from __future__ import annotations

import msgspec
from msgspec import Struct

from common.snapshot.result import decode_result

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
    """Of the etcd that it was taken from; empty for an object without a manifest."""
    time: str = ""
    hash_kv: int = 0
    compact_revision: int = 0


class RestoreResult(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """One run."""

    reason: str = ""
    """Why it failed; empty where it succeeded."""
    message: str = ""
    chosen: SelectedSnapshot | None = None
    revision: int = 0
    """Of an etcd that was asked."""

    @property
    def succeeded(self) -> bool:
        """It did what it was to do."""
        return not self.reason


def encode_restore_result(outcome: RestoreResult) -> bytes:
    """The message."""
    return msgspec.json.encode(outcome)


def decode_restore_result(message: str) -> RestoreResult | None:
    """The message of a container that has ended; None for one that was killed before it could say anything."""
    return decode_result(message, RestoreResult)

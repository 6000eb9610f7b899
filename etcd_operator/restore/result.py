"""The result that a restore Job or init container reports in its termination message (at most 4,096 bytes)."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import BaseResult
from common.sdk.recovery import Ancestry
from etcd_operator.keys.result import KeysResult

SNAPSHOT_MISSING = "SnapshotMissing"
SNAPSHOT_TOO_NEW = "SnapshotTooNew"
SNAPSHOT_TOO_OLD = "SnapshotTooOld"
VOLUME_TOO_SMALL = "VolumeTooSmall"
NOT_STAGED = "NotStaged"
RESTORE_NOT_PENDING = "RestoreNotPending"
DRILL_DIFFERS = "DrillDiffers"
ETCD_UNREACHABLE = "EtcdUnreachable"
STREAM_MISSING = "StreamMissing"
TARGET_NOT_RECOVERABLE = "TargetNotRecoverable"
TIMELINE_AMBIGUOUS = "TimelineAmbiguous"


class Replay(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The revisions of a continuous backup that are applied on top of a snapshot."""

    prefix: str
    timeline: str
    revision: int
    """The target: the last revision that is applied."""
    time: str = ""
    """When the target revision was recorded, in RFC 3339."""
    size: int = 0
    """The most bytes that the revisions add to the database."""
    digest: int = 0
    """The timeline's digest at the target, by which each member knows that it replays what was verified."""
    cluster_id: str = ""
    """The etcd cluster that wrote the timeline, in hexadecimal."""
    highest_revision: int = 0
    """The highest revision in any timeline under the prefix. Clients may have seen it."""
    settings_digest: str = ""
    """Set for a promotion, whose members start from their own copies. It identifies the users and roles in those."""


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
    replay: Replay | None = None
    """Set for a point-in-time restore. The other fields then describe the base snapshot."""
    warning: str = ""
    """How the selection differs from what was requested, for the user."""
    cluster_id: str = ""
    """The etcd cluster that it was taken from, in hexadecimal; empty if it has no manifest."""
    ancestry: Ancestry | None = None
    """That of a cluster that starts from this data; None if the snapshot has no manifest."""
    volume_bytes: int = 0
    """The size of the volumes that it was taken from; 0 if unknown."""
    hold_failed: bool = False
    """Whether the destination rejected the hold that protects it from retention."""

    @property
    def restored_bytes(self) -> int:
        """The most bytes that the database can have after the restore."""
        return self.size + (self.replay.size if self.replay is not None else 0)

    @property
    def restored_revision(self) -> int:
        """The revision of the restored data, before any bump."""
        return self.replay.revision if self.replay is not None else self.revision

    @property
    def restored_time(self) -> str:
        """When the restored data was stored; empty if the snapshot has no manifest."""
        return self.replay.time if self.replay is not None else self.time


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """The result of one restore step."""

    chosen: SelectedSnapshot | None = None
    revision: int = 0
    """The revision of the etcd that was verified."""
    keys: KeysResult | None = None
    wrote_nothing: bool = False
    """Whether a restore of keys has failed before its first write."""

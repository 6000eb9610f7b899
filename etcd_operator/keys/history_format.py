"""What `triad history` asks its Job, and the records that the Job sends back, one JSON object per line."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from common.sdk.backups import RecoveryTarget
from etcd_operator.keys.selection import KeySelection

PROGRAM = "history"
LARGE_DELETION_KEYS = 10


class HistoryQuery(Struct, frozen=True, kw_only=True):
    """The keys and the range of the backup."""

    view: Literal["changes", "keys", "diff"]
    """`keys` is the state at `until`, and `diff` compares the states at both ends."""
    keys: KeySelection
    since: RecoveryTarget = RecoveryTarget()
    """The last point before the range. Its default stands for the start of the backup."""
    until: RecoveryTarget = RecoveryTarget()
    limit: int = 0
    """How many of the last changes to send, or of the first keys. With 0, all are sent, and none is summarized."""
    values: bool = False


class Version(Struct, frozen=True, rename="camel", omit_defaults=True, kw_only=True):
    """A value of a key."""

    revision: int
    size: int
    lease: int = 0
    value: bytes | None = None
    """None unless it was requested."""


class _Record(Struct, frozen=True, rename="camel", omit_defaults=True, kw_only=True, tag=True):
    pass


class Write(_Record, frozen=True, kw_only=True):
    """A put or a deletion."""

    timeline: str
    revision: int
    time: str
    key: bytes
    put: Version | None = None
    """None for a deletion."""


class Deletion(_Record, frozen=True, kw_only=True):
    """Many keys that were deleted by one revision, or in quick succession."""

    timeline: str
    revision: int
    last_revision: int
    time: str
    prefix: bytes
    """What all of the keys start with."""
    count: int


class LargeDeletions(_Record, frozen=True, kw_only=True):
    """The largest deletions in the whole range, oldest first."""

    deletions: list[Deletion]


class Difference(_Record, frozen=True, kw_only=True):
    """A key at two points. The view `keys` has only the second."""

    key: bytes
    before: Version | None = None
    after: Version | None = None


class Point(_Record, frozen=True, kw_only=True):
    """The revision that stands for an end of the range."""

    timeline: str
    revision: int
    time: str


class Notice(_Record, frozen=True, kw_only=True):
    """Something that the records lack, or that changes their meaning."""

    message: str


Record = Write | Deletion | LargeDeletions | Difference | Point | Notice

"""What the `list-snapshots` Job finds in a bucket, and how that travels through the Job's log. Pure."""

from __future__ import annotations

import base64
import zlib
from collections.abc import Iterable
from typing import TypeVar

import msgspec
from msgspec import Struct

PROGRAM = "list-snapshots"
LATEST = "latest"
COMPLETE, PARTIAL, FAILED, CORRUPT = "Complete", "Partial", "Failed", "Corrupt"
_LINE_PREFIX = b"listing: "
_LINE_BYTES = 4000  # container runtimes split longer lines, and can put a line of stderr between the parts
S = TypeVar("S", bound=Struct)


class StoredSnapshot(Struct, frozen=True, rename="camel", kw_only=True, omit_defaults=True):
    """One snapshot in a bucket. Each application sets the optional fields that it has."""

    name: str
    """The object key below the prefix, or the name in an Elasticsearch repository."""
    prefix: str
    time: str
    state: str
    key: str = ""
    """What a restore's `source.key` takes."""
    safety: bool = False
    """Whether a restore took it. It never counts as the latest."""
    owner_uid: str = ""
    schedule: str = ""
    size: int | None = None
    version: str = ""
    revision: int | None = None
    shard: int | None = None
    samples_from: str = ""
    samples_until: str = ""
    index_count: int | None = None
    indices: tuple[str, ...] = ()
    """Only for a selected snapshot."""
    empty: bool = False
    """Whether it has none of the user's data. It counts as the latest only if all others are empty too."""


class RecoverableWindow(Struct, frozen=True, rename="camel", kw_only=True):
    """A range of one timeline of a continuous backup in which every revision can be restored. Times are RFC 3339."""

    timeline: str
    first_revision: int
    first_time: str
    last_revision: int
    last_time: str


class RecoveryPoint(Struct, frozen=True, rename="camel", kw_only=True):
    """The revision that a point-in-time restore would reach."""

    timeline: str
    """Empty if the latest state is a full snapshot, which is newer than the continuous backup."""
    revision: int
    time: str
    warning: str = ""


class Listing(Struct, frozen=True, rename="camel", kw_only=True):
    """The result of the Job."""

    snapshots: tuple[StoredSnapshot, ...] = ()
    """Newest first."""
    windows: tuple[RecoverableWindow, ...] = ()
    """Newest first."""
    target: RecoveryPoint | None = None
    """Only if a target was requested. `snapshots` then has only the snapshot from which the replay starts."""


def newest_first(snapshots: Iterable[StoredSnapshot]) -> list[StoredSnapshot]:
    """Sort snapshots by the time when they were taken."""
    return sorted(snapshots, key=lambda s: (s.time, s.revision or 0, s.name), reverse=True)


def select(snapshots: Iterable[StoredSnapshot], wanted: str) -> StoredSnapshot | None:
    """Return the snapshot with this name or key, or for `latest` the newest complete one."""
    if wanted == LATEST:
        complete = [s for s in newest_first(snapshots) if s.state == COMPLETE and not s.safety]
        return next(iter([s for s in complete if not s.empty] or complete), None)
    return next((s for s in newest_first(snapshots) if wanted in (s.name, s.key, f"{s.prefix}/{s.name}")), None)


def to_log(listing: Struct) -> bytes:
    """Encode a listing as log lines. A termination message holds only 4 KiB, and the kubelet rotates logs at 10 MiB."""
    text = base64.b64encode(zlib.compress(msgspec.json.encode(listing)))
    return b"".join(_LINE_PREFIX + text[at : at + _LINE_BYTES] + b"\n" for at in range(0, len(text), _LINE_BYTES))


def from_log(log: bytes, type_: type[S] = Listing) -> S | None:  # type: ignore[assignment]
    """Return the listing in a log that also has other lines, or None if any part of it is missing."""
    text = b"".join(line.removeprefix(_LINE_PREFIX) for line in log.splitlines() if line.startswith(_LINE_PREFIX))
    try:
        return msgspec.json.decode(zlib.decompress(base64.b64decode(text)), type=type_)
    except (ValueError, zlib.error, msgspec.MsgspecError):
        return None

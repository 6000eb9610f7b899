"""What the `list-snapshots` Job finds in a bucket, and how that travels through the Job's log. Pure."""

from __future__ import annotations

import base64
import zlib
from collections.abc import Iterable

import msgspec
from msgspec import Struct

from common.features.backups.coverage import WHOLE, Coverage
from common.features.backups.formats.gone import GoneHistory
from common.features.backups.formats.manifest import Manifest, Owner
from common.limits.compression import decompress
from common.text import epoch, timestamp

PROGRAM = "list-snapshots"
LATEST = "latest"
COMPLETE = "Complete"
PARTIAL = "Partial"
FAILED = "Failed"
CORRUPT = "Corrupt"
ARCHIVED = "Archived"
"""The state of a snapshot whose manifest is in an offline tier, so that only its key and its time are known."""
_MAX_LISTING_BYTES = 256 << 20
_LINE_PREFIX = b"listing: "
_LINE_BYTES = 4000  # container runtimes split longer lines, and can put a line of stderr between the parts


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
    owner: str = ""
    """The namespace and name of the cluster that took it."""
    cluster_id: str = ""
    coverage: Coverage | None = None
    """None if it holds the entire database."""
    volume_bytes: int = 0
    group_volume_bytes: tuple[tuple[str, int], ...] = ()
    """The largest volume of each node set, where their sizes can differ."""
    anonymous_access: bool = False
    """Whether the cluster that took it is known to have served clients without TLS or a login."""
    timeline: str = ""
    """Set only for the end of a continuous backup, which has no name."""

    @property
    def writer(self) -> Owner:
        """The cluster that took it."""
        namespace, _, name = self.owner.partition("/")
        return Owner(uid=self.owner_uid, namespace=namespace, name=name, cluster_id=self.cluster_id)

    @property
    def taken(self) -> float:
        """Its time in seconds since the epoch."""
        return epoch(self.time)

    @property
    def covers(self) -> Coverage:
        """What it holds."""
        return self.coverage or WHOLE


def describe_manifest(manifest: Manifest, prefix: str, state: str = COMPLETE) -> StoredSnapshot:
    """Return the entry of a snapshot in the listing of a prefix."""
    return StoredSnapshot(
        name=manifest.key.removeprefix(f"{prefix}/"),
        prefix=prefix,
        key=manifest.key,
        time=manifest.time,
        state=state,
        owner_uid=manifest.owner.uid,
        schedule=manifest.schedule,
        size=manifest.size,
        version=manifest.version,
        revision=manifest.revision or None,
        samples_from=timestamp(manifest.min_time / 1000) if manifest.min_time else "",
        samples_until=timestamp(manifest.max_time / 1000) if manifest.max_time else "",
        owner=str(manifest.owner) if manifest.owner.name else "",
        cluster_id=manifest.owner.cluster_id,
        coverage=None if manifest.covers == WHOLE else manifest.covers,
        volume_bytes=manifest.volume_bytes or 0,
    )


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


class RecoveredParts(Struct, frozen=True, rename="camel", kw_only=True):
    """What a recovery takes from one snapshot."""

    snapshot: str
    prefix: str
    time: str
    parts: tuple[str, ...]


class Listing(Struct, frozen=True, rename="camel", kw_only=True):
    """The result of the Job."""

    snapshots: tuple[StoredSnapshot, ...] = ()
    """Newest first."""
    windows: tuple[RecoverableWindow, ...] = ()
    """Newest first."""
    target: RecoveryPoint | None = None
    """Only if a target was requested. `snapshots` then has only the snapshot from which the replay starts."""
    recovery: tuple[RecoveredParts, ...] = ()
    """Newest first. It is empty if every backup holds the entire database."""
    left_out: tuple[str, ...] = ()
    """The data in the destination that a recovery, or the latest snapshot if that was selected, does not have."""


class Listings(Struct, frozen=True, kw_only=True):
    """The result of a Job that lists several prefixes. Each is in one of the two mappings."""

    listings: dict[str, Listing] = {}
    errors: dict[str, str] = {}
    neighbors: dict[str, tuple[GoneHistory, ...] | str] = {}
    """By folder, its unknown prefixes that have an owner, or why it was not read."""


def newest_first(snapshots: Iterable[StoredSnapshot]) -> list[StoredSnapshot]:
    """Sort snapshots by the time when they were taken."""
    return sorted(snapshots, key=lambda s: (s.taken, s.revision or 0, bool(s.timeline), s.name), reverse=True)


def select_snapshot(snapshots: Iterable[StoredSnapshot], selector: str) -> StoredSnapshot | None:
    """Return the snapshot with this name or key, or for `latest` the newest complete one."""
    if selector == LATEST:
        complete = [s for s in newest_first(snapshots) if s.state == COMPLETE and not s.safety]
        return next(iter([s for s in complete if not s.empty] or complete), None)
    return next((s for s in newest_first(snapshots) if selector in (s.name, s.key, f"{s.prefix}/{s.name}")), None)


def to_log(listing: Struct) -> bytes:
    """Encode a listing as log lines. A termination message holds only 4 KiB, and the kubelet rotates logs at 10 MiB."""
    text = base64.b64encode(zlib.compress(msgspec.json.encode(listing)))
    return b"".join(_LINE_PREFIX + text[at : at + _LINE_BYTES] + b"\n" for at in range(0, len(text), _LINE_BYTES))


def from_log[S: Struct](log: bytes, type_: type[S] = Listing) -> S | None:  # type: ignore[assignment]
    """Return the listing in a log that also has other lines, or None if any part of it is missing."""
    text = b"".join(line.removeprefix(_LINE_PREFIX) for line in log.splitlines() if line.startswith(_LINE_PREFIX))
    try:
        return msgspec.json.decode(decompress(base64.b64decode(text), _MAX_LISTING_BYTES), type=type_)
    except ValueError, zlib.error, msgspec.MsgspecError:
        return None

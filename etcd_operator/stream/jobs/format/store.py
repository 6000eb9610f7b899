"""The objects of a continuous backup under a prefix: timelines, their bases and their segments."""

from __future__ import annotations

import logging
import re
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import dropwhile

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Failure, timestamp
from common.sdk.jobs import MAX_CONCURRENT_READS, Manifest, RecoverableWindow, index_objects
from common.sdk.storage import (
    CHECKSUM_MISMATCH,
    OBJECT_ARCHIVED,
    OBJECT_LOCKED,
    OBJECT_MISSING,
    PART_BYTES,
    STREAM_FOLDER,
    Ignoring,
    Storage,
    StoredObject,
    encrypt,
    key_suffix,
)
from etcd_operator.stream.jobs.format.segment import CorruptSegment
from etcd_operator.stream.report import Promotion

log = logging.getLogger(__name__)
REVISIONS_PER_FOLDER = 100_000
"""MinIO and file system gateways read a whole folder to list any part of it."""
_TIMELINE_ID = re.compile(r"(\d+)-[0-9a-f]+")
_SEGMENT_NAME = re.compile(r"(\d{19})-(\d+)-(\d+)\.seg(\.age)?")
_BASE_NAME = re.compile(r"(\d{19})-(.+)\.base")


class Timeline(Struct, frozen=True, rename="camel", kw_only=True):
    """One history of consecutive revisions. A restore, a rollback or a gap ends it."""

    id: str
    """A sequence number and a random suffix, such as `3-9f2c1a`."""
    cluster_id: str
    start_revision: int
    """The segments begin after this revision."""
    time: str
    reason: str = ""
    """Why the previous timeline ended; empty for the first one."""
    message: str = ""


class Base(Struct, frozen=True, rename="camel", kw_only=True):
    """A full snapshot that the streamer found to be a state of a timeline."""

    timeline: str
    manifest: Manifest
    digest: int
    """The timeline's digest at the snapshot's revision."""
    observed: int
    """Milliseconds since the epoch. The snapshot has no later write, which is not true of the manifest's time."""
    auth: str = ""
    """The cluster's auth state and revision before the snapshot was taken; empty if unknown."""

    @property
    def revision(self) -> int:
        """The snapshot's revision."""
        return self.manifest.revision

    @property
    def complete_by(self) -> int:
        """The earliest time that it can restore. Users and roles change without a revision, and so after `observed`."""
        return max(self.observed, self.manifest.complete_by)


class BaseRecord(Struct, frozen=True):
    """What the key of a base says."""

    key: str
    revision: int
    snapshot_key: str


class Segment(Struct, frozen=True):
    """A stored segment with the revisions from `first` to `last`."""

    key: str
    size: int
    first: int
    last: int
    observed: int
    """When the last revision was observed, in milliseconds since the epoch."""


_TIMELINE_DECODER = msgspec.json.Decoder(Timeline)
_BASE_DECODER = msgspec.json.Decoder(Base)
_PROMOTION_DECODER = msgspec.json.Decoder(Promotion)


def sequence_number(timeline: str) -> int:
    """Return the number by which timelines are ordered."""
    return int(timeline.partition("-")[0])


class StreamStore:
    """Reads and writes the continuous backup under a schedule's prefix. Its methods raise Failure."""

    def __init__(self, bucket: Storage, prefix: str) -> None:
        self.bucket = bucket
        self.prefix = prefix
        self._root = f"{prefix}/{STREAM_FOLDER}"

    def timeline_ids(self) -> list[str]:
        """Return the IDs of the timelines, oldest first."""
        names = (_name(stored.key) for stored in self.bucket.scan(self.timeline_key("")))
        return sorted(filter(_TIMELINE_ID.fullmatch, names), key=lambda name: (sequence_number(name), name))

    def timeline(self, timeline: str) -> Timeline | None:
        """Return a timeline, or None if its record is missing or unreadable."""
        return self._read(_TIMELINE_DECODER, self.timeline_key(timeline))

    def timelines(self) -> list[Timeline]:
        """Return the timelines, oldest first."""
        return list(filter(None, map(self.timeline, self.timeline_ids())))

    def online_timeline_ids(self) -> list[str]:
        """Like `timeline_ids`, without the oldest ones whose records are archived. The newest is never left out."""
        ids = self.timeline_ids()
        return [*dropwhile(self._is_offline, ids[:-1]), *ids[-1:]]

    def _is_offline(self, timeline: str) -> bool:
        with Ignoring(OBJECT_ARCHIVED):
            self.timeline(timeline)
            return False
        return True

    def timeline_key(self, timeline: str) -> str:
        """Return the key of a timeline's record."""
        return f"{self._root}timelines/{timeline}"

    def write_timeline(self, timeline: Timeline) -> None:
        """Store a timeline's record."""
        self.bucket.write(self.timeline_key(timeline.id), msgspec.json.encode(timeline))

    def promotion(self, cluster_id: str) -> Promotion | None:
        """Return the last promotion of a standby of this etcd cluster, if any was recorded."""
        return self._read(_PROMOTION_DECODER, f"{self._root}promotions/{cluster_id}")

    def promotions(self) -> dict[str, Promotion]:
        """Return the recorded promotions, by the cluster ID of the primary."""
        primaries = (_name(stored.key) for stored in self.bucket.scan(f"{self._root}promotions/"))
        return {primary: found for primary in primaries if primary and (found := self.promotion(primary)) is not None}

    def write_promotion(self, cluster_id: str, promotion: Promotion) -> None:
        """Record the promotion of a standby of this etcd cluster."""
        if self.promotion(cluster_id) != promotion:
            self.bucket.write(f"{self._root}promotions/{cluster_id}", msgspec.json.encode(promotion))

    def snapshot_sizes(self) -> dict[str, int]:
        """Return the size of each object directly under the prefix."""
        return {stored.key: stored.size for stored in self.bucket.scan(f"{self.prefix}/", recursive=False)}

    def newest_snapshot(self) -> Manifest | None:
        """Return the newest complete snapshot directly under the prefix, whether or not it is a base."""
        index = index_objects(list(self.bucket.scan(f"{self.prefix}/", recursive=False)))
        # Keys start with the time. The time of an upload says nothing about a copy.
        by_key = tuple(sorted(index.manifests, key=lambda stored: stored.key, reverse=True))
        found = replace(index, manifests=by_key).read(self.bucket, {})
        return next((manifest for at, manifest in found if index.is_complete(manifest, at)), None)

    def base_records(self, timeline: str) -> list[BaseRecord]:
        """List a timeline's bases by revision, including those whose snapshot was deleted."""
        names = ((o.key, _BASE_NAME.fullmatch(_name(o.key))) for o in self.bucket.scan(self._folder(timeline, "bases")))
        return [BaseRecord(key, int(name[1]), f"{self.prefix}/{name[2]}") for key, name in names if name]

    def base_objects(self, timeline: str) -> Iterator[StoredObject]:
        """Lazily list the records of a timeline's bases."""
        return (o for o in self.bucket.scan(self._folder(timeline, "bases")) if _BASE_NAME.fullmatch(_name(o.key)))

    def segment_objects(self, timeline: str) -> Iterator[StoredObject]:
        """Lazily list all of a timeline's segments, including those that a merged one has replaced."""
        for merged in (True, False):
            yield from filter(_parse_segment, self.bucket.scan(self._segment_folder(timeline, merged)))

    def bases(self, timeline: str) -> list[Base]:
        """Return the existing snapshots from which a timeline can be replayed, by revision. No other may be used."""
        keys = [record.key for record in self.base_records(timeline)]
        sizes = self.snapshot_sizes()
        with ThreadPoolExecutor(MAX_CONCURRENT_READS) as readers:
            reads = [readers.submit(self._read, _BASE_DECODER, key) for key in keys]
        # An archived record costs only its own base, unless it is the newest: the timeline must not look empty.
        online = [read for read in reads if read is reads[-1] or not _is_archived(read.exception())]
        found = filter(None, (read.result() for read in online))
        usable = [base for base in found if sizes.get(base.manifest.key) == base.manifest.size]
        return sorted(usable, key=lambda base: (base.revision, base.observed))

    def write_base(self, base: Base) -> None:
        """Record that a snapshot directly under the prefix belongs to a timeline."""
        name = f"{base.revision:019d}-{_name(base.manifest.key)}.base"
        self.bucket.write(self._folder(base.timeline, "bases") + name, msgspec.json.encode(base))

    def segments(self, timeline: str, after: int = 0) -> Iterator[Segment]:
        """Lazily list the segments that end after a revision, ordered by their last one. They may overlap."""
        for segment in self.list_segments(timeline, after, merged=True):
            after = segment.last
            yield segment
        yield from self.list_segments(timeline, after, merged=False)

    def list_segments(self, timeline: str, after: int = 0, *, merged: bool) -> Iterator[Segment]:
        """Lazily list either the merged segments or those that were uploaded from the watch."""
        folder = self._segment_folder(timeline, merged)
        listed = self.bucket.scan(folder, after=folder + _position(after + 1))
        return (segment for segment in map(_parse_segment, listed) if segment is not None and segment.last > after)

    def contains(self, timeline: str, segment: Segment) -> bool:
        """Whether a segment that was uploaded from the watch has the key of this timeline."""
        return segment.key.startswith(self._segment_folder(timeline, merged=False))

    def write_segment(
        self, timeline: str, body: bytes, *, first: int, last: int, observed: int, merged: bool = False
    ) -> Segment:
        """Store a segment, encrypted if the destination has keys."""
        recipients = self.bucket.keyring.recipients()
        name = f"{_position(last)}-{first}-{observed}.seg{key_suffix(recipients)}"
        key = self._segment_folder(timeline, merged) + name
        try:
            if recipients and len(body) > PART_BYTES:  # to avoid a second copy in memory
                size = self.bucket.upload(key, encrypt([body], recipients))
            else:
                size = len(stored := b"".join(encrypt([body], recipients)))
                self.bucket.write(key, stored, content_type="application/octet-stream")
        except Failure as failure:
            # After a lost response, an immutable container rejects the repeated write of an object that it has.
            if failure.reason != OBJECT_LOCKED or not (size := self.bucket.size(key) or 0):
                raise
        return Segment(key, size, first, last, observed)

    def merged_key(self, timeline: str, segment: Segment) -> str:
        """Return the key that a stored segment has among the merged ones."""
        return self._segment_folder(timeline, merged=True) + "/".join(segment.key.rsplit("/", 2)[1:])

    def read_segment(self, key: str) -> bytes:
        """Return a segment's blocks. Raises CorruptSegment if it is encrypted, and has been altered."""
        with authenticated():
            return self.bucket.keyring.decrypt_bytes(key, self.bucket.read(key))

    def windows(self, timeline: str) -> list[RecoverableWindow]:
        """Return what can be restored, oldest first, judging by listings alone. A missing segment splits a window."""
        bases = self.bases(timeline)
        return recoverable_windows(bases, self.segments(timeline, bases[0].revision)) if bases else []

    def _folder(self, timeline: str, name: str) -> str:
        return f"{self._root}{timeline}/{name}/"

    def _segment_folder(self, timeline: str, merged: bool) -> str:
        return self._folder(timeline, "merged" if merged else "recent")

    def _read[T](self, decoder: msgspec.json.Decoder[T], key: str) -> T | None:
        try:
            return decoder.decode(self.bucket.read(key))
        except msgspec.MsgspecError as error:
            log.warning("Ignoring an unreadable record", extra={"key": key, "error": str(error)})
        except Failure as failure:
            if failure.reason != OBJECT_MISSING:
                raise
        return None


@contextmanager
def authenticated() -> Iterator[None]:
    """Report an encrypted segment that has been altered like any other corrupt one."""
    try:
        yield
    except Failure as failure:
        if failure.reason == CHECKSUM_MISMATCH:
            raise CorruptSegment("is truncated or altered") from None
        raise


def contiguous_runs(segments: Iterable[Segment]) -> list[Segment]:
    """Join segments, ordered by their last revision, wherever no revision is missing. The results have no key."""
    runs: list[Segment] = []
    for segment in segments:
        first = segment.first
        size = segment.size
        while runs and first <= runs[-1].last + 1:
            joined = runs.pop()
            first = min(first, joined.first)
            size += joined.size
        runs.append(Segment("", size, first, segment.last, segment.observed))
    return runs


def recoverable_windows(bases: Sequence[Base], segments: Iterable[Segment]) -> list[RecoverableWindow]:
    """Return the ranges that the segments reach from the bases of one timeline."""
    runs = contiguous_runs(segments)
    windows: list[RecoverableWindow] = []
    for base in bases:
        run = next((run for run in runs if run.first - 1 <= base.revision < run.last), None)
        last, observed = (run.last, run.observed) if run else (base.revision, base.observed)
        if not windows or last > windows[-1].last_revision:
            first_time = -(-base.complete_by // 1000)  # rounded up, so that a restore to this time finds the base
            windows.append(
                RecoverableWindow(
                    timeline=base.timeline,
                    first_revision=base.revision,
                    first_time=timestamp(first_time),
                    last_revision=last,
                    last_time=timestamp(max(first_time, observed / 1000)),
                )
            )
    return windows


def _is_archived(error: BaseException | None) -> bool:
    return isinstance(error, Failure) and error.reason == OBJECT_ARCHIVED


def _name(key: str) -> str:
    return key.rpartition("/")[2]


def _position(revision: int) -> str:
    return f"{revision // REVISIONS_PER_FOLDER:014d}/{revision:019d}"


def _parse_segment(stored: StoredObject) -> Segment | None:
    name = _SEGMENT_NAME.fullmatch(_name(stored.key))
    return Segment(stored.key, stored.size, int(name[2]), int(name[1]), int(name[3])) if name else None

"""Decides after each connect whether etcd still has the history of the newest timeline, or starts a new one."""

from __future__ import annotations

import contextlib
import logging
import secrets
import time
from collections import deque
from collections.abc import Sequence
from typing import NamedTuple

from common.sdk import Failure, timestamp
from common.sdk.storage import KEY_MISSING, OBJECT_MISSING
from etcd_operator.stream.jobs.format.segment import CorruptSegment, Event, decode_parts, next_digest
from etcd_operator.stream.jobs.format.store import Segment, StreamStore, Timeline, sequence_number
from etcd_operator.stream.jobs.streamer.backlog import Backlog
from etcd_operator.stream.jobs.streamer.source import Compacted, Connection, MessageTooLarge, to_event

log = logging.getLogger(__name__)
COMPACTED = "Compacted"
FELL_BEHIND = "FellBehind"
MESSAGE_TOO_LARGE = "MessageTooLarge"
GAP_REASONS = (COMPACTED, FELL_BEHIND, MESSAGE_TOO_LARGE)
CLUSTER_REPLACED = "ClusterReplaced"
DIVERGED = "Diverged"
STREAM_DAMAGED = "StreamDamaged"
KEY_REMOVED = "KeyRemoved"
TIMELINE_CONFLICT = "TimelineConflict"
COMPARED_SEGMENTS = 8
COMPARED_BYTES = 2 << 20
COMPARED_REVISIONS = 100
COMPARED_KEYS = 16
"""How many keys of the last revision are read if compaction has left only its result."""


class Position(NamedTuple):
    """The end of what a timeline stores."""

    timeline: Timeline
    revision: int
    digest: int = 0
    observed: int = 0


class TimelineEnded(Exception):
    """The cluster cannot continue a timeline."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(message)
        self.reason = reason


class Gap(NamedTuple):
    """A revision after which a session could not continue, and why."""

    after: int
    reason: str
    message: str


def fell_behind(received: int, newest: int) -> Gap:
    """Return the gap of a backlog that is too large to read."""
    message = f"revisions {received + 1} to {newest} were not streamed in time, and reading them would stall etcd"
    return Gap(received, FELL_BEHIND, message)


def too_large(received: int) -> Gap:
    """Return the gap of a response that the streamer cannot receive."""
    message = (
        f"the revisions after {received} were not streamed, because etcd sent a message that is too large for the "
        "streamer's memory limit. Raise the limit in spec.jobs.podTemplate"
    )
    return Gap(received, MESSAGE_TOO_LARGE, message)


def resume(store: StreamStore, etcd: Connection, backlog: Backlog, own: Segment | None, gap: Gap | None) -> Position:
    """Return the position from which to stream. Raises Failure.

    `own` is this streamer's last upload, and `gap` what ended its last session.
    """
    newest = next(reversed(store.timeline_ids()), "")
    if not newest:
        return _start_timeline(store, etcd, 1, "", "")
    try:
        return _verified_end(store, etcd, backlog, newest, own=own, gap=gap)
    except TimelineEnded as ended:
        return _start_timeline(
            store, etcd, sequence_number(newest) + 1, ended.reason, f"Timeline {newest} ended: {ended}"
        )


def _verified_end(
    store: StreamStore, etcd: Connection, backlog: Backlog, timeline_id: str, *, own: Segment | None, gap: Gap | None
) -> Position:
    timeline = store.timeline(timeline_id)
    if timeline is None:
        raise TimelineEnded(STREAM_DAMAGED, "its record is unreadable")
    if timeline.cluster_id != f"{etcd.member.cluster_id:x}":
        raise TimelineEnded(CLUSTER_REPLACED, f"the cluster ID changed to {etcd.member.cluster_id:x}")
    newest_base = max((record.revision for record in store.base_records(timeline_id)), default=0)
    tail = deque(store.segments(timeline_id, max(0, newest_base - COMPARED_REVISIONS)), COMPARED_SEGMENTS)
    while len(tail) > 1 and sum(segment.size for segment in tail) > COMPARED_BYTES:
        tail.popleft()
    end = tail[-1].last if tail else timeline.start_revision
    if end < newest_base:
        raise TimelineEnded(STREAM_DAMAGED, "its last segments are missing")
    etcd.probe()  # after the listing, because another streamer may be adding segments
    if etcd.revision < end:
        raise TimelineEnded(DIVERGED, f"the cluster went back from revision {end} to {etcd.revision}")
    if not etcd.has_revision(end):
        raise TimelineEnded(COMPACTED, f"etcd compacted revision {end + 1} before it was streamed")
    if gap is None or gap.after != end:
        try:
            # First, because the watch of the comparison also makes etcd read the backlog.
            if backlog.is_affordable(end):
                return _compared_end(store, etcd, backlog, timeline, tail, newest_base=newest_base, own=own)
            gap = fell_behind(end, etcd.revision)
        except MessageTooLarge:
            gap = too_large(end)
    raise TimelineEnded(gap.reason, gap.message)


def _compared_end(
    store: StreamStore,
    etcd: Connection,
    backlog: Backlog,
    timeline: Timeline,
    tail: Sequence[Segment],
    *,
    newest_base: int,
    own: Segment | None,
) -> Position:
    start = timeline.start_revision
    if not tail:
        # With no segment to compare, only a compaction, which a rollback would have undone, identifies the history.
        if newest_base > 1 and not etcd.is_compacted_at(start):
            raise TimelineEnded(DIVERGED, f"the cluster is no longer compacted at revision {start}")
        return Position(timeline, start)
    if own is not None and store.contains(timeline.id, own) and own not in tail:
        _compare_own(store, etcd, backlog, own)
    return Position(timeline, tail[-1].last, _compare(store, etcd, tail), tail[-1].observed)


def _compare_own(store: StreamStore, etcd: Connection, backlog: Backlog, own: Segment) -> None:
    """Detect a late upload of revisions that were rolled back, after which another streamer continued the timeline."""
    try:
        if backlog.is_affordable(own.last):
            _compare(store, etcd, [own])
    except Compacted:
        return
    except Failure as failure:
        if failure.reason != OBJECT_MISSING:
            raise


def _compare(store: StreamStore, etcd: Connection, segments: Sequence[Segment]) -> int:
    """Compare the last stored revisions with etcd's, and return the digest of the last one."""
    end = segments[-1].last
    stored, last_events, digest = _read_checksums(store, segments)
    start = min(stored)
    while True:
        try:
            live = _watch_checksums(etcd, start, end) if start <= end else {}
            break
        except Compacted as compacted:
            if compacted.revision > end:
                raise
            start = compacted.revision + 1
    differing = [number for number in sorted(stored) if number >= start and live.get(number) != stored[number]]
    if start > end and not all(etcd.shows(event, end) for event in last_events):
        differing = [end]
    if differing:
        raise TimelineEnded(DIVERGED, f"the cluster has different contents at revision {differing[0]}")
    return digest


def _read_checksums(store: StreamStore, segments: Sequence[Segment]) -> tuple[dict[int, int], list[Event], int]:
    """Return a checksum of each of the last revisions, and some events and the digest of the very last."""
    end = segments[-1].last
    checksums: dict[int, int] = {}
    events: list[Event] = []
    running = digest = 0
    for segment in segments:
        try:
            for part in decode_parts(store.read_segment(segment.key)):
                if part.number > end - COMPARED_REVISIONS:
                    checksums[part.number] = next_digest(running, part.events)
                    running = checksums[part.number] if part.partial else 0
                if part.number == end:
                    events = part.events[:COMPARED_KEYS]
                    digest = part.digest
        except CorruptSegment as corrupt:
            raise TimelineEnded(STREAM_DAMAGED, f"{segment.key} {corrupt}") from None
        except Failure as failure:
            if failure.reason != KEY_MISSING:
                raise
            raise TimelineEnded(KEY_REMOVED, f"the key of {segment.key} is no longer configured") from None
    if end not in checksums:
        raise TimelineEnded(STREAM_DAMAGED, f"{segments[-1].key} lacks revision {end}")
    return checksums, events, digest


def _watch_checksums(etcd: Connection, start: int, end: int) -> dict[int, int]:
    if etcd.is_compacted_at(start):  # the watch might never respond
        raise Compacted(start)
    checksums: dict[int, int] = {}
    with etcd.watch(start) as responses:
        for response in responses:
            for event in response.events:
                number = event.kv.mod_revision
                if number > end:
                    return checksums
                checksums[number] = next_digest(checksums.get(number, 0), [to_event(event)])
            if end in checksums and not response.fragment:
                break
    return checksums


def _start_timeline(store: StreamStore, etcd: Connection, sequence: int, reason: str, message: str) -> Position:
    """Start just before the current revision if possible, so that the next connect has a revision to compare."""
    etcd.probe()
    current = etcd.revision
    readable = current > 1 and reason != MESSAGE_TOO_LARGE and etcd.has_revision(current - 1)
    timeline = Timeline(
        id=f"{sequence}-{secrets.token_hex(3)}",
        cluster_id=f"{etcd.member.cluster_id:x}",
        start_revision=current - 1 if readable else current,
        time=timestamp(time.time()),
        reason=reason,
        message=message,
    )
    store.write_timeline(timeline)
    # Of two streamers that get here at once, at least one sees the other's record, even without conditional writes.
    if any(other != timeline.id and sequence_number(other) >= sequence for other in store.timeline_ids()):
        with contextlib.suppress(Failure):
            store.bucket.delete(store.timeline_key(timeline.id))
        raise Failure(TIMELINE_CONFLICT, "Another streamer is starting a timeline")
    log.info("Started a timeline", extra={"timeline": timeline.id, "reason": reason, "detail": message})
    return Position(timeline, timeline.start_revision)

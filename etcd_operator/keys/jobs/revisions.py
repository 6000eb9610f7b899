"""Reads the revisions between two points from all timelines, and downloads only the segments that have them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.sdk import Failure
from etcd_operator.keys.history_format import Notice
from etcd_operator.restore.jobs.replay.target import Target
from etcd_operator.restore.jobs.replay.timelines import stream_missing
from etcd_operator.restore.result import TARGET_NOT_RECOVERABLE
from etcd_operator.stream.jobs.format.chain import ChainBroken, Position, read_revisions
from etcd_operator.stream.jobs.format.segment import Revision
from etcd_operator.stream.jobs.format.store import Segment, StreamStore, sequence_number


def read_range(store: StreamStore, since: Target, until: Target) -> Iterator[tuple[str, Revision] | Notice]:
    """Yield the revisions after `since` up to `until` with their timelines, and any gaps. Raises Failure."""
    timelines = store.online_timeline_ids()
    if not timelines:
        raise stream_missing(store)
    if until.timeline and until.timeline not in timelines:
        message = f"There is no timeline {until.timeline}; the backup has {', '.join(timelines[-10:])}"
        raise Failure(TARGET_NOT_RECOVERABLE, message)
    reached: dict[int, int] = {}
    """By sequence number, under which two streamers that start at once can record the same history."""
    for timeline in [until.timeline] if until.timeline else timelines:
        number = sequence_number(timeline)
        after = max(since.revision or 0, reached.get(number, 0))
        after, segments = _segments(store, timeline, after, since, until)
        if segments and reached and number not in reached and (record := store.timeline(timeline)):
            yield Notice(message=f"Timeline {timeline} starts at {record.time} ({record.reason}): {record.message}")
        for found in _read(store, timeline, segments, after):
            if isinstance(found, Notice):
                yield found
            elif not _is_after(found.number, found.observed, until) and found.observed > (since.time or 0):
                reached[number] = found.number
                yield timeline, found


def _is_after(revision: int, observed: int, point: Target) -> bool:
    if point.revision is not None:
        return revision > point.revision
    return point.time is not None and observed > point.time


def _segments(store: StreamStore, timeline: str, after: int, since: Target, until: Target) -> tuple[int, list[Segment]]:
    """Return the revision before the range, and its segments. A name has the number and time of the last revision."""
    earlier = 0
    found = []
    for segment in store.segments(timeline, after):
        if segment.observed <= (since.time or 0):
            earlier = segment.last
        elif not _is_after(segment.first, 0, until):
            found.append(segment)
        if _is_after(segment.last, segment.observed, until):
            break
    return earlier or max(after, found[0].first - 1 if found else 0), found


def _read(store: StreamStore, timeline: str, segments: Sequence[Segment], after: int) -> Iterator[Revision | Notice]:
    """Continue behind a missing or corrupt segment, because the accident may be there."""
    reached = after
    for segment in segments:
        if segment.last <= reached:
            continue
        if segment.first > reached + 1:
            yield _gap(timeline, reached + 1, segment.first - 1)
            reached = segment.first - 1
        try:
            for revision in read_revisions(store, Position(timeline, reached), segments[-1].last):
                reached = revision.number
                yield revision
        except ChainBroken:
            continue
    if segments and reached < segments[-1].last:
        yield _gap(timeline, reached + 1, segments[-1].last)


def _gap(timeline: str, first: int, last: int) -> Notice:
    return Notice(message=f"Revisions {first} to {last} of timeline {timeline} are missing or corrupt")

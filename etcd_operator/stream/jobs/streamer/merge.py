"""Merges the small segments of a timeline, so that a day of writes takes hundreds of objects."""

from __future__ import annotations

import logging
from collections.abc import Iterator

from common.sdk import Failure
from common.sdk.storage import KEY_MISSING
from etcd_operator.stream.jobs.format.retention import delete_segments
from etcd_operator.stream.jobs.format.segment import CorruptSegment, verified_blocks
from etcd_operator.stream.jobs.format.store import Segment, StreamStore

log = logging.getLogger(__name__)
MERGED_BYTES = 4 << 20
MERGED_SEGMENTS = 1000


def merge_segments(store: StreamStore, timeline: str, merged_until: int, now: float) -> int:
    """Copy the segments after the last merged one into larger objects, and return the last merged revision.

    `merged_until` is the previous result, or 0. The originals are deleted one round later, when no reader needs them.
    """
    for segment in store.list_segments(timeline, merged_until, merged=True):
        merged_until = segment.last
    # A segment in a hole between merged ones is corrupt, or was uploaded late and repeats revisions.
    delete_segments(store, store.list_segments(timeline, merged=False), merged_until + 1, now)
    for group in _groups(store.list_segments(timeline, merged_until, merged=False)):
        for run, bodies in _intact_runs(store, timeline, group):
            first = min(segment.first for segment in run)
            last = run[-1]
            body = b"".join(bodies)
            bodies.clear()
            store.write_segment(timeline, body, first=first, last=last.last, observed=last.observed, merged=True)
            merged_until = last.last
    return merged_until


def _groups(segments: Iterator[Segment]) -> Iterator[list[Segment]]:
    group: list[Segment] = []
    size = 0
    for segment in segments:
        if group and (size + segment.size > MERGED_BYTES or len(group) >= MERGED_SEGMENTS):
            yield group
            group = []
            size = 0
        group.append(segment)
        size += segment.size
    if group:
        yield group


def _intact_runs(
    store: StreamStore, timeline: str, group: list[Segment]
) -> Iterator[tuple[list[Segment], list[bytes]]]:
    """Yield the segments and contents of each stretch that lacks no revision. A corrupt segment becomes a hole."""
    run: list[Segment] = []
    bodies: list[bytes] = []
    for segment in group:
        try:
            verified_blocks(body := store.read_segment(segment.key))
        except Failure as failure:
            if failure.reason != KEY_MISSING:
                raise
            # The original is deleted in the next round, and its key may still exist elsewhere.
            store.bucket.upload(store.merged_key(timeline, segment), store.bucket.stream(segment.key))
            continue
        except CorruptSegment as corrupt:
            log.error("Skipping a corrupt segment", extra={"key": segment.key, "error": str(corrupt)})
            continue
        if run and segment.first > run[-1].last + 1:
            yield run, bodies
            run = []
            bodies = []
        run.append(segment)
        bodies.append(body)
    if run:
        yield run, bodies

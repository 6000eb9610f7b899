"""Reads the revisions that follow a base, and verifies that they form one history."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from typing import NamedTuple

from common.sdk import Failure
from common.sdk.jobs import MAX_CONCURRENT_READS
from common.sdk.storage import OBJECT_MISSING, Storage
from etcd_operator.stream.jobs.format.segment import CorruptSegment, Event, Revision, decode_chunks, next_digest
from etcd_operator.stream.jobs.format.store import Base, Segment, StreamStore, authenticated
from etcd_operator.stream.report import CHAIN_BROKEN

PREFETCH_BYTES = 16 << 20
CHUNK_BYTES = 4 << 20
"""A larger segment is read in ranges. One revision can make it as large as the database."""
MAX_SKIPPED_SEGMENTS = 100
"""How far to look past a gap for a longer segment, from another streamer, that covers it."""


class Start(NamedTuple):
    """A revision of a timeline that the reader already has, with its digest."""

    timeline: str
    revision: int
    digest: int


class Position(NamedTuple):
    """A revision of a timeline whose digest is unknown, so that the next one is taken as it is."""

    timeline: str
    revision: int
    digest: None = None


class ChainBroken(Failure):
    """A segment is missing or corrupt."""

    def __init__(self, timeline: str, last_revision: int, problem: str) -> None:
        reachable = f"The last reachable revision of timeline {timeline} is {last_revision}"
        super().__init__(CHAIN_BROKEN, f"{reachable}: {problem}")
        self.last_revision = last_revision


def read_revisions(
    store: StreamStore, base: Base | Start | Position, until: int | None = None, *, with_events: bool = True
) -> Iterator[Revision]:
    """Yield each revision after the base once and in order, up to `until` or else the end of the timeline.

    Without `with_events`, the events are verified and dropped, so that a large revision is never in memory as a whole.
    Raises ChainBroken after the last reachable revision, and Failure if the storage fails.
    """
    chain = _Chain(base, with_events)
    failed_at = None
    while until is None or chain.reached < until:
        newest = chain.reached
        skipped = 0
        needed = (s for s in store.segments(base.timeline, chain.reached) if until is None or s.first <= until)
        for segment, chunks in _prefetch(store, needed):
            newest = segment.last
            skipped = skipped + 1 if segment.first > chain.reached + 1 else 0
            if skipped > MAX_SKIPPED_SEGMENTS:
                break
            for revision in () if skipped else chain.extend(segment.key, chunks):
                yield revision
                if revision.number == until:
                    return
        if until is None and chain.reached == newest:
            return
        if failed_at == chain.reached:
            problem = chain.problem or f"no segment contains revision {chain.reached + 1}"
            raise ChainBroken(base.timeline, chain.reached, problem)
        failed_at = chain.reached  # list again, because the streamer may have merged the segments meanwhile


class _Chain:
    def __init__(self, base: Base | Start | Position, with_events: bool) -> None:
        self._with_events = with_events
        self.reached = base.revision
        self._digest: int | None = base.digest
        self.problem = ""
        """Why a segment did not provide the next revision."""

    def extend(self, key: str, chunks: Iterable[bytes]) -> Iterator[Revision]:
        try:
            for revision, digest in self._successors(chunks):
                if self._digest is not None and digest != revision.digest:
                    self.problem = f"{key} belongs to a different history"
                    continue
                self.reached = revision.number
                self._digest = revision.digest
                self.problem = ""
                yield revision
        except CorruptSegment as corrupt:
            self.problem = f"{key} {corrupt}"
        except Failure as failure:
            if failure.reason != OBJECT_MISSING:
                raise

    def _successors(self, chunks: Iterable[bytes]) -> Iterator[tuple[Revision, int]]:
        """Yield each whole revision that has the next number, with the digest that it would give this chain."""
        events: list[Event] = []
        begun = digest = 0
        for part in decode_chunks(chunks, views=not self._with_events):
            if begun and part.number != begun:
                break
            if part.number == self.reached + 1:
                digest = next_digest(digest if begun else self._digest or 0, part.events)
                events += part.events if self._with_events else ()
                if not part.partial:
                    yield Revision(part.number, events, part.digest, part.observed, part.not_before), digest
                    events = []
            part.events.clear()  # frees this block before the next one is read
            begun = part.number if part.partial else 0
        if begun:
            raise CorruptSegment(f"has only a part of revision {begun}")


def _prefetch(store: StreamStore, segments: Iterable[Segment]) -> Iterator[tuple[Segment, Iterator[bytes]]]:
    """Yield each segment with its contents, while the next small ones are being downloaded."""
    ahead: deque[tuple[Segment, Iterator[bytes]]] = deque()
    with ThreadPoolExecutor(MAX_CONCURRENT_READS) as readers:
        for segment in segments:
            if segment.size <= CHUNK_BYTES:
                ahead.append((segment, map(Future.result, [readers.submit(store.read_segment, segment.key)])))
            else:
                ahead.append((segment, _ranges(store.bucket, segment)))
            while len(ahead) > MAX_CONCURRENT_READS or sum(s.size for s, _ in ahead) > PREFETCH_BYTES:
                yield ahead.popleft()
        yield from ahead


def _ranges(bucket: Storage, segment: Segment) -> Iterator[bytes]:
    stored = (bucket.read(segment.key, first, CHUNK_BYTES) for first in range(0, segment.size, CHUNK_BYTES))
    with authenticated():
        yield from bucket.keyring.decrypt(segment.key, stored)

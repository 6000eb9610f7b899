"""Reads the revisions that follow a base, and verifies that they form one history."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor

from common.snapshot.catalog import MAX_CONCURRENT_READS
from common.snapshot.failure import OBJECT_MISSING, Failure
from common.snapshot.s3 import Bucket
from etcd_operator.jobs.stream.segment import CorruptSegment, Revision, decode_segment, next_digest
from etcd_operator.jobs.stream.store import Base, Segment, StreamStore
from etcd_operator.observation.stream_report import CHAIN_BROKEN

PREFETCH_BYTES = 16 << 20
MAX_SKIPPED_SEGMENTS = 100
"""How far to look past a gap for a longer segment, from another streamer, that covers it."""


class ChainBroken(Failure):
    """A segment is missing or corrupt."""

    def __init__(self, timeline: str, last_revision: int, problem: str) -> None:
        reachable = f"The last reachable revision of timeline {timeline} is {last_revision}"
        super().__init__(CHAIN_BROKEN, f"{reachable}: {problem}")
        self.last_revision = last_revision


def read_revisions(store: StreamStore, base: Base, until: int | None = None) -> Iterator[Revision]:
    """Yield each revision after the base once and in order, up to `until` or else the end of the timeline.

    Raises ChainBroken after the last reachable revision, and Failure if S3 fails.
    """
    chain = _Chain(base)
    failed_at = None
    while until is None or chain.reached < until:
        newest, skipped = chain.reached, 0
        for segment, download in _prefetch(store.bucket, store.segments(base.timeline, chain.reached)):
            newest = segment.last
            skipped = skipped + 1 if segment.first > chain.reached + 1 else 0
            if skipped > MAX_SKIPPED_SEGMENTS:
                break
            for revision in () if skipped else chain.extend(segment.key, download):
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
    def __init__(self, base: Base) -> None:
        self.reached, self._digest = base.revision, base.digest
        self.problem = ""
        """Why a segment did not provide the next revision."""

    def extend(self, key: str, download: Future[bytes]) -> Iterator[Revision]:
        try:
            for revision in decode_segment(download.result()):
                if revision.number != self.reached + 1:
                    continue
                if next_digest(self._digest, revision.events) != revision.digest:
                    self.problem = f"{key} belongs to a different history"
                    continue
                self.reached, self._digest, self.problem = revision.number, revision.digest, ""
                yield revision
        except CorruptSegment as corrupt:
            self.problem = f"{key} {corrupt}"
        except Failure as failure:
            if failure.reason != OBJECT_MISSING:
                raise


def _prefetch(bucket: Bucket, segments: Iterable[Segment]) -> Iterator[tuple[Segment, Future[bytes]]]:
    """Yield each segment with its download, while the next ones are being downloaded."""
    ahead: deque[tuple[Segment, Future[bytes]]] = deque()
    with ThreadPoolExecutor(MAX_CONCURRENT_READS) as readers:
        for segment in segments:
            ahead.append((segment, readers.submit(bucket.read, segment.key)))
            while len(ahead) > MAX_CONCURRENT_READS or sum(s.size for s, _ in ahead) > PREFETCH_BYTES:
                yield ahead.popleft()
        yield from ahead

"""Verifies and copies the timelines of a continuous backup."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Sequence

import msgspec
from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import VERIFIED_EARLIER, Check, Copier, failed_check
from common.sdk.resources import epoch
from common.sdk.storage import STREAM_FOLDER, in_parallel
from etcd_operator.restore.jobs.replay.target import format_time
from etcd_operator.stream.jobs.format.chain import ChainBroken, Start, read_revisions
from etcd_operator.stream.jobs.format.store import (
    Base,
    Segment,
    StreamStore,
    Timeline,
    contiguous_runs,
    sequence_number,
)

MAX_PASSES = 5
"""How often a copy lists the segments again, because the streamer has merged some of them meanwhile."""


def check_timeline(store: StreamStore, name: str, bases: Sequence[Base]) -> Check:
    """Read from the oldest base to the end that is listed now."""
    try:
        return Check(name, "OK", _read_to_end(store, bases[0], bases)[1])
    except Failure as failed:
        if len(bases) > 1 and store.bucket.size(bases[0].manifest.key) is None:  # retention has run meanwhile
            return check_timeline(store, name, bases[1:])
        return failed_check(name, failed)


def _read_to_end(store: StreamStore, start: Base | Start, bases: Sequence[Base]) -> tuple[Start, str]:
    """Return the end, and a description of what was read. Each later base must be a state of that history."""
    digests = {base.revision: base.digest for base in bases}
    runs = contiguous_runs(store.segments(start.timeline, start.revision))
    last = max([start.revision, *digests, *(run.last for run in runs)])
    digest = start.digest
    observed = start.observed if isinstance(start, Base) else None
    for revision in read_revisions(store, start, last, with_events=False):
        digest = revision.digest
        observed = revision.observed
        if digests.get(revision.number, digest) != digest:
            raise ChainBroken(start.timeline, revision.number, "a full snapshot there has a different history")
    end = Start(start.timeline, last, digest)
    if observed is None:
        return end, f"up to revision {last}, {VERIFIED_EARLIER}"
    return end, f"revisions {start.revision} to {last}, until {format_time(observed)}"


def copy_timelines(copier: Copier) -> Iterator[Check]:
    """Copy each timeline that starts from a copied snapshot, the newest first."""
    source = StreamStore(copier.source, copier.prefix)
    target = StreamStore(copier.target, copier.target_prefix)
    copier.mirror(f"{copier.prefix}/{STREAM_FOLDER}promotions/")
    records = {name: source.timeline(name) for name in source.online_timeline_ids()}
    for name, record in records.items():
        if record is None and name in source.timeline_ids():
            yield Check(f"timeline {name}", "Failed", "Not copied: its record is unreadable")
    timelines = list(filter(None, records.values()))
    ids = ids_in_copy(timelines, target.timelines())
    for timeline in reversed(timelines):
        bases = [base for base in source.bases(timeline.id) if copier.moved(base.manifest.key) in copier.keys]
        moved = replace(timeline, id=ids[timeline.id])
        # Also without a base: a restore to a time must know that the previous timeline had ended.
        has_expired = not bases and copier.retention.is_limited and timeline != timelines[-1]
        if not has_expired and target.timeline(moved.id) is None:
            copier.record(source.timeline_key(moved.id), msgspec.json.encode(moved))
        if bases:
            yield _TimelineCopy(copier, source, target, bases, moved.id).run()


def ids_in_copy(originals: Sequence[Timeline], copies: Sequence[Timeline]) -> dict[str, str]:
    """Return each timeline's ID in the copy. In an emptied bucket, the numbers start again, and would sort first."""

    def suffix(timeline: Timeline) -> str:
        return timeline.id.partition("-")[2]

    known = {suffix(copy): sequence_number(copy.id) for copy in copies}
    only_in_copy = [copy for copy in copies if suffix(copy) not in map(suffix, originals)]
    ids = {}
    offset = 0
    for timeline in originals:
        number = sequence_number(timeline.id)
        earlier = [sequence_number(copy.id) for copy in only_in_copy if epoch(copy.time) <= epoch(timeline.time)]
        if suffix(timeline) in known:
            offset = known[suffix(timeline)] - number
        elif earlier and number + offset <= max(earlier):
            offset = max(earlier) + 2 - number  # a skipped number tells a restore that writes are missing there
        ids[timeline.id] = f"{number + offset}-{suffix(timeline)}"
    return ids


class _TimelineCopy:
    """The marker has the revision and digest up to which the timeline is verified."""

    def __init__(
        self, copier: Copier, source: StreamStore, target: StreamStore, bases: Sequence[Base], timeline: str
    ) -> None:
        self._copier = copier
        self._source = source
        self._target = target
        self._first = bases[0]
        self._timeline = timeline
        self._name = f"timeline {timeline}"
        self._bases = [replace(base, timeline=timeline, manifest=copier.manifest(base.manifest)) for base in bases]

    def run(self) -> Check:
        recorded = {record.snapshot_key for record in self._target.base_records(self._timeline)}
        added = [base for base in self._bases if base.manifest.key not in recorded]
        try:
            if any(self._copy_segments() for _ in range(MAX_PASSES)):
                check = self._verify(added)
            else:
                check = Check(self._name, "Failed", "Its segments were merged faster than they were copied; run again")
        except Failure as failed:
            check = failed_check(self._name, failed)
        for base in added:  # also after a break in the chain, because a restore can start behind it
            self._target.write_base(base)
        self._copier.count(copied=len(added), present=len(self._bases) - len(added))
        return check

    def _copy_segments(self) -> bool:
        """Return whether all were copied. They go among the merged ones: readers skip other segments before those."""
        return all(list(in_parallel(self._upload, self._missing_segments())))

    def _missing_segments(self) -> Iterator[Segment]:
        marker = self._copier.marker
        after = self._first.revision
        runs = contiguous_runs(self._target.segments(self._timeline, after))
        for segment in self._source.segments(self._first.timeline, after):
            first = max(segment.first, after + 1)
            lacking = next((run.last + 1 for run in runs if run.first <= first <= run.last), first)
            if lacking > segment.last:
                self._copier.count(present=1)
                continue
            if (checkpoint := marker.checkpoint(self._name)) and lacking <= checkpoint[0]:
                marker.set_checkpoint(self._name)
            yield segment

    def _upload(self, segment: Segment) -> bool:
        return self._copier.upload(segment.key, segment.size, self._target.merged_key(self._timeline, segment))

    def _verify(self, added: Sequence[Base]) -> Check:
        start: Base | Start = self._bases[0]
        checkpoint = self._copier.marker.checkpoint(self._name)
        if checkpoint and checkpoint[0] >= start.revision:
            start = added[0] if added and added[0].revision < checkpoint[0] else Start(self._timeline, *checkpoint)
        try:
            end, description = _read_to_end(self._target, start, self._bases)
        except ChainBroken as broken:
            self._replace_segment_after(broken.last_revision)
            end, description = _read_to_end(self._target, start, self._bases)
        if damage := self._check_leftovers(checkpoint):
            return damage  # without a new checkpoint, so that the Job's next pod does not succeed
        gap = self._check_gap(checkpoint)
        self._copier.marker.set_checkpoint(self._name, end.revision, end.digest)
        return gap or Check(self._name, "OK", description)

    def _check_gap(self, checkpoint: tuple[int, ...]) -> Check | None:
        """Report the revisions that the source has expired since the last run, if the copy would have kept them."""
        resumed = self._first.revision
        if not checkpoint or checkpoint[0] >= resumed:
            return None
        runs = contiguous_runs(self._target.segments(self._timeline, checkpoint[0]))
        last = next((run.last for run in runs if run.first <= checkpoint[0] + 1), checkpoint[0])
        if last >= resumed or all(base.revision > last for base in self._target.bases(self._timeline)):
            return None
        problem = f"The copy lacks revisions {last + 1} to {resumed}, which had already expired"
        return Check(self._name, "Skipped", f"{problem}; copy more often")

    def _check_leftovers(self, checkpoint: tuple[int, ...]) -> Check | None:
        """Read what a killed run has copied before the first base that the source still has."""
        if checkpoint and checkpoint[0] >= self._first.revision:
            return None
        starts = [Start(self._timeline, *checkpoint)] if checkpoint else []
        starts += (Start(self._timeline, base.revision, base.digest) for base in self._target.bases(self._timeline))
        for run in contiguous_runs(self._target.segments(self._timeline, starts[0].revision)) if starts else ():
            until = min(run.last, self._first.revision)
            if start := next((one for one in starts if run.first - 1 <= one.revision < until), None):
                try:
                    deque(read_revisions(self._target, start, until, with_events=False), maxlen=0)
                except ChainBroken as broken:
                    return failed_check(self._name, broken)
        return None

    def _replace_segment_after(self, revision: int) -> None:
        """Repair a copy whose original is intact."""
        segment = next(self._source.segments(self._first.timeline, revision), None)
        if segment is not None and segment.first <= revision + 1:
            self._upload(segment)

"""Finds the timeline that contains a target, from listings alone."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.sdk import Failure
from common.sdk.jobs import Catalog, RecoverableWindow
from common.sdk.recovery import MAX_CLOCK_SKEW_SECONDS
from common.sdk.resources import epoch
from etcd_operator.restore.jobs.replay.target import Target, format_time
from etcd_operator.restore.jobs.select import SnapshotQuery, newest_matching
from etcd_operator.restore.result import STREAM_MISSING, TARGET_NOT_RECOVERABLE, TIMELINE_AMBIGUOUS
from etcd_operator.stream.jobs.format.store import (
    Base,
    StreamStore,
    Timeline,
    contiguous_runs,
    recoverable_windows,
    sequence_number,
)

MAX_NAMED_WINDOWS = 8  # more would not fit a termination message


class StoredTimeline(Struct, frozen=True, kw_only=True):
    """What the bucket has of one timeline."""

    record: Timeline
    bases: Sequence[Base]
    windows: Sequence[RecoverableWindow]
    last_revision: int
    """The highest revision in any of its objects, reachable or not."""

    @property
    def number(self) -> int:
        """The sequence number. Two streamers that start at once can record one history twice under it."""
        return sequence_number(self.record.id)

    def bases_for(self, target: Target) -> list[Base]:
        """Return the bases that have no write after the target, newest first."""
        return [
            base
            for base in reversed(self.bases)
            if (target.revision is None or base.revision <= target.revision <= self.last_revision)
            and (target.time is None or base.complete_by <= target.time)
            and target.base_key in ("", base.manifest.key)
        ]


def read_timelines(store: StreamStore) -> list[StoredTimeline]:
    """Return the timelines, oldest first."""
    found = []
    for record in filter(None, map(store.timeline, store.online_timeline_ids())):
        bases = store.bases(record.id)
        runs = contiguous_runs(store.segments(record.id))
        last = max([record.start_revision, *(base.revision for base in bases), *(run.last for run in runs)])
        windows = recoverable_windows(bases, runs)
        found.append(StoredTimeline(record=record, bases=bases, windows=windows, last_revision=last))
    return found


def stream_missing(store: StreamStore) -> Failure:
    """Return the failure for a prefix without timelines."""
    remedy = "set continuous on the snapshot schedule, or restore a full snapshot"
    return Failure(STREAM_MISSING, f"{store.bucket.name}/{store.prefix} has no continuous backup; {remedy}")


def may_be_ahead_of_snapshots(store: StreamStore, excluded: frozenset[str]) -> bool:
    """Whether the prefix has a continuous backup, unless the newest snapshot has all of its writes.

    Only names are read. A continuous backup that ended long ago may be archived, or its key may have been retired.
    """
    segments = (segment for timeline in store.timeline_ids() for segment in store.segments(timeline))
    last = max(segments, key=lambda segment: (segment.observed, segment.last), default=None)
    if last is None:
        return False
    newest = newest_matching(
        Catalog.directly_under(store.bucket, store.prefix).good(), SnapshotQuery(excluded=excluded)
    )
    if newest is None:
        return True
    return last.last > newest.revision or last.observed / 1000 > newest.taken - MAX_CLOCK_SKEW_SECONDS


def pick_timeline(timelines: Sequence[StoredTimeline], target: Target) -> StoredTimeline:
    """Return the timeline to replay, which has a base for the target. Raises Failure."""
    if target.timeline:
        candidates = [t for t in timelines if t.record.id == target.timeline]
    elif target.revision is not None:
        candidates = list(timelines)
    else:  # only the history that the cluster had at that time will do
        begun = [t for t in timelines if target.time is None or epoch(t.record.time) * 1000 <= target.time]
        candidates = [t for t in begun if t.number == begun[-1].number]
    usable = [t for t in candidates if t.bases_for(target)]
    if not usable:
        raise not_recoverable(timelines, target)
    if usable[0].number != usable[-1].number:
        problem = f"Revision {target.revision} exists in several timelines, where it can have different data"
        raise Failure(TIMELINE_AMBIGUOUS, f"{problem}; set timeline to one of them: {_describe_windows(usable)}")
    return max(reversed(usable), key=lambda t: t.last_revision)


def ends_in_gap(timelines: Sequence[StoredTimeline], timeline: StoredTimeline) -> bool:
    """Whether the cluster is known to have had writes after the timeline's end that the bucket lacks."""
    following = next((t for t in timelines if t.number > timeline.number), None)
    if following is None:
        return False
    same_cluster = following.record.cluster_id == timeline.record.cluster_id
    skips_revisions = same_cluster and following.record.start_revision > timeline.last_revision
    return skips_revisions or following.number > timeline.number + 1


def not_recoverable(timelines: Sequence[StoredTimeline], target: Target) -> Failure:
    """Return the failure for a target outside the windows."""
    if target.time is not None:
        subject = f"The time {format_time(target.time)}"
    else:
        subject = "The latest revision" if target.revision is None else f"Revision {target.revision}"
    subject += f" of timeline {target.timeline}" if target.timeline else ""
    subject += f" from snapshot {target.base_key}" if target.base_key else ""
    return Failure(TARGET_NOT_RECOVERABLE, f"{subject} is not in a recoverable window: {_describe_windows(timelines)}")


def _describe_windows(timelines: Sequence[StoredTimeline]) -> str:
    windows = [window for timeline in timelines for window in timeline.windows][::-1]
    named = [
        f"timeline {w.timeline} has revisions {w.first_revision} to {w.last_revision} ({w.first_time} to {w.last_time})"
        for w in windows[:MAX_NAMED_WINDOWS]
    ]
    if len(windows) > len(named):
        named.append("triad backups lists the older windows")
    return "; ".join(named) or "no timeline has a full snapshot to start from"

"""Selects the base snapshot and the revisions for a target, and verifies them by reading them completely."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec

from common.control.condition import epoch
from common.snapshot.failure import CHECKSUM_MISMATCH, OBJECT_MISSING, Failure
from common.snapshot.manifest import Manifest
from common.snapshot.result import shorten
from common.snapshot.s3 import Bucket
from etcd_operator.jobs.replay.database import Growth
from etcd_operator.jobs.replay.target import Target, format_time
from etcd_operator.jobs.replay.timelines import (
    StoredTimeline,
    ends_in_gap,
    not_recoverable,
    pick_timeline,
    read_timelines,
)
from etcd_operator.jobs.restore_select import (
    SnapshotQuery,
    catalogue_under,
    newest_matching,
    select_snapshot,
    verify_snapshot,
)
from etcd_operator.jobs.snapshot_file import NOT_AN_ETCD_SNAPSHOT, STREAM_CUT
from etcd_operator.jobs.stream.chain import ChainBroken, read_revisions
from etcd_operator.jobs.stream.store import Base, StreamStore
from etcd_operator.observation.restore_result import (
    SNAPSHOT_TOO_NEW,
    SNAPSHOT_TOO_OLD,
    STREAM_MISSING,
    TARGET_NOT_RECOVERABLE,
    Replay,
    SelectedSnapshot,
)

MAX_UNCERTAINTY_MILLISECONDS = 2000
"""A restore to a time warns if it may lack writes from earlier than this before that time."""
MAX_CLOCK_SKEW_SECONDS = 60
MAX_WARNING_BYTES = 800
_UNUSABLE_BASE = {
    CHECKSUM_MISMATCH,
    OBJECT_MISSING,
    STREAM_CUT,
    NOT_AN_ETCD_SNAPSHOT,
    SNAPSHOT_TOO_NEW,
    SNAPSHOT_TOO_OLD,
}


def select_point(bucket: Bucket, query: SnapshotQuery, target: Target, *, best_effort: bool) -> SelectedSnapshot:
    """Return what a restore to the target reads. Raises Failure, and changes nothing.

    With `best_effort`, damage to the continuous backup only limits how far the latest revision is.
    """
    best_effort = best_effort and target.latest
    try:
        backup = ContinuousBackup(bucket, query.prefix)
        selected = backup.select(target, query.version, best_effort=best_effort)
    except Failure as failure:
        if not best_effort or failure.reason not in {STREAM_MISSING, TARGET_NOT_RECOVERABLE, *_UNUSABLE_BASE}:
            raise
        return _warn(select_snapshot(bucket, query), f"Using the newest full snapshot. {failure.message}")
    newer = newer_snapshot(bucket, target, selected.replay)
    if newer is None:
        return selected
    try:
        snapshot = verify_snapshot(bucket, newer.key, newer, query.version)
    except Failure as failure:
        if failure.reason not in _UNUSABLE_BASE:
            raise
        return _warn(selected, _skipped(newer, failure))
    return _warn(snapshot, newer_snapshot_warning(newer))


def newer_snapshot(bucket: Bucket, target: Target, end: Replay | None) -> Manifest | None:
    """Return the full snapshot that is the latest state instead, because the streamer stopped before it was taken."""
    if end is None or not target.latest or target.timeline:
        return None
    newest = newest_matching(catalogue_under(bucket, end.prefix).good(), SnapshotQuery())
    if newest is None:
        return None
    seconds_later = newest.taken - epoch(end.time)
    if newest.owner.cluster_id != end.cluster_id:
        return newest if seconds_later > 0 else None
    rolled_back = newest.revision < end.revision and seconds_later > MAX_CLOCK_SKEW_SECONDS
    return newest if newest.revision > end.revision or rolled_back else None


def newer_snapshot_warning(snapshot: Manifest) -> str:
    """Tell the user that nothing is replayed."""
    return f"Using full snapshot {snapshot.key}, which is newer than the end of the continuous backup"


class ContinuousBackup:
    """The timelines under a prefix, listed once at construction. Raises Failure if there are none."""

    def __init__(self, bucket: Bucket, prefix: str) -> None:
        self._store = StreamStore(bucket, prefix)
        self._timelines = read_timelines(self._store)
        if not self._timelines:
            remedy = "set continuous on the snapshot schedule, or restore a full snapshot"
            raise Failure(STREAM_MISSING, f"{bucket.name}/{prefix} has no continuous backup; {remedy}")

    def select(
        self, target: Target, version: str, *, best_effort: bool = False, newest_base_only: bool = False
    ) -> SelectedSnapshot:
        """Verify a base and the revisions from it to the target."""
        timelines = self._timelines
        if best_effort:  # the newest timeline may not have got its first snapshot
            timelines = [t for t in timelines if t.bases] or timelines
        timeline = pick_timeline(timelines, target)
        bases = timeline.bases_for(target)
        base, selected = self._first_usable(bases[:1] if newest_base_only else bases, version)
        if timeline.number < self._timelines[-1].number and target.latest and not target.timeline:
            selected = _warn(selected, f"Timeline {self._timelines[-1].record.id} has no full snapshot to start from")
        replay, warning = self._follow(timeline, base, target, best_effort=best_effort)
        return _warn(msgspec.structs.replace(selected, replay=replay), warning)

    def preview(self, target: Target) -> tuple[Base, Replay, str]:
        """Return the base, the revisions and a warning, without downloading the base."""
        timeline = pick_timeline(self._timelines, target)
        base = timeline.bases_for(target)[0]
        return base, *self._follow(timeline, base, target, best_effort=False)

    def _first_usable(self, bases: Sequence[Base], version: str) -> tuple[Base, SelectedSnapshot]:
        failures: list[Failure] = []
        for base in bases:
            try:
                selected = verify_snapshot(self._store.bucket, base.manifest.key, base.manifest, version)
            except Failure as failure:
                if failure.reason not in _UNUSABLE_BASE:
                    raise
                failures.append(failure)
            else:
                return base, _warn(selected, _skipped(bases[0].manifest, failures[0]) if failures else "")
        raise failures[0]

    def _follow(self, timeline: StoredTimeline, base: Base, target: Target, *, best_effort: bool) -> tuple[Replay, str]:
        """Read the revisions up to the target, and return their description and a warning."""
        reached, digest, observed = base.revision, base.digest, base.observed
        growth, warning = Growth(), ""
        try:
            for revision in read_revisions(self._store, base, target.revision):
                if target.time is not None and revision.observed > target.time:
                    if target.time - max(observed, revision.not_before) > MAX_UNCERTAINTY_MILLISECONDS:
                        seen = f"Revision {revision.number} was only recorded at {format_time(revision.observed)}"
                        warning = f"{seen} and is not restored, but may be older; use toRevision to include it"
                    break
                reached, digest, observed = revision.number, revision.digest, revision.observed
                growth.add(revision)
            else:
                if target.revision is None:
                    warning = self._check_end(timeline, target, reached, observed)
        except ChainBroken as broken:
            if not best_effort:
                raise
            warning = broken.message
        return Replay(
            prefix=self._store.prefix,
            timeline=base.timeline,
            revision=reached,
            time=format_time(observed),
            size=growth.bytes,
            digest=digest,
            cluster_id=timeline.record.cluster_id,
            highest_revision=max(reached, *(t.last_revision for t in self._timelines)),
        ), warning

    def _check_end(self, timeline: StoredTimeline, target: Target, reached: int, observed: int) -> str:
        """Return a warning, or raise Failure, for a target at or after the last segment."""
        if reached < timeline.last_revision:
            raise ChainBroken(timeline.record.id, reached, f"no segment contains revision {reached + 1}")
        if target.time is None or target.time == observed:
            return ""
        if ends_in_gap(self._timelines, timeline):
            raise not_recoverable(self._timelines, target)
        last = f"revision {reached} at {format_time(observed)}"
        return f"The continuous backup ends with {last}; after that, the cluster was idle or was not being streamed"


def _skipped(snapshot: Manifest, failure: Failure) -> str:
    return f"Skipped snapshot {snapshot.key} ({failure.reason})"


def _warn(selected: SelectedSnapshot, warning: str) -> SelectedSnapshot:
    joined = ". ".join(filter(None, (selected.warning, warning)))
    return msgspec.structs.replace(selected, warning=shorten(joined, MAX_WARNING_BYTES))

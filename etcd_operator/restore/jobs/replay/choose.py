"""Selects the base snapshot and the revisions for a target, and verifies them by reading them completely."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import Catalog, Manifest, RecoveryPoint
from common.sdk.resources import epoch
from common.sdk.storage import CHECKSUM_MISMATCH, OBJECT_MISSING, Storage
from etcd_operator.backup.jobs.snapshot_file import NOT_AN_ETCD_SNAPSHOT, STREAM_CUT
from etcd_operator.restore.jobs.replay.database import Growth
from etcd_operator.restore.jobs.replay.target import Target, format_time
from etcd_operator.restore.jobs.replay.timelines import (
    StoredTimeline,
    ends_in_gap,
    not_recoverable,
    pick_timeline,
    read_timelines,
    stream_missing,
)
from etcd_operator.restore.jobs.select import (
    SnapshotQuery,
    newest_matching,
    select_snapshot,
    verify_snapshot,
    with_warning,
)
from etcd_operator.restore.result import (
    SNAPSHOT_TOO_NEW,
    SNAPSHOT_TOO_OLD,
    STREAM_MISSING,
    TARGET_NOT_RECOVERABLE,
    Replay,
    SelectedSnapshot,
)
from etcd_operator.stream.jobs.format.chain import ChainBroken, read_revisions
from etcd_operator.stream.jobs.format.store import Base, StreamStore

MAX_UNCERTAINTY_MILLISECONDS = 2000
"""A restore to a time warns if it may lack writes from earlier than this before that time."""
MAX_CLOCK_SKEW_SECONDS = 60
_UNUSABLE_BASE = {
    CHECKSUM_MISMATCH,
    OBJECT_MISSING,
    STREAM_CUT,
    NOT_AN_ETCD_SNAPSHOT,
    SNAPSHOT_TOO_NEW,
    SNAPSHOT_TOO_OLD,
}
_UNUSABLE_STREAM = {STREAM_MISSING, TARGET_NOT_RECOVERABLE, *_UNUSABLE_BASE}


class InGap(Failure):
    """The target time is after the end of a timeline, and the bucket lacks writes that followed that end."""

    def __init__(self, refusal: Failure, end: Replay) -> None:
        super().__init__(refusal.reason, refusal.message)
        self.end = end


def select_point(bucket: Storage, query: SnapshotQuery, target: Target, *, best_effort: bool) -> SelectedSnapshot:
    """Return what a restore to the target reads. Raises Failure, and changes nothing.

    With `best_effort`, damage to the continuous backup only limits how far the latest revision is.
    """
    best_effort = best_effort and target.latest
    try:
        backup = ContinuousBackup(bucket, query.prefix)
        selected = backup.select(target, query, best_effort=best_effort)
    except InGap as gap:
        return _verify_newer(bucket, _snapshot_in_gap(bucket, target, gap), query, target)
    except Failure as failure:
        if not best_effort or failure.reason not in _UNUSABLE_STREAM:
            raise
        return with_warning(select_snapshot(bucket, query), _without_stream(failure))
    newer = _newer_snapshot(bucket, target, selected.replay, selected.time)
    if newer is None:
        return selected
    try:
        verified = _verify_newer(bucket, newer, query, target, selected.replay)
    except Failure as failure:
        if failure.reason not in _UNUSABLE_BASE:
            raise
        return with_warning(selected, _skipped(newer, failure))
    return with_warning(verified, selected.warning if target.latest else "")


def select_for_drill(bucket: Storage, query: SnapshotQuery, target: Target) -> SelectedSnapshot:
    """Like `select_point` for the latest revision, but raise Failure for damage that a restore would work around."""
    selected = ContinuousBackup(bucket, query.prefix).select(target, query, newest_base_only=True)
    newer = _newer_snapshot(bucket, target, selected.replay, selected.time)
    return selected if newer is None else _verify_newer(bucket, newer, query, target, selected.replay)


def preview_point(
    bucket: Storage, prefix: str, target: Target, *, best_effort: bool = False
) -> tuple[str, RecoveryPoint]:
    """Return the snapshot's key and the point that `select_point` finds if that snapshot is intact. Raises Failure."""
    try:
        base, end, warning = ContinuousBackup(bucket, prefix).preview(target, best_effort=best_effort)
    except InGap as gap:
        snapshot = _snapshot_in_gap(bucket, target, gap)
        return _snapshot_point(snapshot, _newer_snapshot_warning(snapshot, target))
    except Failure as failure:
        if not best_effort or failure.reason not in _UNUSABLE_STREAM:
            raise
        newest = newest_matching(Catalog.directly_under(bucket, prefix).good(), SnapshotQuery(excluded=target.excluded))
        if newest is None:
            raise
        return _snapshot_point(newest, _without_stream(failure))
    if (newer := _newer_snapshot(bucket, target, end, base.manifest.time)) is not None:
        warnings = (_newer_snapshot_warning(newer, target, end), warning if target.latest else "")
        return _snapshot_point(newer, ". ".join(filter(None, warnings)))
    return base.manifest.key, RecoveryPoint(
        timeline=end.timeline, revision=end.revision, time=end.time, warning=warning
    )


def _without_stream(failure: Failure) -> str:
    return f"Using the newest full snapshot. {failure.message}"


def _snapshot_point(snapshot: Manifest, warning: str) -> tuple[str, RecoveryPoint]:
    return snapshot.key, RecoveryPoint(timeline="", revision=snapshot.revision, time=snapshot.time, warning=warning)


def _verify_newer(
    bucket: Storage, snapshot: Manifest, query: SnapshotQuery, target: Target, end: Replay | None = None
) -> SelectedSnapshot:
    selected = verify_snapshot(bucket, snapshot.key, snapshot, query)
    return with_warning(selected, _newer_snapshot_warning(snapshot, target, end))


def _snapshot_in_gap(bucket: Storage, target: Target, gap: InGap) -> Manifest:
    if (snapshot := _newer_snapshot(bucket, target, gap.end)) is None:
        raise gap
    return snapshot


def _newer_snapshot(bucket: Storage, target: Target, end: Replay | None, base_time: str = "") -> Manifest | None:
    """Return the full snapshot that is closer to the target, because no streamer had recorded its revision by then.

    At the latest revision, it is enough to be newer than the base: only snapshots have the users and roles.
    """
    if end is None or target.revision is not None or target.timeline:
        return None
    good = Catalog.directly_under(bucket, end.prefix).good()
    in_time = (m for m in good if target.time is None or m.complete_by <= target.time)
    newest = newest_matching(in_time, SnapshotQuery(excluded=target.excluded))
    if newest is None:
        return None
    seconds_later = newest.taken - epoch(end.time)
    if newest.owner.cluster_id != end.cluster_id:
        return newest if seconds_later > 0 else None
    if newest.revision == end.revision:
        return newest if target.latest and newest.taken > epoch(base_time) else None
    rolled_back = newest.revision < end.revision and seconds_later > MAX_CLOCK_SKEW_SECONDS
    return newest if newest.revision > end.revision or rolled_back else None


def _newer_snapshot_warning(snapshot: Manifest, target: Target, end: Replay | None = None) -> str:
    if end is not None and (end.cluster_id, end.revision) == (snapshot.owner.cluster_id, snapshot.revision):
        return ""
    using = f"Using full snapshot {snapshot.key}, which is newer than"
    if target.time is None:
        return f"{using} the end of the continuous backup"
    lacks = f"any writes between {snapshot.time} and {format_time(target.time)} are not restored"
    return f"{using} what the continuous backup had recorded by that time; {lacks}"


class ContinuousBackup:
    """The timelines under a prefix, listed once at construction. Raises Failure if there are none."""

    def __init__(self, bucket: Storage, prefix: str) -> None:
        self._store = StreamStore(bucket, prefix)
        self._timelines = read_timelines(self._store)
        if not self._timelines:
            raise stream_missing(self._store)

    def select(
        self, target: Target, query: SnapshotQuery, *, best_effort: bool = False, newest_base_only: bool = False
    ) -> SelectedSnapshot:
        """Verify a base and the revisions from it to the target."""
        timeline, skipped = self._pick(target, best_effort=best_effort)
        bases = timeline.bases_for(target)
        base, selected = self._first_usable(bases[:1] if newest_base_only else bases, query)
        growth = Growth() if query.measure else None
        replay, warning = self._follow(timeline, base, target, growth, best_effort=best_effort)
        return with_warning(with_warning(replace(selected, replay=replay), skipped), warning)

    def preview(self, target: Target, *, best_effort: bool = False) -> tuple[Base, Replay, str]:
        """Return the base, the revisions and a warning, without downloading the base."""
        timeline, skipped = self._pick(target, best_effort=best_effort)
        base = timeline.bases_for(target)[0]
        replay, warning = self._follow(timeline, base, target, None, best_effort=best_effort)
        return base, replay, ". ".join(filter(None, (skipped, warning)))

    def _pick(self, target: Target, *, best_effort: bool) -> tuple[StoredTimeline, str]:
        """Return the timeline to replay, and a warning if a newer one has not got its first snapshot."""
        eligible = [timeline for timeline in self._timelines if timeline.record.cluster_id not in target.excluded]
        with_bases = [timeline for timeline in eligible if timeline.bases] if best_effort else []
        timeline = pick_timeline(with_bases or eligible, target)
        if timeline.number < eligible[-1].number and target.latest and not target.timeline:
            return timeline, f"Timeline {eligible[-1].record.id} has no full snapshot to start from"
        return timeline, ""

    def _first_usable(self, bases: Sequence[Base], query: SnapshotQuery) -> tuple[Base, SelectedSnapshot]:
        failures: list[Failure] = []
        for base in bases:
            try:
                selected = verify_snapshot(self._store.bucket, base.manifest.key, base.manifest, query)
            except Failure as failure:
                if failure.reason not in _UNUSABLE_BASE:
                    raise
                failures.append(failure)
            else:
                return base, with_warning(selected, _skipped(bases[0].manifest, failures[0]) if failures else "")
        raise failures[0]

    def _follow(
        self, timeline: StoredTimeline, base: Base, target: Target, growth: Growth | None, *, best_effort: bool
    ) -> tuple[Replay, str]:
        """Read the revisions up to the target, and return their description and a warning.

        Only `growth` takes memory for each key. Without it, the size in the description is 0.
        """
        reached = base.revision
        digest = base.digest
        observed = base.observed
        warning = ""
        past_end = False
        try:
            for revision in read_revisions(self._store, base, target.revision, with_events=growth is not None):
                if target.time is not None and revision.observed > target.time:
                    if target.time - max(observed, revision.not_before) > MAX_UNCERTAINTY_MILLISECONDS:
                        recorded = f"Revision {revision.number} was only recorded at {format_time(revision.observed)}"
                        warning = f"{recorded} and is not restored, but may be older; use toRevision to include it"
                    break
                reached = revision.number
                digest = revision.digest
                observed = revision.observed
                if growth is not None:
                    growth.add(revision)
            else:
                if target.revision is None and reached < timeline.last_revision:
                    raise ChainBroken(timeline.record.id, reached, f"no segment contains revision {reached + 1}")
                past_end = target.time is not None and target.time > max(observed, base.complete_by)
        except ChainBroken as broken:
            if not best_effort:
                raise
            warning = broken.message
        replay = Replay(
            prefix=self._store.prefix,
            timeline=base.timeline,
            revision=reached,
            time=format_time(observed),
            size=growth.bytes if growth is not None else 0,
            digest=digest,
            cluster_id=timeline.record.cluster_id,
            highest_revision=max(reached, *(t.last_revision for t in self._timelines)),
        )
        if past_end:
            if ends_in_gap(self._timelines, timeline):
                raise InGap(not_recoverable(self._timelines, target), replay)
            last = f"The continuous backup ends with revision {reached} at {replay.time}"
            warning = f"{last}; after that, the cluster was idle or was not being streamed"
        return replay, warning


def _skipped(snapshot: Manifest, failure: Failure) -> str:
    return f"Skipped snapshot {snapshot.key} ({failure.reason})"

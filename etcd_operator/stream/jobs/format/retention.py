"""Deletes the streamer's expired snapshots, and the segments that no remaining snapshot needs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import islice, takewhile

from common.sdk.backups import expired_snapshots
from common.sdk.jobs import BaseSnapshotRequest, Catalog, Manifest, Owner, abort_uploads
from common.sdk.resources import epoch
from common.sdk.storage import STREAM_FOLDER, Storage
from etcd_operator.stream.jobs.format.store import Segment, StreamStore

MAX_DELETIONS = 5000
"""Segments per folder and run, so that a backlog does not delay other work."""
ABANDONED_SECONDS = 86400.0
"""After this time without a base or a segment, no streamer is working on the newest timeline."""


def stream_series(schedule: str) -> str:
    """Return the schedule name in the manifests of the snapshots that the streamer takes. No schedule can have it."""
    return f"{schedule}.stream"


def indispensable_base(store: StreamStore, scheduled: Sequence[Manifest], *, continuous: bool) -> set[str]:
    """Return the key of the newest base. A newer snapshot replaces it only when the streamer has seen that one.

    If the schedule is no longer `continuous`, the base stays until two scheduled snapshots have followed it.
    """
    for timeline in reversed(store.online_timeline_ids()):
        if bases := store.bases(timeline):
            newer = [manifest for manifest in scheduled if manifest.taken > bases[-1].manifest.taken]
            return {bases[-1].manifest.key} if continuous or len(newer) < 2 else set()
    return set()


def expired_stream_snapshots(
    own: Sequence[Manifest], scheduled: Sequence[Manifest], count: int | None, max_age: float | None, now: float
) -> list[Manifest]:
    """Return the streamer's snapshots that have expired among themselves, or would have as scheduled ones.

    They never count towards the schedule's limit, so a burst of them displaces no scheduled snapshot.
    """
    among_own = {manifest.key for manifest in expired_snapshots(own, count, max_age, now)}
    return [m for m in own if m.key in among_own or m in expired_snapshots([*scheduled, m], count, max_age, now)]


def prune_stream_snapshots(
    store: StreamStore, catalog: Catalog, request: BaseSnapshotRequest, owner: Owner, now: float, *, continuous: bool
) -> set[str]:
    """Delete the streamer's expired snapshots. Return the keys that the schedule's retention must keep too."""
    if request.count is None and request.max_age is None:
        return set()
    good = list(catalog.readable())
    own = list(filter(catalog.taken_by(owner, stream_series(request.schedule), good), good))
    scheduled = list(filter(catalog.taken_by(owner, request.schedule, good), good))
    keep = indispensable_base(store, scheduled, continuous=continuous)
    found = expired_stream_snapshots(own, scheduled, request.count, request.max_age, now)
    catalog.delete([manifest for manifest in found if manifest.key not in keep], now)
    return keep


def delete_partial_files(bucket: Storage, prefix: str, now: float) -> None:
    """Delete what killed streamers had begun to write. The caller owns the prefix."""
    abort_uploads(bucket, f"{prefix}/{STREAM_FOLDER}", now - ABANDONED_SECONDS)


def prune_segments(store: StreamStore, now: float) -> None:
    """Delete the segments before each timeline's oldest base, and the older timelines that have none.

    A snapshot that is held for a restore or locked still exists, so its segments stay.
    """
    timelines = store.timeline_ids()
    for timeline in timelines:
        records = store.base_records(timeline)
        listed = store.snapshot_sizes()  # spares a request for each base, but does not prove that one is gone
        keys = (record.snapshot_key for record in records)
        existing = {key for key in keys if key in listed or store.bucket.size(key) is not None}
        oldest = min((record.revision for record in records if record.snapshot_key in existing), default=None)
        if oldest is None and timeline == timelines[-1] and not _is_abandoned(store, timeline, now):
            continue
        # The segment that ends at the base stays, because the streamer compares it when it resumes.
        emptied = [delete_segments(store, store.list_segments(timeline, merged=m), oldest, now) for m in (False, True)]
        gone = [record.key for record in records if record.snapshot_key not in existing]
        emptied += [store.bucket.delete_unless_locked(key, now) is None for key in gone]
        if oldest is None and all(emptied):
            store.bucket.delete_unless_locked(store.timeline_key(timeline), now)


def _is_abandoned(store: StreamStore, timeline: str, now: float) -> bool:
    record = store.timeline(timeline)
    started = epoch(record.time) if record else 0.0
    return now - started > ABANDONED_SECONDS and all(
        now - segment.observed / 1000 > ABANDONED_SECONDS for segment in store.segments(timeline)
    )


def delete_segments(store: StreamStore, segments: Iterable[Segment], before: int | None, now: float) -> bool:
    """Delete the listed segments that end before a revision, or all of them. Return whether none of those remains."""
    due = takewhile(lambda segment: before is None or segment.last < before, segments)
    complete = True
    for segment in islice(due, MAX_DELETIONS):
        if (lock := store.bucket.delete_unless_locked(segment.key, now)) is not None:
            if lock.kind != "legal hold":
                return False  # the later ones are locked for longer
            complete = False
    return complete and next(due, None) is None

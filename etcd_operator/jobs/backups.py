"""`python -m etcd_operator backups`: verifies, copies and downloads snapshots and continuous backups."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

import msgspec
from msgspec.structs import replace

from common.sdk import Failure
from common.snapshot.backups_program import BackupFormat, run_backups_program
from common.snapshot.copying import Copier
from common.snapshot.list_program import ListRequest
from common.snapshot.listing import StoredSnapshot
from common.snapshot.report import Check
from common.snapshot.storage import Storage
from common.snapshot.verification import check_manifests, check_snapshots, checked_contents, failed_check
from etcd_operator.jobs.listing import read_snapshots
from etcd_operator.jobs.replay.target import format_time
from etcd_operator.jobs.snapshot_file import VerifiedStream
from etcd_operator.jobs.stream.chain import ChainBroken, read_revisions
from etcd_operator.jobs.stream.store import Base, StreamStore, contiguous_runs

MAX_PASSES = 5
"""How often a copy lists the segments again, because the streamer has merged some of them meanwhile."""


def verify(storage: Storage, request: ListRequest, snapshots: Sequence[StoredSnapshot], whole: bool) -> Iterator[Check]:
    """Check the snapshots and, unless one was selected, every revision that follows one of them."""
    yield from check_snapshots(storage, snapshots, VerifiedStream)
    if whole:
        yield from check_manifests(storage, storage.scan(f"{request.prefix}/", recursive=False), snapshots)
    store, keys = StreamStore(storage, request.prefix), {snapshot.key for snapshot in snapshots}
    timelines = [] if request.select else store.timeline_ids()
    for timeline in timelines:
        name, bases = f"timeline {timeline}", store.bases(timeline)
        if store.timeline(timeline) is None:
            yield Check(name, "Failed", "Its record is unreadable")
        elif selected := [base for base in bases if whole or base.manifest.key in keys]:
            yield _check_timeline(store, name, selected)
        elif whole:
            newest = timeline == timelines[-1]
            yield Check(name, "Failed" if newest else "Skipped", "It has no full snapshot to start from")


def _check_timeline(store: StreamStore, name: str, bases: Sequence[Base]) -> Check:
    """Read from the oldest base to the end that is listed now. Each later base must be a state of that history."""
    first, digests = bases[0], {base.revision: base.digest for base in bases}
    runs = contiguous_runs(store.segments(first.timeline, first.revision))
    last, observed = max([*digests, *(run.last for run in runs)]), first.observed
    try:
        for revision in read_revisions(store, first, last, with_events=False):
            observed = revision.observed
            if digests.get(revision.number, revision.digest) != revision.digest:
                raise ChainBroken(first.timeline, revision.number, "a full snapshot there has a different history")
    except Failure as failed:
        if len(bases) > 1 and store.bucket.size(first.manifest.key) is None:  # retention has run meanwhile
            return _check_timeline(store, name, bases[1:])
        return failed_check(name, failed)
    return Check(name, "OK", f"revisions {first.revision} to {last}, until {format_time(observed)}")


def copy(copier: Copier, snapshots: Sequence[StoredSnapshot]) -> Iterator[Check]:
    """Copy the snapshots, and then each timeline that starts from one of them."""
    yield from copier.snapshots(snapshots)
    source, target = StreamStore(copier.source, copier.prefix), StreamStore(copier.target, copier.target_prefix)
    for timeline in source.timelines():
        records = {record.snapshot_key: record.key for record in source.base_records(timeline.id)}
        bases = [base for base in source.bases(timeline.id) if copier.moved(base.manifest.key) in copier.keys]
        # Also without a base: a restore to a time must know that the previous timeline had ended.
        copier.record(source.timeline_key(timeline.id), msgspec.json.encode(timeline))
        for _ in range(MAX_PASSES if bases else 0):
            if _copy_segments(copier, source, target, bases[0]):
                break
        for base in bases:
            moved = replace(base, manifest=copier.manifest(base.manifest))
            copier.record(records[base.manifest.key], msgspec.json.encode(moved))


def _copy_segments(copier: Copier, source: StreamStore, target: StreamStore, base: Base) -> bool:
    """Return whether all were copied. They go among the merged ones: readers skip other segments before those."""
    runs, complete = contiguous_runs(target.segments(base.timeline, base.revision)), True
    for segment in source.segments(base.timeline, base.revision):
        if any(run.first <= max(segment.first, base.revision + 1) and segment.last <= run.last for run in runs):
            copier.present += 1
        else:
            complete &= copier.object(segment.key, segment.size, target.merged_key(base.timeline, segment))
    return complete


def contents(storage: Storage, snapshot: StoredSnapshot) -> Iterator[bytes]:
    """Yield the file that `etcdutl snapshot restore` takes."""
    return checked_contents(storage, snapshot.key, VerifiedStream)


main = partial(run_backups_program, "etcd-operator", BackupFormat(read_snapshots, verify, copy, contents))

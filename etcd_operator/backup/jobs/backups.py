"""`python -m etcd_operator backups`: verifies, copies, downloads and prunes snapshots and continuous backups."""

from __future__ import annotations

import argparse
import time
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import BinaryIO

from msgspec.structs import replace

from common.sdk.jobs import (
    BackupFormat,
    Check,
    Copier,
    ExpiryFormat,
    ListRequest,
    StoredSnapshot,
    check_manifests,
    check_snapshots,
    checked_contents,
    delete_snapshots,
    run_backups_program,
    transfer_archive,
)
from common.sdk.storage import Storage, translate_volume_errors
from etcd_operator.backup.jobs.listing import read_snapshots
from etcd_operator.backup.jobs.pruning import PRUNING
from etcd_operator.backup.jobs.snapshot_file import VerifiedStream
from etcd_operator.restore.jobs.replay.choose import ContinuousBackup
from etcd_operator.restore.jobs.replay.database import replay_stream
from etcd_operator.restore.jobs.replay.target import Target
from etcd_operator.restore.jobs.select import SnapshotQuery
from etcd_operator.stream.jobs.copying import check_timeline, copy_timelines
from etcd_operator.stream.jobs.format.retention import prune_segments, stream_series
from etcd_operator.stream.jobs.format.store import StreamStore

_CHUNK_BYTES = 1 << 20


def verify(storage: Storage, request: ListRequest, snapshots: Sequence[StoredSnapshot], whole: bool) -> Iterator[Check]:
    """Check the snapshots and, unless one was selected, every revision that follows one of them."""
    yield from check_snapshots(storage, snapshots, VerifiedStream)
    if whole:
        yield from check_manifests(storage, storage.scan(f"{request.prefix}/", recursive=False), snapshots)
    store = StreamStore(storage, request.prefix)
    keys = {snapshot.key for snapshot in snapshots}
    timelines = [] if request.select else store.timeline_ids()
    online = store.online_timeline_ids() if timelines else []
    for timeline in timelines:
        if timeline not in online:
            yield Check(f"timeline {timeline}", "Skipped", "Its record is archived")
            continue
        name = f"timeline {timeline}"
        bases = store.bases(timeline)
        if store.timeline(timeline) is None:
            yield Check(name, "Failed", "Its record is unreadable")
        elif selected := [base for base in bases if whole or base.manifest.key in keys]:
            yield check_timeline(store, name, selected)
        elif whole:
            newest = timeline == timelines[-1]
            yield Check(name, "Failed" if newest else "Skipped", "It has no full snapshot to start from")


def copy(copier: Copier, snapshots: Sequence[StoredSnapshot]) -> Iterator[Check]:
    """Copy the snapshots, and then each timeline that starts from one of them."""
    source_base = _last_base(StreamStore(copier.source, copier.prefix))
    last_bases = {*map(copier.moved, source_base), *_last_base(StreamStore(copier.target, copier.target_prefix))}
    expired = partial(_expired, copier, last_bases, continuous=any(one.key in source_base for one in snapshots))
    transfer = partial(transfer_archive, inspect=VerifiedStream)
    yield from copier.snapshots(snapshots, transfer, expired=expired)
    yield from copy_timelines(copier)


def _last_base(store: StreamStore) -> list[str]:
    for timeline in reversed(store.timeline_ids()):
        if records := store.base_records(timeline):
            return [records[-1].snapshot_key]
    return []


def _expired(
    copier: Copier, last_bases: set[str], snapshots: Sequence[StoredSnapshot], *, continuous: bool
) -> set[str]:
    """Add the rules of stream/retention.py for the streamer's own snapshots, and for the newest base.

    The backup counts as `continuous` as long as the source keeps its newest base.
    """
    expired = copier.expired(snapshots)
    for one in snapshots:
        schedule = one.schedule.removesuffix(stream_series(""))
        if schedule == one.schedule and one.key not in last_bases:
            continue
        newer = [other for other in snapshots if other.schedule == schedule and other.taken > one.taken]
        if one.key in last_bases and (continuous or len(newer) < 2):
            expired.discard(one.key)
        elif one.key in copier.expired([*newer, replace(one, schedule=schedule)]):
            expired.add(one.key)
    return expired


def collect(storage: Storage, prefix: str) -> str:
    """Delete the segments that no snapshot of a copy needs."""
    prune_segments(StreamStore(storage, prefix), time.time())
    return ""


def _delete_expired(storage: Storage, expired: Sequence[StoredSnapshot], options: argparse.Namespace) -> str:
    """The streamer of a renamed schedule goes on from the base that it found."""
    store = StreamStore(storage, options.prefix)
    in_use = _last_base(store) if options.continuous else []
    warning = delete_snapshots(storage, [one for one in expired if one.key not in in_use], options)
    if options.shared and not expired:
        return warning
    prune_segments(store, time.time())
    has_only_segments = not options.shared and store.timeline_ids() and not _last_base(store)
    return warning or ("The next run deletes the rest of the continuous backup" if has_only_segments else "")


def contents(storage: Storage, snapshot: StoredSnapshot) -> Iterator[bytes]:
    """Return the file that `etcdutl snapshot restore` takes. A replay ends before the first chunk is asked for."""
    if not snapshot.timeline:
        return checked_contents(storage, snapshot.key, VerifiedStream)
    target = Target(revision=snapshot.revision, timeline=snapshot.timeline, base_key=snapshot.key)
    with TemporaryDirectory() as folder, translate_volume_errors(Path(folder)):
        file = Path(folder, "snapshot.db")
        selected = ContinuousBackup(storage, snapshot.prefix).select(target, SnapshotQuery(keep=file, measure=False))
        assert selected.replay is not None  # noqa: S101
        replay_stream(storage, selected.key, selected.replay, file)
        return _chunks(file.open("rb"))  # an open file outlives its folder


def _chunks(file: BinaryIO) -> Iterator[bytes]:
    with file:
        yield from iter(partial(file.read, _CHUNK_BYTES), b"")


_EXPIRY = ExpiryFormat(_delete_expired, lambda schedule: (schedule, stream_series(schedule)))
FORMAT = BackupFormat(read_snapshots, verify, copy, contents, collect, PRUNING, _EXPIRY)
main = partial(run_backups_program, "etcd-operator", FORMAT)

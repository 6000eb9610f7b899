"""What `triad backups prune` can delete of etcd's backups: snapshots, safety snapshots and timelines."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import partial

from common.sdk.jobs import (
    Item,
    Manifest,
    Owner,
    PruneFormat,
    Removable,
    StoredSnapshot,
    removable_snapshots,
    snapshot_keys,
)
from common.sdk.recovery import Inventory
from common.sdk.storage import Storage, StoredObject
from etcd_operator.backup.jobs.lineage import stream_inventory
from etcd_operator.restore.jobs.replay.timelines import read_timelines
from etcd_operator.stream.jobs.format.store import StreamStore


def _inventory(storage: Storage, prefix: str, snapshots: Sequence[StoredSnapshot]) -> Inventory:
    store = StreamStore(storage, prefix)
    windows = [window for timeline in read_timelines(store) for window in timeline.windows]
    return stream_inventory(store, snapshots, windows)


def _removable(storage: Storage, prefix: str) -> Iterator[Removable]:
    safety_folders = (folder.removesuffix("/") for folder in storage.folders(f"{prefix}/before-restore-"))
    for folder in (prefix, *safety_folders):
        yield from removable_snapshots(storage, folder, partial(_is_ours, folder))
    store = StreamStore(storage, prefix)
    for timeline in filter(None, map(store.timeline, store.online_timeline_ids())):
        bases = tuple(record.snapshot_key for record in store.base_records(timeline.id))
        item = Item(kind="timeline", key=timeline.id, owner=Owner(uid="", cluster_id=timeline.cluster_id), bases=bases)
        yield Removable(item, prefix, partial(_stages, store, timeline.id))


def _is_ours(folder: str, manifest: Manifest) -> bool:
    """The keys of the legacy kinds do not count: their owner can be an EtcdBackup, of a cluster that runs anywhere."""
    return manifest.revision > 0 and snapshot_keys(folder, r"\d+[^/]*\.db")(manifest.key)


def _stages(store: StreamStore, timeline: str) -> Iterator[Iterable[StoredObject]]:
    """Without its bases, a timeline has no window. Its record goes last, because listings find it by that."""
    yield store.base_objects(timeline)
    yield store.segment_objects(timeline)
    record = store.timeline_key(timeline)
    yield [stored for stored in store.bucket.scan(record) if stored.key == record]


PRUNING = PruneFormat(_removable, _inventory)

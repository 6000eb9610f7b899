"""What `triad backups prune` can delete of Prometheus's backups: snapshots, and the block files that they share."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from functools import partial

from common.sdk.jobs import Manifest, PruneFormat, Removable, SharedFiles, removable_snapshots, snapshot_keys
from common.sdk.storage import Storage
from prom_operator.backup.jobs.blocks.collect import collect_blocks
from prom_operator.backup.jobs.blocks.store import index_keys, named_files, stored_files


def _shard_folders(storage: Storage, prefix: str) -> list[str]:
    folders = (folder.removesuffix("/") for folder in storage.folders(f"{prefix}/shard-"))
    return [folder for folder in folders if re.fullmatch(r"shard-\d+", folder.rpartition("/")[2])]


def _removable(storage: Storage, prefix: str) -> Iterator[Removable]:
    for folder in _shard_folders(storage, prefix):
        yield from removable_snapshots(storage, folder, partial(_is_ours, folder))


def _is_ours(folder: str, manifest: Manifest) -> bool:
    return snapshot_keys(folder, "[^/]+")(manifest.key)


def _shared(storage: Storage, prefix: str) -> Iterator[SharedFiles]:
    """Like the collector, this counts every index, whether or not it has a manifest."""
    for folder in _shard_folders(storage, prefix):
        users = defaultdict(list)
        for key in filter(index_keys(folder), (stored.key for stored in storage.scan(f"{folder}/", recursive=False))):
            for name in named_files(storage, key):
                users[name].append(key)
        sizes = Counter[tuple[str, ...]]()
        for file in stored_files(storage, folder):
            sizes[tuple(users[file.name])] += file.stored.size
        yield from (SharedFiles(size, keys) for keys, size in sizes.items())


def _delete_unused(storage: Storage, prefix: str) -> str:
    warnings = [collect_blocks(storage, folder) for folder in _shard_folders(storage, prefix)]
    return next(filter(None, warnings), "")


PRUNING = PruneFormat(_removable, shared=_shared, delete_unused=_delete_unused)

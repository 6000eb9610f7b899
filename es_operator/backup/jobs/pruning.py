"""What `triad backups prune` can delete of Elasticsearch's backups: whole repositories.

Snapshots share files, and only a running cluster can take one out of a repository that it may write to again.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from itertools import chain

from msgspec.structs import replace

from common.sdk import format_names
from common.sdk.jobs import PARTIAL, Item, PruneFormat, Removable, StoredSnapshot
from common.sdk.recovery import Coverage, Inventory, read_inventory
from common.sdk.storage import Storage, StoredObject
from es_operator.backup.jobs.coverage import label_of
from es_operator.backup.jobs.listing import repository_owner, repository_paths
from es_operator.backup.jobs.schedule_record import SCHEDULES_FOLDER
from es_operator.repositories.jobs.blobs import is_blob
from es_operator.repositories.jobs.files import SHARD_PATHS, RepositoryFiles, generations, listed_shard_paths
from es_operator.restore.jobs import safety
from es_operator.restore.jobs.restore import INDEX_LATEST_BLOB
from es_operator.restore.observation import data_stream_of, is_user_index


def _inventory(storage: Storage, prefix: str, snapshots: Sequence[StoredSnapshot]) -> Inventory:
    """A recovery takes the intact indices of a partial snapshot, which may be any that it names."""
    names = defaultdict(set)
    for path in {snapshot.prefix for snapshot in snapshots if snapshot.state == PARTIAL}:
        index = RepositoryFiles(storage, path).index
        for name in filter(is_user_index, index.indices):
            for uuid in index.snapshots.keys() & index.indices[name].uuids:
                names[path, index.snapshots[uuid].name].add(data_stream_of(name) or name)

    def described(one: StoredSnapshot) -> StoredSnapshot:
        uncertain = tuple(sorted(names[one.prefix, one.name]))
        return replace(one, coverage=Coverage(uncertain=uncertain)) if one.state == PARTIAL else one

    return read_inventory(storage, prefix, map(described, snapshots))


def _removable(storage: Storage, prefix: str) -> Iterator[Removable]:
    for path in repository_paths(storage, prefix):
        stages = partial(_stages, storage, path)
        if next(chain.from_iterable(stages()), None) is None:
            continue
        names = [snapshot.name for snapshot in RepositoryFiles(storage, path).index.snapshots.values()]
        foreign = [name for name in names if not label_of(name) and not name.startswith(safety.PREFIX)]
        protection = f"It has snapshots that triad did not take: {format_names(foreign)}" if foreign else ""
        item = Item(kind="repository", key=path, owner=repository_owner(storage, path), protection=protection)
        yield Removable(item, path, stages)


def _stages(storage: Storage, path: str) -> Iterator[Iterable[StoredObject]]:
    """The repository is empty once it has no `index-N`. The highest goes last, or an older one would take its place."""
    root = f"{path}/".lstrip("/")
    yield from ([stored] for _, stored in sorted(generations(storage, path).items()))
    yield [stored for stored in storage.scan(root + INDEX_LATEST_BLOB) if stored.key == root + INDEX_LATEST_BLOB]
    path_lists = [stored for stored in storage.scan(root + SHARD_PATHS, recursive=False) if stored.size]
    yield chain(_blobs(storage, root), _hashed_blobs(storage, root, path_lists))
    yield path_lists
    yield (stored for stored in storage.scan(root + SCHEDULES_FOLDER, recursive=False) if stored.key.endswith(".json"))


def _blobs(storage: Storage, root: str) -> Iterator[StoredObject]:
    yield from (stored for stored in storage.scan(root, recursive=False) if is_blob(stored.key.removeprefix(root)))
    indices = f"{root}indices/"
    yield from (stored for stored in storage.scan(indices) if is_blob(stored.key[len(indices) :].partition("/")[2]))


def _hashed_blobs(storage: Storage, root: str, path_lists: Iterable[StoredObject]) -> Iterator[StoredObject]:
    """In a repository that was moved with another tool, the lists name the shards of its original, which must stay."""
    own_path = re.compile(rf"([^/]+/{re.escape(root)}|{re.escape(root)}([^/]+/)?)indices/")
    for path, shard in sorted(listed_shard_paths(storage, (stored.key for stored in path_lists))):
        start = path if own_path.match(path) else root + path
        if not start.startswith(f"{root}indices/"):
            yield from (stored for stored in storage.scan(start) if is_blob(f"{shard}/{stored.key[len(start) :]}"))


PRUNING = PruneFormat(_removable, _inventory)

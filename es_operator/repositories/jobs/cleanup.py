"""Deletes the files of a copy that none of the snapshots in its index needs."""

from __future__ import annotations

import time
from collections.abc import Iterable

from common.sdk.storage import in_parallel, transfer_slot
from es_operator.repositories.jobs import blobs
from es_operator.repositories.jobs.blobs import Files, ShardSnapshot
from es_operator.repositories.jobs.files import MAX_INDICES, Folder, RepositoryFiles, generations


class Cleanup:
    """Files that are newer than the index stay, because a run that has not finished needs them."""

    def __init__(self, repository: RepositoryFiles) -> None:
        self._repository = repository
        self._metadata = repository.index.metadata_files(repository.index.snapshots)

    def run(self) -> None:
        """Delete the unused files. A later run deletes those that are locked. Raises Failure."""
        repository = self._repository
        for number, stored in generations(repository.storage, repository.path).items():
            if number < repository.generation:
                repository.storage.delete_unless_locked(stored.key, time.time())
        list(in_parallel(self._clean, repository.folders(), MAX_INDICES, queued=2))

    def _clean(self, folder: Folder) -> None:
        files = folder.files
        kept = self._repository.users(folder.index)
        if not kept:
            self._delete(files, files)
            return
        expired = [name for name in files if (uuid := blobs.uuid_in(name)) and uuid not in kept]
        if expired and any(self._repository.absent(folder, uuid) for uuid in kept):
            return  # without its list, nothing shows which files a snapshot needs
        # The lists go last, so that the next run finds the shards in which an interrupted one has left data.
        shards = {blobs.shard_of(name) for name in expired}
        if self._delete(files, [name for shard in shards for name in self._unused_data(files, shard, kept)]):
            self._delete(files, expired)
        metadata = (name for name in files if (uuid := blobs.uuid_in(name, "meta")) and uuid not in kept)
        self._delete(files, [name for name in metadata if name not in self._metadata.get(folder.index, ())])
        if folder.index:
            self._delete(files, self._old_generations(folder))

    def _unused_data(self, files: Files, shard: str, kept: set[str]) -> set[str]:
        unused = {name for name in files if blobs.is_data(name) and blobs.shard_of(name) == shard}
        for uuid in kept:
            if unused and (name := f"{shard}snap-{uuid}.dat") in files:
                unused -= ShardSnapshot(self._repository.storage, name, files).may_need(unused)
        return unused

    def _old_generations(self, folder: Folder) -> list[str]:
        """Before Elasticsearch 7.6, the index does not name the generation of a shard, which is then the highest."""
        names = sorted((name for name in folder.files if "/index-" in name), key=lambda name: (len(name), name))
        current = {blobs.shard_of(name): name for name in names}
        for shard, generation in enumerate(self._repository.index.by_id[folder.index].shard_generations):
            if generation is not None:
                current[f"{shard}/"] = f"{shard}/index-{generation}"
        return [name for name in names if name != current[blobs.shard_of(name)]]

    def _delete(self, files: Files, names: Iterable[str]) -> bool:
        """Return whether all are gone."""
        parts = [part for name in names for part in files[name]]
        keys = [part.key for part in parts if part.modified < self._repository.written]
        return sum(in_parallel(self._delete_object, keys)) == len(parts)

    def _delete_object(self, key: str) -> bool:
        with transfer_slot(0):
            return self._repository.storage.delete_unless_locked(key, time.time()) is None

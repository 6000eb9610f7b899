"""Lists and checks the files of one generation of a repository, one index at a time to limit the memory."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import chain, groupby
from typing import NamedTuple

import msgspec

from common.sdk import Failure
from common.sdk.jobs import Check
from common.sdk.storage import OBJECT_MISSING, STORAGE_ERROR, Storage, StoredObject, in_parallel
from es_operator.api.s3_support import DESTINATION_UNSUPPORTED
from es_operator.repositories.jobs import blobs
from es_operator.repositories.jobs.blobs import Files, ShardSnapshot
from es_operator.repositories.jobs.index import RepositoryIndex

REPOSITORY_CHANGED = "RepositoryChanged"
READ_ONLY_MARKER = ".read-only"
"""Marks a copy that has other snapshots than its shards know of. A writing cluster would delete their files."""
MAX_REPORTED_FILES = 100
MAX_INDICES = 8
"""How many are read at once."""
SHARD_PATHS = "snapshot_shard_paths/"
"""OpenSearch lists the hashed paths of each index in a file of this folder. Source: SnapshotShardPaths."""


class Folder(msgspec.Struct, frozen=True):
    """The files of one index with its shards, or without an ID those at the root."""

    index: str
    files: Files


class _Findings(NamedTuple):
    file_count: int
    problems: dict[str, str]
    unchecked: str


def index_folder(index: str) -> str:
    """Return the folder of an index ID below the root, with its slash."""
    return f"indices/{index}/" if index else ""


def newest_generation(storage: Storage, path: str) -> int:
    """Return the highest N of a repository's `index-N` files, or -1."""
    return max(generations(storage, path), default=-1)


def generations(storage: Storage, path: str) -> dict[int, StoredObject]:
    """Return a repository's `index-N` files by N."""
    start = f"{path}/index-".lstrip("/")
    numbered = ((stored.key.removeprefix(start), stored) for stored in storage.scan(start, recursive=False))
    return {int(number): stored for number, stored in numbered if number.isdecimal()}


def listed_shard_paths(storage: Storage, keys: Iterable[str]) -> set[tuple[str, str]]:
    """Return each path in OpenSearch's lists of hashed paths, with the number of its shard."""
    text = "".join(storage.read(key).decode(errors="replace") for key in keys)
    return set(re.findall(r'"([^"]*/indices/[^"/]+/(\d+)/)"', text))


class RepositoryFiles:
    """The generation of a repository that was current at construction. Raises Failure."""

    def __init__(self, storage: Storage, path: str) -> None:
        self.storage = storage
        self.path = path
        self.root = f"{path}/".lstrip("/")
        found = generations(storage, path)
        self.generation = max(found, default=-1)
        self.written = found[self.generation].modified if found else 0.0
        self.index = self._read_index(found[self.generation].key) if found else RepositoryIndex()
        self._path_lists = self._find_path_lists()

    def changed(self) -> Failure:
        """Return the failure for a repository that was written to meanwhile."""
        problem = f"A snapshot was taken or deleted in {self.storage.name}/{self.path} meanwhile"
        return Failure(REPOSITORY_CHANGED, f"{problem}; run the command again, or suspend the schedule first")

    def require_unchanged(self) -> None:
        """Raise Failure if there is a newer generation."""
        if newest_generation(self.storage, self.path) != self.generation:
            raise self.changed()

    def files(self, index: str) -> Files:
        """List the folder of one index, or the root."""
        start = self.root + index_folder(index)
        return self._files(index, self.storage.scan(start, recursive=bool(index)))

    def folders(self) -> Iterator[Folder]:
        """Lazily list every index, including those whose files are all gone, and then the root."""
        start = f"{self.root}indices/"
        unseen = set(self.index.by_id)
        for index, listed in groupby(self.storage.scan(start), lambda one: one.key[len(start) :].partition("/")[0]):
            if index and (files := self._files(index, listed)):
                unseen.discard(index)
                yield Folder(index, files)
        yield from (Folder(index, self.files(index)) for index in (*sorted(unseen), ""))

    def absent(self, folder: Folder, uuid: str) -> set[str]:
        """Return the `snap-` files that a snapshot must have in a folder that it uses, but does not."""
        own = f"snap-{uuid}.dat"
        if not folder.index:
            return {own} - folder.files.keys()
        if not self.index.snapshots[uuid].is_complete:
            return set()
        shards = range(max(1, len(self.index.by_id[folder.index].shard_generations)))
        # An earlier index of the same name may have had more shards.
        last = max((shard for shard in shards if f"{shard}/{own}" in folder.files), default=0)
        return {name for shard in range(last + 1) if (name := f"{shard}/{own}") not in folder.files}

    def users(self, index: str) -> set[str]:
        """Return the snapshots that have files in the folder of an index, or in the root."""
        if not index:
            return set(self.index.snapshots)
        return self.index.snapshots.keys() & self.index.by_id[index].uuids if index in self.index.by_id else set()

    def check(self) -> Iterator[Check]:
        """Yield a check for each damaged or missing file, or else one for the repository."""
        found = list(in_parallel(self._check_folder, self.folders(), MAX_INDICES, queued=2))
        problems = [item for findings in found for item in findings.problems.items()]
        problems.sort(key=lambda item: item[1] == blobs.ARCHIVED)
        for key, problem in problems[:MAX_REPORTED_FILES]:
            yield Check(key, "Skipped" if problem == blobs.ARCHIVED else "Failed", problem)
        name = f"repository {self.path or '/'}"
        if not problems:
            yield Check(
                name, "OK", f"{len(self.index.snapshots)} snapshots in {sum(f.file_count for f in found)} files"
            )
        for cause in sorted({findings.unchecked for findings in found} - {""}):
            yield Check(name, "Skipped", f"{cause}, so missing data files are not detected")

    def _check_folder(self, folder: Folder) -> _Findings:
        files = folder.files
        uuids = self.users(folder.index)
        needed = {name for name in files if blobs.uuid_in(name) in uuids}
        lists = {name for name in needed if blobs.shard_of(name)}
        others = [name for name in files if name not in lists]
        read = in_parallel(lambda name: blobs.file_problem(self.storage, files[name]), others)
        problems = dict(zip(others, read, strict=True))
        unchecked = "An old version wrote it" if any(map(blobs.is_numbered, files)) else ""
        for shard in in_parallel(lambda name: ShardSnapshot(self.storage, name, files), sorted(lists)):
            problems[shard.name] = shard.problem
            needed |= shard.required
            if not (unchecked or shard.problem or shard.required) and shard.may_need(filter(blobs.is_data, files)):
                unchecked = "Its file lists could not be parsed"
        # A snapshot that is running may still be writing a file that none refers to.
        problems = {n: p for n, p in problems.items() if p and (n in needed or files[n][-1].modified <= self.written)}
        needed.update(*(self.absent(folder, uuid) for uuid in uuids))
        problems |= dict.fromkeys(sorted(needed - files.keys()), blobs.MISSING)
        if folder.index and not files:
            problems = {"": "The files of an index are missing"}
        start = self.root + index_folder(folder.index)
        return _Findings(len(files), {start + name: problem for name, problem in problems.items()}, unchecked)

    def _read_index(self, key: str) -> RepositoryIndex:
        try:
            return RepositoryIndex(self.storage.read(key))
        except msgspec.MsgspecError as error:
            raise Failure(STORAGE_ERROR, f"{key} is not the index of a repository: {error}") from None
        except Failure as failed:
            raise self.changed() if failed.reason == OBJECT_MISSING else failed from None

    def _files(self, index: str, listed: Iterator[StoredObject]) -> Files:
        start = self.root + index_folder(index)
        return blobs.group_parts(chain(((one.key.removeprefix(start), one) for one in listed), self._hashed(index)))

    def _find_path_lists(self) -> dict[str, list[str]]:
        lists: dict[str, list[str]] = {entry.id: [] for entry in self.index.by_id.values() if entry.shard_path_type}
        for stored in self.storage.scan(self.root + SHARD_PATHS) if lists else ():
            index = stored.key.rpartition("/")[2].removeprefix("snapshot_path_").partition(".")[0]
            if index in lists:
                lists[index].append(stored.key)
        if not all(lists.values()):
            self.require_unchanged()
            problem = f"The repository in {self.storage.name}/{self.path} does not list the hashed paths of its shards"
            raise Failure(DESTINATION_UNSUPPORTED, f"{problem}; use a drill, or a second schedule for a second copy")
        return lists

    def _hashed(self, index: str) -> Iterator[tuple[str, StoredObject]]:
        """A path starts at the root of a bucket, but at the repository on a file system."""
        for path, shard in listed_shard_paths(self.storage, self._path_lists.get(index, ())):
            start = path if f"/{self.root}" in f"/{path.rpartition('/indices/')[0]}/" else self.root + path
            yield from ((f"{shard}/{one.key.removeprefix(start)}", one) for one in self.storage.scan(start))

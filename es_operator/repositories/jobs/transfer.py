"""Copies and verifies the files that some snapshots need, before the copy's index lists them.

While a run writes, the copy's marker has the time from which files may be unverified. A shard's list of files follows
its verified data, so the next run does not read the indices that a killed one has finished.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from typing import NamedTuple

from common.sdk import Failure
from common.sdk.jobs import Copier
from common.sdk.storage import StoredObject, in_parallel
from es_operator.repositories.jobs import blobs
from es_operator.repositories.jobs.blobs import Files, ShardSnapshot
from es_operator.repositories.jobs.files import MAX_INDICES, Folder, RepositoryFiles, index_folder
from es_operator.repositories.jobs.index import ids_in_copy

_DIFFERS = "The copy has another file of this name; verify both, and copy to an empty prefix"


class _Pair(NamedTuple):
    """One folder on both sides."""

    originals: Files
    copies: Files
    target: str


class FileTransfer:
    """One pass over a repository. `added` are the UUIDs of the new snapshots, and `kept` those that the copy has."""

    def __init__(
        self, copier: Copier, source: RepositoryFiles, target: RepositoryFiles, added: set[str], kept: set[str]
    ) -> None:
        self._copier = copier
        self._source = source
        self._target = target
        self._added = added
        self._desired = added | (kept & source.index.snapshots.keys())
        self._takes_all = self._desired == source.index.snapshots.keys() and not copier.retention.is_limited
        self._ids = ids_in_copy(source.index, target.index)
        self._metadata = source.index.metadata_files(added)
        self._checkpoint = f"{target.path} unverified since"
        self._since = copier.marker.checkpoint(self._checkpoint) if copier.marker.verified else (0,)
        self._leaves_unverified = False
        self._failed: dict[str, str] = {}

    def run(self) -> dict[str, str]:
        """Return why each snapshot that is not complete in the copy has failed. Raises Failure."""
        list(in_parallel(self._copy_folder, self._source.folders(), MAX_INDICES, queued=2))
        if not self._leaves_unverified:
            self._copier.marker.set_checkpoint(self._checkpoint)
        return self._failed

    def _copy_folder(self, folder: Folder) -> None:
        index = self._ids.get(folder.index, folder.index)
        pair = _Pair(folder.files, self._target.files(index), self._target.root + index_folder(index))
        users = self._source.users(folder.index)
        needs, problems, vouched = self._read_needs(folder, pair, users & self._added)
        unverified = {name for name in folder.files if self._is_unverified(pair, name)} - vouched
        names = [n for n in folder.files if n in needs or n in unverified or self._is_desired(n, users)]
        problems |= dict.fromkeys(needs.keys() - folder.files.keys(), blobs.MISSING)
        problems |= self._copy_files(pair, filter(blobs.is_data, names), unverified)
        incomplete = {uuid for name in problems for uuid in needs.get(name, ())}
        rest = (name for name in names if not blobs.is_data(name))
        due = (name for name in rest if name in unverified or blobs.uuid_in(name) not in incomplete)
        problems |= self._copy_files(pair, due, unverified)
        for name, problem in problems.items():
            key = self._source.root + index_folder(folder.index) + name
            affected = needs.get(name) or self._desired & {_snapshot_of(name)}
            self._failed.update(dict.fromkeys(affected, f"{key}: {problem}"))

    def _read_needs(
        self, folder: Folder, pair: _Pair, added: set[str]
    ) -> tuple[dict[str, list[str]], dict[str, str], set[str]]:
        """Return the snapshots that need each file, the unreadable lists, and the data that is known to be verified."""
        files = folder.files
        needs = {name: [uuid] for name in files if (uuid := _snapshot_of(name)) in added}
        lists = [name for name in needs if blobs.shard_of(name)]
        needs |= {name: [uuid] for uuid in added for name in self._source.absent(folder, uuid)}
        needs |= self._metadata.get(folder.index, {})
        data = list(filter(blobs.is_data, files))
        problems = {}
        vouched: set[str] = set()
        for shard in in_parallel(lambda name: ShardSnapshot(self._source.storage, name, files), lists):
            if shard.problem:
                problems[shard.name] = shard.problem
                continue
            for name in shard.required | shard.may_need(data):
                needs.setdefault(name, []).extend(needs[shard.name])
            if shard.name in pair.copies and self._copier.marker.verified:
                vouched |= shard.required
        return needs, problems, vouched

    def _is_desired(self, name: str, users: set[str]) -> bool:
        """Whether to copy a file that no added snapshot needs. It repairs the copy, or lets a cluster write to it."""
        if _snapshot_of(name) in self._desired:
            return True
        if users and blobs.uuid_in(name):  # of a snapshot that is skipped or still running
            return False
        return self._takes_all or ("/index-" in name and not users.isdisjoint(self._desired))

    def _is_unverified(self, pair: _Pair, name: str) -> bool:
        return bool(self._since) and any(part.modified >= self._since[0] for part in pair.copies.get(name, ()))

    def _copy_files(self, pair: _Pair, names: Iterable[str], unverified: set[str]) -> dict[str, str]:
        due = []
        for name in names:
            if (
                name in unverified
                or _sizes(pair.originals, name) != _sizes(pair.copies, name)
                or _is_reused(pair, name)
            ):
                due.append(name)
            else:
                self._copier.count(present=len(pair.copies[name]))
        results = in_parallel(partial(self._copy_file, pair), due)
        return {name: problem for name, problem in zip(due, results, strict=True) if problem}

    def _copy_file(self, pair: _Pair, name: str) -> str:
        """Return what is wrong with the copy of a file, or an empty string. An intact one is never replaced."""
        copier = self._copier
        originals = pair.originals[name]
        if copies := pair.copies.get(name):
            problem = blobs.file_problem(copier.target, copies)
            if problem == blobs.ARCHIVED and not self._is_unverified(pair, name):
                return problem
            if not problem:
                copier.count(present=len(copies))
                return _DIFFERS if blobs.is_numbered(name) and not self._is_same(originals[-1], copies[-1]) else ""
        copier.marker.set_checkpoint(self._checkpoint, *(self._since or [int(self._target.written)]))
        copies = [StoredObject(pair.target + blobs.part_name(name, part), part.size, 0) for part in originals]
        try:
            uploads = (copier.upload(one.key, one.size, to.key) for one, to in zip(originals, copies, strict=True))
            problem = blobs.file_problem(copier.target, copies) if all(uploads) else blobs.MISSING
        except Failure as failed:
            problem = blobs.object_problem(failed)
        if problem and not all(copier.discard(part.key) for part in copies):
            self._leaves_unverified = True
        return problem

    def _is_same(self, original: StoredObject, copy: StoredObject) -> bool:
        if original.size != copy.size:
            return False
        footer = (max(0, copy.size - blobs.CHECKSUM_BYTES), blobs.CHECKSUM_BYTES)
        return self._copier.source.read(original.key, *footer) == self._copier.target.read(copy.key, *footer)


def _snapshot_of(name: str) -> str:
    return blobs.uuid_in(name) or blobs.uuid_in(name, "meta")


def _sizes(files: Files, name: str) -> list[int]:
    return [part.size for part in files.get(name, ())]


def _is_reused(pair: _Pair, name: str) -> bool:
    return blobs.is_numbered(name) and pair.originals[name][0].modified > pair.copies[name][0].modified

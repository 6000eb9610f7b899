"""Copies one repository. A snapshot enters the copy's index only after its files were read back and verified."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable

from common.sdk import Failure
from common.sdk.jobs import (
    COMPLETE,
    COPY_DIFFERS,
    LATEST,
    VERIFIED_EARLIER,
    Check,
    Copier,
    StoredSnapshot,
    select_snapshot,
)
from common.sdk.storage import (
    ACCESS_DENIED,
    OBJECT_LOCKED,
    OBJECT_MISSING,
    STORAGE_FULL,
    Ignoring,
    Lock,
    describe_locks,
)
from es_operator.backup.jobs.listing import stored_snapshots
from es_operator.backup.jobs.schedule_record import SCHEDULES_FOLDER
from es_operator.repositories.jobs.cleanup import Cleanup
from es_operator.repositories.jobs.files import READ_ONLY_MARKER, RepositoryFiles
from es_operator.repositories.jobs.index import merge
from es_operator.repositories.jobs.transfer import FileTransfer
from es_operator.restore.jobs.restore import INDEX_LATEST_BLOB


class RepositoryCopy:
    """One run for the repository at a path. Snapshots are identified by their UUIDs. Raises Failure."""

    def __init__(self, copier: Copier, path: str, newest: StoredSnapshot) -> None:
        """`newest` is the newest snapshot of all the source's repositories."""
        copier.owner(path)
        self._copier = copier
        self._newest = newest
        self._source = RepositoryFiles(copier.source, path)
        self._target = RepositoryFiles(copier.target, copier.moved(path))
        self._checkpoint = f"{self._target.path} generation"
        (expected,) = copier.marker.checkpoint(self._checkpoint) or (self._source.generation,)
        if self._target.generation > expected:
            problem = f"The repository in {copier.target.name}/{self._target.path} is newer than its original"
            raise Failure(COPY_DIFFERS, f"{problem}; copy to an empty prefix")
        self._snapshots = _describe(self._target) | _describe(self._source)
        self._originals = set(self._source.index.snapshots)
        self._verified = self._listed if copier.marker.verified else self._listed - self._originals
        restarted = f"{self._target.path} restarted"
        if self._listed and self._listed.isdisjoint(self._originals):  # the source may have been emptied
            copier.marker.set_checkpoint(restarted, self._target.generation)
        self._mirrors = not copier.marker.scheduled and not copier.marker.checkpoint(restarted)
        self._failed: dict[str, str] = {}
        self._locked: dict[str, Lock] = {}

    def run(self) -> list[Check]:
        """Copy the newest snapshot, then the others, and apply retention."""
        before = set(self._verified)
        try:
            self._add_all()
        except Failure as failed:
            if failed.reason == STORAGE_FULL:  # a lower retention must be able to make room
                self._prune()
            raise
        if self._mirrors and not self._failed:
            self._publish(self._originals)
        self._prune()
        self._copier.keys.add(self._target.path)
        checks = [
            Check(self._snapshots[uuid].name, "Failed", f"Not copied: {why}") for uuid, why in self._failed.items()
        ]
        for uuid in sorted(self._verified - before):
            if (one := self._snapshots[uuid]).state != COMPLETE:
                checks.append(Check(one.name, "Skipped", f"Its state is {one.state}, so it lacks shards"))
        if not self._failed:
            details = f"{len(self._listed)} snapshots, {len(self._listed & before)} of them {VERIFIED_EARLIER}"
            checks.insert(0, Check(f"repository {self._target.path or '/'}", "OK", details))
        return checks

    @property
    def _listed(self) -> set[str]:
        return set(self._target.index.snapshots)

    def _add_all(self) -> None:
        self._resolve_reused_names()
        due = self._due()
        latest = select_snapshot(self._described(due), LATEST)
        if len(due) > 1 and latest is not None and due.isdisjoint(self._listed):
            due = {uuid for uuid in due if self._snapshots[uuid] is latest}
        self._add(due)
        while due := self._due():  # it includes an older snapshot that a failed one would have displaced
            self._add(due)

    def _resolve_reused_names(self) -> None:
        names = {self._snapshots[uuid].name: uuid for uuid in self._originals}
        reused = {
            uuid: new for uuid in self._listed - self._originals if (new := names.get(self._snapshots[uuid].name))
        }
        if not self._mirrors:
            self._failed |= dict.fromkeys(reused.values(), "the copy keeps another snapshot of this name")
        elif reused:
            self._publish(self._listed - reused.keys())

    def _due(self) -> set[str]:
        pending = self._originals - self._verified - self._failed.keys()
        return pending - (self._expired(self._verified | pending) - self._listed)

    def _add(self, uuids: set[str]) -> None:
        self._failed |= FileTransfer(self._copier, self._source, self._target, uuids, self._listed).run()
        self._source.require_unchanged()
        added = uuids - self._failed.keys()
        self._verified = (self._verified | added) - self._failed.keys()
        self._copier.mirror(self._source.root + SCHEDULES_FOLDER)
        self._publish(self._listed | added)

    def _prune(self) -> None:
        copier = self._copier
        if not copier.retention.is_limited or not self._listed:
            return
        own = copier.deletable(self._described(self._verified), self._newest)
        with copier.cleaning_up():
            expired = {uuid for uuid in self._expired(self._verified) if self._snapshots[uuid].key in own}
            self._publish(self._listed - {uuid for uuid in expired if not self._is_locked(uuid)})
            Cleanup(self._target).run()
            if self._locked:
                copier.warnings.append(f"{OBJECT_LOCKED}: {describe_locks(self._locked)}")

    def _is_locked(self, uuid: str) -> bool:
        key = f"{self._target.root}snap-{uuid}.dat"
        with Ignoring(OBJECT_MISSING):
            if (lock := self._copier.target.lock(key, time.time())) is not None:
                self._locked[key] = lock
        return key in self._locked

    def _described(self, uuids: Iterable[str]) -> list[StoredSnapshot]:
        return [self._snapshots[uuid] for uuid in uuids]

    def _expired(self, uuids: Collection[str]) -> set[str]:
        keys = self._copier.expired(self._described(uuids))
        return {uuid for uuid in uuids if self._snapshots[uuid].key in keys}

    def _publish(self, kept: set[str]) -> None:
        """Make these the snapshots of the copy."""
        storage = self._copier.target
        read_only = self._target.root + READ_ONLY_MARKER
        if kept != self._listed:
            if kept != self._originals and storage.size(read_only) is None:
                storage.write(read_only, b"{}")
            self._write_index(kept)
        if not kept:
            return
        if kept == self._originals and not self._copier.marker.scheduled and storage.size(read_only) is not None:
            with Ignoring(OBJECT_LOCKED, ACCESS_DENIED):
                storage.delete(read_only)
        key = self._target.root + INDEX_LATEST_BLOB
        latest = self._target.generation.to_bytes(8, "big")
        if storage.size(key) is None or storage.read(key) != latest:
            with Ignoring(OBJECT_LOCKED):  # only a reader that cannot list the repository needs it
                storage.write(key, latest)

    def _write_index(self, kept: set[str]) -> None:
        copier = self._copier
        target = self._target
        generation = max(target.generation + 1, self._source.generation if kept == self._originals else 0)
        body = merge(self._source.index, target.index, kept, {uuid: self._snapshots[uuid].taken for uuid in kept})
        target.require_unchanged()
        copier.marker.set_checkpoint(self._checkpoint, generation)
        if not copier.target.write(f"{target.root}index-{generation}", body, only_new=True):
            raise target.changed()
        copier.count(copied=1)
        self._target = RepositoryFiles(copier.target, target.path)
        if self._target.index.body != body:
            raise target.changed()


def _describe(repository: RepositoryFiles) -> dict[str, StoredSnapshot]:
    found = stored_snapshots(repository.storage, repository.path)
    listed = {one.name: one for one in found if one.prefix == repository.path}
    repository.require_unchanged()
    return {uuid: listed[entry.name] for uuid, entry in repository.index.snapshots.items()}

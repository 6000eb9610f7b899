"""Copies snapshots to another destination, and applies that copy's retention.

A manifest is written only after its snapshot was read back and verified. So a run skips the snapshots that have one,
and verifies whatever a killed run has left.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial

from msgspec.structs import replace

from common.features.backups.formats.listing import ARCHIVED, COMPLETE, StoredSnapshot, describe_manifest
from common.features.backups.formats.manifest import MANIFEST_SUFFIX, Manifest
from common.features.backups.formats.report import Check
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Inventory
from common.features.backups.programs.catalog import (
    Catalog,
    encode_manifest,
    expire_incomplete,
    index_objects,
    read_manifest_at,
    read_manifests,
)
from common.features.backups.programs.cleanup import snapshot_keys
from common.features.backups.programs.copy_retention import CopyRetention
from common.features.backups.programs.copy_writer import COPY_DIFFERS, CopyWriter
from common.features.backups.programs.verification import Contents, check_contents, failed_check, shows_damage
from common.storage import failure
from common.storage.failure import Failure
from common.storage.transfer.object_lock import describe_locks
from common.storage.transfer.parallel import MAX_SNAPSHOTS, in_parallel
from common.storage.transfer.storage import Storage

log = logging.getLogger(__name__)
VERIFIED_EARLIER = "verified by an earlier run"
LONGEST_RUN_SECONDS = 7 * 86400.0
"""The highest deadline that a Job can have. No run still needs what is older."""
Transfer = Callable[["Copier", StoredSnapshot, Manifest | None], Check]
"""Copies the objects of a snapshot, and verifies them in the target. Raises Failure."""
Expiry = Callable[[Sequence[StoredSnapshot]], set[str]]
"""Returns the expired keys among snapshots that have the target's keys."""


def transfer_archive(
    copier: Copier, snapshot: StoredSnapshot, manifest: Manifest | None, inspect: Contents | None = None
) -> Check:
    """Copy and verify a snapshot that is one object."""
    if not copier.object(snapshot.key, snapshot.size or 0):
        raise Failure(failure.OBJECT_MISSING, f"{snapshot.key} was deleted meanwhile")
    return Check(snapshot.name, "OK", check_contents(copier.target, copier.moved(snapshot.key), manifest, inspect))


class Copier(CopyWriter):
    """One run from a prefix to another."""

    def __init__(
        self, source: Storage, prefix: str, target: Storage, target_prefix: str, retention: CopyRetention | None = None
    ) -> None:
        super().__init__(source, prefix, target, target_prefix)
        self.retention = retention or CopyRetention()
        self.keys: set[str] = set()
        """The target's keys of the source's snapshots that it has."""
        self.passed: list[Check] = []
        """The checks of those snapshots."""
        self.warnings: list[str] = []
        """Why retention kept something that has expired."""

    def manifest(self, manifest: Manifest) -> Manifest:
        """Return a manifest as the target has it."""
        return replace(manifest, key=self.moved(manifest.key))

    def expired(self, snapshots: Sequence[StoredSnapshot]) -> set[str]:
        """Return the keys that the copy's retention does not keep."""
        if not self.retention.is_limited:
            return set()
        return self.retention.expired(snapshots, self._lineage(snapshots), time.time())

    def deletable(self, copies: Sequence[StoredSnapshot], newest: StoredSnapshot) -> set[str]:
        """Return the keys of the cluster that took the source's newest snapshot. A predecessor's never expire."""
        lineage = self._lineage([*copies, newest])
        return {one.key for one in copies if lineage.is_same(one.writer, newest.writer)}

    @contextmanager
    def cleaning_up(self) -> Iterator[None]:
        """Turn a failure of retention into a warning, because the backups are stored by then."""
        try:
            yield
        except Failure as failed:
            log.warning("Retention failed", extra={"reason": failed.reason, "error": failed.message})
            self.warnings.append(str(failed))

    def snapshots(
        self,
        newest_first: Iterable[StoredSnapshot],
        transfer: Transfer = transfer_archive,
        shares_objects: Callable[[StoredSnapshot], bool] = lambda _: False,
        expired: Expiry | None = None,
        incomplete: Collection[str] = (),
    ) -> Iterator[Check]:
        """Copy snapshots and apply retention. Yield a check for each one that could not be copied.

        `incomplete` has the keys in the target that have a manifest, but lack a shared object.
        """
        originals = {self.moved(snapshot.key): snapshot for snapshot in newest_first}
        folders = {self.prefix, *(_folder(snapshot.key) for snapshot in originals.values())}
        manifests: dict[str, Manifest] = {}
        for folder in sorted(folder for folder in folders if folder.startswith(self.prefix)):
            self.owner(folder)
            manifests |= {
                found.key: found for found in Catalog.directly_under(self.target, self.moved(folder)).readable()
            }
        run = _SnapshotRun(self, originals, manifests, expired or self.expired, incomplete)
        try:
            yield from run.copy(transfer, shares_objects)
        except Failure as failed:
            if failed.reason == failure.STORAGE_FULL:  # a lower retention must be able to make room
                run.prune()
            raise
        run.prune()

    def _lineage(self, snapshots: Sequence[StoredSnapshot]) -> Lineage:
        return Lineage(Inventory(backups=tuple(snapshots), branches=tuple(self.branches)))


class _SnapshotRun:
    """The snapshots of both sides, by the target's keys."""

    def __init__(
        self,
        copier: Copier,
        originals: dict[str, StoredSnapshot],
        manifests: dict[str, Manifest],
        expired: Expiry,
        incomplete: Collection[str],
    ) -> None:
        self._copier = copier
        self._originals = originals
        self._expired = expired
        self._listed = set(manifests)
        doubtful = {*incomplete, *(() if copier.marker.verified else originals)}
        self._verified = {key: one for key, one in manifests.items() if key not in doubtful}

    def copy(self, transfer: Transfer, shares_objects: Callable[[StoredSnapshot], bool]) -> Iterator[Check]:
        copier = self._copier
        pending = {}
        for key, snapshot in self._originals.items():
            if key in self._verified:
                copier.keys.add(key)
            if snapshot.state == ARCHIVED:
                yield Check(snapshot.name, "Skipped", "Not copied: the original is archived")
            elif snapshot.state != COMPLETE:
                yield Check(snapshot.name, "Failed", "Not copied: the original does not have the size in its manifest")
            elif key in self._verified:
                copier.count(present=2)
                copier.passed.append(Check(snapshot.name, "OK", VERIFIED_EARLIER))
            else:
                pending[key] = replace(snapshot, key=key)
        # If a snapshot fails, an older one that it would have displaced is due in the next pass.
        while due := self._due(pending.values()):
            for batch in _batches([self._originals[pending.pop(key).key] for key in due], shares_objects):
                for check in filter(None, in_parallel(partial(self._copy_one, transfer), batch, MAX_SNAPSHOTS)):
                    if check.result == "OK":
                        copier.passed.append(check)
                    else:
                        yield check

    def prune(self) -> None:
        copier = self._copier
        if not copier.retention.is_limited or not self._originals:
            return
        copies = self._copies()
        expired = self._expired(copies) & copier.deletable(copies, next(iter(self._originals.values())))
        copier.keys -= expired
        with copier.cleaning_up():
            for folder in sorted({_folder(key) for key in self._verified}):
                catalog = Catalog.directly_under(copier.target, folder)
                catalog.delete([self._verified[key] for key in sorted(expired) if _folder(key) == folder], time.time())
                if catalog.locked:
                    copier.warnings.append(f"{failure.OBJECT_LOCKED}: {describe_locks(catalog.locked)}")
                self._delete_leftovers(folder)

    def _delete_leftovers(self, folder: str) -> None:
        """A killed run leaves a snapshot without its manifest, or the manifest of an expired one that it deleted."""
        target = self._copier.target
        listed = list(target.scan(f"{folder}/", recursive=False))
        expire_incomplete(
            target, listed, snapshot_keys(folder, r"[^/]+\.(db|tar|blocks)"), time.time(), LONGEST_RUN_SECONDS
        )
        index = index_objects(listed)
        alone = [one for one in index.manifests if one.key.removesuffix(MANIFEST_SUFFIX) not in index.objects]
        for key, manifest in read_manifests(target, alone):
            lost = describe_manifest(manifest, self._copier.target_prefix)
            if lost.key in self._expired([*self._copies(), lost]) and target.size(lost.key) is None:
                target.delete_unless_locked(key, time.time())

    def _copies(self) -> list[StoredSnapshot]:
        return [describe_manifest(one, self._copier.target_prefix) for one in self._verified.values()]

    def _due(self, pending: Collection[StoredSnapshot]) -> list[str]:
        skipped = self._expired([*self._copies(), *pending]) - self._listed
        return [snapshot.key for snapshot in pending if snapshot.key not in skipped]

    def _copy_one(self, transfer: Transfer, snapshot: StoredSnapshot) -> Check | None:
        """Return None if the source's retention has deleted the snapshot meanwhile."""
        copier = self._copier
        key = copier.moved(snapshot.key)
        try:
            check = self._transfer_and_list(transfer, snapshot, key)
        except Failure as failed:
            if failed.reason == failure.OBJECT_MISSING and copier.source.size(snapshot.key) is None:
                return None
            if shows_damage(failed) and failed.reason != COPY_DIFFERS and key not in self._listed:
                copier.discard(key)
            return failed_check(snapshot.name, failed)
        if check.result == "OK":
            copier.keys.add(key)
        return check

    def _transfer_and_list(self, transfer: Transfer, snapshot: StoredSnapshot, key: str) -> Check:
        copier = self._copier
        manifest = read_manifest_at(copier.source, snapshot.key + MANIFEST_SUFFIX)
        if manifest is None:
            return self._transfer_legacy(transfer, snapshot, key)
        if copier.target.size(key) != manifest.stored_size and copier.target.size(key + MANIFEST_SUFFIX) is not None:
            copier.discard(key + MANIFEST_SUFFIX)  # it would vouch for the object before that is verified
        check = transfer(copier, snapshot, manifest)
        if check.result == "OK":
            if key not in self._listed:
                copier.record(snapshot.key + MANIFEST_SUFFIX, encode_manifest(copier.manifest(manifest)))
            self._verified[key] = copier.manifest(manifest)
        return check

    def _transfer_legacy(self, transfer: Transfer, snapshot: StoredSnapshot, key: str) -> Check:
        """The backups of coreos/etcd-operator have no manifest, so the marker says which are verified."""
        copier = self._copier
        if snapshot.owner_uid:
            raise Failure(failure.OBJECT_MISSING, f"The manifest of {snapshot.key} was deleted meanwhile")
        if copier.marker.checkpoint(key) == (snapshot.size,) and copier.target.size(key) == snapshot.size:
            copier.count(present=1)
            return Check(snapshot.name, "OK", VERIFIED_EARLIER)
        copier.marker.set_checkpoint(key)
        check = transfer(copier, snapshot, None)
        copier.marker.set_checkpoint(key, snapshot.size or 0)
        return check


def _batches(
    newest_first: Sequence[StoredSnapshot], shares_objects: Callable[[StoredSnapshot], bool]
) -> Iterator[list[StoredSnapshot]]:
    """Yield the snapshots that may be copied at once. The newest of each shard does not share the link with others."""
    newest = {_folder(one.key): one.key for one in reversed(newest_first) if not one.safety}.values()
    for wave in ([s for s in newest_first if s.key in newest], [s for s in newest_first if s.key not in newest]):
        yield from ([one] for one in wave if shares_objects(one))
        yield [one for one in wave if not shares_objects(one)]


def _folder(key: str) -> str:
    return key.rpartition("/")[0]

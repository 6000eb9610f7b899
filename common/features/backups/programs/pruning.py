"""The actions of the `backups` command for `triad backups prune`: it surveys a destination, and deletes items.

The command decides, because only it sees the clusters. The Job deletes nothing unless the destination is still as the
survey found it. The owner markers and the lineage records are never deleted.
"""

from __future__ import annotations

import argparse
import hashlib
import logging
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from functools import partial
from itertools import chain
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.features.backups.formats.manifest import MANIFEST_SUFFIX, Manifest
from common.features.backups.lineage.model import Inventory
from common.features.backups.lineage.site import local_site
from common.features.backups.lineage.store import backup_folders, read_branches, read_inventory, record_branch
from common.features.backups.programs.catalog import index_objects
from common.features.backups.programs.holds import HOLD_SECONDS, HOLD_SUFFIX, hold_time, is_held
from common.features.backups.pruning.survey import (
    BACKUPS_CHANGED,
    Deletion,
    Item,
    SharedFiles,
    Survey,
    addresses,
    backup_id,
    owners_digest,
    unused_bytes,
)
from common.storage.failure import OBJECT_MISSING, Failure, Ignoring
from common.storage.transfer.object_lock import Lock
from common.storage.transfer.parallel import in_parallel
from common.storage.transfer.storage import Storage, StoredObject
from common.text import timestamp

log = logging.getLogger(__name__)
PRUNE_ACTIONS = ("inventory", "survey", "delete")
_DIGEST_LENGTH = 16
_NOT_OURS = "No snapshot Job of this application wrote it, or its manifest cannot be read"


class Removable(NamedTuple):
    """An item, and how to delete it."""

    item: Item
    """The survey adds its size, its time and its digest."""
    folder: str
    """Where the lineage records of its cluster are."""
    stages: Callable[[], Iterable[Iterable[StoredObject]]]
    """Lists its objects. Each stage is deleted before the next.

    No listing may call the item usable while it is not, and it must be found again, with its owner, until the end.
    """


class PruneFormat(NamedTuple):
    """How an application's backups are deleted. By default, none is. The functions take the cluster's prefix."""

    removable: Callable[[Storage, str], Iterable[Removable]] = lambda storage, prefix: ()
    inventory: Callable[[Storage, str, Sequence[StoredSnapshot]], Inventory] = read_inventory
    """Returns what a recovery would find, given the listed snapshots."""
    shared: Callable[[Storage, str], Iterable[SharedFiles]] = lambda storage, prefix: ()
    delete_unused: Callable[[Storage, str], str] = lambda storage, prefix: ""
    """Deletes the shared files that no snapshot needs, and returns a warning."""


def add_prune_options(command: argparse.ArgumentParser) -> None:
    """Add the options of the action `delete`."""
    add = command.add_argument
    add("--item", action="append", default=[], metavar="DIGEST", help="delete this item of a survey, in this order")
    add("--owners-digest", default="", metavar="DIGEST", help="the state in which the survey found their clusters")
    add("--needed", action="append", default=[], metavar="BACKUP", help="delete nothing unless this backup is complete")


def prune_action(
    pruning: PruneFormat, storage: Storage, snapshots: Sequence[StoredSnapshot], options: argparse.Namespace
) -> Struct:
    """Return the report of one of the PRUNE_ACTIONS. Raises Failure."""
    inventory = pruning.inventory(storage, options.prefix, snapshots)
    if options.action == "inventory":
        return inventory
    destination = SurveyedDestination(pruning, storage, options.prefix, inventory, options.owner_uid, time.time)
    if options.action == "survey":
        return destination.survey()
    return destination.delete(options.item, options.owners_digest, options.needed)


def removable_snapshots(storage: Storage, folder: str, ours: Callable[[Manifest], bool]) -> Iterator[Removable]:
    """Yield the snapshots directly in a folder. The manifest goes last, because it names the owner."""
    index = index_objects(list(storage.scan(f"{folder}/", recursive=False)))
    for at, manifest in index.read(storage, {}):
        if at == manifest.key + MANIFEST_SUFFIX and ours(manifest):
            keys = (manifest.key, manifest.key + HOLD_SUFFIX, at)
            stages = [[index.objects[key]] for key in keys if key in index.objects]
            yield Removable(Item(kind="snapshot", key=manifest.key, owner=manifest.owner), folder, stages.copy)


class SurveyedDestination:
    """The items under a prefix, read at construction. Raises Failure."""

    def __init__(
        self,
        pruning: PruneFormat,
        storage: Storage,
        prefix: str,
        inventory: Inventory,
        owner_uid: str,
        clock: Callable[[], float],
    ) -> None:
        """The items of the cluster with `owner_uid` are never deleted, so their locks are not read."""
        self._pruning = pruning
        self._storage = storage
        self._prefix = prefix
        self._inventory = inventory
        self._owner_uid = owner_uid
        self._clock = clock
        measured = in_parallel(self._measure, pruning.removable(storage, prefix))
        self._removable = {one.item.digest: one for one in measured}
        self._items = [one.item for one in self._removable.values()]

    def survey(self) -> Survey:
        """Return all that the decision needs."""
        known = {item.address for item in self._items}
        foreign = (
            Item(kind="snapshot", key=backup.key, owner=backup.writer, size=backup.size or 0, protection=_NOT_OURS)
            for backup in self._inventory.backups
            if backup.key and known.isdisjoint(addresses(backup))
        )
        folders = sorted({self._prefix, *(one.folder for one in self._removable.values())})
        return Survey(
            inventory=self._inventory,
            items=(*self._items, *foreign),
            shared=tuple(self._pruning.shared(self._storage, self._prefix)),
            records=tuple(record for folder in folders for record in read_branches(self._storage, folder)),
            site=local_site(),
        )

    def delete(self, digests: Sequence[str], expected: str, needed: Collection[str]) -> Deletion:
        """Delete items in this order, and then the shared files that they leave unused."""
        selected = [self._removable[digest] for digest in digests if digest in self._removable]
        items = [one.item for one in selected]
        complete = {backup_id(backup) for backup in self._inventory.backups if backup.state == COMPLETE}
        if owners_digest(self._items, items) != expected or not complete.issuperset(needed):
            problem = f"{self._storage.name}/{self._prefix} has changed since the preview, so nothing was deleted"
            raise Failure(BACKUPS_CHANGED, f"{problem}; run the command again")
        self._preserve_lineage(items)
        refused = {}
        kept_bases: set[str] = set()
        for one in selected:
            item = one.item
            if reason := "Its continuous backup stays" if item.key in kept_bases else self._delete(one):
                refused[item.digest] = reason
                kept_bases.update(item.bases)
        unused = self._unused_bytes()
        warning = self._pruning.delete_unused(self._storage, self._prefix)
        left = self._unused_bytes()
        return Deletion(refused=refused, shared_bytes=max(0, unused - left), unused_bytes=left, warning=warning)

    def _unused_bytes(self) -> int:
        return unused_bytes(self._pruning.shared(self._storage, self._prefix))

    def _measure(self, removable: Removable) -> Removable:
        """Only the lock of the newest object is read, which a bucket's default retention keeps the longest."""
        item = removable.item
        digest = hashlib.sha256(repr((item.address, item.owner)).encode())
        size = 0
        newest = None
        for stored in chain.from_iterable(removable.stages()):
            digest.update(repr((stored.key, stored.size)).encode())
            size += stored.size
            is_hold = stored.key.endswith(HOLD_SUFFIX)
            if not is_hold and (newest is None or stored.modified >= newest.modified):
                newest = stored
        protection = item.protection
        if not protection and newest is not None and not (self._owner_uid and item.owner.uid == self._owner_uid):
            probes = {newest.key, item.key} if item.kind == "snapshot" else {newest.key}
            protection = self._hold(item) or next(filter(None, map(self._lock, sorted(probes))), "")
        digest.update(protection.encode())
        written = 0.0 if newest is None else newest.modified
        identity = digest.hexdigest()[:_DIGEST_LENGTH]
        return removable._replace(
            item=replace(item, size=size, written=written, protection=protection, digest=identity)
        )

    def _hold(self, item: Item, *, of_bases: bool = False) -> str:
        own = (item.key,) if item.kind == "snapshot" else ()
        for key in (*own, *(item.bases if of_bases else ())):
            since = hold_time(self._storage, key)
            if since is not None and is_held(since, self._clock()):
                return f"A restore has selected it, which protects it until {timestamp(since + HOLD_SECONDS)}"
        return ""

    def _lock(self, key: str) -> str:
        with Ignoring(OBJECT_MISSING):
            return _describe_lock(self._storage.lock(key, self._clock()))
        return ""

    def _preserve_lineage(self, deleted: Iterable[Item]) -> None:
        """A search reads the records of a folder only while it has backups, and those of the prefix always."""
        gone = {item.address for item in deleted}
        backups = self._inventory.backups
        remaining = [backup for backup in backups if gone.isdisjoint(addresses(backup))]
        if backup_folders(self._prefix, backups) == backup_folders(self._prefix, remaining):
            return
        still_read = read_inventory(self._storage, self._prefix, remaining).branches
        for branch in read_inventory(self._storage, self._prefix, backups).branches:
            if branch not in still_read:
                record_branch(self._storage, self._prefix, branch)

    def _delete(self, removable: Removable) -> str:
        """Return why the item is not gone. A lock on any one of its objects keeps all of them."""
        keys = (stored.key for stage in removable.stages() for stored in stage)
        locks = set(in_parallel(self._lock, keys)) - {""}
        if reason := min(locks, default="") or self._hold(removable.item, of_bases=True):
            return reason
        log.info("Deleting", extra={"kind": removable.item.kind, "key": removable.item.key})
        delete = partial(self._storage.delete_unless_locked, now=self._clock())
        for stage in removable.stages():
            if refusals := list(filter(None, in_parallel(delete, (stored.key for stored in stage)))):
                return _describe_lock(refusals[0])
        return ""


def _describe_lock(lock: Lock | None) -> str:
    if lock is None:
        return ""
    match lock.kind:
        case "retention":
            return f"It is locked until {timestamp(lock.until)}"
        case "legal hold":
            return "It has a legal hold"
        case "unreadable":
            return "Its lock cannot be read. Allow s3:GetObjectRetention and s3:GetObjectLegalHold"
        case "refused":
            return "The server refuses to delete it until its lock ends"

"""What a Job finds in a destination before anything is deleted, and what it reports afterwards. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable
from typing import Literal

from msgspec import Struct

from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.model import Branch, Inventory

BACKUPS_CHANGED = "BackupsChanged"
"""The reason of a Job that has deleted nothing, because the survey is out of date."""
ItemKind = Literal["snapshot", "timeline", "repository"]


class Item(Struct, frozen=True, rename="camel", kw_only=True, omit_defaults=True):
    """Objects that can be deleted only together. It may be what an interrupted deletion has left of them."""

    kind: ItemKind
    key: str
    """The key of a snapshot, the ID of a timeline, or the path of a repository."""
    owner: Owner
    size: int = 0
    """The bytes of its own objects, without those that it shares."""
    written: float = 0.0
    """When its newest object was stored, in seconds since the epoch."""
    bases: tuple[str, ...] = ()
    """The keys of the snapshots from which a timeline is replayed."""
    protection: str = ""
    """Why the storage or the format forbids its deletion."""
    digest: str = ""
    """Identifies the item in its current state. It is empty if the Job cannot delete it."""

    @property
    def owner_ids(self) -> frozenset[str]:
        """The IDs by which its cluster is known."""
        return frozenset({self.owner.uid, self.owner.cluster_id} - {""})

    @property
    def address(self) -> tuple[ItemKind, str]:
        """Its deletion removes the backups from the listing that have this among their `addresses`."""
        return self.kind, self.key


class SharedFiles(Struct, frozen=True, array_like=True):
    """Files that the same snapshots need. They are deleted after the last of those."""

    size: int
    users: tuple[str, ...]
    """The keys of the snapshots."""


class Survey(Struct, frozen=True, rename="camel", kw_only=True):
    """The contents of one destination."""

    inventory: Inventory
    items: tuple[Item, ...] = ()
    shared: tuple[SharedFiles, ...] = ()
    records: tuple[Branch, ...] = ()
    """All lineage records in the items' folders, including those of the sites."""
    site: str = ""
    """The Kubernetes cluster in which the Job ran."""


class Deletion(Struct, frozen=True, rename="camel", kw_only=True):
    """The result of the Job that deletes."""

    refused: dict[str, str] = {}
    """By the digest of an item, why it is still there. All others are gone."""
    shared_bytes: int = 0
    """The size of the shared files that were deleted."""
    unused_bytes: int = 0
    """The size of the shared files that no snapshot needs, but that could not be deleted."""
    warning: str = ""


def unused_bytes(shared: Iterable[SharedFiles], deleted_keys: Collection[str] = ()) -> int:
    """Return the size of the shared files that no snapshot needs once these are deleted."""
    return sum(files.size for files in shared if all(user in deleted_keys for user in files.users))


def owners_digest(items: Iterable[Item], selected: Iterable[Item]) -> str:
    """Return a value that changes when a cluster with a selected item stores, loses or protects anything."""
    ids = frozenset[str]().union(*(item.owner_ids for item in selected))
    digests = sorted(item.digest for item in items if item.digest and item.owner_ids & ids)
    return hashlib.sha256(" ".join(digests).encode()).hexdigest()


def addresses(backup: StoredSnapshot) -> set[tuple[ItemKind, str]]:
    """Return the kind and key of each item that can hold a backup."""
    return {("snapshot", backup.key), ("timeline", backup.timeline), ("repository", backup.prefix)}


def backup_id(backup: StoredSnapshot) -> str:
    """Name a snapshot, or the end of a timeline, within its destination."""
    return f"{backup.prefix}/{backup.name or backup.timeline}"

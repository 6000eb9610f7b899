"""The metadata file next to a snapshot. It is written last, so an object without one is incomplete."""

from __future__ import annotations

import hashlib
from datetime import datetime
from typing import Annotated

from msgspec import UNSET, Meta, Struct, UnsetType

from common.features.backups.coverage import WHOLE, Coverage, Part

MANIFEST_SUFFIX = ".json"
_EMPTY_SHA256 = hashlib.sha256().hexdigest()


class Owner(Struct, frozen=True, rename="camel", kw_only=True):
    """The cluster that snapshots belong to."""

    uid: str
    """The UID of the cluster's custom resource."""
    namespace: str = ""
    name: str = ""
    cluster_id: str = ""
    """Identifies the data. For etcd it is hexadecimal, as etcdctl prints it."""

    def is_same(self, other: Owner) -> bool:
        """Whether both are the same resource (even after a restore), or have the same data (a recreated resource)."""
        return self.uid == other.uid or (self.cluster_id == other.cluster_id != "")

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


class IndexDigest(Struct, frozen=True, kw_only=True):
    """The object of an incremental snapshot, which lists the files that it shares with others."""

    size: int
    sha256: str


class Manifest(Struct, frozen=True, rename="camel", kw_only=True):
    """The metadata of one snapshot."""

    key: str
    time: Annotated[str, Meta(pattern=r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$")]
    size: int
    """Bytes of the stored object, including the checksum that etcd appends."""
    sha256: str
    """The digest of the object, after decryption."""
    owner: Owner
    schedule: str = ""
    revision: int = 0
    version: str = ""
    """The version of the application."""
    hash_kv: int = 0
    """The result of etcd's HashKV at this revision; 0 if it was unavailable."""
    compact_revision: int = 0
    """The revision at which `hash_kv` starts. Two hashes are comparable only if this is equal."""
    min_time: int = 0
    """The time of the oldest sample, in milliseconds since the epoch; 0 without samples."""
    max_time: int = 0
    """The exclusive end of the samples' time range."""
    finished: int = 0
    """When the application had sent the snapshot, in milliseconds since the epoch; 0 if unknown."""
    recipients: tuple[str, ...] | UnsetType = UNSET
    """The public keys of an encrypted object."""
    index: IndexDigest | UnsetType = UNSET
    """Set for an incremental snapshot. `size` then counts all of its files, and `sha256` is empty."""
    coverage: Coverage | UnsetType = UNSET
    volume_bytes: int | UnsetType = UNSET
    """The size to which the cluster's volumes had grown."""

    @property
    def stored_size(self) -> int:
        """Bytes of the object with this key."""
        return self.size if self.index is UNSET else self.index.size

    @property
    def covers(self) -> Coverage:
        """Its coverage. Without a recorded one, a time series is the part that its folder names, such as `shard-0`."""
        if self.coverage is not UNSET:
            return self.coverage
        if not self.max_time:
            return WHOLE
        folder = self.key.rpartition("/")[0].rpartition("/")[2]
        return Coverage(parts=(Part(folder, ((self.min_time, self.max_time),)),))

    @property
    def empty(self) -> bool:
        """Whether the snapshot has no contents. An encrypted one has a size nevertheless."""
        return self.sha256 == _EMPTY_SHA256

    @property
    def taken(self) -> float:
        """The snapshot's time in seconds since the epoch."""
        return datetime.fromisoformat(self.time).timestamp()

    @property
    def complete_by(self) -> int:
        """The time after which the snapshot has no change, in milliseconds. `time` is its start, rounded down."""
        return self.finished or round(self.taken + 1) * 1000

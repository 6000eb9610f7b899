"""The file beside a snapshot that says what it is. It is written last: an object without one is no snapshot."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated

from msgspec import Meta, Struct

MANIFEST_SUFFIX = ".json"


class Owner(Struct, frozen=True, rename="camel", kw_only=True):
    """Whose snapshots they are."""

    uid: str
    """Of the resource that asks for them."""
    namespace: str = ""
    name: str = ""
    cluster_id: str = ""
    """Of the data itself, in hexadecimal, as etcdctl prints it."""

    def is_same(self, other: Owner) -> bool:
        """The same resource, whatever was restored into it; or the same data, found again by a resource made anew."""
        return self.uid == other.uid or (self.cluster_id == other.cluster_id != "")

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


class Manifest(Struct, frozen=True, rename="camel", kw_only=True):
    """What is known of one snapshot."""

    key: str
    time: Annotated[str, Meta(pattern=r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$")]
    size: int
    """Bytes, with the checksum that etcd appends."""
    sha256: str
    """Of the whole object."""
    owner: Owner
    schedule: str = ""
    revision: int = 0
    version: str = ""
    """Of the application."""
    hash_kv: int = 0
    """Hash of all keys and values at this revision, as etcd's HashKV gives it; 0 where it could not be asked."""
    compact_revision: int = 0
    """The revision that hash_kv counts from: the hashes of two members can be compared where this is the same."""
    min_time: int = 0
    """Of its samples, in milliseconds since the epoch; 0 for what has none."""
    max_time: int = 0
    """The first millisecond after its samples."""

    @property
    def taken(self) -> float:
        """Seconds since the epoch."""
        return datetime.fromisoformat(self.time).timestamp()

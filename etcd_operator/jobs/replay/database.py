"""Writes the snapshot of the target revision from a base snapshot and the revisions after it.

The result is compacted at the target, because the history since the base may be far larger than the cluster's quota.
The input is read twice: first to find the last change of each key, then to write those. Memory holds one entry per key.
Sources: etcd server/storage/mvcc (store.restore, revision.go), server/storage/schema/lease.go, and etcdutl/snapshot.
"""

from __future__ import annotations

import hashlib
import os
import struct
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from aetcd import rpc
from msgspec import Struct

from common.snapshot.failure import OBJECT_MISSING, Failure
from common.snapshot.storage import Storage
from etcd_operator.jobs.replay.bolt_writer import write_snapshot
from etcd_operator.jobs.restore_volume import fsync_path
from etcd_operator.jobs.snapshot_file import (
    COMPACT_REVISION_KEYS,
    LEAF_ELEMENT,
    BoltReader,
    Element,
    translate_format_errors,
)
from etcd_operator.jobs.stream.chain import read_revisions
from etcd_operator.jobs.stream.segment import Revision
from etcd_operator.jobs.stream.store import StreamStore
from etcd_operator.observation.restore_result import Replay
from etcd_operator.observation.stream_report import CHAIN_BROKEN

DEFAULT_LEASE_TTL_SECONDS = 60
"""For a lease that was granted after the base snapshot, and had ended before the streamer could ask for its TTL."""
_REVISION = struct.Struct(">qcq")  # main, "_", sub
_TOMBSTONE = b"t"
_LEASE_ID = struct.Struct(">q")
_Lease = rpc.LeaseCheckpoint
"""Stands in for leasepb.Lease, which the client API lacks. Fields 1 and 2 are the ID and the granted TTL there."""


class KeyspaceDigest(Struct):
    """A digest of keys with their values and metadata, in any order."""

    keys: int = 0
    total: int = 0

    def add(self, key_value: bytes) -> None:
        """Add an encoded mvccpb.KeyValue."""
        self.keys += 1
        self.total = (self.total + int.from_bytes(hashlib.sha256(key_value).digest()[:8])) % 2**64


class Growth:
    """The most that revisions can add to a base: the last value of each key that they leave."""

    def __init__(self) -> None:
        self._sizes: dict[bytes, int] = {}

    def add(self, revision: Revision) -> None:
        """Account for the next revision."""
        for event in revision.events:
            key = rpc.KeyValue.FromString(event.kv).key
            if event.deleted:
                self._sizes.pop(key, None)
            else:
                self._sizes[key] = LEAF_ELEMENT.size + _REVISION.size + len(event.kv)

    @property
    def bytes(self) -> int:
        """The growth so far."""
        return sum(self._sizes.values())


def replay_stream(bucket: Storage, base_key: str, replay: Replay, file: Path) -> KeyspaceDigest:
    """Replace the downloaded base snapshot with the snapshot of the target. Raises Failure."""
    store = StreamStore(bucket, replay.prefix)
    base = next((base for base in store.bases(replay.timeline) if base.manifest.key == base_key), None)
    if base is None:
        raise Failure(OBJECT_MISSING, f"{bucket.name}/{base_key} is no longer a base of timeline {replay.timeline}")

    def revisions() -> Iterator[Revision]:
        digest = base.digest
        for revision in read_revisions(store, base, replay.revision):
            digest = revision.digest
            yield revision
        if digest != replay.digest:
            raise Failure(CHAIN_BROKEN, f"Timeline {replay.timeline} has changed since it was verified")

    return apply_revisions(file, revisions, replay.revision)


def apply_revisions(file: Path, revisions: Callable[[], Iterable[Revision]], target: int) -> KeyspaceDigest:
    """Atomically replace a snapshot with that of the target, and return the digest of its keys.

    `revisions` returns all revisions after the snapshot's up to the target, and is called twice.
    """
    part = file.with_suffix(".part")
    with file.open("rb") as opened, translate_format_errors():
        base = BoltReader(lambda first, length: os.pread(opened.fileno(), length, first))
        database = _Database(base, revisions, target)
        write_snapshot(part, database.buckets(), base.page_bytes)
    part.rename(file)
    fsync_path(file.parent)
    return database.digest


class _Database:
    def __init__(self, base: BoltReader, revisions: Callable[[], Iterable[Revision]], target: int) -> None:
        self._base, self._revisions, self._target = base, revisions, target
        leases = (_Lease.FromString(encoded) for _, encoded in base.items(b"lease"))
        self._ttls = {lease.ID: lease.remaining_TTL for lease in leases}
        self._attached: set[int] = set()
        self.digest = KeyspaceDigest()

    def buckets(self) -> Iterator[tuple[bytes, Iterable[Element]]]:
        """Yield the buckets in order. Each must be read before the next, because the keys determine the leases."""
        rewritten = {b"key": self._keys, b"lease": self._leases, b"meta": self._meta}
        for name in self._base.bucket_names():
            yield name, rewritten[name]() if name in rewritten else self._base.items(name)

    def _history(self) -> Iterator[Element]:
        """Yield the bucket `key` as it would be without any further compaction."""
        yield from self._base.items(b"key")
        for revision in self._revisions():
            for sub, event in enumerate(revision.events):
                if event.lease_ttl:
                    self._ttls[event.lease] = event.lease_ttl
                yield _REVISION.pack(revision.number, b"_", sub) + (_TOMBSTONE if event.deleted else b""), event.kv

    def _keys(self) -> Iterator[Element]:
        kept = iter(self._last_changes())
        wanted = next(kept, None)
        for index, (revision, encoded) in enumerate(self._history()):
            if index != wanted:
                continue
            wanted = next(kept, None)
            key_value = rpc.KeyValue.FromString(encoded)
            if key_value.key and not _is_tombstone(revision):  # --bump-revision leaves an entry without a key
                self._attached.add(key_value.lease)
                self.digest.add(encoded)
            yield revision, encoded

    def _last_changes(self) -> list[int]:
        """Return the positions in the history of the entries that a compaction at the target keeps.

        Like etcd's, it keeps the target's own tombstones. `--bump-revision` counts from the last entry of the bucket.
        """
        last: dict[bytes, int] = {}
        for index, (revision, encoded) in enumerate(self._history()):
            key = rpc.KeyValue.FromString(encoded).key
            if _is_tombstone(revision) and _REVISION.unpack_from(revision)[0] < self._target:
                last.pop(key, None)
            else:
                last[key] = index
        return sorted(last.values())

    def _leases(self) -> list[Element]:
        """Return the leases that have keys, each with its whole TTL. No watch reports what became of the others."""
        ttls = ((id_, self._ttls.get(id_, DEFAULT_LEASE_TTL_SECONDS)) for id_ in self._attached if id_)
        return sorted((_LEASE_ID.pack(id_), _Lease(ID=id_, remaining_TTL=ttl).SerializeToString()) for id_, ttl in ttls)

    def _meta(self) -> list[Element]:
        compacted = dict.fromkeys(COMPACT_REVISION_KEYS, _REVISION.pack(self._target, b"_", 0))
        return sorted((dict(self._base.items(b"meta")) | compacted).items())


def _is_tombstone(revision: bytes) -> bool:
    return len(revision) > _REVISION.size

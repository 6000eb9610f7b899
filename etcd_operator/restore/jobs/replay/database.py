"""Writes the snapshot of the target revision from a base snapshot and the revisions after it.

The result is compacted at the target, because the history since the base may be far larger than the cluster's quota.
The input is read twice: first to find the last change of each key, then to write those. Memory holds one entry per key.
Sources: etcd server/storage/mvcc (store.restore, revision.go), server/storage/schema/lease.go, and etcdutl/snapshot.
"""

from __future__ import annotations

import hashlib
import os
import struct
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from pathlib import Path

from aetcd import rpc
from msgspec import Struct

from common.sdk import Failure
from common.sdk.storage import OBJECT_MISSING, Storage, fsync_path
from etcd_operator.backup.jobs.snapshot_file import (
    COMPACT_REVISION_KEYS,
    LEAF_ELEMENT,
    BoltReader,
    Element,
    translate_format_errors,
)
from etcd_operator.restore.jobs.replay.bolt_writer import write_snapshot
from etcd_operator.restore.result import Replay
from etcd_operator.stream.jobs.format.chain import read_revisions
from etcd_operator.stream.jobs.format.segment import Revision
from etcd_operator.stream.jobs.format.store import Base, StreamStore
from etcd_operator.stream.report import CHAIN_BROKEN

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
    store, base = _find_base(bucket, base_key, replay)
    return apply_revisions(file, partial(_verified_revisions, store, base, replay), replay.revision)


def replayed_revisions(bucket: Storage, base_key: str, replay: Replay) -> Iterator[Revision]:
    """Yield the revisions from the base to the target. Raises Failure, at the end if they are not the selected ones."""
    return _verified_revisions(*_find_base(bucket, base_key, replay), replay)


def _find_base(bucket: Storage, base_key: str, replay: Replay) -> tuple[StreamStore, Base]:
    store = StreamStore(bucket, replay.prefix)
    base = next((base for base in store.bases(replay.timeline) if base.manifest.key == base_key), None)
    if base is None:
        raise Failure(OBJECT_MISSING, f"{bucket.name}/{base_key} is no longer a base of timeline {replay.timeline}")
    return store, base


def _verified_revisions(store: StreamStore, base: Base, replay: Replay) -> Iterator[Revision]:
    digest = base.digest
    for revision in read_revisions(store, base, replay.revision):
        digest = revision.digest
        yield revision
    if digest != replay.digest:
        raise Failure(CHAIN_BROKEN, f"Timeline {replay.timeline} has changed since it was verified")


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


def digest_snapshot(file: Path) -> KeyspaceDigest:
    """Return the digest of the keys that a snapshot has at its revision. Raises Failure."""
    digest = KeyspaceDigest()
    with file.open("rb") as opened, translate_format_errors():
        database = BoltReader(lambda first, length: os.pread(opened.fileno(), length, first))
        for revision, encoded in last_changes(lambda: database.items(b"key"), database.revision()):
            if rpc.KeyValue.FromString(encoded).key and not is_tombstone(revision):
                digest.add(encoded)
    return digest


class _Database:
    def __init__(self, base: BoltReader, revisions: Callable[[], Iterable[Revision]], target: int) -> None:
        self._base = base
        self._revisions = revisions
        self._target = target
        self._ttls = lease_ttls(base)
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
        yield from history_of(self._revisions(), self._ttls)

    def _keys(self) -> Iterator[Element]:
        for revision, encoded in last_changes(self._history, self._target):
            key_value = rpc.KeyValue.FromString(encoded)
            if key_value.key and not is_tombstone(revision):  # --bump-revision leaves an entry without a key
                self._attached.add(key_value.lease)
                self.digest.add(encoded)
            yield revision, encoded

    def _leases(self) -> list[Element]:
        return lease_bucket(self._attached, self._ttls)

    def _meta(self) -> list[Element]:
        compacted = dict.fromkeys(COMPACT_REVISION_KEYS, revision_key(self._target))
        return sorted((dict(self._base.items(b"meta")) | compacted).items())


def history_of(revisions: Iterable[Revision], ttls: dict[int, int]) -> Iterator[Element]:
    """Yield the entries that these revisions add to the bucket `key`, and add the TTLs of their leases to `ttls`."""
    for revision in revisions:
        for sub, event in enumerate(revision.events):
            if event.lease_ttl:
                ttls[event.lease] = event.lease_ttl
            yield revision_key(revision.number, sub) + (_TOMBSTONE if event.deleted else b""), event.kv


def last_changes(history: Callable[[], Iterable[Element]], target: int) -> Iterator[Element]:
    """Yield the entries that a compaction at the history's last revision keeps. The history is read twice.

    Like etcd's, it keeps the target's own tombstones. `--bump-revision` counts from the last entry of the bucket.
    """
    last: dict[bytes, int] = {}
    for index, (revision, encoded) in enumerate(history()):
        key = rpc.KeyValue.FromString(encoded).key
        if is_tombstone(revision) and main_revision(revision) < target:
            last.pop(key, None)
        else:
            last[key] = index
    kept = iter(sorted(last.values()))
    last.clear()
    next_index = next(kept, None)
    for index, element in enumerate(history()):
        if index == next_index:
            next_index = next(kept, None)
            yield element


def lease_ttls(database: BoltReader) -> dict[int, int]:
    """Return the granted TTL by lease ID."""
    leases = (_Lease.FromString(encoded) for _, encoded in database.items(b"lease"))
    return {lease.ID: lease.remaining_TTL for lease in leases}


def lease_bucket(attached: Iterable[int], ttls: Mapping[int, int]) -> list[Element]:
    """Return the leases that have keys, each with its whole TTL. No watch reports what became of the others."""
    leases = (_Lease(ID=id_, remaining_TTL=ttls.get(id_, DEFAULT_LEASE_TTL_SECONDS)) for id_ in attached if id_)
    return sorted((_LEASE_ID.pack(lease.ID), lease.SerializeToString()) for lease in leases)


def revision_key(main: int, sub: int = 0) -> bytes:
    """Encode a revision as a key of the bucket `key`."""
    return _REVISION.pack(main, b"_", sub)


def main_revision(revision: bytes) -> int:
    """Return the revision of an entry of the bucket `key`."""
    return int.from_bytes(revision[:8])


def is_tombstone(revision: bytes) -> bool:
    """Whether an entry of the bucket `key` is a deletion."""
    return len(revision) > _REVISION.size

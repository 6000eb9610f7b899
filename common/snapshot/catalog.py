"""The snapshots under a bucket prefix: ownership, uploads, listing, holds during a restore, and pruning."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from functools import partial
from itertools import chain, islice

import msgspec
from msgspec import Struct

from common.control.condition import timestamp
from common.snapshot import failure
from common.snapshot.encryption import encrypt, key_suffix
from common.snapshot.entrypoint import UploadRequest
from common.snapshot.failure import OBJECT_MISSING, Failure
from common.snapshot.manifest import MANIFEST_SUFFIX, Manifest, Owner
from common.snapshot.object_lock import Lock, describe_locks
from common.snapshot.result import MAX_LISTED_SNAPSHOTS
from common.snapshot.retention import after_retention, expired
from common.snapshot.storage import HashingStream, Storage, StoredObject, part_bytes_for

OWNER_MARKER = ".owner.json"
"""The object that records which cluster owns a prefix."""
MAX_PREDECESSORS = 20


class OwnerRecord(Owner, frozen=True, rename="camel", kw_only=True):
    """The contents of the owner marker."""

    predecessors: tuple[str, ...] | msgspec.UnsetType = msgspec.UNSET
    """The UIDs of the owners that a successor presumed deleted. One that still runs takes the prefix back."""


def claim_prefix(bucket: Storage, prefix: str, owner: Owner, former_owners: Collection[str] = ()) -> None:
    """Record the owner of a prefix. Raise Failure, without changing anything, if another cluster owns it.

    A conditional write (`If-None-Match`) decides between concurrent attempts. The record is stored with the configured
    encryption, so a server that ignores encryption is detected before it gets any data.
    `former_owners` has each `<UID>/<cluster ID>` that this cluster had before both changed.
    """
    key = f"{prefix}/{OWNER_MARKER}".lstrip("/")
    written = msgspec.json.encode(owner)
    found = None
    with failure.Ignoring(failure.OBJECT_MISSING):
        found = read_owner(bucket, key)
    if found is None:
        if bucket.write(key, written, only_new=True):
            return
        found = read_owner(bucket, key)
    if owner.is_same(found):
        written = msgspec.json.encode(msgspec.structs.replace(found, **msgspec.structs.asdict(owner)))
    elif f"{found.uid}/{found.cluster_id}" in former_owners:
        written = _successor_record(found, owner)
    elif owner.uid not in (found.predecessors or ()):
        problem = f"{bucket.name}/{prefix} contains snapshots of cluster {found} ({found.uid})"
        raise Failure(failure.PREFIX_TAKEN, f"{problem}; use another prefix, or delete {key} to take this one over")
    if bucket.lacks_encryption(key):
        bucket.write(key, written)
    elif msgspec.json.encode(found) != written:
        _update_owner(bucket, key, written)


def hand_over_prefix(bucket: Storage, prefix: str, successor: Owner) -> None:
    """Make a new cluster the owner of the prefix that it is restored from, if the owner had its namespace and name.

    A failure does not stop the restore. The cluster's first snapshot then reports that the prefix is taken.
    """
    key = f"{prefix}/{OWNER_MARKER}".lstrip("/")
    try:
        found = read_owner(bucket, key)
        if (found.namespace, found.name) == (successor.namespace, successor.name) and found.uid != successor.uid:
            bucket.write(key, _successor_record(found, successor))
    except Failure as refused:
        log.warning("Cannot take over the prefix", extra={"key": key, "error": refused.message})


def _successor_record(found: OwnerRecord, successor: Owner) -> bytes:
    earlier = (*(found.predecessors or ()), found.uid)[-MAX_PREDECESSORS:]
    return msgspec.json.encode(OwnerRecord(**msgspec.structs.asdict(successor), predecessors=earlier))


def read_owner(bucket: Storage, key: str) -> OwnerRecord:
    """Return the owner record with this key. Raises Failure."""
    try:
        return msgspec.json.decode(bucket.read(key), type=OwnerRecord)
    except msgspec.MsgspecError:
        raise Failure(failure.PREFIX_TAKEN, f"{bucket.name}/{key} is not a valid owner record; inspect it") from None


def _update_owner(bucket: Storage, key: str, written: bytes) -> None:
    """A server with locks but no versions cannot overwrite the record. The old one still identifies this cluster."""
    try:
        bucket.write(key, written)
    except Failure as refused:
        if refused.reason != failure.OBJECT_LOCKED:
            raise
        log.warning("Cannot update the owner record", extra={"key": key, "error": refused.message})


def write_manifest(bucket: Storage, manifest: Manifest) -> None:
    """Write a snapshot's manifest next to its object."""
    bucket.write(manifest.key + MANIFEST_SUFFIX, encode_manifest(manifest))


def encode_manifest(manifest: Manifest) -> bytes:
    """Return a manifest as it is stored."""
    return msgspec.json.format(msgspec.json.encode(manifest), indent=2)


def read_manifest_at(bucket: Storage, key: str) -> Manifest | None:
    """Return the manifest with this key; None if the object is missing or is not a manifest."""
    with suppress(msgspec.MsgspecError), failure.Ignoring(failure.OBJECT_MISSING):
        return _DECODER.decode(bucket.read(key))
    return None


def verify_size(bucket: Storage, key: str, size: int) -> None:
    """Raise Failure unless the uploaded object has this size."""
    if bucket.size(key) != size:
        raise Failure(failure.CHECKSUM_MISMATCH, f"{key} does not have the {size} bytes that were uploaded")


class Catalog:
    """The snapshots under one prefix, listed once at construction."""

    def __init__(self, bucket: Storage, prefix: str, ours: Callable[[str], bool] = lambda _: True) -> None:
        """List the prefix, and keep only the keys that `ours` accepts."""
        self._bucket = bucket
        self._index = index_objects([o for o in bucket.list_(prefix) if ours(o.key.removesuffix(MANIFEST_SUFFIX))])
        self.locked: dict[str, Lock] = {}
        """The expired snapshots that `prune` kept because of Object Lock, oldest first."""

    @classmethod
    def directly_under(cls, bucket: Storage, prefix: str) -> Catalog:
        """Return the snapshots in one folder. Deeper keys are copies, or belong to other clusters."""
        return cls(bucket, f"{prefix}/", lambda key: key.rpartition("/")[0] == prefix)

    def good(self) -> Iterator[Manifest]:
        """Yield the snapshots that are not empty and have the size in their manifest, newest first."""
        for key, manifest in read_manifests(self._bucket, self._index.manifests):
            if self._index.is_complete(manifest, key):
                yield manifest

    def corrupt(self) -> Iterator[Manifest]:
        """Yield the snapshots whose object exists, but is empty or does not match its manifest, newest first."""
        for key, manifest in read_manifests(self._bucket, self._index.manifests):
            if manifest.key in self._index.objects and not self._index.is_complete(manifest, key):
                yield manifest

    def newest(self, owner: Owner, schedule: str, limit: int) -> list[Manifest]:
        """Return the newest complete snapshots of one schedule."""
        return list(islice((m for m in self.good() if _belongs_to(m, owner, schedule)), limit))

    def prune(
        self,
        owner: Owner,
        schedule: str,
        count: int | None,
        max_age: float | None,
        now: float,
        keep: Collection[str] = (),
    ) -> int:
        """Delete a schedule's expired snapshots, except those with a key in `keep`. Return their number."""
        if count is None and max_age is None:
            return 0
        manifests = read_manifests(self._bucket, self._index.manifests)
        own = [(key, m) for key, m in manifests if _belongs_to(m, owner, schedule)]
        good = [m for key, m in own if self._index.is_complete(m, key)]
        newest = max((m.taken for m in good), default=0.0)
        empty = [m for key, m in own if m.empty and key == m.key + MANIFEST_SUFFIX and m.taken < newest]
        deleted = self.delete([m for m in (*expired(good, count, max_age, now), *empty) if m.key not in keep], now)
        for key, manifest in own:
            unlisted = key == manifest.key + MANIFEST_SUFFIX and manifest.key not in self._index.objects
            if unlisted and self._bucket.size(manifest.key) is None:  # it may have been written during the listing
                self._bucket.delete_unless_locked(key, now)
        return deleted

    def delete(self, manifests: Sequence[Manifest], now: float) -> int:
        """Delete snapshots, except locked ones and those held for a restore. Return their number.

        The object is deleted first, so an interruption leaves only a manifest, which the next `prune` removes.
        """
        deleted = 0
        for manifest in manifests:
            held_since = hold_time(self._bucket, manifest.key)
            if held_since is not None and now - held_since < HOLD_SECONDS:
                continue
            if (lock := self._bucket.delete_unless_locked(manifest.key, now)) is not None:
                self.locked[manifest.key] = lock
                continue
            for suffix in (MANIFEST_SUFFIX,) if held_since is None else (MANIFEST_SUFFIX, HOLD_SUFFIX):
                self._bucket.delete_unless_locked(manifest.key + suffix, now)
            deleted += 1
        return deleted


def prune_and_list(
    catalog: Callable[[], Catalog],
    owner: Owner,
    schedule: str,
    count: int | None,
    max_age: float | None,
    now: float,
    keep: Collection[str] = (),
) -> tuple[int, list[Manifest], str]:
    """Apply retention, and return the number of deleted snapshots, the newest remaining ones, and a warning.

    The new snapshot is already stored, so a failure here is only a warning, and does not keep it from being listed.
    """
    deleted, warning = 0, ""
    try:
        before = catalog()
        deleted = before.prune(owner, schedule, count, max_age, now, keep)
        if before.locked:
            warning = f"{failure.OBJECT_LOCKED}: {describe_locks(before.locked)}"
    except Failure as failed:
        warning = f"{failed.reason}: {failed.message}"
    try:
        return deleted, catalog().newest(owner, schedule, MAX_LISTED_SNAPSHOTS), warning
    except Failure as failed:
        return deleted, [], warning or f"{failed.reason}: {failed.message}"


@contextmanager
def prune_if_full(apply_retention: Callable[[], tuple[int, list[Manifest], str]]) -> Iterator[None]:
    """Apply retention if an upload fails because the bucket is full, so that the Job's retry may find room.

    After any other failure, the cluster may be broken, and its older snapshots may soon be needed.
    """
    try:
        yield
    except Failure as failed:
        if failed.reason != failure.STORAGE_FULL:
            raise
        deleted, _, warning = apply_retention()
        raise after_retention(failed, deleted, warning) from None


def abort_uploads(bucket: Storage, prefix: str, before: float, ours: Callable[[str], bool] = lambda _: True) -> None:
    """Abort the multipart uploads of killed Jobs, which are invisible but billed. Not every server lists them."""
    with suppress(Failure):
        for key, upload in bucket.unfinished(prefix, before):
            if ours(key):
                bucket.abort(key, upload)


def add_snapshot(
    bucket: Storage, request: UploadRequest, upload: Callable[[], Manifest], clock: Callable[[], float] = time.time
) -> tuple[Manifest, int, list[Manifest], str]:
    """Claim the prefix, call `upload`, and return the manifest that was written and the result of `prune_and_list`.

    On Failure, no complete snapshot was written. Retention applies only to the snapshots of a schedule.
    """
    count, max_age = (request.count, request.max_age) if request.schedule else (None, None)
    catalog = partial(Catalog.directly_under, bucket, request.prefix)
    prune = partial(prune_and_list, catalog, request.owner, request.schedule, count, max_age)
    with prune_if_full(lambda: prune(clock())):
        bucket.keyring.recipients()  # first, so that a bad key or bucket costs the application no snapshot
        claim_prefix(bucket, request.prefix, request.owner)
        abort_uploads(bucket, f"{request.prefix}/", clock() - request.longest)
        manifest = upload()
        verify_size(bucket, manifest.key, manifest.size)
        write_manifest(bucket, manifest)
    log.info("Snapshot uploaded", extra={"key": manifest.key, "bytes": manifest.size})
    return manifest, *prune(clock())


def upload_object(
    bucket: Storage, request: UploadRequest, name: str, chunks: Iterable[bytes], moment: float, expected_bytes: int = 0
) -> Manifest:
    """Hash, encrypt and upload a snapshot as `<time>-<name>`. Its manifest is returned, but not yet written."""
    recipients, stream = bucket.keyring.recipients(), HashingStream(_require_contents(chunks))
    key = f"{request.prefix}/{datetime.fromtimestamp(moment, UTC):%Y%m%dT%H%M%SZ}-{name}{key_suffix(recipients)}"
    log.info("Uploading snapshot", extra={"key": key})
    size = bucket.upload(key, encrypt(stream, recipients), part_bytes_for(expected_bytes))
    return Manifest(
        key=key,
        time=timestamp(moment),
        size=size,
        sha256=stream.sha256,
        owner=request.owner,
        schedule=request.schedule,
        recipients=recipients or msgspec.UNSET,
    )


def _require_contents(chunks: Iterable[bytes]) -> Iterator[bytes]:
    rest = filter(None, chunks)
    if (first := next(rest, None)) is None:
        raise Failure(
            failure.SNAPSHOT_EMPTY, "The application sent an empty snapshot, which was not stored; see its log"
        )
    return chain([first], rest)


def _belongs_to(manifest: Manifest, owner: Owner, schedule: str) -> bool:
    return owner.is_same(manifest.owner) and manifest.schedule == schedule


MAX_CONCURRENT_READS = 8  # requests


class BucketIndex(Struct, frozen=True, kw_only=True):
    """The objects and manifests under one prefix."""

    objects: dict[str, StoredObject]
    manifests: tuple[StoredObject, ...]
    """Newest first."""

    def is_complete(self, manifest: Manifest, at: str) -> bool:
        """Whether the manifest stored under the key `at` belongs to a non-empty snapshot of the recorded size."""
        if manifest.empty:
            return False
        stored = self.objects.get(manifest.key)
        return stored is not None and stored.size == manifest.size and at == manifest.key + MANIFEST_SUFFIX


def index_objects(listed: Sequence[StoredObject]) -> BucketIndex:
    """Index a bucket listing."""
    objects = {o.key: o for o in listed}
    manifests = [
        o for key, o in objects.items() if key.endswith(MANIFEST_SUFFIX) and not key.rpartition("/")[2].startswith(".")
    ]
    manifests.sort(key=lambda o: (o.modified, o.key), reverse=True)
    return BucketIndex(objects=objects, manifests=tuple(manifests))


# Built at import: msgspec analyzes a type on first use, and the interpreter crashes if two threads do so at once.
_DECODER = msgspec.json.Decoder(Manifest)


def read_manifests(bucket: Storage, stored: Sequence[StoredObject]) -> Iterator[tuple[str, Manifest]]:
    """Lazily yield the key and content of each readable manifest, in the given order."""
    keys = [one.key for one in stored if one.size <= 1 << 16]
    with ThreadPoolExecutor(MAX_CONCURRENT_READS) as readers:
        for first in range(0, len(keys), MAX_CONCURRENT_READS):
            batch = keys[first : first + MAX_CONCURRENT_READS]
            for key, manifest in zip(batch, readers.map(lambda key: read_manifest_at(bucket, key), batch), strict=True):
                if manifest is not None:
                    yield key, manifest


HOLD_SUFFIX = ".held"
"""Suffix of the object that protects a snapshot from retention. It expires by age, so it needs no cleanup."""
HOLD_SECONDS = 7 * 86400.0
"""Generous, because a restore can stall on a member whose node is down."""
log = logging.getLogger(__name__)


def hold_snapshot(bucket: Storage, key: str) -> None:
    """Protect a snapshot from the retention of all schedules. Raise Failure if it was already deleted.

    All members are stopped by the time they download it, so losing it then would be unrecoverable. The restore still
    proceeds if the bucket is read-only or full.
    """
    try:
        bucket.write(key + HOLD_SUFFIX, b"{}")
    except Failure as refused:
        log.warning("Cannot protect the snapshot from retention", extra={"key": key, "error": refused.message})
    if bucket.size(key) is None:
        raise Failure(OBJECT_MISSING, f"{bucket.name}/{key} was deleted while it was being selected")


def hold_time(bucket: Storage, key: str) -> float | None:
    """Return when the snapshot was last put on hold, in seconds since the epoch, or None."""
    hold_key = key + HOLD_SUFFIX
    return next((stored.modified for stored in bucket.list_(hold_key) if stored.key == hold_key), None)

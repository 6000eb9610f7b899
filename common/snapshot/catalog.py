"""The snapshots under a bucket prefix: uploads, listing, holds during a restore, and pruning."""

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
from common.snapshot.coverage import WHOLE, irreplaceable, shrinkage_warning
from common.snapshot.encryption import encrypt, key_suffix
from common.snapshot.entrypoint import UploadRequest
from common.snapshot.failure import OBJECT_MISSING, Failure
from common.snapshot.lineage.graph import Lineage
from common.snapshot.lineage.model import Inventory
from common.snapshot.lineage.store import LINEAGE_FOLDER, branches_among, claim_prefix
from common.snapshot.manifest import MANIFEST_SUFFIX, Manifest, Owner
from common.snapshot.object_lock import Lock, describe_locks
from common.snapshot.result import MAX_LISTED_SNAPSHOTS
from common.snapshot.retention import after_retention, expired
from common.snapshot.storage import HashingStream, Storage, StoredObject, part_bytes_for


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
        listed = bucket.list_(prefix)
        self._index = index_objects([o for o in listed if ours(o.key.removesuffix(MANIFEST_SUFFIX))])
        self._records = [o for o in listed if o.key.startswith(f"{prefix.rstrip('/')}/{LINEAGE_FOLDER}")]
        self.shrinkage = ""
        """The warning about data that `prune` found only in older snapshots."""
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
        return list(islice(filter(self.taken_by(owner, schedule), self.good()), limit))

    def taken_by(self, owner: Owner, schedule: str, known: Iterable[Manifest] = ()) -> Callable[[Manifest], bool]:
        """Return a test for the snapshots of a cluster's schedule, under any ID that `known` or a record has."""
        records = Inventory(branches=tuple(branches_among(self._bucket, self._records)))
        lineage = Lineage(records, owners=[owner, *(manifest.owner for manifest in known)])
        return lambda manifest: manifest.schedule == schedule and lineage.is_same(owner, manifest.owner)

    def prune(
        self,
        owner: Owner,
        schedule: str,
        count: int | None,
        max_age: float | None,
        now: float,
        keep: Collection[str] = (),
        released_until: float = 0.0,
    ) -> int:
        """Delete a schedule's expired snapshots, and return their number.

        It keeps those with a key in `keep`, and those after `released_until` that have data which the newest lacks.
        """
        is_unlimited = count is None and max_age is None
        if is_unlimited and (not schedule or all(m.covers == WHOLE for m in islice(self.good(), 1))):
            return 0
        manifests = list(read_manifests(self._bucket, self._index.manifests))
        is_own = self.taken_by(owner, schedule, (m for _, m in manifests))
        own = [(key, m) for key, m in manifests if is_own(m)]
        good = [m for key, m in own if self._index.is_complete(m, key)]
        needed = irreplaceable(sorted(good, key=lambda m: m.taken, reverse=True), released_until)
        self.shrinkage = shrinkage_warning(needed)
        if is_unlimited:
            return 0
        keep = {*keep, *(piece.backup.key for piece in needed)}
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
    released_until: float = 0.0,
) -> tuple[int, list[Manifest], str]:
    """Apply retention, and return the number of deleted snapshots, the newest remaining ones, and a warning.

    The new snapshot is already stored, so a failure here is only a warning, and does not keep it from being listed.
    """
    deleted, warning = 0, ""
    try:
        before = catalog()
        deleted = before.prune(owner, schedule, count, max_age, now, keep, released_until)
        if before.shrinkage:
            warning = before.shrinkage
        elif before.locked:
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
    prune = partial(
        prune_and_list, catalog, request.owner, request.schedule, count, max_age, released_until=request.released_until
    )
    with prune_if_full(lambda: prune(clock())):
        bucket.keyring.recipients()  # first, so that a bad key or bucket costs the application no snapshot
        claim_prefix(bucket, request.prefix, request.owner, ancestry=request.ancestry)
        abort_uploads(bucket, f"{request.prefix}/", clock() - request.longest)
        manifest = upload()
        verify_size(bucket, manifest.key, manifest.stored_size)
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
        volume_bytes=request.volume_bytes or msgspec.UNSET,
    )


def _require_contents(chunks: Iterable[bytes]) -> Iterator[bytes]:
    rest = filter(None, chunks)
    if (first := next(rest, None)) is None:
        raise Failure(
            failure.SNAPSHOT_EMPTY, "The application sent an empty snapshot, which was not stored; see its log"
        )
    return chain([first], rest)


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
        return stored is not None and stored.size == manifest.stored_size and at == manifest.key + MANIFEST_SUFFIX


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


def hold_snapshot(bucket: Storage, key: str, body: bytes = b"{}") -> None:
    """Protect a snapshot from the retention of all schedules. Raise Failure if it was already deleted.

    All members are stopped by the time they download it, so losing it then would be unrecoverable. The restore still
    proceeds if the bucket is read-only or full.
    """
    try:
        bucket.write(key + HOLD_SUFFIX, body)
    except Failure as refused:
        log.warning("Cannot protect the snapshot from retention", extra={"key": key, "error": refused.message})
    if bucket.size(key) is None:
        raise Failure(OBJECT_MISSING, f"{bucket.name}/{key} was deleted while it was being selected")


def hold_time(bucket: Storage, key: str) -> float | None:
    """Return when the snapshot was last put on hold, in seconds since the epoch, or None."""
    hold_key = key + HOLD_SUFFIX
    return next((stored.modified for stored in bucket.list_(hold_key) if stored.key == hold_key), None)

"""The snapshots under a bucket prefix: uploads, listing, holds during a restore, and pruning."""

from __future__ import annotations

import logging
import time
from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from itertools import batched, chain, islice

import msgspec
from msgspec import Struct

from common.features.backups.coverage import WHOLE, irreplaceable, shrinkage_warning
from common.features.backups.formats.manifest import MANIFEST_SUFFIX, Manifest, Owner
from common.features.backups.formats.result import MAX_LISTED_SNAPSHOTS
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Inventory
from common.features.backups.lineage.store import LINEAGE_FOLDER, branches_among, claim_prefix
from common.features.backups.programs.cleanup import (
    abort_uploads,
    as_warning,
    best_effort,
    is_backup_key,
    prune_if_full,
    snapshot_keys,
)
from common.features.backups.programs.entrypoint import UploadRequest
from common.features.backups.programs.holds import HOLD_SUFFIX, hold_time, is_held
from common.features.backups.programs.manifest_cache import MIN_MANIFESTS, caches_of, folder_of, read_cache, write_cache
from common.features.backups.retention import expired_snapshots
from common.storage import failure
from common.storage.failure import Failure, Unavailable
from common.storage.streams.encryption import encrypt, key_suffix
from common.storage.transfer.object_lock import Lock, describe_locks
from common.storage.transfer.storage import HashingStream, Storage, StoredObject, part_bytes_for
from common.text import timestamp

log = logging.getLogger(__name__)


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
        self._prefix = prefix
        listed = bucket.list_(prefix)
        self._index = index_objects([o for o in listed if ours(o.key.removesuffix(MANIFEST_SUFFIX))])
        self._records = [o for o in listed if o.key.startswith(f"{prefix.rstrip('/')}/{LINEAGE_FOLDER}")]
        self._archived: dict[str, Failure] = {}
        self.deleted = 0
        self.shrinkage = ""
        """The warning about data that `prune` found only in older snapshots."""
        self.locked: dict[str, Lock] = {}
        """The expired snapshots that `prune` kept because of Object Lock, oldest first."""

    @classmethod
    def directly_under(cls, bucket: Storage, prefix: str) -> Catalog:
        """Return the snapshots in one folder. Deeper keys are copies, or belong to other clusters."""
        return cls(bucket, f"{prefix}/", lambda key: key.rpartition("/")[0] == prefix)

    def good(self) -> Iterator[Manifest]:
        """Yield the snapshots that are not empty and have the size in their manifest, newest first.

        Raises Failure if the newest one's manifest is archived, so that it is not taken as absent.
        """
        archived: dict[str, Failure] = {}
        found = self._complete(archived)
        newest = list(islice(found, 1))
        if archived:
            raise next(iter(archived.values()))
        yield from chain(newest, found)

    def readable(self) -> Iterator[Manifest]:
        """Like `good`, for a caller that does not choose what to restore."""
        return self._complete({})

    def _complete(self, archived: dict[str, Failure]) -> Iterator[Manifest]:
        return (m for key, m in self._index.read(self._bucket, archived) if self._index.is_complete(m, key))

    def corrupt(self) -> Iterator[Manifest]:
        """Yield the snapshots whose object exists, but is empty or does not match its manifest, newest first."""
        for key, manifest in self._index.read(self._bucket, {}):
            if manifest.key in self._index.objects and not self._index.is_complete(manifest, key):
                yield manifest

    def newest(self, owner: Owner, schedule: str, limit: int | None) -> list[Manifest]:
        """Return the newest complete snapshots of one schedule."""
        return list(islice(filter(self.taken_by(owner, schedule), self.readable()), limit))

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
        if is_unlimited and (not schedule or all(m.covers == WHOLE for m in islice(self.readable(), 1))):
            return 0
        manifests = list(self._index.read(self._bucket, {} if is_unlimited else self._archived))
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
        deleted = self.delete(
            [m for m in (*expired_snapshots(good, count, max_age, now), *empty) if m.key not in keep], now
        )
        for key, manifest in own:
            unlisted = key == manifest.key + MANIFEST_SUFFIX and manifest.key not in self._index.objects
            if unlisted and self._bucket.size(manifest.key) is None:  # it may have been written during the listing
                self._bucket.delete_unless_locked(key, now)
        return deleted

    def delete(self, manifests: Sequence[Manifest], now: float) -> int:
        """Delete snapshots, except locked ones and those held for a restore. Return their number.

        The object is deleted first, so an interruption leaves only a manifest, which the next `prune` removes. If one
        cannot be deleted, the others still are, and then its Failure is raised.
        """
        before = self.deleted
        failures = []
        for manifest in manifests:
            try:
                self._delete(manifest.key, now)
            except Unavailable:
                raise
            except Failure as failed:
                failures.append(failed)
        if failures:
            raise failures[0]
        return self.deleted - before

    def _delete(self, key: str, now: float) -> None:
        held_since = hold_time(self._bucket, key)
        if is_held(held_since, now):
            return
        if (lock := self._bucket.delete_unless_locked(key, now)) is not None:
            self.locked[key] = lock
            return
        self.deleted += 1
        for suffix in (MANIFEST_SUFFIX,) if held_since is None else (MANIFEST_SUFFIX, HOLD_SUFFIX):
            self._bucket.delete_unless_locked(key + suffix, now)

    def update_caches(self) -> None:
        """Store the manifests of each large folder in one object, if that lacks many of them. Raises Failure."""
        for folder, known in caches_of(self._bucket, self._index.manifests).items():
            if not folder.startswith(self._prefix):  # the prefix of a legacy series is not a folder of its own
                continue
            listed = [one for one in self._index.manifests if folder_of(one) == folder]
            if len(set(listed).difference(read_cache(self._bucket, folder))) >= MIN_MANIFESTS:
                deque(self._index.read(self._bucket, {}), maxlen=0)
                write_cache(self._bucket, folder, {one: known[one] for one in listed if one in known})

    def describe_kept(self) -> str:
        """Return the warning about the snapshots that `prune` could not delete, or ""."""
        if self.locked:
            return f"{failure.OBJECT_LOCKED}: {describe_locks(self.locked)}"
        problem = f"Retention kept {len(self._archived)} of the snapshots because it cannot read their manifests"
        return next((f"{failed.reason}: {problem}. {failed.message}" for failed in self._archived.values()), "")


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
    before = None
    warning = ""
    try:
        before = catalog()
        before.prune(owner, schedule, count, max_age, now, keep, released_until)
    except Exception as error:
        warning = as_warning(error)
    deleted = 0
    if before is not None:
        deleted = before.deleted
        warning = before.shrinkage or warning or before.describe_kept()
    # Without retention, the number of manifests to read would grow forever.
    limit = MAX_LISTED_SNAPSHOTS if count is None and max_age is None else None
    try:
        after = catalog()
        newest = after.newest(owner, schedule, limit)
    except Exception as error:
        return deleted, [], warning or as_warning(error)
    if newest:  # the prefix is this cluster's
        with best_effort(newest[0].key):
            after.update_caches()
    return deleted, newest, warning


def expire_incomplete(
    bucket: Storage, listed: Iterable[StoredObject], ours: Callable[[str], bool], now: float, longest: float
) -> int:
    """Delete the snapshots that have no manifest after `longest` seconds, and return their number.

    The caller must own the prefix, and `ours` may accept only the keys that its runs generate. A manifest that cannot
    be read still counts, and so does a hold, because etcd can restore such a snapshot by its key.
    """
    objects = {stored.key: stored for stored in listed}
    deleted = 0
    for key, stored in objects.items():
        if not ours(key) or key + MANIFEST_SUFFIX in objects or stored.modified >= now - longest:
            continue
        with best_effort(key):
            is_needed = bucket.size(key + MANIFEST_SUFFIX) is not None or is_held(hold_time(bucket, key), now)
            if not is_needed and bucket.delete_unless_locked(key, now) is None:
                log.info("Deleted a snapshot without a manifest", extra={"key": key})
                deleted += 1
    return deleted


def add_snapshot(
    bucket: Storage,
    request: UploadRequest,
    upload: Callable[[], Manifest],
    clock: Callable[[], float] = time.time,
    names: str = "",
) -> tuple[Manifest, int, list[Manifest], str]:
    """Claim the prefix, call `upload`, and return the manifest that was written and the result of `prune_and_list`.

    On Failure, no complete snapshot was written. Retention applies only to the snapshots of a schedule. `names` is a
    regular expression for the names that its runs give to `upload_object`; those without a manifest expire too.
    """
    count, max_age = (request.count, request.max_age) if request.schedule else (None, None)
    catalog = partial(Catalog.directly_under, bucket, request.prefix)
    folder = f"{request.prefix}/"
    owns_prefix = False

    def prune() -> tuple[int, list[Manifest], str]:
        deleted, newest, warning = prune_and_list(
            catalog, request.owner, request.schedule, count, max_age, clock(), released_until=request.released_until
        )
        if owns_prefix and newest and names and (count is not None or max_age is not None):
            with best_effort(folder):
                listed = bucket.scan(folder, recursive=False)
                expire_incomplete(bucket, listed, snapshot_keys(request.prefix, names), clock(), request.longest)
        return deleted, newest, warning

    with prune_if_full(prune):
        bucket.keyring.recipients()  # first, so that a bad key or bucket costs the application no snapshot
        claim_prefix(bucket, request.prefix, request.owner, ancestry=request.ancestry)
        owns_prefix = True
        abort_uploads(bucket, folder, clock() - request.longest, partial(is_backup_key, request.prefix))
        manifest = upload()
        verify_size(bucket, manifest.key, manifest.stored_size)
        write_manifest(bucket, manifest)
    log.info("Snapshot uploaded", extra={"key": manifest.key, "bytes": manifest.size})
    return manifest, *prune()


def upload_object(
    bucket: Storage, request: UploadRequest, name: str, chunks: Iterable[bytes], moment: float, expected_bytes: int = 0
) -> Manifest:
    """Hash, encrypt and upload a snapshot as `<time>-<name>`. Its manifest is returned, but not yet written."""
    recipients = bucket.keyring.recipients()
    stream = HashingStream(_require_contents(chunks))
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

    def read(self, bucket: Storage, archived: dict[str, Failure]) -> Iterator[tuple[str, Manifest]]:
        """Like `read_manifests`, and add each snapshot whose manifest is archived to `archived`.

        A file that cannot be read is ignored if there is no object that it could describe.
        """

        def skips(key: str, failed: Failure) -> bool:
            snapshot = key.removesuffix(MANIFEST_SUFFIX)
            if snapshot not in self.objects:
                return not isinstance(failed, Unavailable)
            if failed.reason == failure.OBJECT_ARCHIVED:
                archived[snapshot] = failed
            return snapshot in archived

        return read_manifests(bucket, self.manifests, skips)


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


def read_manifests(
    bucket: Storage, stored: Sequence[StoredObject], skips: Callable[[str, Failure], bool] = lambda *_: False
) -> Iterator[tuple[str, Manifest]]:
    """Lazily yield the key and content of each readable manifest, in the given order. Raises Failure."""
    caches = caches_of(bucket, stored)
    with ThreadPoolExecutor(MAX_CONCURRENT_READS) as readers:
        for batch in batched((one for one in stored if one.size <= 1 << 16), MAX_CONCURRENT_READS, strict=False):
            known = {one: caches.get(folder_of(one), {}) for one in batch}
            reads = {one: readers.submit(read_manifest_at, bucket, one.key) for one in batch if one not in known[one]}
            for one in batch:
                if one in reads:
                    if isinstance(error := reads[one].exception(), Failure) and skips(one.key, error):
                        continue
                    if (manifest := reads[one].result()) is not None:
                        known[one][one] = manifest
                if one in known[one]:
                    yield one.key, known[one][one]

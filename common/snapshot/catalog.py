"""The snapshots under a bucket prefix: ownership, listing, holds during a restore, and pruning."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import islice

import msgspec
from msgspec import Struct

from common.snapshot import failure
from common.snapshot.failure import OBJECT_MISSING, Failure
from common.snapshot.manifest import MANIFEST_SUFFIX, Manifest, Owner
from common.snapshot.retention import expired
from common.snapshot.s3 import Bucket, StoredObject

OWNER_MARKER = ".owner.json"
"""Beside the snapshots: whose prefix it is."""


def claim_prefix(bucket: Bucket, prefix: str, owner: Owner) -> None:
    """Make the prefix this cluster's. Raises Failure where it is another's; nothing of that one is touched then.

    Two that come at one moment are told apart by the server, which writes a new object once (`If-None-Match`).
    """
    key = f"{prefix}/{OWNER_MARKER}".lstrip("/")
    written = msgspec.json.encode(owner)
    try:
        found = msgspec.json.decode(bucket.read(key), type=Owner)
    except Failure as missing:
        if missing.reason != failure.OBJECT_MISSING:
            raise
        if bucket.write(key, written, only_new=True):
            return
        found = msgspec.json.decode(bucket.read(key), type=Owner)
    except msgspec.MsgspecError:
        raise Failure(failure.PREFIX_TAKEN, f"{bucket.name}/{key} is not what it should be; look at it") from None
    if found == owner:
        return
    if not owner.is_same(found):
        raise Failure(
            failure.PREFIX_TAKEN,
            f"{bucket.name}/{prefix} holds the snapshots of cluster {found} ({found.uid}); give this one "
            f"another prefix, or delete {key} to hand the prefix over",
        )
    bucket.write(key, written)


def write_manifest(bucket: Bucket, manifest: Manifest) -> None:
    """Write a snapshot's manifest next to its object."""
    bucket.write(manifest.key + MANIFEST_SUFFIX, msgspec.json.format(msgspec.json.encode(manifest), indent=2))


def read_manifest_at(bucket: Bucket, key: str) -> Manifest | None:
    """Return the manifest with this key; None if the object is missing or is not a manifest."""
    try:
        return _DECODER.decode(bucket.read(key))
    except msgspec.MsgspecError:
        return None
    except Failure as gone:
        if gone.reason != failure.OBJECT_MISSING:
            raise
        return None


def verify_size(bucket: Bucket, key: str, size: int) -> None:
    """Raise Failure unless the uploaded object has this size."""
    if bucket.size(key) != size:
        raise Failure(failure.CHECKSUM_MISMATCH, f"{key} is not of the {size} bytes that were sent")


class Catalog:
    """The snapshots under one prefix, as they are listed now."""

    def __init__(self, bucket: Bucket, prefix: str, ours: Callable[[str], bool] = lambda _: True) -> None:
        """Of all keys that begin with the prefix those that are `ours`."""
        self._bucket = bucket
        self._index: BucketIndex = index_objects(
            [o for o in bucket.list_(prefix) if ours(o.key.removesuffix(MANIFEST_SUFFIX))]
        )

    def good(self) -> Iterator[Manifest]:
        """Snapshots that are whole by their size, newest first; what is corrupt or half-made is never among them."""
        for key, manifest in read_manifests(self._bucket, self._index.manifests):
            if self._index.is_complete(manifest, key):
                yield manifest

    def spoiled(self) -> Iterator[Manifest]:
        """Snapshots whose object is of another size than it was written with: somebody cut it, newest first."""
        for key, manifest in read_manifests(self._bucket, self._index.manifests):
            if manifest.key in self._index.objects and not self._index.is_complete(manifest, key):
                yield manifest

    def newest(self, owner: Owner, schedule: str, limit: int) -> list[Manifest]:
        """The newest good ones of one schedule."""
        return list(islice((m for m in self.good() if _belongs_to(m, owner, schedule)), limit))

    def prune(self, owner: Owner, schedule: str, count: int | None, max_age: float | None, now: float) -> int:
        """Delete what may go of one schedule's own, and is not just put back; returns how many snapshots.

        The object goes first: a run that is cut off between the two leaves a manifest without its object, which
        counts for nothing and is taken away here at the next run.
        """
        if count is None and max_age is None:
            return 0
        own = [
            (k, m) for k, m in read_manifests(self._bucket, self._index.manifests) if _belongs_to(m, owner, schedule)
        ]
        good = [m for key, m in own if self._index.is_complete(m, key)]
        gone = 0
        for manifest in expired(good, count, max_age, now):
            held_since = hold_time(self._bucket, manifest.key)
            if held_since is not None and now - held_since < HOLD_SECONDS:
                continue
            for suffix in ("", MANIFEST_SUFFIX) if held_since is None else ("", MANIFEST_SUFFIX, HOLD_SUFFIX):
                self._bucket.delete(manifest.key + suffix)
            gone += 1
        for key, manifest in own:
            if key == manifest.key + MANIFEST_SUFFIX and manifest.key not in self._index.objects:
                self._bucket.delete(key)
        return gone


def _belongs_to(manifest: Manifest, owner: Owner, schedule: str) -> bool:
    return owner.is_same(manifest.owner) and manifest.schedule == schedule


MAX_CONCURRENT_READS = 8  # requests


class BucketIndex(Struct, frozen=True, kw_only=True):
    """The objects under one prefix, each with the manifest that goes with it."""

    objects: dict[str, StoredObject]
    manifests: tuple[StoredObject, ...]
    """Newest first."""

    def is_complete(self, manifest: Manifest, at: str) -> bool:
        """The object is there in the size that it was written with, and this is its manifest."""
        stored = self.objects.get(manifest.key)
        return stored is not None and stored.size == manifest.size and at == manifest.key + MANIFEST_SUFFIX


def index_objects(listed: Sequence[StoredObject]) -> BucketIndex:
    """Sort out what is listed."""
    objects = {o.key: o for o in listed}
    manifests = [o for o in listed if o.key.endswith(MANIFEST_SUFFIX) and not o.key.rpartition("/")[2].startswith(".")]
    return BucketIndex(
        objects=objects, manifests=tuple(sorted(manifests, key=lambda o: (o.modified, o.key), reverse=True))
    )


# Made before any thread reads: msgspec studies a type at its first use, and a second thread that comes meanwhile
# crashes the interpreter on what is half made.
_DECODER = msgspec.json.Decoder(Manifest)


def read_manifests(bucket: Bucket, stored: Sequence[StoredObject]) -> Iterator[tuple[str, Manifest]]:
    """Key and content of each that can be read, in the order given; read only as far as somebody asks."""
    with ThreadPoolExecutor(MAX_CONCURRENT_READS) as readers:
        for group in _batches(stored):
            for one, manifest in zip(group, readers.map(lambda s: _read_manifest(bucket, s), group), strict=True):
                if manifest is not None:
                    yield one.key, manifest


def _batches(stored: Sequence[StoredObject]) -> Iterator[Sequence[StoredObject]]:
    for first in range(0, len(stored), MAX_CONCURRENT_READS):
        yield stored[first : first + MAX_CONCURRENT_READS]


def _read_manifest(bucket: Bucket, stored: StoredObject) -> Manifest | None:
    """None for what is no manifest of ours, or has gone since it was listed."""
    return None if stored.size > 1 << 16 else read_manifest_at(bucket, stored.key)


HOLD_SUFFIX = ".held"
"""Beside the snapshot. Its age counts, so that nobody has to take it away."""
HOLD_SECONDS = 7 * 86400.0
"""A restore can take long where a member hangs on a dead node."""
log = logging.getLogger(__name__)


def hold_snapshot(bucket: Bucket, key: str) -> None:
    """Keep the runs of every schedule from deleting it. Raises Failure where one was quicker.

    Members have all stopped by the time at which they fetch it: what is gone then is gone for good. Where
    nothing can be written, by right or for lack of room, it is restored all the same.
    """
    try:
        bucket.write(key + HOLD_SUFFIX, b"{}")
    except Failure as refused:
        log.warning("The snapshot is not held", extra={"key": key, "error": refused.message})
    if bucket.size(key) is None:
        raise Failure(OBJECT_MISSING, f"{bucket.name}/{key} was deleted while it was chosen")


def hold_time(bucket: Bucket, key: str) -> float | None:
    """When it was held the last time, in seconds since the epoch; None where it never was."""
    return next(
        (stored.modified for stored in bucket.list_(key + HOLD_SUFFIX) if stored.key == key + HOLD_SUFFIX), None
    )

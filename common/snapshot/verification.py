"""Verifies stored snapshots by reading them completely."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence

from common.snapshot import failure
from common.snapshot.catalog import read_manifest_at
from common.snapshot.encryption import SUFFIX
from common.snapshot.failure import Failure
from common.snapshot.listing import StoredSnapshot
from common.snapshot.manifest import MANIFEST_SUFFIX, Manifest
from common.snapshot.report import Check
from common.snapshot.storage import HashingStream, Storage, StoredObject

Contents = Callable[[Iterable[bytes]], Iterable[bytes]]
"""Passes a snapshot's plaintext through, and raises Failure if its own format shows damage."""
_MANIFEST = re.compile(r".*\.(db|tar)(\.age)?\.json")
_STORAGE_FAILURES = (failure.ENDPOINT_UNREACHABLE, failure.ACCESS_DENIED, failure.BUCKET_MISSING)


def checked_contents(storage: Storage, key: str, inspect: Contents | None = None) -> Iterator[bytes]:
    """Yield a snapshot's plaintext. Raises Failure, at the latest after the last chunk, unless it is intact."""
    manifest: Manifest | None = read_manifest_at(storage, key + MANIFEST_SUFFIX)
    hashed = HashingStream(storage.contents(key))
    yield from inspect(hashed) if inspect else hashed
    if manifest is not None and hashed.sha256 != manifest.sha256:
        raise Failure(failure.CHECKSUM_MISMATCH, f"{key} does not match the checksum in its manifest")
    if not hashed.size:
        raise Failure(failure.SNAPSHOT_EMPTY, f"{key} is empty, so it cannot be restored")


def check_snapshots(
    storage: Storage, snapshots: Iterable[StoredSnapshot], inspect: Contents | None = None
) -> Iterator[Check]:
    """Yield the result for each snapshot. Raises Failure only if the storage cannot be read."""
    for snapshot in snapshots:
        try:
            size = sum(map(len, checked_contents(storage, snapshot.key, inspect)))
        except Failure as failed:
            if failed.reason == failure.OBJECT_MISSING:
                yield Check(snapshot.name, "Skipped", "It was deleted during the check")
            else:
                yield failed_check(snapshot.name, failed)
        else:
            yield Check(snapshot.name, "OK", f"{size} bytes" + ", decrypted" * snapshot.key.endswith(SUFFIX))


def check_manifests(
    storage: Storage, objects: Iterable[StoredObject], listed: Sequence[StoredSnapshot]
) -> Iterator[Check]:
    """Yield a failure for each manifest among the objects that does not belong to a listed snapshot."""
    known = {snapshot.key + MANIFEST_SUFFIX for snapshot in listed}
    for key in (stored.key for stored in objects if stored.key not in known and _MANIFEST.fullmatch(stored.key)):
        manifest, snapshot = read_manifest_at(storage, key), key.removesuffix(MANIFEST_SUFFIX)
        if manifest is not None and manifest.key != snapshot:
            yield Check(key, "Failed", f"The manifest is for {manifest.key}; move backups with `triad backups copy`")
        elif (manifest is None or storage.size(snapshot) is None) and storage.size(key) is not None:
            yield Check(key, "Failed", "The manifest is unreadable" if manifest is None else "The snapshot is missing")


def failed_check(name: str, failed: Failure) -> Check:
    """Return the check of a damaged backup. Raises the failure if it says nothing about the backup."""
    if failed.reason in _STORAGE_FAILURES:
        raise failed
    return Check(name, "Failed", str(failed))

"""Verifies stored snapshots by reading them completely."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence

from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.formats.manifest import MANIFEST_SUFFIX, Manifest
from common.features.backups.formats.report import Check
from common.features.backups.programs.catalog import read_manifest_at
from common.storage import failure
from common.storage.failure import Failure
from common.storage.streams.encryption import ENCRYPTED_SUFFIX
from common.storage.transfer.parallel import MAX_SNAPSHOTS, in_parallel
from common.storage.transfer.storage import HashingStream, Storage, StoredObject

Contents = Callable[[Iterable[bytes]], Iterable[bytes]]
"""Passes a snapshot's plaintext through, and raises Failure if its own format shows damage."""
_MANIFEST = re.compile(r".*\.(db|tar|blocks)(\.age)?\.json")
_KEY_FAILURES = frozenset({failure.KEY_MISSING, failure.KEY_INVALID})
_STORAGE_FAILURES = (failure.PERMANENT_REASONS - _KEY_FAILURES) | {
    failure.ENDPOINT_UNREACHABLE,
    failure.STORAGE_ERROR,
    failure.STORAGE_FULL,
    failure.TOKEN_EXPIRED,
    failure.VOLUME_ERROR,
    failure.VOLUME_TOO_SMALL,
}


def checked_contents(storage: Storage, key: str, inspect: Contents | None = None) -> Iterator[bytes]:
    """Yield a snapshot's plaintext. Raises Failure, at the latest after the last chunk, unless it is intact."""
    yield from _contents(storage, key, read_manifest_at(storage, key + MANIFEST_SUFFIX), inspect)


def check_contents(storage: Storage, key: str, manifest: Manifest | None, inspect: Contents | None = None) -> str:
    """Read a snapshot, and return the details for its check. Raises Failure unless it is intact."""
    size = sum(map(len, _contents(storage, key, manifest, inspect)))
    return f"{size} bytes, decrypted" if key.endswith(ENCRYPTED_SUFFIX) else f"{size} bytes"


def _contents(storage: Storage, key: str, manifest: Manifest | None, inspect: Contents | None) -> Iterator[bytes]:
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

    def check(snapshot: StoredSnapshot) -> Check:
        try:
            manifest = read_manifest_at(storage, snapshot.key + MANIFEST_SUFFIX)
            return Check(snapshot.name, "OK", check_contents(storage, snapshot.key, manifest, inspect))
        except Failure as failed:
            if failed.reason == failure.OBJECT_MISSING:
                return Check(snapshot.name, "Skipped", "It was deleted during the check")
            return failed_check(snapshot.name, failed)

    return in_parallel(check, snapshots, MAX_SNAPSHOTS)


def check_manifests(
    storage: Storage, objects: Iterable[StoredObject], listed: Sequence[StoredSnapshot]
) -> Iterator[Check]:
    """Yield a failure for each manifest among the objects that does not belong to a listed snapshot."""
    known = {snapshot.key + MANIFEST_SUFFIX for snapshot in listed}
    for key in (stored.key for stored in objects if stored.key not in known and _MANIFEST.fullmatch(stored.key)):
        snapshot = key.removesuffix(MANIFEST_SUFFIX)
        try:
            manifest = read_manifest_at(storage, key)
        except Failure as failed:
            yield failed_check(key, failed)
            continue
        if manifest is not None and manifest.key != snapshot:
            yield Check(key, "Failed", f"The manifest is for {manifest.key}; move backups with `triad backups copy`")
        elif (manifest is None or storage.size(snapshot) is None) and storage.size(key) is not None:
            yield Check(key, "Failed", "The manifest is unreadable" if manifest is None else "The snapshot is missing")


def failed_check(name: str, failed: Failure) -> Check:
    """Return the check of a damaged backup. Raises the failure if it says nothing about the backup."""
    if failed.reason == failure.OBJECT_ARCHIVED:
        return Check(name, "Skipped", str(failed))
    if failed.reason in _STORAGE_FAILURES:
        raise failed
    return Check(name, "Failed", str(failed))


def shows_damage(failed: Failure) -> bool:
    """Whether a failure proves that bytes which were read are wrong."""
    return failed.reason not in {*_STORAGE_FAILURES, *_KEY_FAILURES, failure.OBJECT_MISSING}

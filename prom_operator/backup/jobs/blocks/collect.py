"""Deletes the block files that no snapshot needs, without a lock.

Each side announces itself before it looks for the other, so at least one of them gives way:

- A writer stores its index, then reads the deletion records, and relies on no object that they name.
- A collector stores its deletion record, then reads the indexes, and deletes no file that they name.

A full bucket takes no record, so a collector then deletes unused files without one. A writer therefore also relies on
no object that may have been unused, and avoids the keys of deleted ones.

Every index counts, whatever its schedule and owner, and whether or not it has a readable manifest. So does the hold of
a restore, which is a copy of the index.
"""

from __future__ import annotations

import logging
import secrets
import time
from collections.abc import Callable, Sequence

from common.sdk import Failure
from common.sdk.jobs import HOLD_SECONDS, HOLD_SUFFIX, as_warning, best_effort, expire_incomplete
from common.sdk.storage import STORAGE_FULL, Ignoring, Storage
from prom_operator.backup.jobs.blocks.store import (
    DELETION_PREFIX,
    DELETION_RECORD_SECONDS,
    MAX_DELETION_SECONDS,
    StoredFile,
    blocks_prefix,
    deletion_records,
    index_keys,
    named_files,
    stored_files,
)

log = logging.getLogger(__name__)

ABANDONED_SECONDS = 7 * 86400.0


def collect_blocks(bucket: Storage, folder: str, clock: Callable[[], float] = time.time) -> str:
    """Delete the unused block files in a shard's folder. Return a warning if that fails."""
    try:
        _collect(bucket, folder, clock)
    except Failure as failed:
        return f"{failed.reason}: Cannot delete unused blocks: {failed.message}"
    except Exception as error:
        return as_warning(error)
    return ""


def expire_abandoned(bucket: Storage, folder: str, now: float, longest: float = 0.0) -> None:
    """Delete the old indexes without a manifest, which would keep their blocks forever. The caller owns the folder.

    No later run has the name of a single snapshot that was killed, or copies a snapshot that has expired since.
    """
    with best_effort(folder):
        listed = bucket.scan(f"{folder}/", recursive=False)
        expire_incomplete(bucket, listed, index_keys(folder), now, max(longest, ABANDONED_SECONDS))


def _collect(bucket: Storage, folder: str, clock: Callable[[], float]) -> None:
    started = clock()
    unused = _unused(bucket, folder, list(stored_files(bucket, folder)), started)
    unused.sort(key=lambda file: file.stored.size)
    record = blocks_prefix(folder) + DELETION_PREFIX + secrets.token_hex(8)
    while unused and not _announce(bucket, record, unused):
        # A full bucket takes no index either. Make room with the largest file, and try again.
        for file in _unused(bucket, folder, [unused.pop()], started):
            if clock() - started >= MAX_DELETION_SECONDS:
                return
            bucket.delete_unless_locked(file.stored.key, started)
    if unused:
        log.info("Deleting unused block files", extra={"files": len(unused)})
        for file in _unused(bucket, folder, unused, started):
            if clock() - started < MAX_DELETION_SECONDS:
                bucket.delete_unless_locked(file.stored.key, started)
        # After a failure the record stays, because the server may still carry out the last request.
        bucket.delete_unless_locked(record, started)
    for stale in deletion_records(bucket, folder):
        if started - stale.modified >= DELETION_RECORD_SECONDS:
            bucket.delete_unless_locked(stale.key, started)


def _announce(bucket: Storage, record: str, files: Sequence[StoredFile]) -> bool:
    """Write a deletion record. Return False if the bucket is full."""
    with Ignoring(STORAGE_FULL):
        return bucket.write(record, "\n".join(file.stored.key for file in files).encode(), content_type="text/plain")
    return False


def _unused(bucket: Storage, folder: str, files: list[StoredFile], now: float) -> list[StoredFile]:
    """Return the files that no index or hold names. Raises Failure if one of those cannot be read.

    The holds are listed after the indexes were read, because a hold can outlive its index.
    """
    for suffix, lifetime in (("", float("inf")), (HOLD_SUFFIX, HOLD_SECONDS)):
        if not files:
            break
        for stored in list(bucket.scan(f"{folder}/", recursive=False)):
            is_index = stored.key.endswith(suffix) and index_keys(folder)(stored.key.removesuffix(suffix))
            if files and is_index and now - stored.modified < lifetime:
                used = named_files(bucket, stored.key)
                files = [file for file in files if file.name not in used]
    return files

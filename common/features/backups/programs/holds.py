"""Protects a snapshot from retention while it is being restored."""

from __future__ import annotations

import logging

from common.storage.failure import OBJECT_MISSING, Failure
from common.storage.transfer.storage import Storage

HOLD_SUFFIX = ".held"
"""Suffix of the object that protects a snapshot from retention. It expires by age, so it needs no cleanup."""
HOLD_SECONDS = 7 * 86400.0
"""Generous, because a restore can stall on a member whose node is down."""
log = logging.getLogger(__name__)


def hold_snapshot(bucket: Storage, key: str, body: bytes = b"{}") -> bool:
    """Protect a snapshot from retention, and return whether that worked. Raise Failure if it was already deleted.

    All members are stopped by the time they download it, so losing it then would be unrecoverable. The restore still
    proceeds if the bucket is read-only or full.
    """
    is_stored = True
    try:
        bucket.write(key + HOLD_SUFFIX, body)
    except Failure as refused:
        is_stored = False
        log.warning("Cannot protect the snapshot from retention", extra={"key": key, "error": refused.message})
    if bucket.size(key) is None:
        raise Failure(OBJECT_MISSING, f"{bucket.name}/{key} was deleted while it was being selected")
    return is_stored


def hold_time(bucket: Storage, key: str) -> float | None:
    """Return when the snapshot was last put on hold, in seconds since the epoch, or None."""
    hold_key = key + HOLD_SUFFIX
    return next((stored.modified for stored in bucket.list_(hold_key) if stored.key == hold_key), None)


def is_held(since: float | None, now: float) -> bool:
    """Whether a hold of this time is still in force."""
    return since is not None and now - since < HOLD_SECONDS

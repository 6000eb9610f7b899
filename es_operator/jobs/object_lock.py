"""Finds the snapshots under S3 Object Lock. Elasticsearch would hide their files behind delete markers."""

from __future__ import annotations

from collections.abc import Iterable

from common.snapshot.failure import OBJECT_MISSING, Failure
from common.snapshot.object_lock import Lock
from common.snapshot.storage import Storage
from es_operator.client.snapshots import SnapshotInfo


def locked_snapshots(bucket: Storage, path: str, snapshots: Iterable[SnapshotInfo], now: float) -> dict[str, Lock]:
    """Return the locks by snapshot name.

    A snapshot's own file is written after its data, so a default retention ends last for that file.
    """
    locks = {}
    for snapshot in snapshots:
        try:
            lock = bucket.lock(f"{path}/snap-{snapshot.uuid}.dat".lstrip("/"), now)
        except Failure as failed:
            if failed.reason != OBJECT_MISSING:
                raise
            continue
        if lock is not None:
            locks[snapshot.snapshot] = lock
    return locks

"""Selects the snapshots that a retention policy deletes. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Protocol

from common.storage.failure import Failure


class Timestamped(Protocol):
    """Anything with the time at which it was taken."""

    @property
    def taken(self) -> float:
        """Seconds since the epoch."""


def expired_snapshots[T: Timestamped](
    good: Sequence[T], count: int | None, max_age: float | None, now: float
) -> list[T]:
    """Return a schedule's snapshots beyond `count` or older than `max_age` seconds, oldest first.

    The newest one never expires, so that there is always something to restore.
    """
    by_age = sorted(good, key=lambda s: s.taken, reverse=True)
    deleted = [
        snapshot
        for index, snapshot in enumerate(by_age)
        if index > 0
        and ((count is not None and index >= count) or (max_age is not None and now - snapshot.taken > max_age))
    ]
    return deleted[::-1]


def after_retention(full: Failure, deleted: int, warning: str) -> Failure:
    """Add the result of retention to the failure of an upload into a full bucket."""
    if deleted:
        snapshots = "snapshots" if deleted > 1 else "snapshot"
        outcome = f"Retention deleted {deleted} expired {snapshots} to make room"
    else:
        outcome = f"Retention could not make room ({warning})" if warning else "Retention found no expired snapshot"
    return Failure(full.reason, f"{full.message.removesuffix('.')}. {outcome}")

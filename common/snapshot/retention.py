"""Selects the snapshots that a retention policy deletes. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Protocol, TypeVar


class Timestamped(Protocol):
    """Anything with the time at which it was taken."""

    @property
    def taken(self) -> float:
        """Seconds since the epoch."""


T = TypeVar("T", bound=Timestamped)


def expired(good: Sequence[T], count: int | None, max_age: float | None, now: float) -> list[T]:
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

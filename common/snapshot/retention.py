"""Which snapshots may go. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Protocol, TypeVar


class Timestamped(Protocol):
    """Anything that was taken at a time."""

    @property
    def taken(self) -> float:
        """Seconds since the epoch."""


T = TypeVar("T", bound=Timestamped)


def expired(good: Sequence[T], count: int | None, max_age: float | None, now: float) -> list[T]:
    """Of one schedule's good snapshots those that are beyond `count` or older than `max_age` seconds; oldest first.

    Never the newest: however old it is, it is all that there is to restore from.
    """
    by_age = sorted(good, key=lambda s: s.taken, reverse=True)
    deleted = [
        snapshot
        for index, snapshot in enumerate(by_age)
        if index > 0
        and ((count is not None and index >= count) or (max_age is not None and now - snapshot.taken > max_age))
    ]
    return deleted[::-1]

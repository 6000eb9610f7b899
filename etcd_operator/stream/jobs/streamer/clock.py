"""Bounds the time of each revision by the linearizable reads before and after it."""

from __future__ import annotations

import threading
from bisect import bisect_left
from operator import attrgetter
from typing import NamedTuple

MAX_READINGS = 7200
"""An hour of writes during an S3 outage. After that, the newest reading is replaced."""
_REVISION = attrgetter("revision")


class _Reading(NamedTuple):
    revision: int
    first_received: float
    last_sent: float


class RevisionClock:
    """When a cluster was at which revision. Times are seconds since the epoch."""

    def __init__(self) -> None:
        self._readings: list[_Reading] = []
        self._lock = threading.Lock()

    def record(self, revision: int, sent: float, received: float) -> None:
        """Note the result of a linearizable read."""
        with self._lock:
            if self._readings and self._readings[-1].revision == revision:
                received = self._readings.pop().first_received
            elif len(self._readings) >= MAX_READINGS:
                self._readings.pop()
            self._readings.append(_Reading(revision, received, sent))

    def bounds(self, revision: int, now: float) -> tuple[float, float]:
        """Return when the revision last did not exist (0 if unknown), and when it first existed (at most `now`)."""
        with self._lock:
            at = bisect_left(self._readings, revision, key=_REVISION)
            before = self._readings[at - 1].last_sent if at else 0.0
            return before, min(now, self._readings[at].first_received) if at < len(self._readings) else now

    def forget_before(self, revision: int) -> None:
        """Drop the readings that are not needed for this revision or a later one."""
        with self._lock:
            del self._readings[: max(0, bisect_left(self._readings, revision, key=_REVISION) - 1)]

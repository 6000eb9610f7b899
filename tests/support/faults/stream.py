"""Delays, repeats, reorders and drops the events of one watch. The caller supplies the time."""

from __future__ import annotations

import heapq
import random
from collections.abc import Iterable, Iterator

from tests.support.faults.rules import End, Ending, Fault, Lag, Lose, Repeat, Shuffle


class Stream:
    """Buffers events and decides when each is delivered. Times are seconds of any clock."""

    def __init__(self, faults: Iterable[Fault], rng: random.Random, now: float) -> None:
        self._faults = list(faults)
        self._rng = rng
        self._held: list[tuple[float, int, bytes]] = []
        self._number = 0
        self._told = 0
        self._latest = now
        self._over: tuple[float, Ending] | None = None
        for fault in self._faults:
            if isinstance(fault, End) and fault.seconds is not None:
                self._end(now + fault.seconds, fault.by)

    def take(self, event: bytes, now: float) -> None:
        """Accept an event from the real watch."""
        due = [now]
        for fault in self._faults:
            match fault:
                case Lag(seconds=longest):
                    # Preserve the order: never deliver before the previous event.
                    self._latest = max(self._latest, now + self._rng.uniform(0, longest))
                    due[0] = max(due[0], self._latest)
                case Shuffle(seconds=longest):
                    due[0] += self._rng.uniform(0, longest)
                case Repeat(share=share, seconds=longest) if self._rng.random() < share:
                    due.append(due[0] + self._rng.uniform(0, longest))
                case Lose(share=share, seconds=seconds, by=by) if self._rng.random() < share:
                    self._end(now + seconds, by)
                    return
        for at in due:
            self._number += 1  # events with the same time keep their order
            heapq.heappush(self._held, (at, self._number, event))

    def due(self, now: float) -> Iterator[bytes]:
        """Yield the events that are due. None are due after the watch has ended."""
        while self._held and self._held[0][0] <= now and self.ending(now) is None:
            self._told += 1
            yield heapq.heappop(self._held)[2]
            for fault in self._faults:
                if isinstance(fault, End) and fault.events is not None and self._told >= fault.events:
                    self._end(now, fault.by)

    def rest(self) -> Iterator[bytes]:
        """Yield the events that must be delivered before the watch ends.

        A client that resumes from its last event receives the later ones again. After reordering, however, a buffered
        event may be older than a delivered one, and would be lost silently.
        """
        if self._over is None or any(isinstance(fault, Shuffle) for fault in self._faults):
            while self._held:
                yield heapq.heappop(self._held)[2]

    def wakes(self) -> float | None:
        """Return the time of the next action, or None if there is none before the next event."""
        times = [self._held[0][0]] if self._held else []
        if self._over is not None:
            times.append(self._over[0])
        return min(times, default=None)

    def ending(self, now: float) -> Ending | None:
        """Return how the watch ends, once its end is due."""
        return self._over[1] if self._over is not None and self._over[0] <= now else None

    def _end(self, at: float, by: Ending) -> None:
        if self._over is None or at < self._over[0]:
            self._over = (at, by)

"""The events of one watch on their way through: held, repeated, put in another order, lost. Without a clock."""

from __future__ import annotations

import heapq
import random
from collections.abc import Iterable, Iterator

from tests.support.faults.vocabulary import End, Ending, Fault, Lag, Lose, Repeat, Shuffle


class Stream:
    """Takes events in, and says which are to be told when. Times are seconds of any clock, given by the caller."""

    def __init__(self, faults: Iterable[Fault], dice: random.Random, now: float) -> None:
        self._faults = list(faults)
        self._dice = dice
        self._held: list[tuple[float, int, bytes]] = []
        self._number = 0
        self._told = 0
        self._latest = now
        self._over: tuple[float, Ending] | None = None
        for fault in self._faults:
            if isinstance(fault, End) and fault.seconds is not None:
                self._end(now + fault.seconds, fault.by)

    def take(self, event: bytes, now: float) -> None:
        """An event of the real watch."""
        due = [now]
        for fault in self._faults:
            match fault:
                case Lag(seconds=longest):
                    # In order: none before the one that came before it.
                    self._latest = max(self._latest, now + self._dice.uniform(0, longest))
                    due[0] = max(due[0], self._latest)
                case Shuffle(seconds=longest):
                    due[0] += self._dice.uniform(0, longest)
                case Repeat(share=share, seconds=longest) if self._dice.random() < share:
                    due.append(due[0] + self._dice.uniform(0, longest))
                case Lose(share=share, seconds=seconds, by=by) if self._dice.random() < share:
                    self._end(now + seconds, by)
                    return
        for at in due:
            self._number += 1  # events of one time stay in their order
            heapq.heappush(self._held, (at, self._number, event))

    def due(self, now: float) -> Iterator[bytes]:
        """The events to be told by now; none after the watch has ended."""
        while self._held and self._held[0][0] <= now and self.ending(now) is None:
            self._told += 1
            yield heapq.heappop(self._held)[2]
            for fault in self._faults:
                if isinstance(fault, End) and fault.events is not None and self._told >= fault.events:
                    self._end(now, fault.by)

    def rest(self) -> Iterator[bytes]:
        """What must be told before the end comes.

        Who resumes from the last event gets the later ones anew. But where the order was not kept, one that is held
        may be older than one that was told, and would be lost without a word.
        """
        if self._over is None or any(isinstance(fault, Shuffle) for fault in self._faults):
            while self._held:
                yield heapq.heappop(self._held)[2]

    def wakes(self) -> float | None:
        """When there is something to be done; None: not before the next event."""
        times = [self._held[0][0]] if self._held else []
        if self._over is not None:
            times.append(self._over[0])
        return min(times, default=None)

    def ending(self, now: float) -> Ending | None:
        """How it ends, once the time has come."""
        return self._over[1] if self._over is not None and self._over[0] <= now else None

    def _end(self, at: float, by: Ending) -> None:
        if self._over is None or at < self._over[0]:
            self._over = (at, by)

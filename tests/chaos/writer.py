"""A client that writes items in sequence and records which were acknowledged."""

from __future__ import annotations

import asyncio
import time
from abc import ABC, abstractmethod
from dataclasses import dataclass, field
from typing import Any

REQUEST_SECONDS = 5.0
BACKOFF = 0.2  # seconds after a failed request
RATE = 0.02  # seconds between writes: a steady load, not a benchmark


@dataclass
class Record:
    """The statistics of a writer."""

    acknowledged: list[int] = field(default_factory=list)
    times: list[float] = field(default_factory=list)
    """When each item was acknowledged, on the monotonic clock."""
    failed: int = 0
    """The number of unacknowledged requests. Each was retried until it succeeded."""
    longest_gap: float = 0.0
    """The longest time, in seconds, between two acknowledgements."""
    last_failure: str = ""


class Writer(ABC):
    """Writes items 0, 1, 2 and so on, and retries each until it is acknowledged."""

    period = 0.0
    """The average seconds between items. The writer catches up after a failure."""
    pause = RATE
    """The least seconds between items."""

    def __init__(self) -> None:
        self.record = Record()

    @abstractmethod
    async def open(self) -> None:
        """Connect and prepare the destination."""

    @abstractmethod
    async def write(self, number: int) -> None:
        """Write one item, and return only if it was acknowledged."""

    @abstractmethod
    async def reconnect(self) -> None:
        """Drop connections that a failure may have left half open."""

    @abstractmethod
    async def stored(self) -> set[int]:
        """Read all stored items from the application."""

    @abstractmethod
    async def close(self) -> None:
        """Disconnect."""

    async def run(self, stop: asyncio.Event) -> None:
        """Write until `stop`."""
        number = 0
        last = time.monotonic()
        began = last
        while not stop.is_set():
            try:
                async with asyncio.timeout(REQUEST_SECONDS):
                    await self.write(number)
            except Exception as failure:  # any client error is counted and retried
                self.record.failed += 1
                self.record.last_failure = f"{type(failure).__name__}: {failure}"[:200]
                await asyncio.sleep(BACKOFF)
                await self._try_to_reconnect()
                continue
            now = time.monotonic()
            self.record.longest_gap = max(self.record.longest_gap, now - last)
            self.record.acknowledged.append(number)
            self.record.times.append(now)
            number = number + 1
            last = now
            await asyncio.sleep(max(self.pause, began + number * self.period - now))
        self.record.longest_gap = max(self.record.longest_gap, time.monotonic() - last)

    async def _try_to_reconnect(self) -> None:
        try:
            async with asyncio.timeout(REQUEST_SECONDS):
                await self.reconnect()
        except Exception as failure:  # the next request fails too, and is counted
            self.record.last_failure = f"{type(failure).__name__}: {failure}"[:200]

    async def result(self) -> dict[str, Any]:
        """Return the statistics and the acknowledged items that are missing."""
        missing = sorted(set(self.record.acknowledged) - await self.stored())
        return {
            "acknowledged": len(self.record.acknowledged),
            "failed_and_retried": self.record.failed,
            "longest_gap_s": round(self.record.longest_gap, 1),
            "missing": len(missing),
            "first_missing": missing[:10],
            "last_failure": self.record.last_failure,
        }

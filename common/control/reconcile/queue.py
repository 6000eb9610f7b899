"""A work queue with deduplication, delays and per-key exponential backoff."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Hashable

from common.control.metrics import QUEUE_ADDS, QUEUE_DEPTH, QUEUE_RETRIES

INITIAL_BACKOFF_SECONDS = 0.005  # as in client-go's DefaultControllerRateLimiter
MAX_BACKOFF_SECONDS = 30.0  # no watch reports that a request would now succeed, and remediation waits meanwhile


class WorkQueue[K: Hashable]:
    """Keys to reconcile. A key is queued at most once and never processed concurrently. Use from one event loop."""

    def __init__(self, name: str) -> None:
        self._ready: deque[K] = deque()
        self._queued: set[K] = set()
        self._active: set[K] = set()
        self._dirty: set[K] = set()
        self._due: dict[K, asyncio.TimerHandle] = {}
        self._failures: dict[K, int] = {}
        self._wakeup = asyncio.Event()
        self._adds = QUEUE_ADDS.labels(name)
        self._depth = QUEUE_DEPTH.labels(name)
        self._retries = QUEUE_RETRIES.labels(name)

    def __len__(self) -> int:
        return len(self._ready)

    def add(self, key: K) -> None:
        """Enqueue the key. If it is being processed, it is enqueued when that is done."""
        if key in self._active:
            self._dirty.add(key)
        elif key not in self._queued:
            self._queued.add(key)
            self._ready.append(key)
            self._adds.inc()
            self._depth.set(len(self._ready))
            self._wakeup.set()

    def add_after(self, key: K, seconds: float) -> None:
        """Enqueue the key after a delay, unless it is already due earlier."""
        loop = asyncio.get_running_loop()
        due = loop.time() + seconds
        timer = self._due.get(key)
        if timer is not None:
            if timer.when() <= due:
                return
            timer.cancel()
        self._due[key] = loop.call_at(due, self._on_timer, key)

    def add_rate_limited(self, key: K) -> float:
        """Enqueue the key after its backoff, which doubles with each failure. Return the backoff in seconds."""
        failures = self._failures.get(key, 0)
        self._failures[key] = failures + 1
        backoff = min(INITIAL_BACKOFF_SECONDS * 2.0 ** min(failures, 32), MAX_BACKOFF_SECONDS)
        self._retries.inc()
        self.add_after(key, backoff)
        return backoff

    def reset_backoff(self, key: K) -> None:
        """Reset the key's backoff after a successful reconcile."""
        self._failures.pop(key, None)

    async def get(self) -> K:
        """Return the next key and cancel its pending timer. The caller must call `done` afterwards."""
        while not self._ready:
            self._wakeup.clear()
            await self._wakeup.wait()
        key = self._ready.popleft()
        self._queued.discard(key)
        self._active.add(key)
        self._depth.set(len(self._ready))
        if (timer := self._due.pop(key, None)) is not None:
            timer.cancel()
        return key

    def done(self, key: K) -> None:
        """Mark the key as processed."""
        self._active.discard(key)
        if key in self._dirty:
            self._dirty.discard(key)
            self.add(key)

    def close(self) -> None:
        """Cancel all timers."""
        for timer in self._due.values():
            timer.cancel()
        self._due.clear()

    def _on_timer(self, key: K) -> None:
        self._due.pop(key, None)
        self.add(key)

"""Runs requests to a storage concurrently, within the memory limit of a Job."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager

from common.storage.transfer.storage import part_bytes_for

MAX_REQUESTS = 16
MAX_SNAPSHOTS = 3
"""How many whole snapshots are transferred at once."""
_BUFFER_BYTES = 48 << 20


def in_parallel[T, R](
    function: Callable[[T], R], items: Iterable[T], workers: int = MAX_REQUESTS, queued: int = 16
) -> Iterator[R]:
    """Yield the results in order, with up to `queued` items a worker read ahead. After an error, no call starts."""
    errors: list[Exception] = []

    def call(item: T) -> R:
        if errors:
            raise errors[0]
        try:
            return function(item)
        except Exception as error:
            errors.append(error)
            raise

    pool = ThreadPoolExecutor(workers)
    pending: deque[Future[R]] = deque()
    try:
        for item in items:
            pending.append(pool.submit(call, item))
            if len(pending) >= workers * queued:
                yield pending.popleft().result()
        while pending:
            yield pending.popleft().result()
    except Exception:
        pool.shutdown(cancel_futures=True)
        raise
    finally:
        pool.shutdown(wait=False, cancel_futures=True)  # after SIGTERM, the Job must report within its grace period


class _Budget:
    def __init__(self) -> None:
        self._free_bytes = _BUFFER_BYTES
        self._changed = threading.Condition()

    @contextmanager
    def reserve(self, size: int) -> Iterator[None]:
        """Wait until an object of this size may be transferred. An upload holds up to two of its parts in memory."""
        share = max(_BUFFER_BYTES // MAX_REQUESTS, min(2 * size, 2 * part_bytes_for(size), _BUFFER_BYTES))
        with self._changed:
            self._changed.wait_for(lambda: self._free_bytes >= share)
            self._free_bytes -= share
        try:
            yield
        finally:
            with self._changed:
                self._free_bytes += share
                self._changed.notify(-(-share * MAX_REQUESTS // _BUFFER_BYTES))


transfer_slot = _Budget().reserve
"""Limits the requests and the buffers of all threads together."""

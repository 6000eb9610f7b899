"""Stops a stalled snapshot before it fills the member's quota.

A member cannot reuse free pages while it sends a snapshot, so each write makes its database larger. At the quota, the
whole cluster refuses writes.
"""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Generator, Iterator

from common.sdk import Failure
from common.sdk.storage import ENDPOINT_UNREACHABLE

DEFAULT_QUOTA_BYTES = 2 << 30
CHECK_SECONDS = 5.0
"""How long the stream must have stalled, and the time between checks."""


class QuotaGuard:
    """Lets stalls use half of the room that the database had at the first one."""

    def __init__(
        self, database_bytes: Callable[[], int | None], quota_bytes: int, clock: Callable[[], float] = time.monotonic
    ) -> None:
        self._database_bytes = database_bytes
        self._quota_bytes = quota_bytes
        self._clock = clock
        self._next_check = math.inf
        self._limit: int | None = None
        self._close: Callable[[], object] = lambda: None

    def watch(self, chunks: Generator[bytes]) -> Iterator[bytes]:
        """Pass the member's stream through. After its end, a stall does no harm."""
        self._close = chunks.close
        for chunk in chunks:
            self._next_check = self._clock() + CHECK_SECONDS
            yield chunk
        self._next_check = math.inf

    def check(self) -> None:
        """End the stream and raise Failure if the database has grown too much."""
        if self._clock() < self._next_check:
            return
        size = self._database_bytes()
        self._next_check = self._clock() + CHECK_SECONDS
        if size is None:
            return
        if self._limit is None:
            # A database beyond the given quota has a larger one, or no longer takes writes.
            room = self._quota_bytes - size if size < self._quota_bytes else size // 5
            self._limit = size + room // 2
        if size > self._limit:
            self._close()
            problem = f"The upload stalled while the member's database grew to {size >> 20} MiB"
            message = f"{problem}, so it was stopped to protect the quota; check the link to the destination"
            raise Failure(ENDPOINT_UNREACHABLE, message)

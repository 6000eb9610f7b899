"""A background client that writes continuously and records which writes were acknowledged."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from http.client import HTTPException
from types import TracebackType
from typing import Self

from kubernetes.client.exceptions import ApiException
from urllib3.exceptions import HTTPError

INTERVAL_SECONDS = 0.02
"""The delay between writes, which leaves CPU time for the rest of the demo."""
RETRY_SECONDS = 0.2


class Client(threading.Thread):
    """Writes consecutive numbers and retries each until it is acknowledged. As a context manager, it stops on exit."""

    def __init__(self, write: Callable[[int], None]) -> None:
        super().__init__(daemon=True, name="client")
        self._write_once = write
        self._stopped = threading.Event()
        self.acknowledged = 0
        """Every write up to this number was acknowledged."""
        self.longest_gap = 0.0
        """The longest time between two acknowledged writes, in seconds."""

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._stopped.set()
        self.join(30)

    def run(self) -> None:
        """Write until stopped."""
        last = time.monotonic()
        while not self._stopped.wait(INTERVAL_SECONDS):
            if self._write(self.acknowledged + 1):
                now = time.monotonic()
                self.acknowledged += 1
                self.longest_gap = max(self.longest_gap, now - last)
                last = now
            else:
                self._stopped.wait(RETRY_SECONDS)

    def reset_longest_gap(self) -> None:
        """Start a new measurement of the longest gap."""
        self.longest_gap = 0.0

    def _write(self, number: int) -> bool:
        try:
            self._write_once(number)
        except ApiException, HTTPError, HTTPException, OSError, StopIteration:
            return False
        return True

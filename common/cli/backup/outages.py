"""Keeps a command waiting for its Job while the API server fails, as during an election or with a dropped VPN."""

from __future__ import annotations

import time
from collections.abc import Callable

from common.cli import terminal
from common.kube.errors import ApiError, Unreachable

OUTAGE_SECONDS = 600.0
MAX_BACKOFF_SECONDS = 5.0


def despite_outage[T](read: Callable[[], T], deadline: float) -> T:
    """Repeat a read after transient errors. Raises the last one after OUTAGE_SECONDS, or at the monotonic deadline."""
    deadline = min(deadline, time.monotonic() + OUTAGE_SECONDS)
    backoff = 0.0
    while True:
        try:
            return read()
        except ApiError as error:
            transient = isinstance(error, Unreachable) or error.status in (408, 429) or error.status >= 500
            if not transient or time.monotonic() >= deadline:
                raise
            if not backoff:
                terminal.note(f"Retrying after an API error: {error.message}")
        backoff = min(backoff + 0.5, MAX_BACKOFF_SECONDS)
        time.sleep(backoff)

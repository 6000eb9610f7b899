"""Polling at short intervals, so that a test ends as soon as the operator is done."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from deploy.install.waiting import TIMEOUT_FACTOR, WaitTimeout


def eventually(true: Callable[[], Any], otherwise: Callable[[], Any] = lambda: "", seconds: float = 20) -> Any:
    """Return the first truthy result. Raises WaitTimeout with the last state on timeout."""
    end = time.monotonic() + seconds * TIMEOUT_FACTOR
    while not (answer := true()):
        if time.monotonic() > end:
            raise WaitTimeout(f"condition not met after {seconds * TIMEOUT_FACTOR:g} s: {otherwise()}")
        time.sleep(0.02)
    return answer

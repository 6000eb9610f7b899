"""Polling at short intervals, so that a test ends as soon as the operator is done."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from deploy.install.waiting import MARGIN, NotInTime


def eventually(true: Callable[[], Any], otherwise: Callable[[], Any] = lambda: "", seconds: float = 20) -> Any:
    """Return the first truthy result. Raises NotInTime with the last state on timeout."""
    end = time.monotonic() + seconds * MARGIN
    while not (answer := true()):
        if time.monotonic() > end:
            raise NotInTime(f"condition not met after {seconds * MARGIN:g} s: {otherwise()}")
        time.sleep(0.02)
    return answer

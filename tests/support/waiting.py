"""Waiting for an operator's work, closely: a test is over as soon as it is done."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from deploy.install.waiting import MARGIN, NotInTime


def eventually(true: Callable[[], Any], otherwise: Callable[[], Any] = lambda: "", seconds: float = 20) -> Any:
    """The first truthy answer. Raises NotInTime with the last state where none comes."""
    end = time.monotonic() + seconds * MARGIN
    while not (answer := true()):
        if time.monotonic() > end:
            raise NotInTime(f"still not so after {seconds * MARGIN:g} s: {otherwise()}")
        time.sleep(0.02)
    return answer

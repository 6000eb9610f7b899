"""Poll until a check is ready, and report its last state on timeout."""

from __future__ import annotations

import os
import time
from collections.abc import Callable
from typing import NamedTuple

from kubernetes.client.exceptions import ApiException
from urllib3.exceptions import HTTPError

POLL_SECONDS = 0.5
TIMEOUT_FACTOR = float(os.environ.get("PATIENCE") or 1)
"""A multiplier for all timeouts, for slow machines."""


class State(NamedTuple):
    """The result of a check: whether it is ready, and a description."""

    ready: bool
    text: str


class WaitTimeout(AssertionError):
    """A check did not become ready before its timeout."""


def run_check(check: Callable[[], State]) -> State:
    """Run a check once. A connection or API error counts as not ready."""
    try:
        return check()
    except (ApiException, HTTPError, OSError, StopIteration) as error:
        reason = getattr(error, "reason", None) or type(error).__name__
        return State(False, f"request failed: {reason}")


def eventually(check: Callable[[], State], seconds: float, what: str = "") -> State:
    """Poll until the check is ready. Raises WaitTimeout with the last state on timeout."""
    seconds *= TIMEOUT_FACTOR
    deadline = time.monotonic() + seconds
    while not (state := run_check(check)).ready:
        if time.monotonic() > deadline:
            raise WaitTimeout(
                f"Timed out after {seconds:g} s waiting for {what or 'a check'}; last state: {state.text}"
            )
        time.sleep(POLL_SECONDS)
    return state

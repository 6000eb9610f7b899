"""Wait for several checks at once while showing their progress."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping

from deploy.demo.board import Board
from deploy.install.waiting import POLL_SECONDS, TIMEOUT_FACTOR, State, WaitTimeout, run_check

Wait = Callable[[dict[str, Callable[[], State]]], dict[str, float]]


def wait_for_all(board: Board, checks: Mapping[str, Callable[[], State]], seconds: float) -> dict[str, float]:
    """Poll until all checks are ready, and return the seconds that each took. Raises WaitTimeout on timeout."""
    seconds *= TIMEOUT_FACTOR
    started = time.monotonic()
    took: dict[str, float] = {}
    with board:
        while True:
            states = {name: run_check(check) for name, check in checks.items()}
            board.show(states)
            elapsed = time.monotonic() - started
            for name, state in states.items():
                if state.ready:
                    took.setdefault(name, elapsed)
                else:
                    took.pop(name, None)
            if len(took) == len(checks):
                return took
            if elapsed > seconds:
                pending = "; ".join(f"{name}: {state.text}" for name, state in states.items() if not state.ready)
                raise WaitTimeout(f"Not ready after {seconds:g} s: {pending}")
            time.sleep(POLL_SECONDS)

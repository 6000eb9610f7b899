"""Progress messages and time estimates, written to standard error."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import TypeVar

T = TypeVar("T")

PRIOR_SECONDS = 60.0  # weight of the expected pace against the measured one
OVERDUE_FACTOR = 1.2  # an overdue step is expected to take this much longer than it has so far
INITIAL_DELAY_SECONDS = 1.0  # cached steps finish sooner and print nothing
TICK_SECONDS = 15.0  # interval without a terminal, as in CI logs
LIVE_TICK_SECONDS = 1.0


def say(text: str) -> None:
    """Print a progress message."""
    print(text, file=sys.stderr, flush=True)


def duration(seconds: float) -> str:
    """Format a duration, such as `40 s` or `12 min`."""
    return f"{max(seconds, 0):.0f} s" if seconds < 100 else f"{seconds / 60:.0f} min"


@dataclass
class Schedule:
    """A sequence of slow steps, each with the seconds that it takes on a machine with two cores.

    The estimates for the remaining steps are scaled by how fast this machine ran the earlier ones.
    """

    expected: Sequence[tuple[str, float]]
    spent: list[float] = field(default_factory=list)

    def pace(self, elapsed: float = 0.0) -> float:
        """Return the ratio of actual to expected time so far. Longer steps weigh more."""
        planned = sum(seconds for _, seconds in self.expected[: len(self.spent)]) + PRIOR_SECONDS
        taken = sum(self.spent) + PRIOR_SECONDS
        late = (taken + elapsed) / (planned + self.expected[len(self.spent)][1])
        return max(taken / planned, late)

    def step_seconds(self, elapsed: float = 0.0) -> float:
        """Estimate the total duration of the current step, which has run for `elapsed` seconds."""
        return max(self.expected[len(self.spent)][1] * self.pace(elapsed), elapsed * OVERDUE_FACTOR)

    def remaining_seconds(self, elapsed: float) -> float:
        """Estimate the time until the last step finishes."""
        later = sum(seconds for _, seconds in self.expected[len(self.spent) + 1 :]) * self.pace(elapsed)
        return self.step_seconds(elapsed) - elapsed + later

    def line(self, elapsed: float) -> str:
        """Format the progress line."""
        done = len(self.spent) + 1
        total = len(self.expected)
        name = self.expected[len(self.spent)][0]
        return (
            f"[{done}/{total}] {name}: {duration(elapsed)} of about {duration(self.step_seconds(elapsed))}; "
            f"all done in about {duration(self.remaining_seconds(elapsed))}"
        )

    def run(self, work: Callable[[], T]) -> T:
        """Run the next step, and show progress if it is slow."""
        started = time.monotonic()
        live = sys.stderr.isatty()
        finished = threading.Event()
        shown = threading.Event()

        def show() -> None:
            delay = INITIAL_DELAY_SECONDS
            while not finished.wait(delay):
                shown.set()
                line = self.line(time.monotonic() - started)
                print(f"\r\033[K{line}" if live else line, end="" if live else "\n", file=sys.stderr, flush=True)
                delay = LIVE_TICK_SECONDS if live else TICK_SECONDS

        ticker = threading.Thread(target=show, daemon=True)
        ticker.start()
        try:
            done = work()
        finally:
            finished.set()
            ticker.join()
            if live and shown.is_set():
                print(file=sys.stderr)
        self.spent.append(time.monotonic() - started)
        return done

"""How often a command or a Job asks whether some work has finished."""

from __future__ import annotations

SHORTEST_SECONDS = 0.1
SHARE_OF_ELAPSED = 0.05


def poll_delay(elapsed: float, longest: float) -> float:
    """Return the seconds until the next request. Short work is noticed at once, and long work causes little load."""
    return min(longest, max(SHORTEST_SECONDS, SHARE_OF_ELAPSED * elapsed))

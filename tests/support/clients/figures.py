"""What it was like to be a client: failed and retried requests, and how long nothing could be written."""

from __future__ import annotations

import statistics
import time
from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from math import inf
from typing import Any


@dataclass
class Figures:
    """Filled by the clients; every moment is of the monotonic clock, in seconds."""

    began: float = field(default_factory=time.monotonic)
    ended: float = inf
    latencies: list[float] = field(default_factory=list)
    """Of the requests that were answered, retry and waiting for a connection included."""
    answered_at: list[float] = field(default_factory=list)
    writes: dict[str, list[float]] = field(default_factory=dict)
    """When each client had a write acknowledged."""
    retried_at: list[float] = field(default_factory=list)
    """When a request had failed once and was answered at its second try."""
    lost_at: list[float] = field(default_factory=list)
    """When a request had failed twice."""
    failures: Counter[str] = field(default_factory=Counter)
    """What failed tries were told."""
    cut_off: int = 0
    """Requests that the end of the run interrupted."""

    def count_answer(self, client: str, began: float, *, tries: int, writes: bool) -> None:
        """A request was answered."""
        now = time.monotonic()
        self.latencies.append(now - began)
        self.answered_at.append(now)
        if writes:
            self.writes.setdefault(client, []).append(now)
        if tries > 1:
            self.retried_at.append(now)

    def count_failure(self, why: str) -> None:
        """One try failed."""
        self.failures[why] += 1

    def count_lost(self) -> None:
        """A request failed for good."""
        self.lost_at.append(time.monotonic())

    def count_cut_off(self) -> None:
        """The run ended in the middle of a request."""
        self.cut_off += 1

    def longest_gap(self, since: float | None = None, until: float | None = None) -> float:
        """The longest time for which one client, whichever had it worst, had no write acknowledged."""
        return max((_gap(moments, *self._span(since, until)) for moments in self.writes.values()), default=0.0)

    def longest_outage(self, since: float | None = None, until: float | None = None) -> float:
        """The longest time for which no client at all had a write acknowledged."""
        everyone = sorted(moment for moments in self.writes.values() for moment in moments)
        return _gap(everyone, *self._span(since, until))

    def _span(self, since: float | None, until: float | None) -> tuple[float, float]:
        now = time.monotonic()
        return self.began if since is None else since, min(self.ended, now if until is None else until)

    def between(self, since: float, until: float) -> dict[str, Any]:
        """What a span of time meant for the clients."""
        return {
            "retried": _within(self.retried_at, since, until),
            "failed_after_retry": _within(self.lost_at, since, until),
            "longest_gap_s": round(self.longest_gap(since, until), 2),
            "outage_s": round(self.longest_outage(since, until), 2),
        }

    def summary(self) -> dict[str, Any]:
        """Of the whole run."""
        seconds = min(self.ended, time.monotonic()) - self.began
        acknowledged = sum(map(len, self.writes.values()))
        return {
            "requests": len(self.latencies) + len(self.lost_at),
            "acknowledged_writes": acknowledged,
            "writes_per_s": round(acknowledged / seconds, 1) if seconds else 0.0,
            "failed_tries": self.failures.total(),
            **self.between(self.began, min(self.ended, time.monotonic())),
            **_percentiles(self.latencies),
            "failures": dict(self.failures.most_common(8)),
        }


def _gap(moments: Sequence[float], since: float, until: float) -> float:
    """The longest time without a moment in a span. A gap that reaches over one of its ends counts as a whole.

    (What one of two faults began belongs to the other too, where they follow each other that closely.)
    """
    inside = moments[bisect_left(moments, since) : bisect_right(moments, until)]
    before = moments[bisect_left(moments, since) - 1] if bisect_left(moments, since) else since
    after = moments[bisect_right(moments, until)] if bisect_right(moments, until) < len(moments) else until
    points = [before, *inside, after]
    return max((later - earlier for earlier, later in pairwise(points)), default=0.0)


def _within(moments: Sequence[float], since: float, until: float) -> int:
    return bisect_right(moments, until) - bisect_left(moments, since)


def _percentiles(latencies: Sequence[float]) -> dict[str, float]:
    if len(latencies) < 2:
        return {}
    cuts = statistics.quantiles(latencies, n=100)
    return {
        "p50_ms": round(cuts[49] * 1000, 1),
        "p99_ms": round(cuts[98] * 1000, 1),
        "slowest_ms": round(max(latencies) * 1000, 1),
    }

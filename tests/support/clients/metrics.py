"""Availability as clients experience it: failed and retried requests, and gaps between writes."""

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
class ClientMetrics:
    """The metrics that the clients record. All times are seconds of the monotonic clock."""

    began: float = field(default_factory=time.monotonic)
    ended: float = inf
    latencies: list[float] = field(default_factory=list)
    """The latencies of successful requests, including retries and connection setup."""
    answered_at: list[float] = field(default_factory=list)
    writes: dict[str, list[float]] = field(default_factory=dict)
    """The times of acknowledged writes, by client."""
    retried_at: list[float] = field(default_factory=list)
    """The times of requests that succeeded on retry."""
    lost_at: list[float] = field(default_factory=list)
    """The times of requests that failed twice."""
    failures: Counter[str] = field(default_factory=Counter)
    """The errors of failed attempts, with their counts."""
    cut_off: int = 0
    """Requests that the end of the run interrupted."""

    def count_answer(self, client: str, began: float, *, tries: int, writes: bool) -> None:
        """Record a successful request."""
        now = time.monotonic()
        self.latencies.append(now - began)
        self.answered_at.append(now)
        if writes:
            self.writes.setdefault(client, []).append(now)
        if tries > 1:
            self.retried_at.append(now)

    def count_failure(self, why: str) -> None:
        """Record a failed attempt."""
        self.failures[why] += 1

    def count_lost(self) -> None:
        """Record a request whose retry failed too."""
        self.lost_at.append(time.monotonic())

    def count_cut_off(self) -> None:
        """Record a request that the end of the run interrupted."""
        self.cut_off += 1

    def longest_gap(self, since: float | None = None, until: float | None = None) -> float:
        """Return the longest time that any single client went without an acknowledged write."""
        return max((_gap(moments, *self._span(since, until)) for moments in self.writes.values()), default=0.0)

    def longest_outage(self, since: float | None = None, until: float | None = None) -> float:
        """Return the longest time during which no client had a write acknowledged."""
        everyone = sorted(moment for moments in self.writes.values() for moment in moments)
        return _gap(everyone, *self._span(since, until))

    def _span(self, since: float | None, until: float | None) -> tuple[float, float]:
        now = time.monotonic()
        return self.began if since is None else since, min(self.ended, now if until is None else until)

    def between(self, since: float, until: float) -> dict[str, Any]:
        """Return the metrics of a time span."""
        return {
            "retried": _within(self.retried_at, since, until),
            "failed_after_retry": _within(self.lost_at, since, until),
            "longest_gap_s": round(self.longest_gap(since, until), 2),
            "outage_s": round(self.longest_outage(since, until), 2),
        }

    def summary(self) -> dict[str, Any]:
        """Return the metrics of the whole run."""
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
    """Return the longest gap between timestamps in a span. A gap that crosses a boundary counts in full.

    Two faults in close succession are therefore both charged with a gap that spans them.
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

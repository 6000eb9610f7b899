"""Whether an integration keeps failing, judged from successive readings of one pod's counters."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from prom_operator.diagnosis.routes.notifications import FAILED_REQUESTS, REQUESTS, Counter

MIN_FAILING_READINGS = 2
"""Alertmanager retries at once, so a short outage causes several failures between two readings."""


class Series(NamedTuple):
    """The labels of the counters. The receiver is empty without the feature receiver-name-in-metrics."""

    integration: str
    receiver: str


class History(NamedTuple):
    """The last reading of a series."""

    sent: float = 0
    failed: float = 0
    failing_readings: int | None = 0
    """How many readings since the last success had new failures; None if it is unknown which came last."""

    @property
    def is_failing(self) -> bool | None:
        """None until the readings tell."""
        if self.failing_readings is None or 0 < self.failing_readings < MIN_FAILING_READINGS:
            return None
        return self.failing_readings > 0


def advance(before: Mapping[Series, History], counters: Iterable[Counter]) -> dict[Series, History]:
    """Return the histories after another reading."""
    values = defaultdict[Series, dict[str, float]](dict)
    for counter in counters:
        series = Series(counter.labels.get("integration", ""), counter.labels.get("receiver_name", ""))
        values[series][counter.name] = counter.value
    return {
        series: _next(before.get(series), found.get(REQUESTS, 0), found.get(FAILED_REQUESTS, 0))
        for series, found in values.items()
    }


def _next(before: History | None, sent: float, failed: float) -> History:
    if before is None or sent < before.sent:
        return History(sent, failed, 0 if not failed else 1 if failed >= sent else None)
    if sent - failed > before.sent - before.failed:
        return History(sent, failed)
    if failed > before.failed:
        return History(sent, failed, (before.failing_readings or 0) + 1)
    return before

"""Checks that a Prometheus replica keeps every sample that it has returned."""

from __future__ import annotations

import itertools
import threading
import time
from collections import defaultdict
from collections.abc import Mapping
from typing import Any

from kubernetes.client.exceptions import ApiException
from urllib3.exceptions import HTTPError

from deploy.demo.applications import Prometheus

REPLICAS = 2  # so that scraping continues while one is down
POLL_SECONDS = 2.0  # the example's scrape interval is 5 s
LOOKBACK_SECONDS = 300  # maximum age of the newest sample at query time
Sample = tuple[str, int]
"""The series and its scrape time in milliseconds."""


class Samples:
    """Polls the newest samples of `up` while replicas are killed, and checks them at the end.

    Each replica is queried separately, because replicas never scrape at the same time.
    """

    def __init__(self, prometheus: Prometheus) -> None:
        self._prometheus = prometheus
        self._seen: defaultdict[str, set[Sample]] = defaultdict(set)
        self._unanswered = 0
        self._began = time.time()

    def watch(self, stop: threading.Event) -> None:
        """Poll until `stop` is set."""
        while not stop.wait(POLL_SECONDS):
            for pod in self._replicas():
                try:
                    found = self._prometheus.query("timestamp(up)", pod)
                except ApiException, HTTPError, OSError:  # the replica was killed, or the API server is disrupted
                    self._unanswered += 1
                    continue
                self._seen[pod] |= {(_series(one["metric"]), _milliseconds(one["value"][1])) for one in found}

    def result(self) -> dict[str, Any]:
        """Return the number of observed and of missing samples, and the longest time without any scrape."""
        query = f"up[{int(time.time() - self._began) + LOOKBACK_SECONDS}s]"
        stored = {pod: self._stored(pod, query) for pod in self._replicas()}
        missing = {pod: len(seen - stored.get(pod, set())) for pod, seen in self._seen.items()}
        times = sorted({at for samples in stored.values() for _, at in samples})
        longest = max((after - before for before, after in itertools.pairwise(times)), default=0)
        return {
            "seen": sum(map(len, self._seen.values())),
            "unanswered": self._unanswered,
            "missing": sum(missing.values()),
            "longest_gap_s": round(longest / 1000, 1),
        }

    def _replicas(self) -> list[str]:
        """Return the stable pod names. Only a query shows whether a replica is up."""
        name = f"prometheus-{self._prometheus.name}"
        return [f"{name}-{i}" for i in range(REPLICAS)]

    def _stored(self, pod: str, query: str) -> set[Sample]:
        found = self._prometheus.query(query, pod)
        return {(_series(one["metric"]), _milliseconds(at)) for one in found for at, _ in one["values"]}


def _series(labels: Mapping[str, str]) -> str:
    return str(sorted((name, value) for name, value in labels.items() if name != "__name__"))


def _milliseconds(seconds: object) -> int:
    return round(float(str(seconds)) * 1000)

"""Metrics under the names that controller-runtime's dashboards know."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, ProcessCollector
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

REGISTRY = CollectorRegistry()
ProcessCollector(registry=REGISTRY)

RECONCILES = Counter(
    "controller_runtime_reconcile", "Looks at a resource, by outcome.", ["controller", "result"], registry=REGISTRY
)
RECONCILE_ERRORS = Counter(
    "controller_runtime_reconcile_errors", "Looks that failed.", ["controller"], registry=REGISTRY
)
RECONCILE_SECONDS = Histogram(
    "controller_runtime_reconcile_time_seconds", "How long a look took.", ["controller"], registry=REGISTRY
)
QUEUE_DEPTH = Gauge("workqueue_depth", "Keys that wait to be looked at.", ["name"], registry=REGISTRY)
QUEUE_ADDS = Counter("workqueue_adds", "Keys put on the queue.", ["name"], registry=REGISTRY)
QUEUE_RETRIES = Counter("workqueue_retries", "Keys put on the queue after a failure.", ["name"], registry=REGISTRY)
REQUESTS = Counter("rest_client_requests", "Requests to the API server.", ["method", "code"], registry=REGISTRY)
IS_LEADER = Gauge("leader_election_master_status", "1 where this process holds the lease.", ["name"], registry=REGISTRY)
RESOURCES = Gauge("triad_resources", "Custom resources known, by kind.", ["kind"], registry=REGISTRY)
BLOCKED = Gauge(
    "triad_cluster_held",
    "1 where a rule holds the cluster where it is, by the rule's reason.",
    ["kind", "namespace", "name", "reason"],
    registry=REGISTRY,
)

_CLUSTER_METRIC_HELP = {
    "snapshot_last_success_timestamp_seconds": "When the last good snapshot was taken.",
    "snapshot_age_seconds": "Age of the last good snapshot.",
    "snapshot_size_bytes": "Size of the last good snapshot.",
}
_AGE_OF = {"snapshot_age_seconds": "snapshot_last_success_timestamp_seconds"}
"""Ages grow while nothing happens, so they are counted when somebody asks."""


class ClusterMetrics(Collector):
    """What plans say of their clusters in numbers."""

    def __init__(self) -> None:
        self._known: dict[tuple[str, str, str], Mapping[str, float]] = {}
        self._help = dict(_CLUSTER_METRIC_HELP)

    def add_gauges(self, help_by_name: Mapping[str, str]) -> None:
        """Also export these entries of `Plan.metrics`, with the prefix `triad_`."""
        self._help.update(help_by_name)

    def update(self, key: tuple[str, str, str], metrics: Mapping[str, float]) -> None:
        """The figures of a cluster from now on; none takes it out."""
        if metrics:
            self._known[key] = metrics
        else:
            self._known.pop(key, None)

    def collect(self) -> Iterator[GaugeMetricFamily]:
        """One family for each figure that some cluster has."""
        now = time.time()
        for name, help_ in self._help.items():
            family = GaugeMetricFamily(f"triad_{name}", help_, labels=["kind", "namespace", "name"])
            for key, metrics in list(self._known.items()):
                value = metrics.get(_AGE_OF.get(name, name))
                if value is not None:
                    family.add_metric(key, now - value if name in _AGE_OF else value)
            if family.samples:
                yield family


CLUSTER_METRICS = ClusterMetrics()
REGISTRY.register(CLUSTER_METRICS)

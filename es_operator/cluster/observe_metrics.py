"""Exports cluster health under the metric names of elasticsearch_exporter. Elasticsearch has no such endpoint."""

from __future__ import annotations

from collections.abc import Iterator

from prometheus_client import Metric
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from common.sdk import Key, World
from common.sdk.control import REGISTRY
from es_operator.cluster.elasticsearch import Health

LABELS = ("kind", "namespace", "cluster")
COLORS = ("green", "yellow", "red")
HEALTH_GAUGES = {
    "number_of_nodes": "Number of nodes in the cluster.",
    "number_of_data_nodes": "Number of data nodes in the cluster.",
    "active_shards": "Number of active primary and replica shards.",
    "relocating_shards": "Number of shards that are moving between nodes.",
    "initializing_shards": "Number of shards that are initializing.",
    "unassigned_shards": "Number of shards that are not allocated to a node.",
}


class ClusterHealthCollector(Collector):
    """Collects the last observed health of each existing cluster."""

    def __init__(self) -> None:
        self._health: dict[Key, tuple[World, Health | None]] = {}

    def record(self, key: Key, world: World, health: Health | None) -> None:
        """Record a cluster's health, or None if it did not respond."""
        self._health[key] = (world, health)

    def forget(self, key: Key) -> None:
        """Export nothing for a cluster that is stopped on purpose, so that no alert fires."""
        self._health.pop(key, None)

    def collect(self) -> Iterator[Metric]:
        """Yield the metrics, and forget deleted clusters, which are no longer reconciled."""
        self._health = {key: entry for key, entry in self._health.items() if entry[0].resource(key) is not None}
        up = GaugeMetricFamily("elasticsearch_cluster_up", "Whether an elected master responds.", labels=LABELS)
        status = GaugeMetricFamily(
            "elasticsearch_cluster_health_status",
            "Whether the cluster health has this color.",
            labels=(*LABELS, "color"),
        )
        numbers = {
            name: GaugeMetricFamily(f"elasticsearch_cluster_health_{name}", text, labels=LABELS)
            for name, text in HEALTH_GAUGES.items()
        }
        for key, (_, health) in self._health.items():
            up.add_metric(key, health is not None)
            for color in COLORS:
                status.add_metric((*key, color), health is not None and health.status == color)
            for name, family in numbers.items():
                if health is not None:
                    family.add_metric(key, getattr(health, name))
        yield from (up, status, *numbers.values())


HEALTH_METRICS = ClusterHealthCollector()
REGISTRY.register(HEALTH_METRICS)

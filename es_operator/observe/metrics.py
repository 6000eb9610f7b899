"""Health of the clusters as Prometheus metrics, under the names that Elasticsearch's exporter made known.

Elasticsearch has no endpoint for Prometheus of its own, so the operator's carries what it sees anyway.
"""

from __future__ import annotations

from collections.abc import Iterator

from prometheus_client import Metric
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from common.control.key import Key
from common.control.metrics import REGISTRY
from common.control.operator import World
from es_operator.observation.elasticsearch import Health

LABELS = ("kind", "namespace", "cluster")
COLORS = ("green", "yellow", "red")
HEALTH_GAUGES = (
    "number_of_nodes", "number_of_data_nodes", "active_shards", "relocating_shards", "initializing_shards",
    "unassigned_shards",
)  # fmt: skip


class ClusterHealthCollector(Collector):
    """The last health seen of each cluster that still exists."""

    def __init__(self) -> None:
        self._health: dict[Key, tuple[World, Health | None]] = {}

    def record(self, key: Key, world: World, health: Health | None) -> None:
        """Remember a cluster's health; None: it does not answer."""
        self._health[key] = (world, health)

    def collect(self) -> Iterator[Metric]:
        """Clusters that were deleted meanwhile are forgotten here: nobody looks at them any more."""
        self._health = {
            key: observed for key, observed in self._health.items() if observed[0].resource(key) is not None
        }
        up = GaugeMetricFamily("elasticsearch_cluster_up", "1 where an elected master answers.", labels=LABELS)
        status = GaugeMetricFamily(
            "elasticsearch_cluster_health_status", "1 for the colour that the cluster has.", labels=(*LABELS, "color")
        )
        numbers = {
            name: GaugeMetricFamily(f"elasticsearch_cluster_health_{name}", f"{name} of the cluster.", labels=LABELS)
            for name in HEALTH_GAUGES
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

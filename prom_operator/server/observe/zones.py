"""Observe where Prometheus can read the zone of a target."""

from __future__ import annotations

from common.kube.discovery import kubernetes_version
from common.sdk import World
from prom_operator.api.v1 import PrometheusSpec

POD_ZONES_SINCE = (1, 35)
"""First Kubernetes version that enables the admission plugin PodTopologyLabels by default."""


async def pods_have_zones(spec: PrometheusSpec, world: World) -> bool:
    """Whether Kubernetes labels pods with their zone. The API server is asked only if `spec` shards by zone."""
    if spec.sharding_strategy is None or not spec.sharding_strategy.zones or world.lookup is None:
        return False
    return await kubernetes_version(world.lookup) >= POD_ZONES_SINCE

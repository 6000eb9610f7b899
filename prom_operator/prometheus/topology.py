"""Assign each shard to a zone if spec.shardingStrategy shards by topology."""

from __future__ import annotations

from prom_operator.api.v1 import PrometheusSpec

ZONE_LABEL = "topology.kubernetes.io/zone"


def zones(spec: PrometheusSpec) -> tuple[str, ...]:
    """Return the zones, or nothing if targets are sharded by address."""
    return () if spec.sharding_strategy is None else spec.sharding_strategy.zones


def node_selector(spec: PrometheusSpec, shard: int) -> dict[str, str]:
    """Return the node selector of a shard."""
    names = zones(spec)
    return {**spec.node_selector, ZONE_LABEL: names[shard % len(names)]} if names else spec.node_selector


def reloader_variables(spec: PrometheusSpec, shard: int) -> dict[str, str]:
    """Return the zone of a shard and its number among the shards of that zone, which the relabelings refer to."""
    names = zones(spec)
    return {"TOPOLOGY_ZONE": names[shard % len(names)], "INZONE_SHARD": str(shard // len(names))} if names else {}

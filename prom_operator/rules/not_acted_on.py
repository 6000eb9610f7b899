"""Fields that users may set and that this release does nothing with: named, never silently ignored."""

from __future__ import annotations

from prom_operator.observation import Observation


def not_acted_on(seen: Observation) -> tuple[str, ...]:
    """Their paths."""
    return ("spec.shardRetentionPolicy.retain",) if (seen.spec.shard_retention_policy or {}).get("retain") else ()

"""What hibernation needs for a server's retained shards, and which PVCs its stopped pods have lost."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Step
from common.sdk.control import recorded_pvcs
from prom_operator.server.calls import ScaleShard
from prom_operator.server.observation import Workload


def scale_retained_shards(observed: Workload) -> Iterator[Step]:
    """A retained shard is not applied, so it is patched. If it is in use again, an apply cannot remove that record."""
    for shard in (shard for shard in observed.shards if not shard.deleting):
        retained = shard.number >= observed.shard_count and observed.retains_shards
        recorded = shard.resumed_replicas
        if observed.hibernates and retained and shard.desired:
            yield Step(ScaleShard(shard.name, shard.uid, 0, shard.desired), f"Hibernating: stopping {shard.name}")
        elif not observed.hibernates and recorded is not None and (retained or shard.desired):
            yield Step(ScaleShard(shard.name, shard.uid, shard.desired or recorded), f"Resuming {shard.name}")


def missing_pvcs(observed: Workload) -> list[str]:
    """Return the PVCs with which the server was last available, according to its inventory, and that are gone."""
    pods = (f"{name}-{ordinal}" for name in observed.stateful_sets for ordinal in range(observed.spec.replicas))
    expected = set(map(observed.pvc_name, pods)).intersection(recorded_pvcs(observed.meta.annotations) or ())
    return sorted(expected - {pvc.name for pvc in (*observed.claims, *observed.owned_claims)})

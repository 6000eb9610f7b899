"""Reject the changes that would cost a Prometheus its history, until the user accepts that."""

from __future__ import annotations

import math

from common.sdk import Reason, format_names, timestamp
from common.sdk.control import refuse_unless_accepted
from common.sdk.rehearsal import COPY_OF
from common.sdk.workload import APPLICATION_LABEL
from prom_operator.config.prometheus.retention import retention_time
from prom_operator.config.syntax import duration_ms
from prom_operator.prometheus.observation import Observation
from prom_operator.server.names import RESTORED_COPY, SERVER
from prom_operator.server.workload.observation import Shard

BLOCK_SHARE = 0.1
HEAD_SECONDS = 3 * 3600
"""Any server exceeds its retention by up to one block, which spans that share of it, and by the head's samples."""
DAY_SECONDS = 24 * 3600


def refuse_misplaced_pvcs(observed: Observation) -> None:
    """Raise Refused for an edit that assigns a shard to a zone in which its pods cannot mount their PVCs."""
    if pvcs := sorted(f"{name} in zone {zone}" for name, zone in observed.misplaced_pvcs.items()):
        message = (
            f"no node can mount PVC {format_names(pvcs)}, so the pods would stay Pending until you delete that data. "
            "List the zones in the order of the shards' volumes, or create another Prometheus"
        )
        refuse_unless_accepted(observed.meta, Reason("VolumesInOtherZone", message, "spec.shardingStrategy"))


def refuse_expiring_history(observed: Observation) -> None:
    """Raise Refused before a copy becomes a replacement whose retention would delete the restored samples.

    The copy keeps running meanwhile, because a refused plan does not change its StatefulSets.
    """
    shards = observed.active_shards
    if observed.names is not SERVER or not shards or not all(map(_runs_as_copy, shards)):
        return
    spec = observed.limited_spec
    if not spec.retention and (spec.retention_size or spec.retention_percentage):
        return
    retention = retention_time(spec, in_users_file=False)
    oldest = _oldest_sample(observed)
    if oldest is not None:
        age = observed.now - oldest
        if age <= (duration_ms(retention) or 0) / 1000 * (1 + BLOCK_SHARE) + HEAD_SECONDS:
            return
        problem = f"{retention} would delete restored samples, which begin at {timestamp(oldest)}"
        remedy = f"To keep them, set more than {math.ceil(age / DAY_SECONDS)}d"
    elif observed.writes is None:  # `triad plan` does not ask the pods
        return
    else:
        problem = f"{retention} may delete restored samples; no pod has reported their age yet"
        remedy = f"To stay a copy, set the annotation {COPY_OF} again"
    refuse_unless_accepted(observed.meta, Reason("HistoryExpires", f"{problem}. {remedy}", "spec.retention"))


def _runs_as_copy(shard: Shard) -> bool:
    labels = shard.template.get("metadata", {}).get("labels", {})
    return labels.get(APPLICATION_LABEL) == RESTORED_COPY.application and not shard.deleting


def _oldest_sample(observed: Observation) -> float | None:
    counters = (writes.counters for writes in observed.writes or ())
    reported = [found.oldest_sample for found in counters if found is not None and found.oldest_sample]
    return min(reported, default=observed.initial_restore.oldest_sample)

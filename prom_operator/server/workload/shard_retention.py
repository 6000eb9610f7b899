"""Delete a retained shard once spec.shardRetentionPolicy.retain.retentionPeriod has passed since the scale-down.

The time is recorded on its StatefulSet, with the generation of the spec in which the shard was last seen as surplus.
The period starts again after a gap in the generations, because the shard may have been in use in between.
"""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import STATEFUL_SET, Condition, Delete, Manifest, Plan, Refused, Step, format_names
from common.sdk.workload import as_mapping
from prom_operator.config.prometheus.retention import retention_flags
from prom_operator.config.syntax import duration_ms, not_a_duration
from prom_operator.server.calls import RetainShard
from prom_operator.server.observation import Workload
from prom_operator.server.workload.observation import Shard


def retention_seconds(observed: Workload) -> float:
    """Return how long surplus shards are retained, or 0 for no limit. Raise Refused if the period is invalid."""
    policy = getattr(observed.spec, "shard_retention_policy", None) or {}
    period = as_mapping(policy.get("retain")).get("retentionPeriod") or "0"
    milliseconds = duration_ms(str(period))
    if milliseconds is None:
        path = "spec.shardRetentionPolicy.retain.retentionPeriod"
        raise Refused.at("InvalidSpec", path, f"{not_a_duration(period, '3d')}")
    return milliseconds / 1000 if observed.retains_shards else 0


def expire_shards(observed: Workload) -> Plan | None:
    """Record when each surplus shard was scaled down, and delete those whose period has passed.

    None is deleted while an edit is rejected: a spec that is newer than the recorded one may have a longer period.
    """
    period = retention_seconds(observed)
    surplus = [s for s in observed.shards if s.number >= observed.shard_count]
    if not period or not surplus:
        return None
    steps = []
    waits = []
    for shard in surplus:
        since = _surplus_since(observed, shard)
        record = f"{observed.meta.uid} {observed.meta.generation} {since}"
        if record != shard.retained:
            steps.append(Step(RetainShard(shard.name, shard.uid, record), f"Retaining shard {shard.name}", quiet=True))
        elif observed.now >= since + period and not observed.edit_rejected:
            delete = Delete(STATEFUL_SET.api_version, STATEFUL_SET.kind, observed.meta.namespace, shard.name, shard.uid)
            steps.append(Step(delete, f"Deleting surplus shard {shard.name}: its retention period has passed"))
        if observed.now < since + period:
            waits.append(since + period - observed.now)
    return Plan(tuple(steps), requeue_after=min(waits, default=None))


def report_outdated_flags(observed: Workload, desired: Manifest) -> Iterator[Condition]:
    """Report the retained shards whose retention differs from the desired StatefulSet's. They are not updated."""
    retained = [shard for shard in observed.shards if shard.number >= observed.shard_count and observed.retains_shards]
    outdated = [shard for shard in retained if shard.retention_flags != retention_flags(desired["spec"]["template"])]
    if outdated:
        flags = " ".join(outdated[0].retention_flags) or "the default retention"
        message = (
            f"The retained StatefulSet {format_names([shard.name for shard in outdated])} still deletes samples "
            f"according to {flags}. To update it, raise spec.shards until its pods have restarted"
        )
        yield Condition("RetentionApplied", "False", "RetentionPending", message)


def _surplus_since(observed: Workload, shard: Shard) -> int:
    """Return the time of the scale-down in seconds since the epoch."""
    spec, _, since = shard.retained.rpartition(" ")
    recent = (f"{observed.meta.uid} {observed.meta.generation - edits}" for edits in (0, 1))
    return int(since) if since.isdecimal() and spec in recent else int(observed.now)

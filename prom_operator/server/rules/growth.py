"""Expand the nearly full volumes of a Prometheus or agent, up to the size in its annotation."""

from __future__ import annotations

from collections.abc import Iterator

from common.operations.api import MAX_SIZE_ANNOTATION
from common.operations.growth import VolumeUsage, grow_volumes, growth_condition, usage_metrics
from common.sdk import Condition, Plan, format_names
from prom_operator.server.names import BY_KIND
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.wal_repair import pods_without_room

ROOM = "VolumesHaveRoom"
NEARLY_FULL = 0.7
"""Of the capacity. The file system takes its share, and a compaction writes a block before it deletes its sources."""


def grow_full_volumes(observed: Workload) -> Plan | None:
    """Expand the volumes that the data has nearly filled."""
    return grow_volumes(_usages(observed))


def volume_metrics(observed: Workload) -> dict[str, float]:
    """Return the metric of the alert for a volume that fills up."""
    return usage_metrics(list(_usages(observed)))


def room_conditions(observed: Workload) -> Iterator[Condition]:
    """Report volumes that should grow but cannot. Until all pods have been read, the reported condition stays."""
    if not observed.operations.max_size:
        return
    if (exhausted := growth_condition(_usages(observed), f"the annotation {MAX_SIZE_ANNOTATION}")) is not None:
        yield exhausted
    elif problem := _why_unmeasured(observed):
        yield Condition(ROOM, "False", "UsageNotKnown", f"Annotation {MAX_SIZE_ANNOTATION} has no effect: {problem}")
    elif observed.writes is None or any(writes.counters is None for writes in observed.writes):
        yield from (condition for condition in observed.reported if condition.type == ROOM)


def _why_unmeasured(observed: Workload) -> str:
    if observed.key.kind not in BY_KIND:
        return "only Prometheus and PrometheusAgent support it. Remove it"
    if observed.pvc_template is None:
        return "the pods have no PVCs. Set spec.storage.volumeClaimTemplate"
    for writes in observed.writes or ():
        if writes.problem:
            return f"cannot read the metrics of pod {writes.pod}: {writes.problem}. See the DisksHaveRoom condition"
    silent = [writes.pod for writes in observed.writes or () if writes.counters and writes.counters.used is None]
    return f"pod {format_names(silent)} does not report the size of its WAL. Upgrade Prometheus" if silent else ""


def _usages(observed: Workload) -> Iterator[VolumeUsage]:
    """A volume can also be full of files that the server does not count, such as TSDB snapshots."""
    if observed.key.kind not in BY_KIND:
        return
    pvcs = {pvc.name: pvc for pvc in observed.claims}
    reported = {writes.pod: writes.counters.used for writes in observed.writes or () if writes.counters}
    full = pods_without_room(observed)
    for pod in dict.fromkeys((*reported, *full)):
        pvc = pvcs.get(observed.pvc_name(pod))
        if pvc is not None and (used := pvc.capacity if pod in full else reported[pod]):
            yield VolumeUsage(
                pvc=pvc,
                used=used,
                nearly_full=used > pvc.capacity * NEARLY_FULL,
                max_size=observed.operations.max_size,
                expandable=pvc.storage_class not in observed.fixed_classes,
            )

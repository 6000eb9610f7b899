"""Tell the volumes feature how full the volumes are, and report why that is not known."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Condition, format_names
from common.sdk.classes import max_volume_bytes
from common.sdk.engine import once_per_observation
from common.sdk.operations import MAX_SIZE_ANNOTATION
from common.sdk.volumes import VOLUMES_HAVE_ROOM, Usage, Volumes, move_problem
from prom_operator.server.full_disks.wal_repair import pods_without_room
from prom_operator.server.names import BY_KIND
from prom_operator.server.observation import Workload
from prom_operator.server.volumes.rules import replaced_pvcs
from prom_operator.server.workload.groups import groups

NEARLY_FULL = 0.7
"""Of the capacity. The file system takes its share, and a compaction writes a block before it deletes its sources."""


@once_per_observation
def volumes(observed: Workload) -> Volumes:
    """Return the volumes of the replicas. Only a Job can tell whether the data fits a new one."""
    shards = groups(observed)
    problems = [problem for group in shards if (problem := move_problem(group, observed.storage_classes))]
    return Volumes(
        groups=shards,
        classes=observed.storage_classes,
        usage=_usage(observed),
        size_limit=max_volume_bytes(observed.meta),
        move_problems=problems,
    )


def unknown_usage_conditions(observed: Workload) -> Iterator[Condition]:
    """Report volumes that should grow but are not measured. Until all pods are read, the reported condition stays."""
    if not observed.operations.max_size:
        return
    if problem := _why_unmeasured(observed):
        message = f"Annotation {MAX_SIZE_ANNOTATION} has no effect: {problem}"
        yield Condition(VOLUMES_HAVE_ROOM, "False", "UsageNotKnown", message)
    elif observed.writes is None or any(writes.counters is None for writes in observed.writes):
        yield from (condition for condition in observed.reported if condition.type == VOLUMES_HAVE_ROOM)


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


def _usage(observed: Workload) -> dict[str, Usage]:
    """A move is the remedy for a full volume too. Expanding that one first would keep the edit from being reverted."""
    full = {observed.pvc_name(pod) for pod in (*observed.pods_needing_room, *observed.out_of_space)}
    replaced = replaced_pvcs(observed) if full else ()
    measured = _used_bytes(observed) if observed.key.kind in BY_KIND else {}
    return {
        pvc.name: Usage(
            used=measured.get(pvc.name) or None,
            nearly_full=measured.get(pvc.name, 0) > pvc.capacity * NEARLY_FULL,
            full=pvc.name in full and pvc.uid not in replaced,
        )
        for pvc in observed.claims
    }


def _used_bytes(observed: Workload) -> dict[str, int]:
    """A volume can also be full of files that the server does not count, such as TSDB snapshots."""
    reported = {observed.pvc_name(w.pod): w.counters.used or 0 for w in observed.writes or () if w.counters}
    without_room = {observed.pvc_name(pod) for pod in pods_without_room(observed)}
    return reported | {pvc.name: pvc.capacity for pvc in observed.claims if pvc.name in without_room}

"""Tells the volumes feature how full the volumes are."""

from __future__ import annotations

from common.sdk.classes import max_volume_bytes
from common.sdk.engine import once_per_observation
from common.sdk.volumes import Usage, Volumes
from es_operator.cluster.elasticsearch import ClusterState
from es_operator.cluster.observation import Observation
from es_operator.volumes.move_progress import move_problems
from es_operator.volumes.objects import reached_volume_bytes
from es_operator.workload.groups import groups

MIN_FILESYSTEM_RATIO = 0.75  # of the PVC; a smaller file system has yet to follow an expansion. XFS can report 79%
MAX_FILESYSTEM_RATIO = 1.25  # of the PVC; a larger file system is shared, and says nothing about it


@once_per_observation
def volumes(observed: Observation) -> Volumes:
    """Return the volumes of the nodes."""
    return Volumes(
        groups=groups(observed),
        classes=observed.environment.volume_classes,
        usage=_usage(observed),
        size_limit=max_volume_bytes(observed.meta),
        move_problems=list(move_problems(observed)),
    )


def _usage(observed: Observation) -> dict[str, Usage]:
    """A volume above the low watermark gets no new shards, and is ten points from blocking writes.

    Source: Elasticsearch, "Disk-based shard allocation settings".
    """
    cluster = observed.cluster or ClusterState(uuid="")
    above = {disk.node: disk.total for disk in cluster.disks if not cluster.watermark.free_bytes(disk.used, disk.total)}
    full = {*observed.full_disks.exhausted, *(pod.name for pod in observed.pods if pod.out_of_space)}
    reached = reached_volume_bytes(observed)
    usage = {}
    for pvc in observed.claims:
        used, total = observed.full_disks.space.get(pvc.node, (0, 0))
        usage[pvc.name] = Usage(
            used=used if 0 < total <= MAX_FILESYSTEM_RATIO * pvc.capacity else None,
            nearly_full=above.get(pvc.node, 0) > MIN_FILESYSTEM_RATIO * pvc.capacity,
            full=pvc.node in full,
            required=reached.get(pvc.node, 0),
        )
    return usage

"""Reports volumes that are full or nearly so. Writes can fail while the health stays green."""

from __future__ import annotations

from collections.abc import Collection

from common.sdk import Condition, Reason, format_names
from common.sdk.volumes import VOLUME_FULL, each_volume, full_volume_message
from es_operator.api import enterprises_v1
from es_operator.cluster.observation import Observation
from es_operator.volumes.usage import volumes


def volume_full(observed: Observation) -> Reason | None:
    """Report the nodes that have no space left, or have exited for that reason."""
    nodes = {*observed.full_disks.exhausted, *(pod.name for pod in observed.pods if pod.out_of_space)}
    if not nodes:
        return None
    return Reason(VOLUME_FULL, full_volume_message(_pvcs(observed, nodes), _size_field(observed)))


def flood_stage(observed: Observation) -> Reason | None:
    """Report read-only indices, and the disks that make them so as soon as the master next checks them."""
    indices = observed.cluster.full if observed.cluster else ()
    nodes = observed.full_disks.flooded
    if not indices and not nodes:
        return None
    disk = f"PVC {format_names(_pvcs(observed, nodes))} is" if nodes else "a disk was"
    return Reason(
        "FloodStage",
        f"Writes to {format_names(indices) or 'indices'} are blocked because {disk} nearly full. Increase "
        f"{_size_field(observed)}, add nodes or delete indices. The block is then removed automatically.",
    )


def disk_condition(observed: Observation) -> Condition | None:
    """Return DisksHaveRoom if it is False."""
    if (reason := volume_full(observed) or flood_stage(observed)) is not None:
        return Condition("DisksHaveRoom", "False", reason.code, reason.message)
    if not (pvcs := [volume.pvc.name for volume in each_volume(volumes(observed)) if volume.is_exhausted]):
        return None
    return Condition(
        "DisksHaveRoom",
        "False",
        "LowWatermark",
        f"PVC {format_names(pvcs)} is nearly full and cannot be expanded. Increase storage.maxSize if its "
        "StorageClass has allowVolumeExpansion, add nodes or delete indices.",
    )


def _pvcs(observed: Observation, nodes: Collection[str]) -> list[str]:
    by_node = {pvc.node: pvc.name for pvc in observed.claims}
    return [by_node.get(node, f"of {node}") for node in sorted(nodes)]


def _size_field(observed: Observation) -> str:
    legacy = observed.resource == enterprises_v1.KIND.resource
    return "data-volume-size or master-volume-size" if legacy else "the node set's storage.size"

"""Checks whether the node of a local volume still exists.

A node counts as gone only when its Node object is deleted. A node that is merely down may return with its volumes.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from common.sdk import PersistentVolumeClaim, Pod
from common.sdk.kube import Lookup, LookupForbidden
from common.sdk.resources import epoch
from common.sdk.volumes import find_volume_nodes

UNSCHEDULABLE_TIMEOUT_SECONDS = 600.0
"""Long enough for a node to reboot or to be recreated manually."""


async def find_stranded_pods(
    pods: Iterable[Pod], pvcs: Sequence[PersistentVolumeClaim], now: float, lookup: Lookup | None
) -> tuple[str, ...]:
    """Return the long-unschedulable pods whose local volume is on a node that no longer exists."""
    if lookup is None:
        return ()
    found = []
    for pod in pods:
        pvc = next((c for c in pvcs if c.metadata.name.endswith(f"-{pod.metadata.name}")), None)
        if pvc is None or not pvc.spec.volume_name or not _is_long_unschedulable(pod, now):
            continue
        try:
            if await _volume_node_is_gone(pvc.spec.volume_name, lookup):
                found.append(pod.metadata.name)
        except LookupForbidden:
            continue
    return tuple(found)


def _is_long_unschedulable(pod: Pod, now: float) -> bool:
    since = (c.last_transition_time for c in pod.status.conditions if (c.type, c.status) == ("PodScheduled", "False"))
    overdue = (now - epoch(time) >= UNSCHEDULABLE_TIMEOUT_SECONDS for time in since if time)
    return pod.metadata.deletion_timestamp is None and any(overdue)


async def _volume_node_is_gone(name: str, lookup: Lookup) -> bool:
    nodes = await find_volume_nodes(name, lookup)
    return nodes is not None and not nodes.existing

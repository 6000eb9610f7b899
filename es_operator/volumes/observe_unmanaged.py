"""Finds the PVCs of others that a new cluster would mount. The cache has only those with the operator's labels."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import PVC, Object, World
from common.sdk.kube import Forbidden
from es_operator.cluster.observation import Observation
from es_operator.workload.names import GROUP_LABEL


async def with_unmanaged_pvcs(observed: Observation, world: World) -> Observation:
    """Add them while the cluster has no nodes. A takeover and the legacy kind are meant to adopt such PVCs."""
    layout = observed.layout
    has_run = bool(observed.workloads or observed.pods or observed.cluster_uuid)
    if world.lookup is None or has_run or observed.hub.takeover is not None or layout.role_label:
        return observed
    try:
        found = await world.lookup.live_list(PVC, observed.key.namespace, Object, f"!{GROUP_LABEL}", only_metadata=True)
    except Forbidden:  # `triad plan` has only the user's rights
        return observed
    names = {pvc.metadata.name for pvc in found}
    mounted = (
        (f"{layout.claim_of(group)}-{node}", group.name)
        for group in layout.groups
        if not group.ephemeral
        for node in group.nodes
    )
    unmanaged = tuple((name, group) for name, group in mounted if name in names)
    return replace(observed, environment=replace(observed.environment, unmanaged_pvcs=unmanaged))

"""Observe where Prometheus can read the zone of a target, and where its volumes are."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import PersistentVolumeClaim, World
from common.sdk.kube import NODE, PERSISTENT_VOLUME, LookupForbidden, kubernetes_version
from common.sdk.operations import Node, PersistentVolume
from prom_operator.api.v1 import PrometheusSpec

POD_ZONES_SINCE = (1, 35)
"""First Kubernetes version that enables the admission plugin PodTopologyLabels by default."""


async def pods_have_zones(spec: PrometheusSpec, world: World) -> bool:
    """Whether Kubernetes labels pods with their zone. The API server is asked only if `spec` shards by zone."""
    if spec.sharding_strategy is None or not spec.sharding_strategy.zones or world.lookup is None:
        return False
    return await kubernetes_version(world.lookup) >= POD_ZONES_SINCE


async def is_outside(pvc: PersistentVolumeClaim, labels: Mapping[str, str], world: World) -> bool:
    """Whether there are nodes with these labels, and none of them can mount a PVC. False if that is unknown.

    The nodes decide, because many storage drivers have a zone label of their own.
    """
    if world.lookup is None or not pvc.spec.volume_name:
        return False
    try:
        volume = await world.lookup.get(PERSISTENT_VOLUME, None, pvc.spec.volume_name, PersistentVolume)
        nodes = [node for node in await world.lookup.all(NODE, Node) if labels.items() <= node.metadata.labels.items()]
    except LookupForbidden:
        return False
    return volume is not None and bool(nodes) and not any(map(volume.spec.node_affinity.required.selects, nodes))

"""Observes how a cluster's pods are spread over the nodes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from common.control.operator import World
from common.features.rebalance.placement import Node, PersistentVolume, PodConstraints
from common.features.rebalance.rules import Imbalance
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Pod
from common.kube.resource import NODE, PERSISTENT_VOLUME, POD, PVC


async def observe_imbalance(pods: Sequence[Pod], outage: int, world: World, lookup: Lookup | None) -> Imbalance | None:
    """Find a node that runs at least `outage` of these pods, which is the number whose loss is an outage.

    Nothing is read unless there is one.
    """
    counts = Counter(pod.spec.node_name for pod in pods if pod.spec.node_name)
    node, count = max(counts.items(), key=lambda entry: entry[::-1], default=("", 0))
    if lookup is None or count < max(outage, 2) or not all(pod.ready for pod in pods):
        return None
    crowd = sorted((pod for pod in pods if pod.spec.node_name == node), key=lambda pod: pod.metadata.name)
    names = tuple(pod.metadata.name for pod in crowd)
    targets = set[str]()
    movable = {}
    try:
        free = [n for n in await lookup.all(NODE, Node) if n.is_usable and counts[n.metadata.name] + 1 < max(outage, 2)]
        for pod in crowd if free else ():
            found = await lookup.get(POD, pod.metadata.namespace, pod.metadata.name, PodConstraints)
            fitting = [] if found is None else list(filter(found.fits, free))
            targets.update(target.metadata.name for target in fitting)
            if found is not None and fitting and await _volumes_can_follow(found, fitting, world, lookup):
                movable[pod.metadata.name] = pod.metadata.uid
    except LookupForbidden:
        return Imbalance(node=node, pods=names, targets=None)
    return Imbalance(node=node, pods=names, targets=tuple(sorted(targets)), movable=movable) if targets else None


async def _volumes_can_follow(pod: PodConstraints, nodes: Sequence[Node], world: World, lookup: Lookup) -> bool:
    """A pod without a PVC of its cluster would lose its data."""
    pvcs = [pvc for name in pod.pvcs if (pvc := world.store(PVC).get(pod.metadata.namespace, name)) is not None]
    for pvc in pvcs:
        name = pvc.spec.volume_name
        volume = await lookup.get(PERSISTENT_VOLUME, None, name, PersistentVolume) if name else None
        if volume is None or pvc.metadata.deletion_timestamp is not None:
            return False
        nodes = list(filter(volume.is_available_on, nodes))
    return bool(pvcs and nodes)

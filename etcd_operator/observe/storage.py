"""Checks whether PVCs can be expanded and whether the node of a local volume still exists.

A pod whose node has gone comes back elsewhere by itself, unless its volume cannot: a local volume is tied to its node
for ever. A node that is only down still has its Node object, and its volumes; then nobody but a person can tell.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import datetime

from msgspec import Struct, field

from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Object, PersistentVolumeClaim, Pod
from common.kube.quantity import QuantityError
from common.kube.resource import NODE, PERSISTENT_VOLUME
from common.workload.pvc_expansion import can_expand_to
from etcd_operator.api.v1 import Storage
from etcd_operator.objects.cluster import pvc_size, pvc_spec
from etcd_operator.observation.members import ObservedPvc

UNSCHEDULABLE_TIMEOUT_SECONDS = 600.0
"""Seconds for which a pod must have found no node: one that restarts, or is made anew by hand, is back before."""
_SINGLE_NODE_LABEL = re.compile(r"(?:^|[./])(?:hostname|node)$")
"""Labels that one node has alone: kubernetes.io/hostname, topology.topolvm.io/node, … A zone without nodes may get some
again, and its volumes are still there."""


class NodeSelectorRequirement(Struct, frozen=True):
    """What a node's label must be."""

    key: str
    operator: str = "In"
    values: tuple[str, ...] = ()


class NodeSelectorTerm(Struct, rename="camel", frozen=True):
    """All of these."""

    match_expressions: tuple[NodeSelectorRequirement, ...] = ()


class NodeSelector(Struct, rename="camel", frozen=True):
    """One of these."""

    node_selector_terms: tuple[NodeSelectorTerm, ...] = ()


class VolumeNodeAffinity(Struct, frozen=True):
    """Where a volume can be used."""

    required: NodeSelector = NodeSelector()


class PersistentVolumeSpec(Struct, rename="camel", frozen=True):
    """The part of a volume that is asked for."""

    node_affinity: VolumeNodeAffinity = VolumeNodeAffinity()


class PersistentVolume(Object, kw_only=True):
    """A PersistentVolume."""

    spec: PersistentVolumeSpec = field(default_factory=PersistentVolumeSpec)


async def find_stranded_pods(
    pods: Iterable[Pod], pvcs: Sequence[PersistentVolumeClaim], now: float, lookup: Lookup | None
) -> tuple[str, ...]:
    """Names of pods that found no node for long, and whose volume's node has gone for good."""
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
    return pod.metadata.deletion_timestamp is None and any(
        c.type == "PodScheduled" and c.status == "False" and c.last_transition_time
        and now - datetime.fromisoformat(c.last_transition_time).timestamp() >= UNSCHEDULABLE_TIMEOUT_SECONDS
        for c in pod.status.conditions
    )  # fmt: skip


async def _volume_node_is_gone(name: str, lookup: Lookup) -> bool:
    volume = await lookup.get(PERSISTENT_VOLUME, None, name, PersistentVolume)
    terms = volume.spec.node_affinity.required.node_selector_terms if volume is not None else ()
    for term in terms:
        here = next(
            (e for e in term.match_expressions if e.operator == "In" and _SINGLE_NODE_LABEL.search(e.key)), None
        )
        if here is None or await lookup.any(NODE, f"{here.key} in ({','.join(here.values)})"):
            return False
    return bool(terms)


async def allows_expansion(pvcs: Sequence[ObservedPvc], storage: Storage, lookup: Lookup | None) -> bool | None:
    """Whether the PVCs can be expanded to the size in the spec; None if that is unknown or not needed."""
    try:
        desired = pvc_size(pvc_spec(storage))
    except QuantityError:
        return None  # a rule rejects the size
    return await can_expand_to(desired, pvcs, lookup)

"""Checks whether PVCs can be expanded and whether the node of a local volume still exists.

A node counts as gone only when its Node object is deleted. A node that is merely down may return with its volumes.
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
"""Long enough for a node to reboot or to be recreated manually."""
_SINGLE_NODE_LABEL = re.compile(r"(?:^|[./])(?:hostname|node)$")
"""Labels that identify one node, such as kubernetes.io/hostname. Zone labels do not count: an empty zone keeps its
volumes.
"""


class NodeSelectorRequirement(Struct, frozen=True):
    """A requirement on a node label."""

    key: str
    operator: str = "In"
    values: tuple[str, ...] = ()


class NodeSelectorTerm(Struct, rename="camel", frozen=True):
    """Requirements that must all match."""

    match_expressions: tuple[NodeSelectorRequirement, ...] = ()


class NodeSelector(Struct, rename="camel", frozen=True):
    """Terms of which one must match."""

    node_selector_terms: tuple[NodeSelectorTerm, ...] = ()


class VolumeNodeAffinity(Struct, frozen=True):
    """The nodes that can access a volume."""

    required: NodeSelector = NodeSelector()


class PersistentVolumeSpec(Struct, rename="camel", frozen=True):
    """The fields of a PersistentVolume's spec that the operator reads."""

    node_affinity: VolumeNodeAffinity = VolumeNodeAffinity()


class PersistentVolume(Object, kw_only=True):
    """A PersistentVolume."""

    spec: PersistentVolumeSpec = field(default_factory=PersistentVolumeSpec)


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
    return pod.metadata.deletion_timestamp is None and any(
        c.type == "PodScheduled" and c.status == "False" and c.last_transition_time
        and now - datetime.fromisoformat(c.last_transition_time).timestamp() >= UNSCHEDULABLE_TIMEOUT_SECONDS
        for c in pod.status.conditions
    )  # fmt: skip


async def _volume_node_is_gone(name: str, lookup: Lookup) -> bool:
    volume = await lookup.get(PERSISTENT_VOLUME, None, name, PersistentVolume)
    terms = volume.spec.node_affinity.required.node_selector_terms if volume is not None else ()
    for term in terms:
        node_labels = (e for e in term.match_expressions if e.operator == "In" and _SINGLE_NODE_LABEL.search(e.key))
        here = next(node_labels, None)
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

"""Finds the nodes that a local volume is tied to."""

from __future__ import annotations

import re
from functools import partial
from typing import NamedTuple

from msgspec import Struct

from common.kube.lookup import Lookup
from common.kube.objects import Object
from common.kube.resource import NODE, PERSISTENT_VOLUME

_SINGLE_NODE_LABEL = re.compile(r"(?:^|[./])(?:hostname|node)$")
"""Labels that identify one node, such as kubernetes.io/hostname. Zone labels do not count: an empty zone keeps its
volumes.
"""


class _Requirement(Struct, frozen=True):
    key: str
    operator: str = "In"
    values: tuple[str, ...] = ()


class _Term(Struct, rename="camel", frozen=True):
    match_expressions: tuple[_Requirement, ...] = ()


class _Selector(Struct, rename="camel", frozen=True):
    node_selector_terms: tuple[_Term, ...] = ()


class _Affinity(Struct, frozen=True):
    required: _Selector = _Selector()


class _VolumeSpec(Struct, rename="camel", frozen=True):
    node_affinity: _Affinity = _Affinity()


class _Volume(Struct, frozen=True):
    spec: _VolumeSpec = _VolumeSpec()


class _NodeCondition(Struct, rename="camel", frozen=True):
    type: str = ""
    status: str = ""
    last_transition_time: str | None = None


class _NodeStatus(Struct, frozen=True):
    conditions: tuple[_NodeCondition, ...] = ()


class NodeHealth(Object, kw_only=True):
    """A node with its conditions."""

    status: _NodeStatus = _NodeStatus()

    @property
    def down_since(self) -> str | None:
        """When it stopped being ready; None if it is ready, or if that is unknown."""
        failed = (c for c in self.status.conditions if c.type == "Ready" and c.status != "True")
        return next((condition.last_transition_time for condition in failed), None)


class VolumeNodes(NamedTuple):
    """The only nodes that have the data of a volume."""

    names: list[str]
    """As the volume lists them."""
    existing: list[NodeHealth]


async def find_volume_nodes(volume_name: str, lookup: Lookup) -> VolumeNodes | None:
    """Return the nodes of a PersistentVolume, or None unless it is local. Raises LookupForbidden."""
    read_volume = partial(lookup.live, PERSISTENT_VOLUME, "", volume_name, _Volume)
    volume = await lookup.derived(PERSISTENT_VOLUME, "", volume_name, read_volume)
    terms = volume.spec.node_affinity.required.node_selector_terms if volume is not None else ()
    found = VolumeNodes([], [])
    for term in terms:
        node_labels = (e for e in term.match_expressions if e.operator == "In" and _SINGLE_NODE_LABEL.search(e.key))
        if (label := next(node_labels, None)) is None:
            return None
        selector = f"{label.key} in ({','.join(label.values)})"
        read_nodes = partial(lookup.live_list, NODE, "", NodeHealth, selector)
        found.names.extend(label.values)
        found.existing.extend(await lookup.derived(NODE, "", selector, read_nodes))
    return found if terms else None

"""The labels of Kubernetes nodes that can become node attributes."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import Object
from es_operator.api.node_attributes import EXPOSED_LABEL


class NodeLabels(Struct, frozen=True, kw_only=True):
    """The exposed labels of all Kubernetes nodes."""

    by_node: dict[str, dict[str, str]] | None = None
    """None if the Nodes cannot be read, or the cluster needs no label."""
    by_operator: bool = False
    """False under `plan` and `why`, whose permissions say nothing about the operator's."""


def exposed_labels(node: Object) -> dict[str, str]:
    """Return the labels that a cluster may use. An empty value would give a node no attribute."""
    return {name: value for name, value in node.metadata.labels.items() if value and EXPOSED_LABEL.fullmatch(name)}

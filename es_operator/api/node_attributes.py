"""Node attributes whose values come from the labels of Kubernetes nodes."""

from __future__ import annotations

import re
from typing import Annotated

from msgspec import Meta, Struct

from common.sdk import doc, matching

ATTRIBUTE_NAME = re.compile(r"[A-Za-z0-9][-A-Za-z0-9_.]{0,62}")
EXPOSED_LABEL = re.compile(
    r"(topology\.(kubernetes\.io|triad\.dev)|failure-domain\.beta\.kubernetes\.io)"
    r"/[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?"
    r"|topology\.k8s\.aws/zone-id|kubernetes\.io/(os|arch)|node\.kubernetes\.io/instance-type"
)
"""The labels that the author of a cluster may read without any permission on Nodes."""
OTHER_LABEL_ADVICE = "To use another label, copy it on the Kubernetes nodes to one such as topology.triad.dev/rack"


class NodeAttribute(Struct, rename="camel", frozen=True, kw_only=True):
    """An attribute that each node takes from the Kubernetes node on which it starts."""

    name: Annotated[
        str,
        doc("Name of the attribute, without the prefix node.attr."),
        matching(ATTRIBUTE_NAME.pattern, "an attribute name such as zone"),
        Meta(max_length=63),
    ]
    node_label: Annotated[
        str,
        doc(f"Topology label of the Kubernetes node, such as topology.kubernetes.io/zone. {OTHER_LABEL_ADVICE}."),
        matching(
            EXPOSED_LABEL.pattern, "a topology label such as topology.kubernetes.io/zone or topology.triad.dev/rack"
        ),
        Meta(max_length=100),
    ]

    @property
    def setting(self) -> str:
        """The name of its setting in elasticsearch.yml."""
        return f"node.attr.{self.name}"

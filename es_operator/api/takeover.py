"""Spec types for taking over a running cluster, and for the names that it keeps afterwards."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.sdk import Embedded, Label, doc, matching
from common.sdk.resources import ObjectName

ClusterName = Annotated[str, matching(r"[^:$\x00-\x1f]+", "a name without a colon, such as logs"), Meta(max_length=255)]


class StatefulSetOptions(Struct, rename="camel", frozen=True, kw_only=True):
    """The identity of the node set's StatefulSet, which a takeover preserves. Not available with zones."""

    name: Annotated[Label | None, doc("Name of the StatefulSet, and so of its pods and nodes.")] = None
    service_name: Annotated[Label | None, doc("Headless Service in the DNS names of the pods. Immutable.")] = None
    claim_name: Annotated[Label | None, doc("Name of the volume claim template. Defaults to data. Immutable.")] = None
    ephemeral: Annotated[bool, doc("Use no PVCs. Only for nodes without the master and data roles. Immutable.")] = False


class ExtraService(Struct, rename="camel", frozen=True, kw_only=True):
    """A Service in addition to the operator's own."""

    name: Annotated[Label, doc("Name of the Service.")]
    node_set: Annotated[Label | None, doc("Node set to select. Defaults to all nodes.")] = None
    labels: Annotated[dict[str, str], doc("Labels of the Service.")] = {}
    annotations: Annotated[dict[str, str], doc("Annotations of the Service.")] = {}
    spec: Annotated[Embedded, doc("The Service's spec, except for its selector. The ports default to 9200.")] = {}


class Takeover(Struct, rename="camel", frozen=True, kw_only=True):
    """Take over the running StatefulSets of ECK, or of Elastic's or Bitnami's chart. `triad migrate` fills this in."""

    transport_secret: Annotated[
        ObjectName | None, doc("Secret with the source's transport certificate, which the nodes use until the commit.")
    ] = None
    commit: Annotated[
        bool, doc("Once all nodes have restarted, adopt the Services and replace the transport CA. This is final.")
    ] = False

"""The node groups that a cluster consists of, and the names of its objects."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from es_operator.api.takeover import StatefulSetOptions
from es_operator.api.v1 import NodeSet


class NodeGroup(Struct, frozen=True):
    """Nodes that one StatefulSet or Deployment runs: a node set, or the part of it in one zone."""

    name: str
    node_set: NodeSet
    zone: str | None
    count: int
    workload: Literal["StatefulSet", "Deployment"] = "StatefulSet"
    storage_class: str | None = None
    extra: bool = False
    """Whether `count` includes the extra node of a volume move."""

    @property
    def spec_count(self) -> int:
        """The number of nodes that the spec asks for."""
        return self.count - self.extra

    def node(self, ordinal: int) -> str:
        """Return the name of the node and its pod."""
        return f"{self.name}-{ordinal}"

    @property
    def has_zone(self) -> bool:
        """Whether the operator gives the nodes the attribute `zone`, from the spec or from a label."""
        return bool(self.zone) or any(attribute.name == "zone" for attribute in self.node_set.node_attributes)

    @property
    def options(self) -> StatefulSetOptions:
        """The names that the spec gives the StatefulSet, if any."""
        return self.node_set.stateful_set or StatefulSetOptions()

    @property
    def ephemeral(self) -> bool:
        """Whether the nodes have no PVCs."""
        return self.workload == "Deployment" or self.options.ephemeral

    @property
    def nodes(self) -> tuple[str, ...]:
        """The names of the desired nodes. Empty for a Deployment, whose pods have no stable names."""
        return tuple(self.node(i) for i in range(self.count)) if self.workload == "StatefulSet" else ()


class SecretNames(Struct, frozen=True, kw_only=True):
    """The names of the Secrets that the operator creates for a cluster with TLS."""

    ca: str
    transport: str
    http: str
    users: str
    """The file realm: users, password hashes and roles."""
    operator_user: str
    elastic_user: str
    kibana_user: str = ""
    kibana_keys: str = ""
    """Kibana's encryption keys, which a cluster without TLS has too."""
    exporter_user: str = ""
    legacy_certificates: str = ""
    """The legacy API's Secret with a certificate and CA bundle for companions."""
    admin: str = ""
    """The operator's client certificate for the security plugin; empty unless the cluster runs OpenSearch."""


class Companion(Struct, frozen=True, kw_only=True):
    """A web UI or the exporter, which runs next to the cluster. Its Deployment and Service are both called `name`."""

    kind: Literal["kibana", "cerebro", "exporter"]
    name: str
    image: str
    """Empty for the official image of the cluster's version."""
    pull_policy: str = ""
    service_account: str = ""
    configuration: str = ""
    """The name of a user-provided ConfigMap."""


class Layout(Struct, frozen=True, kw_only=True):
    """The node groups of a cluster and the names of its other objects."""

    groups: tuple[NodeGroup, ...]
    http_service: str
    discovery_service: str
    data_service: str | None = None
    config_map: str
    keystore: str
    budget: str
    secrets: SecretNames
    claim: str
    """The name of the volume claim template, unless a group has its own."""
    data_path: str
    legacy_data_path: str = ""
    """Where the legacy images kept their data on the same volume."""
    user_labels: dict[str, str]
    """Labels that users of the legacy API rely on."""
    role_label: bool = False
    """Whether pods carry the label `role`."""
    zone_classes: bool = False
    """Whether to create a StorageClass for each zone."""
    keep_secrets: bool = False
    """Whether the Secrets outlive the cluster."""
    companions: tuple[Companion, ...] = ()
    auxiliary_services: tuple[str, ...] = ()
    """Further Services whose names the HTTP certificate includes."""

    def group(self, name: str) -> NodeGroup | None:
        """Return the desired group with this name."""
        return next((g for g in self.groups if g.name == name), None)

    def claim_of(self, group: NodeGroup | None) -> str:
        """Return the name of a group's data volume."""
        return (group.options.claim_name if group is not None else None) or self.claim

    @property
    def http_port(self) -> str | int:
        """How to refer to the HTTP port. The pods of a cluster that was taken over may have another name for it."""
        return 9200 if any(g.node_set.stateful_set for g in self.groups) else "http"

    @property
    def kibana(self) -> bool:
        """Whether the cluster has a Kibana companion."""
        return any(c.kind == "kibana" for c in self.companions)

    @property
    def masters(self) -> tuple[str, ...]:
        """The desired master-eligible nodes."""
        return tuple(node for g in self.groups if g.node_set.master for node in g.nodes)

    @property
    def nodes(self) -> tuple[str, ...]:
        """The desired nodes of all StatefulSets."""
        return tuple(node for g in self.groups for node in g.nodes)

    @property
    def size(self) -> int:
        """The number of desired nodes."""
        return sum(g.count for g in self.groups)

    @property
    def zones(self) -> tuple[str, ...]:
        """The zones, in the order of the spec."""
        return tuple(dict.fromkeys(g.zone for g in self.groups if g.zone))

"""The node groups that a cluster consists of, and the names of its objects."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from es_operator.api.v1 import NodeSet


class NodeGroup(Struct, frozen=True):
    """Nodes that one StatefulSet or Deployment runs: a node set, or the part of it in one zone."""

    name: str
    node_set: NodeSet
    zone: str | None
    count: int
    workload: Literal["StatefulSet", "Deployment"] = "StatefulSet"
    storage_class: str | None = None

    def node(self, ordinal: int) -> str:
        """The name of a node, which is its pod's."""
        return f"{self.name}-{ordinal}"

    @property
    def nodes(self) -> tuple[str, ...]:
        """The wanted nodes by name; those of a Deployment have no names of their own."""
        return tuple(self.node(i) for i in range(self.count)) if self.workload == "StatefulSet" else ()


class SecretNames(Struct, frozen=True, kw_only=True):
    """Names of the Secrets that the operator makes for a cluster with TLS."""

    ca: str
    transport: str
    http: str
    users: str
    """What nodes read: users with hashes of their passwords, and roles."""
    operator_user: str
    elastic_user: str
    kibana_user: str = ""
    legacy_certificates: str = ""
    """A certificate for whatever stands beside the cluster, and whom to trust, as users of this type know it."""


class Companion(Struct, frozen=True, kw_only=True):
    """An application beside the cluster, for people to look at it with."""

    kind: Literal["kibana", "cerebro"]
    name: str
    """Of its Deployment and its Service."""
    image: str
    pull_policy: str = ""
    service_account: str = ""
    configuration: str = ""
    """A ConfigMap of the user's."""


class Layout(Struct, frozen=True, kw_only=True):
    """The workloads and the names of everything beside them."""

    groups: tuple[NodeGroup, ...]
    http_service: str
    discovery_service: str
    data_service: str | None = None
    config_map: str
    keystore: str
    """The Secret with the nodes' keystore."""
    budget: str
    secrets: SecretNames
    claim: str
    """Name of the claim template."""
    data_path: str
    legacy_data_path: str = ""
    """Where the images of 2017 kept data on the same volume."""
    user_labels: dict[str, str]
    """Labels that the users of this type rely on."""
    role_label: bool = False
    """Whether pods carry the label `role`."""
    zone_classes: bool = False
    """Whether a StorageClass named as each zone is wanted."""
    keep_secrets: bool = False
    """Whether the Secrets outlive the cluster."""
    companions: tuple[Companion, ...] = ()
    auxiliary_services: tuple[str, ...] = ()
    """Names of Services that may stand beside the cluster and show its certificate."""

    def group(self, name: str) -> NodeGroup | None:
        """The wanted group of this name."""
        return next((g for g in self.groups if g.name == name), None)

    @property
    def kibana(self) -> bool:
        """Whether a Kibana stands beside the cluster."""
        return any(c.kind == "kibana" for c in self.companions)

    @property
    def masters(self) -> tuple[str, ...]:
        """The wanted master-eligible nodes."""
        return tuple(node for g in self.groups if g.node_set.master for node in g.nodes)

    @property
    def nodes(self) -> tuple[str, ...]:
        """All wanted nodes that have names of their own."""
        return tuple(node for g in self.groups for node in g.nodes)

    @property
    def size(self) -> int:
        """The number of wanted nodes."""
        return sum(g.count for g in self.groups)

    @property
    def zones(self) -> tuple[str, ...]:
        """The zones in the order in which they are named."""
        return tuple(dict.fromkeys(g.zone for g in self.groups if g.zone))

"""What is left of the cluster that a takeover starts from, and the calls that adopt it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal

from msgspec import Struct

from common.sdk import JsonMapping, ObjectMeta, Resource
from common.sdk.forecast import InertCall
from es_operator.cluster.state import TakeoverRecord
from es_operator.workload.observation import Workload

ECK_RESOURCE = Resource("elasticsearch.k8s.elastic.co", "v1", "Elasticsearch", "elasticsearches")
ECK_CLUSTER_LABEL = "elasticsearch.k8s.elastic.co/cluster-name"
ECK_MANAGED_ANNOTATION = "eck.k8s.elastic.co/managed"
ECK_OWNER_LABELS = tuple(f"eck.k8s.elastic.co/owner-{part}" for part in ("name", "namespace", "kind"))
"""ECK deletes the Secrets with these labels when its resource is deleted, even one that it no longer manages."""


class Origin(Struct, frozen=True):
    """What created a StatefulSet."""

    tool: Literal["ECK", "Elastic", "Bitnami"]
    name: str
    """The name of ECK's resource, or of the Helm release."""


def origin_of(labels: Mapping[str, str], pod: JsonMapping) -> Origin | None:
    """Recognize a StatefulSet by its labels and its pod spec. A chart's name does not help: an alias replaces it."""
    variables = {variable["name"] for container in pod.get("containers", ()) for variable in container.get("env", ())}
    if ECK_CLUSTER_LABEL in labels:
        return Origin("ECK", labels[ECK_CLUSTER_LABEL])
    if {"app", "chart", "release"} <= labels.keys() and {"node.name", "cluster.name"} <= variables:
        return Origin("Elastic", labels["release"])
    if "ELASTICSEARCH_IS_DEDICATED_NODE" in variables and "app.kubernetes.io/component" in labels:
        return Origin("Bitnami", labels.get("app.kubernetes.io/instance", ""))
    return None


class SourceSet(Struct, frozen=True, kw_only=True):
    """A StatefulSet that has the name of a node group, but that the operator did not create."""

    workload: Workload
    origin: Origin | None
    selector: Mapping[str, str] = {}
    labels: Mapping[str, str] = {}
    """Those of its pods."""
    secrets: frozenset[str] = frozenset()
    """The Secrets that its pods mount."""
    data_path: str = ""
    """Where the root of the PVC is mounted."""


class SourceNode(Struct, frozen=True, kw_only=True):
    """What a node says about itself."""

    name: str
    node_id: str = ""
    roles: frozenset[str] = frozenset()
    plugins: frozenset[str] = frozenset()
    settings: Mapping[str, str] = {}
    """Only the cluster name, the data path, the attributes, their awareness and whether transport TLS is on."""


class SourceService(Struct, frozen=True):
    """A Service in the namespace."""

    name: str
    selector: Mapping[str, str]
    port_names: frozenset[str] = frozenset()
    """Its named target ports."""

    def selects(self, labels: Mapping[str, str]) -> bool:
        """Whether it sends traffic to a pod with these labels."""
        return bool(self.selector) and self.selector.items() <= labels.items()


class Autoscaler(Struct, frozen=True):
    """A HorizontalPodAutoscaler."""

    name: str
    stateful_set: str
    """Empty if it scales another kind."""
    controller: str = ""
    """KEDA's object that would recreate it, as kubectl names it."""


class Source(Struct, frozen=True, kw_only=True):
    """The objects that are not the operator's yet. All fields are empty outside of a takeover."""

    record: TakeoverRecord | None = None
    stateful_sets: tuple[SourceSet, ...] = ()
    pods: tuple[tuple[str, str], ...] = ()
    """The name and UID of each pod that lacks the operator's labels. Likewise for `claims`."""
    claims: tuple[tuple[str, str], ...] = ()
    pvcs: tuple[ObjectMeta, ...] = ()
    """The PVCs of all nodes, with their owners."""
    autoscalers: tuple[Autoscaler, ...] | None = ()
    """Those in the namespace; None if they may not be listed."""
    eck_manages: bool = False
    transport_problem: str = ""
    nodes: tuple[SourceNode, ...] = ()
    neighbors: tuple[SourceService, ...] = ()
    """Read only until the last StatefulSet is replaced."""
    services: Mapping[str, str] = {}
    """The UID of each Service in spec.extraServices that the commit adopts. Likewise for the next two."""
    budgets: Mapping[str, str] = {}
    secrets: Mapping[str, str] = {}


class AdoptNodes(InertCall, frozen=True):
    """Give the source's PVCs and pods, by name and UID, the operator's labels."""

    claims: tuple[tuple[str, str], ...]
    pods: tuple[tuple[str, str], ...]


class ReleaseClaims(InertCall, frozen=True):
    """Remove an owner reference from PVCs. Each is given by its name and the owner's UID."""

    claims: tuple[tuple[str, str], ...]


class DeleteEckRecords(InertCall, frozen=True):
    """Delete ECK's desired nodes and restart records from Elasticsearch."""


class ConfirmTakeover(InertCall, frozen=True):
    """Fail unless live reads show that the takeover may be committed."""


class AdoptClientObjects(InertCall, frozen=True):
    """Become the owner of these Services, and keep ECK from deleting these Secrets. Both are given by name and UID."""

    services: tuple[tuple[str, str], ...]
    secrets: tuple[tuple[str, str], ...]

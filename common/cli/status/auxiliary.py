"""Reads the resources that manage something inside a cluster: its users and its configuration objects."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import product
from typing import TYPE_CHECKING

from common.cli.features.application import ClusterKind
from common.cli.features.cluster import Cluster
from common.cli.features.status import known_facts
from common.cli.features.values import mappings, value
from common.cli.status.overview import Data, Reader
from common.cli.status.state import State, auxiliary_state

if TYPE_CHECKING:
    from common.cli.api import Api


def belongs_to(resource: Cluster, cluster: Cluster) -> bool:
    """Whether a user or configuration object names this cluster."""
    namespace = resource.spec.get("clusterNamespace") or resource.namespace
    named = (namespace, resource.spec.get(resource.application.cluster_field))
    return resource.application is cluster.application and named == (cluster.namespace, cluster.name)


def read_users(api: Api, cluster: Cluster) -> tuple[list[Data], list[str]]:
    """Return the users in its own and in the allowed namespaces, and what may not be listed."""
    allowed = (value(entry, str, "name") for entry in mappings(cluster.spec, "auth", "allowedNamespaces"))
    namespaces = sorted({cluster.namespace, *filter(None, allowed)})
    users, forbidden = _read(api, cluster, filter(None, [cluster.application.user]), namespaces)
    return [_summary(user, auxiliary_state(user)) for user in users], forbidden


def read_configurations(api: Api, cluster: Cluster) -> tuple[list[Data], list[str]]:
    """Return the configuration objects, and what may not be listed."""
    resources, forbidden = _read(api, cluster, cluster.application.configurations, [cluster.namespace])
    found = []
    for resource in resources:
        state = auxiliary_state(resource)
        message = state.blockers[0].message if state.blockers else ""
        found.append(_summary(resource, state) | known_facts({"reference": str(resource), "message": message}))
    return found, forbidden


def _read(
    api: Api, cluster: Cluster, kinds: Iterable[ClusterKind], namespaces: Iterable[str]
) -> tuple[list[Cluster], list[str]]:
    found: list[Cluster] = []
    forbidden = []
    for kind, namespace in product(kinds, namespaces):
        listed = Reader(api, namespace).list_(kind.resource)
        if listed is None and kind.resource.plural in api.served(kind.resource):
            forbidden.append(f"{kind.resource.qualified_name} in namespace {namespace}")
        found += (Cluster(cluster.application, kind, item) for item in listed or ())
    return [resource for resource in found if belongs_to(resource, cluster)], forbidden


def _summary(resource: Cluster, state: State) -> Data:
    reason = state.blockers[0].reason if state.blockers else ""
    return known_facts({"namespace": resource.namespace, "name": resource.name, "state": state.name, "reason": reason})

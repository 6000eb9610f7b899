"""Reads the user resources of a cluster."""

from __future__ import annotations

from typing import TYPE_CHECKING

from common.cli.features.cluster import Cluster
from common.cli.features.status import known_facts
from common.cli.features.values import mappings, value
from common.cli.status.overview import Data, Reader
from common.cli.status.state import user_state

if TYPE_CHECKING:
    from common.cli.api import Api


def is_user_of(user: Cluster, cluster: Cluster) -> bool:
    """Whether a user resource names this cluster."""
    named = (user.spec.get("clusterNamespace") or user.namespace, user.spec.get("clusterName"))
    return user.application is cluster.application and named == (cluster.namespace, cluster.name)


def read_users(api: Api, cluster: Cluster) -> tuple[list[Data], list[str]]:
    """Return the users in its own and in the allowed namespaces, and what may not be listed."""
    kind = cluster.application.user
    if kind is None:
        return [], []
    users = []
    forbidden = []
    allowed = (value(entry, str, "name") for entry in mappings(cluster.spec, "auth", "allowedNamespaces"))
    for namespace in sorted({cluster.namespace, *filter(None, allowed)}):
        listed = Reader(api, namespace).list_(kind.resource)
        if listed is None and kind.resource.plural in api.served(kind.resource):
            forbidden.append(f"{kind.resource.qualified_name} in namespace {namespace}")
        found = (Cluster(cluster.application, kind, item) for item in listed or ())
        users += [_user_data(user) for user in found if is_user_of(user, cluster)]
    return users, forbidden


def _user_data(user: Cluster) -> Data:
    state = user_state(user)
    reason = state.blockers[0].reason if state.blockers else ""
    return known_facts({"namespace": user.namespace, "name": user.name, "state": state.name, "reason": reason})

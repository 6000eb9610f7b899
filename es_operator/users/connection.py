"""Decides under which name an application reaches its cluster, and warns if the NetworkPolicy may keep it out."""

from __future__ import annotations

from common.sdk import JsonMapping, Reason
from common.sdk.certificates import dns_names, matches_hostname
from common.sdk.kube import NAMESPACE_NAME_LABEL
from common.sdk.workload import as_mappings
from es_operator.api.security import ClientAddress
from es_operator.cluster.observation import Observation
from es_operator.workload.services import client_services


def declared_address(observed: Observation) -> ClientAddress | None:
    """Return the address that the cluster's owner has chosen for its users."""
    return None if observed.hub.auth is None else observed.hub.auth.client_address


def certified_host(observed: Observation, namespace: str, certified: tuple[str, ...]) -> str | None:
    """Return the declared host, or a Service's name that resolves in this namespace, if the certificate has it."""
    if (address := declared_address(observed)) is not None:
        return address.host if matches_hostname(address.host, certified) else None
    candidates = []
    for service in client_services(observed):
        short, with_namespace, *qualified = dns_names(service, observed.key.namespace)
        candidates += [*qualified, with_namespace]
        if namespace == observed.key.namespace:
            candidates.append(short)
    return next((name for name in candidates if matches_hostname(name, certified)), None)


def network_warning(observed: Observation, namespace: str) -> Reason | None:
    """Warn unless a peer is certain to select the namespace. The operator knows no label of it but its name."""
    policy = observed.hub.network_policy
    if policy is None:
        return None
    peers = [{"podSelector": {}}] if policy.http is None else policy.http
    if any(_selects(peer, namespace, observed.key.namespace) for peer in peers):
        return None
    return Reason(
        "NamespaceNotInPolicy",
        f"No peer in the cluster's spec.networkPolicy.http names namespace {namespace}, so its pods may be unable to "
        f"connect. Ask the cluster's owner to add a namespaceSelector for {NAMESPACE_NAME_LABEL}: {namespace}.",
    )


def _selects(peer: JsonMapping, namespace: str, cluster_namespace: str) -> bool:
    selector = peer.get("namespaceSelector")
    if not isinstance(selector, dict):
        return "podSelector" in peer and namespace == cluster_namespace
    if selector.get("matchLabels") not in (None, {}, {NAMESPACE_NAME_LABEL: namespace}):
        return False
    return all(_holds(expression, namespace) for expression in as_mappings(selector.get("matchExpressions")))


def _holds(expression: JsonMapping, namespace: str) -> bool:
    values = expression.get("values")
    operator = "In" if isinstance(values, list) and namespace in values else "NotIn"
    return expression.get("key") == NAMESPACE_NAME_LABEL and expression.get("operator") in (operator, "Exists")

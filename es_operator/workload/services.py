"""Builds the Services and the PodDisruptionBudget."""

from __future__ import annotations

from common.sdk import JsonDict, Manifest
from common.sdk.certificates import dns_names, matches_hostname
from common.sdk.control import closing_selector
from common.sdk.workload import as_mappings, disruption_budget, with_service_settings
from es_operator.api.takeover import ExtraService
from es_operator.cluster.observation import Observation
from es_operator.membership.first_start import awaits_uuid
from es_operator.restore.initial_observation import is_closed
from es_operator.users.revocation_observation import awaits_revocation
from es_operator.workload.metadata import TEMPLATES, metadata, selector
from es_operator.workload.names import GROUP_LABEL, MASTER_LABEL, SERVING_LABEL, cluster_labels


def services(observed: Observation) -> list[Manifest]:
    """Build the HTTP and discovery Services, the data Service of the legacy API, and those in the spec."""
    layout = observed.layout
    headless = [(metadata(observed, layout.discovery_service), selector(observed, **{MASTER_LABEL: "true"}))]
    if layout.data_service:
        headless.append((metadata(observed, layout.data_service), {**layout.user_labels, "role": "data"}))
    http, *internal = TEMPLATES.render_all(
        "services",
        http_metadata=metadata(observed, layout.http_service),
        http_selector=_http_selector(observed),
        http_port=layout.http_port,
        headless=headless,
    )
    extra = (s for s in observed.hub.extra_services if s.name not in observed.source.services)
    client = with_service_settings(http, observed.hub.service)
    return [client, *internal, *(_extra_service(observed, service) for service in extra)]


def _extra_service(observed: Observation, service: ExtraService) -> Manifest:
    group = next((g.name for g in observed.layout.groups if g.node_set.name == service.node_set), None)
    groups = {} if group is None else {GROUP_LABEL: group}
    labels = {**service.labels, **cluster_labels(observed.key, observed.layout)}
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {**metadata(observed, service.name, service.annotations), "labels": labels},
        "spec": {
            "ports": [{"name": "http", "port": 9200}],
            **service.spec,
            "selector": _client_selector(observed, groups),
        },
    }


def verifiable_host(observed: Observation) -> str | None:
    """Return a name in the HTTP certificate that companions can connect to. A user's certificate may have none."""
    if not observed.tls.config.http:
        return observed.layout.http_service
    names = (name for service in client_services(observed) for name in dns_names(service, observed.key.namespace))
    return next((name for name in names if matches_hostname(name, observed.tls.http_names)), observed.tls.public_host)


def client_services(observed: Observation) -> list[str]:
    """Return the names of the Services that serve HTTP on the standard port."""
    return [observed.layout.http_service, *(s.name for s in observed.hub.extra_services if _has_http_port(s))]


def _has_http_port(service: ExtraService) -> bool:
    return any(port.get("port") == 9200 for port in as_mappings(service.spec.get("ports", [{"port": 9200}])))


def client_url(observed: Observation, host: str | None = None) -> str:
    """Return the URL for a companion."""
    scheme = "https" if observed.tls.config.https else "http"
    return f"{scheme}://{host or verifiable_host(observed) or observed.layout.http_service}:9200"


def disruption_budgets(observed: Observation) -> list[Manifest]:
    """Return the budget that the spec asks for, if any. No pod may be evicted while that would delete its volume."""
    spec = observed.hub.pod_disruption_budget
    if not spec.enabled or observed.source.budgets:  # a pod with two budgets cannot be evicted
        return []
    budget = pod_disruption_budget(observed)
    fixed = {"maxUnavailable": spec.max_unavailable, "minAvailable": spec.min_available}
    fixed = {name: count for name, count in fixed.items() if count is not None}
    if fixed and not observed.terminating_pvcs:
        del budget["spec"]["maxUnavailable"]
        budget["spec"] |= fixed
    return [budget]


def pod_disruption_budget(observed: Observation) -> JsonDict:
    """Allow one eviction at a time, and only while the cluster is green and has redundant masters and data nodes.

    One budget covers all nodes, because two could together evict both copies of a shard. A single-node cluster is
    always evictable, or its Kubernetes node could never be drained. Every node must have joined: a pod is ready before
    that, and a missing master leaves the cluster green. Source: ECK #3167, #7841.
    """
    alone = observed.layout.size == 1 and not observed.leaving
    green = observed.health is not None and observed.health.status == "green"
    masters = sum(g.count for g in observed.layout.groups if g.node_set.master)
    data_groups = sum(g.count for g in observed.layout.groups if g.node_set.data)
    redundant = green and not observed.missing and masters > 1 and data_groups > 1
    evictable = (alone or redundant) and not observed.terminating_pvcs  # an eviction would delete the volume
    return disruption_budget(metadata(observed, observed.layout.budget), selector(observed), int(evictable))


def _http_selector(observed: Observation) -> dict[str, str]:
    """Select all nodes except dedicated masters, or for the legacy API the coordinating-only nodes.

    Legacy data nodes keep serving until a coordinating-only node is ready, which may never happen.
    """
    layout = observed.layout
    if layout.role_label:
        ready = {p.group for p in observed.pods if p.ready}
        coordinating = {g.name for g in layout.groups if g.count and not g.node_set.roles}
        data = {g.name for g in layout.groups if g.node_set.data}
        clients = bool(coordinating) and (not ready & data or bool(ready & coordinating))
        role = "client" if clients else "data"
        return {"component": layout.user_labels["component"], "role": role, **_closing_labels(observed)}
    return _client_selector(observed, {SERVING_LABEL: "true"})


def _client_selector(observed: Observation, labels: dict[str, str]) -> dict[str, str]:
    return selector(observed, **labels, **_closing_labels(observed))


def _closing_labels(observed: Observation) -> dict[str, str]:
    """Select no pod while a client could lose a write, fail the initial restore, or use a revoked credential."""
    return closing_selector(closed=awaits_uuid(observed) or is_closed(observed) or awaits_revocation(observed))

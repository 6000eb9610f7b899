"""Follows the selector of a scrape job to the objects that it should find, without asking Prometheus."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from common.sdk import Version, format_names
from common.sdk.control import Diagnosis, Link
from prom_operator.api.monitors import Endpoint, PodEndpoint, PodMonitorSpec, ProbeSpec, ServiceMonitorSpec
from prom_operator.api.shared import LabelSelector
from prom_operator.config.prometheus import kubernetes_sd
from prom_operator.config.prometheus.compat import NEWEST_KNOWN
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.diagnosis.inventory import EVERYTHING, Ingress, Inventory, Listed, Pod, Service, Unknown
from prom_operator.diagnosis.near_misses import difference, labels_text, nearest
from prom_operator.diagnosis.pods import ContainerPort, check_container_port, check_pods, without_pods, workloads
from prom_operator.diagnosis.scrape_job import Job
from prom_operator.diagnosis.selection import label_edits
from prom_operator.diagnosis.services import check_service
from prom_operator.server.selection.selectors import matches

DISCOVERY = Link("Discovery")
_MAX_SERVICES_FOLLOWED = 20


class Search(NamedTuple):
    """Where and how a job looks for Kubernetes objects."""

    type: type[Listed]
    role: str
    selector: LabelSelector
    namespaces: Sequence[str | None]
    """None stands for all."""
    ignored: bool
    """Whether the server ignores the namespaces that the monitor asks for."""
    field: str
    """The part of the monitor that has the selectors."""

    def find(self, inventory: Inventory) -> list[Listed]:
        """Return the objects that it matches. Raises Unknown."""
        return [item for scope in self.namespaces for item in inventory.find(self.type, scope, self.selector)]


def discovery_context(namespace: str, spec: Any) -> PrometheusContext:
    """Return the settings of a Prometheus or agent. Neither its shards nor a version since 2.21 affect discovery."""
    return PrometheusContext(namespace, Version(*NEWEST_KNOWN, 0), 1, spec)


def search_of(job: Job, context: PrometheusContext) -> Search | None:
    """Return the search of a job, or None if it has static targets or another discovery mechanism."""
    spec = job.spec
    type_: type[Listed]
    if isinstance(spec, ServiceMonitorSpec):
        type_, role = Service, context.discovery_role(spec.service_discovery_role)
        selector, requested, field = spec.selector, spec.namespace_selector, "spec"
    elif isinstance(spec, PodMonitorSpec):
        type_, role = Pod, "pod"
        selector, requested, field = spec.selector, spec.namespace_selector, "spec"
    elif isinstance(spec, ProbeSpec) and spec.targets.static_config is None and (ingress := spec.targets.ingress):
        type_, role = Ingress, "ingress"
        selector, requested, field = ingress.selector, ingress.namespace_selector, "spec.targets.ingress"
    else:
        return None
    names = kubernetes_sd.namespaces(requested, job.monitor.namespace, context)
    return Search(type_, role, selector, names or [None], context.spec.ignore_namespace_selectors, field)


def check_discovery(job: Job, search: Search, inventory: Inventory) -> list[Diagnosis]:
    """Return the links up to the first broken one. If all are ok, Prometheus should discover a target."""
    links: list[Diagnosis] = []
    try:
        for link in _links(job, search, inventory):
            links.append(link)
    except Unknown as error:
        links.append(DISCOVERY.not_checked(str(error)))
    return links


def _links(job: Job, search: Search, inventory: Inventory) -> Iterator[Diagnosis]:
    found = search.find(inventory)
    if not found:
        yield from _nothing_matches(job, search, inventory)
    elif isinstance(job.endpoint, PodEndpoint):
        yield from check_pods([pod for pod in found if isinstance(pod, Pod)], _container_port(job, job.endpoint))
    else:
        yield DISCOVERY.ok(f"It selects {format_names(list(map(str, found)), 3)}")
        if job.endpoint is not None:
            services = [service for service in found if isinstance(service, Service)]
            yield from _best_service(services, job.endpoint, job.field, search.role, inventory)


def _best_service(
    services: Sequence[Service], endpoint: Endpoint, field: str, role: str, inventory: Inventory
) -> list[Diagnosis]:
    """One working Service is enough, since selectors often match a headless one too. Else the longest chain counts."""
    with_port = sorted(services, key=lambda item: all(port.name != endpoint.port for port in item.spec.ports))
    chains = []
    for service in with_port[:_MAX_SERVICES_FOLLOWED]:
        chains.append(list(check_service(service, endpoint, field, role, inventory)))
        if all(link.result == "ok" for link in chains[-1]):
            return chains[-1]
    return max(chains, key=lambda chain: (not chain[-1].is_problem, len(chain)))


def _container_port(job: Job, endpoint: PodEndpoint) -> ContainerPort | None:
    fields = {"port": endpoint.port, "portNumber": endpoint.port_number, "targetPort": endpoint.target_port}
    return next((ContainerPort(port, name, f"{job.field}.{name}") for name, port in fields.items() if port), None)


def _nothing_matches(job: Job, search: Search, inventory: Inventory) -> Iterator[Diagnosis]:
    if isinstance(job.endpoint, PodEndpoint):
        found = [item for scope in search.namespaces for item in workloads(inventory, scope, search.selector)]
        required = _container_port(job, job.endpoint)
        if found and inventory.is_complete:
            yield without_pods(found)
        elif found and required is not None and search.selector.match_labels:
            # A monitor without matchLabels is likely that of a service mesh, whose port no template declares.
            ports = [port for item in found for port in item.template.spec.ports]
            yield check_container_port(ports, required, str(found[0]))
        if found:
            return
    if (miss := _near_miss(job, search, inventory)) is not None:
        yield miss
    elif inventory.is_complete:
        remedy = f"Correct {search.field}.selector or {search.field}.namespaceSelector."
        yield DISCOVERY.failed("NothingMatches", _no_match(search), remedy, f"{search.field}.selector")


def _near_miss(job: Job, search: Search, inventory: Inventory) -> Diagnosis | None:
    """Return the most specific evidence of what the selector was meant to match."""
    candidates: list[Listed] = []
    for namespace in search.namespaces:
        with suppress(Unknown):
            candidates += inventory.find(search.type, namespace or job.monitor.namespace, EVERYTHING)
    field = f"{search.field}.selector"
    for service in (item for item in candidates if isinstance(item, Service)):
        if service.spec.selector and matches(search.selector, service.spec.selector):
            message = f"{_no_match(search)}; these are the labels of the pods behind {service}, not its own"
            return DISCOVERY.failed("SelectsPodLabels", message, _relabel(search, service), field)
    namesakes = [item for item in candidates if item.metadata.name == job.monitor.name]
    if not namesakes and (elsewhere := _in_other_namespace(search, inventory)) is not None:
        return elsewhere
    near = nearest(search.selector, candidates if inventory.is_complete else namesakes, job.monitor.name)
    if near is None:
        return None
    message = f"{_no_match(search)}; {difference(search.selector, near)}"
    return DISCOVERY.failed("NothingMatches", message, _relabel(search, near), field)


def _in_other_namespace(search: Search, inventory: Inventory) -> Diagnosis | None:
    try:
        found = inventory.find(search.type, None, search.selector) if search.selector.match_labels else ()
    except Unknown:
        return None
    if not found:
        return None
    namespace = found[0].metadata.namespace
    field = f"{search.field}.namespaceSelector"
    remedy = f"Add {namespace} to {field}.matchNames, or move the monitor there."
    if search.ignored:
        remedy = f"Move the monitor to namespace {namespace}, because the server sets ignoreNamespaceSelectors."
    return DISCOVERY.failed("OtherNamespace", f"{_no_match(search)}, but {found[0]} does", remedy, field)


def _no_match(search: Search) -> str:
    named = [namespace for namespace in search.namespaces if namespace is not None]
    scope = f"namespace {format_names(named)}" if named else "any namespace"
    return f"No {search.type.RESOURCE.kind} in {scope} matches {kubernetes_sd.selector_text(search.selector) or '{}'}"


def _relabel(search: Search, near: Listed) -> str:
    meta = near.metadata
    edit = f"Change {search.field}.selector to match its labels ({labels_text(meta.labels) or 'it has none'})"
    if isinstance(near, Pod):
        return f"Change {search.field}.selector, or the labels in the pod template."
    if edits := " ".join(label_edits(search.selector, meta.labels)):
        return f"{edit}, or run `kubectl -n {meta.namespace} label {near.RESOURCE.plural} {meta.name} {edits}`."
    return f"{edit}."

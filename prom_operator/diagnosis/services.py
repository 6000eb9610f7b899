"""The links from a Service to the addresses that Prometheus discovers behind it."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import format_names
from common.sdk.control import Diagnosis, Link
from prom_operator.api.monitors import Endpoint
from prom_operator.api.shared import LabelSelector
from prom_operator.diagnosis.inventory import EVERYTHING, Endpoints, EndpointSlice, Inventory, Pod, Port, Service
from prom_operator.diagnosis.near_misses import difference, labels_text, nearest
from prom_operator.diagnosis.pods import (
    PODS,
    PORT,
    PORT_NOT_FOUND,
    ContainerPort,
    check_pods,
    without_pods,
    workloads,
)

ENDPOINTS = Link("Endpoints")
_SERVICE_NAME = "kubernetes.io/service-name"


def check_service(
    service: Service, endpoint: Endpoint, field: str, role: str, inventory: Inventory
) -> Iterator[Diagnosis]:
    """Follow one endpoint of a ServiceMonitor through a Service that it selects. Raises Unknown."""
    if service.spec.type == "ExternalName":
        message = f"{service} has the type ExternalName, so it has no endpoints"
        yield ENDPOINTS.failed("ExternalName", message, "Scrape the external address with a ScrapeConfig.")
        return
    if not service.spec.selector:
        if inventory.is_complete:
            yield _check_manual_endpoints(service, endpoint, field, role, inventory)
        return
    required = None
    if endpoint.port:
        port = next((port for port in service.spec.ports if port.name == endpoint.port), None)
        if port is None:
            yield _missing_port(service, endpoint.port, field)
            return
        yield PORT.ok(f"{service} has port {endpoint.port}")
        if isinstance(port.target_port, str):
            required = ContainerPort(port.target_port, f"The targetPort of {service}")
    elif endpoint.target_port:
        required = ContainerPort(endpoint.target_port, "targetPort", f"{field}.targetPort")
    if inventory.is_complete:
        yield from _check_selected_pods(service, required, inventory)


def _missing_port(service: Service, name: str, field: str) -> Diagnosis:
    ports = service.spec.ports
    meant = next((port for port in ports if name in (str(port.target_port), str(port.port))), None)
    if meant is None and len(ports) == 1:
        meant = ports[0]
    if meant is None:
        remedy = f"Set {field}.port to one of these names, or add a port named {name} to the Service."
    elif meant.name:
        remedy = f"Set {field}.port to {meant.name}."
    else:
        remedy = f"Add `name: {name}` to port {meant.port} of the Service."
    offered = format_names([f"{port.name or 'unnamed'} ({port.port})" for port in ports]) or "none"
    message = f"{service} has no port named {name}; it has {offered}"
    return PORT.failed(PORT_NOT_FOUND, message, remedy, f"{field}.port")


def _check_selected_pods(service: Service, required: ContainerPort | None, inventory: Inventory) -> Iterator[Diagnosis]:
    namespace = service.metadata.namespace
    selector = LabelSelector(match_labels=service.spec.selector)
    if pods := inventory.find(Pod, namespace, selector):
        yield from check_pods(pods, required)
    elif found := workloads(inventory, namespace, selector):
        yield without_pods(found)
    else:
        message = f"{service} selects {labels_text(service.spec.selector)}, which no pod has"
        remedy = "Correct the selector of the Service. If the application does not run in pods, remove the monitor."
        if (near := nearest(selector, inventory.find(Pod, namespace, EVERYTHING), "")) is not None:
            message += f"; {difference(selector, near)}"
        yield PODS.failed("ServiceSelectsNoPod", message, remedy)


def _check_manual_endpoints(
    service: Service, endpoint: Endpoint, field: str, role: str, inventory: Inventory
) -> Diagnosis:
    """Without a selector, the port names of the endpoints count, and not those of the Service."""
    meta = service.metadata
    listed = inventory.find(Endpoints, meta.namespace, EVERYTHING)
    subsets = [subset.ports for item in listed if item.metadata.name == meta.name for subset in item.subsets]
    slices = inventory.find(EndpointSlice, meta.namespace, LabelSelector(match_labels={_SERVICE_NAME: meta.name}))
    by_role = {"endpoints": subsets, "endpointslice": [item.ports or () for item in slices if item.endpoints]}
    kind, other = ("Endpoints", "EndpointSlice") if role == "endpoints" else ("EndpointSlice", "Endpoints")
    if not by_role[role] and by_role[other.lower()]:
        message = f"Only an {other} object has addresses for {service}, but Prometheus reads {kind} objects"
        remedy = f"Set spec.serviceDiscoveryRole to {other}."
        return ENDPOINTS.failed("WrongDiscoveryRole", message, remedy, "spec.serviceDiscoveryRole")
    if not by_role[role]:
        message = f"{service} has no selector, and no {kind} object has addresses for it"
        return ENDPOINTS.failed("NoEndpoints", message, f"Give the Service a selector, or create the {kind} object.")
    ports: list[Port] = [port for group in by_role[role] for port in group]
    if endpoint.port and not any(port.name == endpoint.port for port in ports):
        offered = format_names(sorted({port.name or "unnamed" for port in ports})) or "none"
        message = f"The {kind} object of {service} has no port named {endpoint.port}; it has {offered}"
        remedy = f"Use the same port name in the monitor, the Service and the {kind} object."
        return PORT.failed(PORT_NOT_FOUND, message, remedy, f"{field}.port")
    if endpoint.target_port and not endpoint.port:
        message = f"targetPort names a container port, but {service} selects no pods"
        return PORT.failed(PORT_NOT_FOUND, message, f"Set {field}.port instead.", f"{field}.targetPort")
    return ENDPOINTS.ok(f"{service} has addresses")

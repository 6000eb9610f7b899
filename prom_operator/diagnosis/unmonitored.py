"""Explains a Service that nothing scrapes, and names the monitors that were probably meant to."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.sdk.control import Diagnosis, Link
from prom_operator.api.monitors import ServiceMonitorSpec
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.kubernetes_sd import requested_namespaces
from prom_operator.diagnosis.inventory import Service
from prom_operator.diagnosis.near_misses import difference, is_misspelled, labels_text
from prom_operator.diagnosis.selection import unmet_part
from prom_operator.server.selection.selectors import matches

MONITORS = Link("Monitors")


def unmonitored(
    service: Service, monitors: Mapping[ResourceRef, ServiceMonitorSpec], *, is_certain: bool
) -> Iterator[Diagnosis]:
    """Explain that no monitor selects a Service. `is_certain` is false if some monitors are hidden."""
    report = MONITORS.failed if is_certain else MONITORS.note
    labels = labels_text(service.metadata.labels)
    remedy = f"Create a ServiceMonitor that selects its labels ({labels or 'it has none yet'})."
    if "prometheus.io/scrape" in service.metadata.annotations:
        remedy += " The annotation prometheus.io/scrape has no effect by itself."
    yield report("NoMonitor", "No ServiceMonitor selects it, and no PodMonitor selects its pods", remedy)
    for monitor, spec in monitors.items():
        if miss := _near_miss(service, monitor, spec):
            yield MONITORS.note("NearMiss", f"{monitor} {miss}")


def without_own_target(monitor: ResourceRef) -> Diagnosis:
    """Explain a monitor that works, but not for this Service."""
    message = f"{monitor} has targets, but none behind this Service"
    return MONITORS.failed("NoTargetOfService", message, "Check the ports and relabelings of the monitor.")


def _near_miss(service: Service, monitor: ResourceRef, spec: ServiceMonitorSpec) -> str:
    labels = service.metadata.labels
    namespaces = requested_namespaces(spec.namespace_selector, monitor.namespace)
    if namespaces and service.metadata.namespace not in namespaces:
        is_specific = bool(spec.selector.match_labels) and matches(spec.selector, labels)
        return "matches its labels, but its namespaceSelector omits the namespace" if is_specific else ""
    if service.spec.selector and matches(spec.selector, service.spec.selector):
        return "selects the labels of its pods instead of its own"
    unmet = unmet_part(spec.selector, labels).match_labels
    is_typo = bool(unmet) and all(is_misspelled(key, text, labels) for key, text in unmet.items())
    is_close = is_typo or monitor.name == service.metadata.name
    return f"is close: {difference(spec.selector, service)}" if is_close else ""

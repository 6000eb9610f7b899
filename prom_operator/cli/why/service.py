"""`triad why service/NAME`: which monitors scrape a Service or its pods, or which one was meant to."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from common.sdk import CustomResource, Kind
from common.sdk.control import Diagnosis
from common.sdk.doctor import Unreadable
from common.sdk.resources import decode
from prom_operator.api.monitors import POD_MONITOR_KIND, SERVICE_MONITOR_KIND
from prom_operator.api.shared import LabelSelector
from prom_operator.cli.why.chain import diagnose_object, select
from prom_operator.cli.why.inspection import Inspection
from prom_operator.cli.why.monitors import active_targets, emptied_targets
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.kubernetes_sd import requested_namespaces
from prom_operator.diagnosis.discovery import discovery_context
from prom_operator.diagnosis.inventory import Pod, Service, Unknown
from prom_operator.diagnosis.scrape_job import jobs_of
from prom_operator.diagnosis.scrapes import SCRAPE, Target, check_scrapes
from prom_operator.diagnosis.services import check_service
from prom_operator.diagnosis.unmonitored import MONITORS, unmonitored, without_own_target
from prom_operator.server.selection.selectors import matches

if TYPE_CHECKING:
    from common.sdk.cli import Object

_NAMESPACE = "__meta_kubernetes_namespace"


def diagnose_service(inspection: Inspection, stored: Object) -> Iterator[Diagnosis]:
    """Follow the monitors that select the Service or its pods, or else those that nearly do."""
    service = msgspec.convert(stored, Service)
    namespace = service.metadata.namespace
    pods: list[Pod] = []
    with suppress(Unknown):
        if service.spec.selector:
            pods += inspection.inventory.find(Pod, namespace, LabelSelector(match_labels=service.spec.selector))
    hidden: list[Diagnosis] = []
    kinds = (SERVICE_MONITOR_KIND, POD_MONITOR_KIND)
    monitors = [pair for kind in kinds for pair in _monitors(inspection, kind, namespace, hidden)]
    selecting = [(item, monitor) for item, monitor in monitors if _selects(monitor, service, pods)]
    chains = [list(_follow(inspection, item, monitor, service, pods)) for item, monitor in selecting]
    is_scraped = any(link.check == SCRAPE.name and link.result != "failed" for chain in chains for link in chain)
    for link in (link for chain in chains for link in chain):
        yield replace(link, result="note") if is_scraped and link.is_problem and link.check != SCRAPE.name else link
    if not selecting:
        near = {_ref(monitor): monitor.spec for _, monitor in monitors if monitor.kind is SERVICE_MONITOR_KIND}
        yield from unmonitored(service, near, is_certain=not hidden)
        yield from hidden


def _monitors(
    inspection: Inspection, kind: Kind, namespace: str, hidden: list[Diagnosis]
) -> Iterator[tuple[Object, CustomResource]]:
    listed: dict[str, list[Object]] = {}
    try:
        listed = inspection.reads.by_namespace(kind.resource, None)
    except Unreadable as error:
        hidden.append(MONITORS.not_checked(f"{error} in other namespaces"))
        with suppress(Unreadable):
            listed = inspection.reads.by_namespace(kind.resource, namespace)
    decoded = ((item, decode(kind, item)) for items in listed.values() for item in items)
    return ((item, monitor) for item, monitor in decoded if monitor.problem is None)


def _selects(monitor: CustomResource, service: Service, pods: list[Pod]) -> bool:
    names = requested_namespaces(monitor.spec.namespace_selector, monitor.metadata.namespace)
    if names and service.metadata.namespace not in names:
        return False
    objects = [service] if monitor.kind is SERVICE_MONITOR_KIND else pods
    return any(matches(monitor.spec.selector, item.metadata.labels) for item in objects)


def _follow(
    inspection: Inspection, stored: Object, monitor: CustomResource, service: Service, pods: list[Pod]
) -> Iterator[Diagnosis]:
    """A monitor that works for other Services says nothing about this one, so only its own targets count."""
    ref = _ref(monitor)
    yield MONITORS.ok(f"{ref} selects {'it' if monitor.kind is SERVICE_MONITOR_KIND else 'its pods'}")
    servers, _ = select(inspection, monitor)
    own: list[Diagnosis] = []
    has_targets = False
    with suppress(Unreadable, Unknown):  # the whole chain says what it cannot read
        for server, job in ((server, job) for server in servers for job in jobs_of(ref, monitor.spec)):
            targets = active_targets(inspection, job, server)
            has_targets |= bool(targets)
            if behind := [target for target in targets if _is_behind(target, service, pods)]:
                own += check_scrapes(job, behind, emptied_targets(server))
            elif targets and job.endpoint is not None and monitor.kind is SERVICE_MONITOR_KIND:
                context = discovery_context(server.ref.namespace, server.spec)
                role = context.discovery_role(monitor.spec.service_discovery_role)
                own += check_service(service, job.endpoint, job.field, role, inspection.inventory)
    if not has_targets:
        yield from diagnose_object(inspection, stored)
        return
    yield from own
    if all(link.result == "ok" and link.check != SCRAPE.name for link in own):
        yield without_own_target(ref)


def _is_behind(target: Target, service: Service, pods: list[Pod]) -> bool:
    labels = target.discovered_labels
    if labels.get(_NAMESPACE) != service.metadata.namespace:
        return False
    if name := labels.get("__meta_kubernetes_service_name"):
        return name == service.metadata.name
    return any(pod.metadata.name == labels.get("__meta_kubernetes_pod_name") for pod in pods)


def _ref(monitor: CustomResource) -> ResourceRef:
    return ResourceRef(monitor.kind.resource.kind, monitor.metadata.namespace, monitor.metadata.name)

"""Finds the monitors and rules that the shipped alerts need for a cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from typing import TYPE_CHECKING

from common.sdk import SERVICE, STATEFUL_SET, CustomResource, Kind
from common.sdk.cli import Cluster, mappings, value
from common.sdk.doctor import Installation, Namespace, Survey, all_containers, name_of, owns, profile_of
from common.sdk.kube import DEPLOYMENT
from common.sdk.resources import decode
from prom_operator.api.monitors import (
    POD_MONITOR_KIND,
    SERVICE_MONITOR_KIND,
    Endpoint,
    PodMonitorSpec,
    ServiceMonitorSpec,
)
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.config.prometheus.kubernetes_sd import requested_namespaces
from prom_operator.server.selection.selectors import matches

if TYPE_CHECKING:
    from common.sdk.cli import Object

SHARED_RULES = ("triad-operators", "triad-resources")
"""The shipped PrometheusRules that apply to every application."""
_INSTALL_RULES = "Apply deploy/monitoring/, or set monitoring.alerts.enabled in the Helm chart."
_INSTALL_MONITORS = "Apply the operator's pod-monitor.yaml, or set monitoring.podMonitors.enabled in the Helm chart."


@dataclass(frozen=True)
class Need:
    """A Prometheus must use one of the candidates."""

    candidates: Sequence[CustomResource]
    absence: str
    """The message if there is no candidate."""
    remedy: str
    target_namespace: str = ""
    """Where the pods to scrape are. It is empty for rules."""
    honors_labels: bool = False
    """Whether the series carry the namespace of the cluster, which is not that of the pods."""
    series_namespaces: frozenset[str] = frozenset()
    """The namespaces whose series a rule must see."""
    is_generated: bool = False
    """Whether the operator writes the monitor, with the labels of the cluster."""


class Catalog:
    """The monitors and rules of all namespaces. Its methods raise Unreadable."""

    def __init__(self, survey: Survey) -> None:
        self._survey = survey
        self._decoded = cache(self._decode)
        self._by_workload: dict[str, list[CustomResource]] = {}

    def needs(self, namespace: Namespace, cluster: Cluster, operator: Installation) -> Iterator[Need]:
        """Yield what the alerts on a cluster depend on."""
        alerts = profile_of(cluster.application).alerts
        if alerts.generates_monitors:
            yield from self._generated(namespace, cluster)
        for workload in (*namespace.owned(STATEFUL_SET), *namespace.owned(DEPLOYMENT)):
            if owns(cluster, workload) and not _pod_labels(workload).items().isdisjoint(alerts.scraped_pods):
                yield self._scraping(workload, honors_labels=False)
        yield self._scraping(operator.deployment, honors_labels=operator.namespace != cluster.namespace)
        namespaces = frozenset((cluster.namespace, operator.namespace))
        for name in (*SHARED_RULES, *alerts.rules):
            absence = f"PrometheusRule {name} does not exist"
            yield Need(self._rules.get(name, ()), absence, _INSTALL_RULES, series_namespaces=namespaces)

    def _decode(self, kind: Kind) -> list[CustomResource]:
        listed = self._survey.by_namespace(kind.resource, None).values()
        decoded = (decode(kind, found) for objects in listed for found in objects)
        return [found for found in decoded if found.problem is None]

    @cached_property
    def _rules(self) -> dict[str, list[CustomResource]]:
        """The rules by their name, and by those of their groups, which a renamed copy keeps."""
        by_name: dict[str, list[CustomResource]] = {}
        for rule in self._decoded(PROMETHEUS_RULE_KIND):
            for name in {rule.metadata.name, *(group.name for group in rule.spec.groups)}:
                by_name.setdefault(name, []).append(rule)
        return by_name

    def _generated(self, namespace: Namespace, cluster: Cluster) -> Iterator[Need]:
        """No other monitor will do, because the rules rely on the labels that these add."""
        owned = [found for found in namespace.owned(POD_MONITOR_KIND.resource) if owns(cluster, found)]
        monitors = [[decode(POD_MONITOR_KIND, found)] for found in owned]
        remedy = f"The operator creates it. Run `triad why {cluster.argument}`."
        for candidates in monitors or [[]]:
            valid = [monitor for monitor in candidates if monitor.problem is None]
            yield Need(valid, "Its PodMonitor does not exist", remedy, cluster.namespace, is_generated=True)

    def _scraping(self, workload: Object, *, honors_labels: bool) -> Need:
        uid = workload["metadata"]["uid"]
        namespace = workload["metadata"]["namespace"]
        if uid not in self._by_workload:
            self._by_workload[uid] = [m for m in self._monitors_of(workload) if _asks_for(m, namespace)]
        absence = f"No monitor scrapes {workload['kind']} {namespace}/{name_of(workload)}"
        return Need(self._by_workload[uid], absence, _INSTALL_MONITORS, namespace, honors_labels)

    def _monitors_of(self, workload: Object) -> Iterator[CustomResource]:
        labels = _pod_labels(workload)
        ports = [
            port for found in all_containers(workload["spec"]["template"]["spec"]) for port in found.get("ports", ())
        ]
        for monitor in self._decoded(POD_MONITOR_KIND):
            if _scrapes(monitor.spec, labels, ports):
                yield monitor
        namespace = workload["metadata"]["namespace"]
        for service in self._survey.by_namespace(SERVICE, namespace).get(namespace, ()):
            selector = value(service, dict, "spec", "selector")
            if selector and selector.items() <= labels.items():
                own = value(service, dict, "metadata", "labels")
                exposed = mappings(service, "spec", "ports")
                yield from (m for m in self._decoded(SERVICE_MONITOR_KIND) if _scrapes(m.spec, own, exposed))


def endpoints_of(spec: PodMonitorSpec | ServiceMonitorSpec) -> Sequence[Endpoint]:
    """Return the endpoints of either kind of monitor."""
    return spec.pod_metrics_endpoints if isinstance(spec, PodMonitorSpec) else spec.endpoints


def _pod_labels(workload: Object) -> Mapping[str, str]:
    return value(workload, dict, "spec", "template", "metadata", "labels")


def _asks_for(monitor: CustomResource, namespace: str) -> bool:
    names = requested_namespaces(monitor.spec.namespace_selector, monitor.metadata.namespace)
    return not names or namespace in names


def _scrapes(spec: PodMonitorSpec | ServiceMonitorSpec, labels: Mapping[str, str], ports: Sequence[Object]) -> bool:
    """The port must match too: the monitor of a service mesh selects every pod, but only for its proxy."""
    if not matches(spec.selector, labels):
        return False
    offered = {port[field] for port in ports for field in ("name", "containerPort", "targetPort") if field in port}
    return any((e.port or getattr(e, "port_number", None) or e.target_port) in offered for e in endpoints_of(spec))

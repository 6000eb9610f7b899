"""The scrape jobs of a monitor of any kind, with the fields from which each one comes."""

from __future__ import annotations

from typing import NamedTuple

from prom_operator.api.monitors import Endpoint, PodMonitorSpec, ProbeSpec, ServiceMonitorSpec
from prom_operator.api.scrape_configs import ScrapeConfigSpec
from prom_operator.api.shared import RelabelConfig
from prom_operator.config.errors import ResourceRef

MonitorSpec = ServiceMonitorSpec | PodMonitorSpec | ProbeSpec | ScrapeConfigSpec


class Job(NamedTuple):
    """One scrape job."""

    monitor: ResourceRef
    spec: MonitorSpec
    name: str
    """Its `job_name`, by which Prometheus names the scrape pool."""
    field: str
    """The part of the monitor that has its HTTP settings, such as `spec.endpoints[0]`."""
    relabelings_field: str
    relabelings: tuple[RelabelConfig, ...]
    endpoint: Endpoint | None = None


def jobs_of(monitor: ResourceRef, spec: MonitorSpec) -> list[Job]:
    """Return the jobs in the order of the monitor's endpoints."""
    name = f"{monitor.kind[0].lower()}{monitor.kind[1:]}/{monitor.namespace}/{monitor.name}"
    if isinstance(spec, ScrapeConfigSpec):
        return [Job(monitor, spec, name, "spec", "spec.relabelings", spec.relabelings)]
    if isinstance(spec, ProbeSpec):
        targets = spec.targets.static_config or spec.targets.ingress
        field = f"spec.targets.{'staticConfig' if spec.targets.static_config else 'ingress'}.relabelingConfigs"
        return [Job(monitor, spec, name, "spec", field, targets.relabeling_configs if targets else ())]
    endpoints = spec.pod_metrics_endpoints if isinstance(spec, PodMonitorSpec) else spec.endpoints
    jobs = []
    for index, endpoint in enumerate(endpoints):
        field = f"{endpoints_field(spec)}[{index}]"
        jobs.append(
            Job(monitor, spec, f"{name}/{index}", field, f"{field}.relabelings", endpoint.relabelings, endpoint)
        )
    return jobs


def endpoints_field(spec: MonitorSpec) -> str:
    """Return the field that lists the endpoints of a ServiceMonitor or PodMonitor."""
    return "spec.podMetricsEndpoints" if isinstance(spec, PodMonitorSpec) else "spec.endpoints"

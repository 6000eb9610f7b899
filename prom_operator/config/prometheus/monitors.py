"""Generate one scrape job for each endpoint of a ServiceMonitor or a PodMonitor."""

from __future__ import annotations

from collections.abc import Iterator

from prom_operator.api.monitors import (
    Endpoint,
    MonitorSpec,
    PodEndpoint,
    PodMonitorSpec,
    ServiceEndpoint,
    ServiceMonitorSpec,
)
from prom_operator.config.prometheus import http_client, job, kubernetes_sd, relabeling, sharding
from prom_operator.config.prometheus.context import JobSource
from prom_operator.config.prometheus.limits import body_size

_DROP_FINISHED_PODS = relabeling.drop(["__meta_kubernetes_pod_phase"], "(Failed|Succeeded)")


def service_monitor_jobs(spec: ServiceMonitorSpec, source: JobSource) -> Iterator[dict[str, object]]:
    """Yield the jobs of a ServiceMonitor, or raise ConfigError if any of them is invalid."""
    role = source.context.discovery_role(spec.service_discovery_role)
    for i, endpoint in enumerate(spec.endpoints):
        if source.context.spec.arbitrary_fs_access_through_sms.deny:
            http_client.deny_files(endpoint, f"endpoints[{i}]")
        yield _job(spec, source, i, endpoint, role, _service_targets(spec, endpoint, role, source))


def pod_monitor_jobs(spec: PodMonitorSpec, source: JobSource) -> Iterator[dict[str, object]]:
    """Yield the jobs of a PodMonitor, or raise ConfigError if any of them is invalid."""
    for i, endpoint in enumerate(spec.pod_metrics_endpoints):
        yield _job(spec, source, i, endpoint, "pod", _pod_targets(spec, endpoint, source))


def _job(
    spec: MonitorSpec, source: JobSource, i: int, endpoint: Endpoint, role: str, own_steps: Iterator[relabeling.Step]
) -> dict[str, object]:
    context = source.context
    scrape_class = source.context.scrape_class(spec.scrape_class)
    kind, field = ("podMonitor", "podMetricsEndpoints") if role == "pod" else ("serviceMonitor", "endpoints")
    timestamps = endpoint.honor_timestamps
    if timestamps is None and context.spec.override_honor_timestamps:
        timestamps = False
    config = {
        "job_name": f"{kind}/{source.namespace}/{source.name}/{i}",
        **job.honor_settings(endpoint.honor_labels, timestamps, context),
        "track_timestamps_staleness": endpoint.track_timestamps_staleness,
        **job.intervals(endpoint.interval, endpoint.scrape_timeout, context),
        "metrics_path": endpoint.path or None,
        "params": {name: list(values) for name, values in sorted(endpoint.params.items())} or None,
        "scheme": job.scheme(endpoint.scheme),
        **job.client_config(endpoint, source, scrape_class),
        "kubernetes_sd_configs": kubernetes_sd.monitor_sd_configs(spec, role, source, scrape_class),
        "body_size_limit": body_size(spec.body_size_limit, context),
    }
    targets = [job.SAVE_JOB_NAME, *own_steps]
    if spec.job_label:
        labeled = "pod" if role == "pod" else "service"
        part = relabeling.sanitize(spec.job_label)
        targets.append(relabeling.copy_if_set(f"__meta_kubernetes_{labeled}_label_{part}", "job"))
    # This label distinguishes the ports of a target.
    if port := endpoint.port or ("" if endpoint.target_port is None else str(endpoint.target_port)):
        targets.append(relabeling.set_label("endpoint", port))
    targets += job.final_steps(endpoint.relabelings, source, scrape_class, f"{field}[{i}].relabelings")
    targets += sharding.steps(context)
    path = f"{field}[{i}].metricRelabelings"
    return job.complete_job(config, spec, source, scrape_class, targets, endpoint.metric_relabelings, path)


def _service_targets(
    spec: ServiceMonitorSpec, endpoint: ServiceEndpoint, role: str, source: JobSource
) -> Iterator[relabeling.Step]:
    meta = "endpointslice" if role == "endpointslice" else "endpoint"
    yield from kubernetes_sd.selector_steps(spec, "service")
    if endpoint.port:
        yield relabeling.keep([f"__meta_kubernetes_{meta}_port_name"], endpoint.port)
    else:
        yield from _container_port(endpoint.target_port)
    target = [f"__meta_kubernetes_{meta}_address_target_kind", f"__meta_kubernetes_{meta}_address_target_name"]
    for kind in ("Node", "Pod"):
        match = {"source_labels": target, "separator": ";", "regex": f"{kind};(.*)"}
        yield {**match, "replacement": "${1}", "target_label": kind.lower()}
    yield relabeling.copy("__meta_kubernetes_namespace", "namespace")
    yield relabeling.copy("__meta_kubernetes_service_name", "service")
    yield relabeling.copy("__meta_kubernetes_pod_name", "pod")
    yield relabeling.copy("__meta_kubernetes_pod_container_name", "container")
    if endpoint.filter_running is not False:
        yield _DROP_FINISHED_PODS
    yield from relabeling.copy_labels("service", spec.target_labels)
    yield from relabeling.copy_labels("pod", (*spec.pod_target_labels, *source.context.spec.pod_target_labels))
    yield {**relabeling.copy("__meta_kubernetes_service_name", "job"), "replacement": "${1}"}


def _pod_targets(spec: PodMonitorSpec, endpoint: PodEndpoint, source: JobSource) -> Iterator[relabeling.Step]:
    if endpoint.filter_running is not False:
        yield _DROP_FINISHED_PODS
    yield from kubernetes_sd.selector_steps(spec, "pod")
    yield from _container_port(endpoint.port or endpoint.port_number or endpoint.target_port)
    yield relabeling.copy("__meta_kubernetes_namespace", "namespace")
    yield relabeling.copy("__meta_kubernetes_pod_container_name", "container")
    yield relabeling.copy("__meta_kubernetes_pod_name", "pod")
    yield from relabeling.copy_labels("pod", (*spec.pod_target_labels, *source.context.spec.pod_target_labels))
    yield relabeling.set_label("job", f"{source.namespace}/{source.name}")


def _container_port(port: int | str | None) -> list[relabeling.Step]:
    """Return the step that keeps the targets of a container port, by number or name."""
    if not port:
        return []
    by = "number" if isinstance(port, int) else "name"
    return [relabeling.keep([f"__meta_kubernetes_pod_container_port_{by}"], port)]

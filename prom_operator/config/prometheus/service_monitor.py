"""Generate one scrape job for each endpoint of a ServiceMonitor."""

from __future__ import annotations

from typing import Any

from prom_operator.api.monitors import ServiceEndpoint, ServiceMonitorSpec
from prom_operator.config.prometheus import http_client, job, kubernetes_sd, relabeling, sharding
from prom_operator.config.prometheus.context import JobSource

RESOURCE = "servicemonitors"


def jobs(spec: ServiceMonitorSpec, source: JobSource) -> list[dict[str, Any]]:
    """Return the jobs of a ServiceMonitor, or raise ConfigError if any of them is invalid."""
    return [_job(spec, source, i, endpoint) for i, endpoint in enumerate(spec.endpoints)]


def _job(spec: ServiceMonitorSpec, source: JobSource, i: int, endpoint: ServiceEndpoint) -> dict[str, Any]:
    context, path = source.context, f"endpoints[{i}]"
    if context.spec.arbitrary_fs_access_through_sms.deny:
        http_client.deny_files(endpoint, path)
    scrape_class = context.scrape_class(spec.scrape_class)
    role = context.discovery_role(spec.service_discovery_role)
    config: dict[str, Any] = {
        "job_name": f"serviceMonitor/{source.namespace}/{source.name}/{i}",
        **job.endpoint_settings(endpoint, source, scrape_class),
        "kubernetes_sd_configs": kubernetes_sd.monitor_sd_configs(
            spec, role, [role, "service"], source, scrape_class, since=(2, 37)
        ),
        "body_size_limit": job.body_size(spec.body_size_limit, context),
    }
    targets = [
        *_targets(spec, endpoint, role, source),
        *job.final_steps(endpoint.relabelings, source, scrape_class, f"{path}.relabelings"),
        *sharding.steps(context),
    ]
    return job.complete_job(
        config, spec, source, scrape_class, targets, endpoint.metric_relabelings, f"{path}.metricRelabelings"
    )


def _targets(
    spec: ServiceMonitorSpec, endpoint: ServiceEndpoint, role: str, source: JobSource
) -> list[relabeling.Step]:
    meta = "endpointslice" if role == "endpointslice" else "endpoint"
    target = [f"__meta_kubernetes_{meta}_address_target_kind", f"__meta_kubernetes_{meta}_address_target_name"]
    steps = [job.SAVE_JOB_NAME, *kubernetes_sd.selector_steps(spec, "service"), *_port(endpoint, meta)]
    steps += [_target_of_kind(target, "Node", "node"), _target_of_kind(target, "Pod", "pod")]
    steps += [
        relabeling.copy("__meta_kubernetes_namespace", "namespace"),
        relabeling.copy("__meta_kubernetes_service_name", "service"),
        relabeling.copy("__meta_kubernetes_pod_name", "pod"),
        relabeling.copy("__meta_kubernetes_pod_container_name", "container"),
    ]
    if endpoint.filter_running is not False:
        steps.append(job.DROP_FINISHED_PODS)
    steps += relabeling.copy_labels("service", spec.target_labels)
    steps += relabeling.copy_labels("pod", (*spec.pod_target_labels, *source.context.spec.pod_target_labels))
    steps.append({**relabeling.copy("__meta_kubernetes_service_name", "job"), "replacement": "${1}"})
    if spec.job_label:
        part = relabeling.sanitize(spec.job_label)
        steps.append(relabeling.copy_if_set(f"__meta_kubernetes_service_label_{part}", "job"))
    return [*steps, *job.endpoint_label(endpoint)]


def _port(endpoint: ServiceEndpoint, meta: str) -> list[relabeling.Step]:
    if endpoint.port:
        return [relabeling.keep([f"__meta_kubernetes_{meta}_port_name"], endpoint.port)]
    return job.container_port(endpoint.target_port)


def _target_of_kind(source: list[str], kind: str, label: str) -> relabeling.Step:
    return {
        "source_labels": source,
        "separator": ";",
        "regex": f"{kind};(.*)",
        "replacement": "${1}",
        "target_label": label,
    }

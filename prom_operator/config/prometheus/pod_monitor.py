"""Generate one scrape job for each endpoint of a PodMonitor."""

from __future__ import annotations

from typing import Any

from prom_operator.api.monitors import PodEndpoint, PodMonitorSpec
from prom_operator.config.prometheus import job, kubernetes_sd, relabeling, sharding
from prom_operator.config.prometheus.context import JobSource

RESOURCE = "podmonitors"


def jobs(spec: PodMonitorSpec, source: JobSource) -> list[dict[str, Any]]:
    """Return the jobs of a PodMonitor, or raise ConfigError if any of them is invalid."""
    return [_job(spec, source, i, endpoint) for i, endpoint in enumerate(spec.pod_metrics_endpoints)]


def _job(spec: PodMonitorSpec, source: JobSource, i: int, endpoint: PodEndpoint) -> dict[str, Any]:
    context, path = source.context, f"podMetricsEndpoints[{i}]"
    scrape_class = context.scrape_class(spec.scrape_class)
    config: dict[str, Any] = {
        "job_name": f"podMonitor/{source.namespace}/{source.name}/{i}",
        **job.endpoint_settings(endpoint, source, scrape_class),
        "kubernetes_sd_configs": kubernetes_sd.monitor_sd_configs(
            spec, "pod", ["pod"], source, scrape_class, since=(2, 35)
        ),
        "body_size_limit": job.body_size(spec.body_size_limit, context),
    }
    targets = [
        *_targets(spec, endpoint, source),
        *job.final_steps(endpoint.relabelings, source, scrape_class, f"{path}.relabelings"),
        *sharding.steps(context),
    ]
    return job.complete_job(
        config, spec, source, scrape_class, targets, endpoint.metric_relabelings, f"{path}.metricRelabelings"
    )


def _targets(spec: PodMonitorSpec, endpoint: PodEndpoint, source: JobSource) -> list[relabeling.Step]:
    steps = [job.SAVE_JOB_NAME]
    if endpoint.filter_running is not False:
        steps.append(job.DROP_FINISHED_PODS)
    steps += [*kubernetes_sd.selector_steps(spec, "pod"), *_port(endpoint)]
    steps += [
        relabeling.copy("__meta_kubernetes_namespace", "namespace"),
        relabeling.copy("__meta_kubernetes_pod_container_name", "container"),
        relabeling.copy("__meta_kubernetes_pod_name", "pod"),
    ]
    steps += relabeling.copy_labels("pod", (*spec.pod_target_labels, *source.context.spec.pod_target_labels))
    steps.append(relabeling.set_label("job", f"{source.namespace}/{source.name}"))
    if spec.job_label:
        part = relabeling.sanitize(spec.job_label)
        steps.append(relabeling.copy_if_set(f"__meta_kubernetes_pod_label_{part}", "job"))
    return [*steps, *job.endpoint_label(endpoint)]


def _port(endpoint: PodEndpoint) -> list[relabeling.Step]:
    if endpoint.port:
        return [relabeling.keep(["__meta_kubernetes_pod_container_port_name"], endpoint.port)]
    return job.container_port(endpoint.port_number or endpoint.target_port)

"""Generate the scrape job of a Probe, which queries a prober about each target."""

from __future__ import annotations

import re

from prom_operator.api.monitors import IngressTargets, Prober, ProbeSpec, StaticTargets
from prom_operator.api.scraping import ScrapeClass
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import http_client, job, kubernetes_sd, relabeling, sharding
from prom_operator.config.prometheus.context import JobSource
from prom_operator.config.syntax import parse_url

_PROBER = re.compile(r"(?:\w(?:[-\w.]{0,252}[\w.])?|\[[0-9a-fA-F:.]+\])(?::\d{1,5})?", re.ASCII)
_SET_INSTANCE = relabeling.copy("__param_target", "instance")


def jobs(spec: ProbeSpec, source: JobSource) -> list[dict[str, object]]:
    """Return the single job of a Probe, or raise ConfigError if it is invalid."""
    context = source.context
    scrape_class = context.scrape_class(spec.scrape_class)
    prober = _check_prober(spec.prober)
    config: dict[str, object] = {
        "job_name": f"probe/{source.namespace}/{source.name}",
        **job.honor_settings(None, True, context),
        "metrics_path": prober.path,
        **job.intervals(spec.interval, spec.scrape_timeout, context),
        "scheme": job.scheme(prober.scheme),
        "params": _parameters(spec) or None,
        "body_size_limit": context.spec.enforced_body_size_limit or None,
        **job.client_config(spec, source, scrape_class),
        **http_client.proxy(prober, context, source.values, "prober."),
    }
    targets = [job.SAVE_JOB_NAME]
    if spec.job_name:
        targets.append(relabeling.set_label("job", spec.job_name))
    static = spec.targets.static_config
    ingress = spec.targets.ingress
    if static is not None:
        config["static_configs"] = [_static(static, source)]
        targets += _static_steps(static, prober.url, source, scrape_class)
    elif ingress is not None:
        names = kubernetes_sd.namespaces(ingress.namespace_selector, source.namespace, context)
        config["kubernetes_sd_configs"] = kubernetes_sd.kubernetes_sd_configs(
            "ingress", names, context, source.prometheus_values
        )
        targets += _ingress_steps(ingress, prober.url, source, scrape_class)
    else:
        raise ConfigError.at("NoTargets", "targets", "staticConfig or ingress is required")
    targets += sharding.steps(context, "__param_target")
    return [job.complete_job(config, spec, source, scrape_class, targets, spec.metric_relabelings, "metricRelabelings")]


def _check_prober(prober: Prober | None) -> Prober:
    """Check that the prober URL is `host[:port]`. It becomes `__address__`, where a full URL breaks every scrape."""
    if prober is None or not _PROBER.fullmatch(prober.url) or parse_url(f"//{prober.url}") is None:
        value = prober.url if prober is not None else ""
        raise ConfigError.at(
            "InvalidProber", "prober.url", f"{value!r} is not an address such as blackbox-exporter:9115 or [::1]:9115"
        )
    return prober


def _parameters(spec: ProbeSpec) -> dict[str, list[str]]:
    """Return the URL parameters. `spec.module` overrides a parameter named `module`."""
    config = {"module": [spec.module]} if spec.module else {}
    return config | {item.name: list(item.values) for item in spec.params if item.name not in config}


def _static(spec: StaticTargets, source: JobSource) -> dict[str, object]:
    labels = {"namespace": source.namespace, **spec.labels}
    relabeling.check_labels(labels, "targets.staticConfig.labels", legacy_names=not source.context.at_least(3, 0))
    return {"targets": list(spec.static), "labels": dict(sorted(labels.items()))}


def _static_steps(
    spec: StaticTargets, prober: str, source: JobSource, scrape_class: ScrapeClass
) -> list[relabeling.Step]:
    return [
        relabeling.copy("__address__", "__param_target"),
        _SET_INSTANCE,
        relabeling.set_label("__address__", prober),
        *job.final_steps(spec.relabeling_configs, source, scrape_class, "targets.staticConfig.relabelingConfigs"),
    ]


def _ingress_steps(
    spec: IngressTargets, prober: str, source: JobSource, scrape_class: ScrapeClass
) -> list[relabeling.Step]:
    return [
        *kubernetes_sd.label_selector_steps(spec.selector, "ingress"),
        {
            "source_labels": ["__meta_kubernetes_ingress_scheme", "__address__", "__meta_kubernetes_ingress_path"],
            "separator": ";", "regex": "(.+);(.+);(.+)", "target_label": "__param_target",
            "replacement": "${1}://${2}${3}", "action": "replace",
        },
        relabeling.copy("__meta_kubernetes_namespace", "namespace"),
        relabeling.copy("__meta_kubernetes_ingress_name", "ingress"),
        {
            "source_labels": ["__address__"], "separator": ";", "regex": "(.*)",
            "target_label": "__tmp_ingress_address", "replacement": "$1", "action": "replace",
        },
        _SET_INSTANCE,
        relabeling.set_label("__address__", prober),
        *job.final_steps(spec.relabeling_configs, source, scrape_class, "targets.ingress.relabelingConfigs"),
    ]  # fmt: skip

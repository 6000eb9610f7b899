"""ScrapeConfig -> a scrape job of any discovery."""

from __future__ import annotations

from typing import Any

from prom_operator.api.scrape_configs import Discoveries, ScrapeConfigSpec
from prom_operator.api.v1 import ScrapingSpec
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import job, relabeling
from prom_operator.config.prometheus.context import JobSource, PrometheusContext
from prom_operator.config.prometheus.sd_config import sd_config

RESOURCE = "scrapeconfigs"
SD_SECTIONS = tuple(name for name in Discoveries.__struct_fields__ if name.endswith("_configs"))
_ESCAPING = {"AllowUTF8": "allow-utf-8", "Underscores": "underscores", "Dots": "dots", "Values": "values"}


def jobs(spec: ScrapeConfigSpec, source: JobSource) -> list[dict[str, Any]]:
    """The one job of a ScrapeConfig. Raises LeftOut where Prometheus would not take it."""
    context = source.context
    scrape_class = context.scrape_class(spec.scrape_class)
    config: dict[str, Any] = {
        "job_name": f"scrapeConfig/{source.namespace}/{source.name}",
        **job.honor_settings(spec.honor_labels, spec.honor_timestamps, context),
        "track_timestamps_staleness": spec.track_timestamps_staleness,
        "metrics_path": spec.metrics_path,
        "params": {name: list(values) for name, values in sorted(spec.params.items())} or None,
        "enable_compression": spec.enable_compression,
        **job.intervals(spec.scrape_interval, spec.scrape_timeout, context),
        "scheme": job.scheme(spec.scheme),
        "body_size_limit": context.spec.enforced_body_size_limit or None,
        **name_schemes(spec, context),
        **job.client_config(spec, source, scrape_class),
    }
    for name in SD_SECTIONS:
        if configured := getattr(spec, name):
            config[name] = [sd_config(name, item, f"{name}[{i}]", source) for i, item in enumerate(configured)]
    targets = [job.SAVE_JOB_NAME, *context.relabelings(scrape_class.relabelings, "scrapeClass.relabelings")]
    if spec.job_name is not None:
        targets.append({**relabeling.set_label("job", spec.job_name), "action": "replace"})
    targets += [*context.relabelings(spec.relabelings, "relabelings"), *source.enforced_namespace]
    targets += sharding(targets, context)
    return [job.complete_job(config, spec, source, scrape_class, targets, spec.metric_relabelings, "metricRelabelings")]


def sharding(steps: list[relabeling.Step], context: PrometheusContext) -> list[relabeling.Step]:
    """Each shard's share; none where there is one shard, or where the user divides the targets already."""
    if context.shards == 1 or any(step.get("action") == "hashmod" for step in steps):
        return []
    return relabeling.sharding(context.shards)


def name_schemes(spec: ScrapeConfigSpec | ScrapingSpec, context: PrometheusContext) -> dict[str, str | None]:
    """Which names of metrics are taken, and how others are written. Raises LeftOut for what Prometheus would not take.

    Who takes no UTF-8 names must not ask for them either, and that is what Prometheus has a job do that says nothing.
    """
    validation, escaping = spec.name_validation_scheme, spec.name_escaping_scheme
    shared = context.spec
    if validation and validation not in ("UTF8", "Legacy"):
        raise ConfigError("InvalidNames", f"nameValidationScheme: {validation!r} is neither UTF8 nor Legacy")
    if (validation or shared.name_validation_scheme) == "Legacy" and context.at_least(3, 4):
        if escaping == "AllowUTF8":
            raise ConfigError("InvalidNames", "nameEscapingScheme: AllowUTF8 needs the nameValidationScheme UTF8")
        if shared.name_validation_scheme != "Legacy" and shared.name_escaping_scheme in (None, "AllowUTF8"):
            escaping = escaping or "Underscores"
    return {
        "metric_name_validation_scheme": validation.lower() if validation else None,
        "metric_name_escaping_scheme": _ESCAPING.get(escaping or ""),
    }

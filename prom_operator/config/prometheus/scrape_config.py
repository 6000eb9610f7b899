"""Generate the scrape job of a ScrapeConfig, with any kind of service discovery."""

from __future__ import annotations

from prom_operator.api.scrape_configs import Discoveries, ScrapeConfigSpec
from prom_operator.api.v1 import ScrapingSpec
from prom_operator.config.errors import ConfigError, crd_name
from prom_operator.config.prometheus import job, relabeling, sharding
from prom_operator.config.prometheus.context import JobSource, PrometheusContext
from prom_operator.config.prometheus.limits import body_size
from prom_operator.config.prometheus.sd_config import sd_config

SD_SECTIONS = tuple(name for name in Discoveries.__struct_fields__ if name.endswith("_configs"))
_ESCAPING = {"AllowUTF8": "allow-utf-8", "Underscores": "underscores", "Dots": "dots", "Values": "values"}


def jobs(spec: ScrapeConfigSpec, source: JobSource) -> list[dict[str, object]]:
    """Return the single job of a ScrapeConfig, or raise ConfigError if it is invalid."""
    context = source.context
    scrape_class = context.scrape_class(spec.scrape_class)
    config: dict[str, object] = {
        "job_name": f"scrapeConfig/{source.namespace}/{source.name}",
        **job.honor_settings(spec.honor_labels, spec.honor_timestamps, context),
        "track_timestamps_staleness": spec.track_timestamps_staleness,
        "metrics_path": spec.metrics_path,
        "params": {name: list(values) for name, values in sorted(spec.params.items())} or None,
        "enable_compression": spec.enable_compression,
        **job.intervals(spec.scrape_interval, spec.scrape_timeout, context),
        "scheme": job.scheme(spec.scheme),
        "body_size_limit": body_size(spec.body_size_limit, context),
        **name_schemes(spec, context),
        **job.client_config(spec, source, scrape_class),
    }
    for name in SD_SECTIONS:
        if configured := getattr(spec, name):
            path = crd_name(spec, name)
            config[name] = [sd_config(name, item, f"{path}[{i}]", source) for i, item in enumerate(configured)]
    names = spec.name_validation_scheme
    targets = [job.SAVE_JOB_NAME, *context.relabelings(scrape_class.relabelings, "scrapeClass.relabelings", names)]
    if spec.job_name is not None:
        targets.append({**relabeling.set_label("job", spec.job_name), "action": "replace"})
    targets += [*context.relabelings(spec.relabelings, "relabelings", names), *source.enforced_namespace]
    targets += sharding.optional_steps(targets, context)
    return [job.complete_job(config, spec, source, scrape_class, targets, spec.metric_relabelings, "metricRelabelings")]


def name_schemes(spec: ScrapeConfigSpec | ScrapingSpec, context: PrometheusContext) -> dict[str, str | None]:
    """Return the metric name validation and escaping schemes, or raise ConfigError if they conflict.

    Older versions reject legacy validation with the inherited escaping `allow-utf-8`, so such jobs use underscores.
    """
    validation = spec.name_validation_scheme
    escaping = spec.name_escaping_scheme
    shared = context.spec
    if validation and validation not in ("UTF8", "Legacy"):
        raise ConfigError.at("InvalidNames", "nameValidationScheme", f"{validation!r} must be UTF8 or Legacy")
    if (validation or shared.name_validation_scheme) == "Legacy" and context.at_least(3, 4):
        if escaping == "AllowUTF8":
            raise ConfigError.at("InvalidNames", "nameEscapingScheme", "AllowUTF8 requires nameValidationScheme UTF8")
        inherits_utf8 = shared.name_validation_scheme != "Legacy" and shared.name_escaping_scheme in (None, "AllowUTF8")
        if inherits_utf8 and not context.at_least(3, 14):
            escaping = escaping or "Underscores"
    return {
        "metric_name_validation_scheme": validation.lower() if validation else None,
        "metric_name_escaping_scheme": _ESCAPING.get(escaping or ""),
    }

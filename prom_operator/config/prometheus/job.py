"""Scrape job settings shared by all kinds of monitors."""

from __future__ import annotations

from collections.abc import Sequence

from prom_operator.api.monitors import Endpoint, ProbeSpec, ScrapeSpec
from prom_operator.api.scrape_configs import ScrapeConfigSpec
from prom_operator.api.scraping import ScrapeClass
from prom_operator.api.shared import RelabelConfig, SafeAuthorization, SafeTlsConfig, TlsConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import compat, http_client, relabeling
from prom_operator.config.prometheus.context import JobSource, PrometheusContext
from prom_operator.config.prometheus.limits import limits
from prom_operator.config.syntax import duration_ms, not_a_duration

SAVE_JOB_NAME = relabeling.copy("job", "__tmp_prometheus_job_name")


def honor_settings(labels: bool | None, timestamps: bool | None, context: PrometheusContext) -> dict[str, object]:
    """Return `honor_labels` and `honor_timestamps`, with the overrides of the Prometheus applied."""
    spec = context.spec
    return {
        "honor_labels": None if labels is None else labels and not spec.override_honor_labels,
        "honor_timestamps": None if timestamps is None else timestamps and not spec.override_honor_timestamps,
    }


def intervals(interval: str | None, timeout: str | None, context: PrometheusContext) -> dict[str, object]:
    """Return the scrape interval and timeout. Prometheus rejects the whole file if the timeout is longer."""
    value = interval or context.spec.scrape_interval or "30s"
    length = _milliseconds(value, "interval")
    if timeout and _milliseconds(timeout, "scrapeTimeout") > length:
        raise ConfigError("InvalidTimeout", f"scrapeTimeout {timeout} is longer than the interval {value}")
    return {"scrape_interval": interval or None, "scrape_timeout": timeout or None}


def _milliseconds(text: str, path: str) -> int:
    length = duration_ms(text)
    if length is None:
        raise ConfigError.at("InvalidDuration", path, not_a_duration(text))
    return length


def scheme(spec: str | None, path: str = "scheme") -> str | None:
    """Validate and return the lowercase URL scheme."""
    if spec and spec.lower() not in ("http", "https"):
        raise ConfigError.at("InvalidScheme", path, f"{spec!r} must be http or https")
    return spec.lower() if spec else None


def client_config(
    spec: Endpoint | ProbeSpec | ScrapeConfigSpec, source: JobSource, scrape_class: ScrapeClass
) -> dict[str, object]:
    """Return the HTTP client settings of a monitor, with defaults from its scrape class."""
    config = http_client.request_config(spec, source.context, source.values)
    config["tls_config"] = _tls(spec.tls_config, scrape_class.tls_config, source)
    own = spec.authorization
    inherited = scrape_class.authorization
    if own is not None and own != SafeAuthorization():
        config["authorization"] = http_client.authorization(own, source.values)
        if own.credentials is None and inherited is not None:
            class_auth = http_client.authorization(inherited, source.prometheus_values)
            config["authorization"] = {**class_auth, "type": config["authorization"]["type"]}
    elif inherited is not None and not http_client.credential_fields(spec):
        config["authorization"] = http_client.authorization(inherited, source.prometheus_values)
    return compat.supported(config, compat.CLIENT, source.context.version)


def _tls(own: SafeTlsConfig | None, scrape_class: TlsConfig | None, source: JobSource) -> dict[str, object] | None:
    """Return the monitor's TLS settings. Files that it does not set come from the scrape class."""
    if own is None or own == SafeTlsConfig():
        if scrape_class is None:
            return None
        return http_client.tls(scrape_class, source.context, source.prometheus_values, "scrapeClass.tlsConfig")
    if scrape_class is None:
        return http_client.tls(own, source.context, source.values)
    fields = {name: getattr(own, name) for name in own.__struct_fields__}
    for name, key in (("ca_file", own.ca), ("cert_file", own.cert), ("key_file", own.key_secret)):
        if key is None and not fields.get(name):
            fields[name] = getattr(scrape_class, name)
    return http_client.tls(TlsConfig(**fields), source.context, source.values)


def final_steps(
    spec: Sequence[RelabelConfig], source: JobSource, scrape_class: ScrapeClass, path: str
) -> list[relabeling.Step]:
    """Return the last target relabelings: those of the scrape class, the monitor and the enforced namespace."""
    class_steps = source.context.relabelings(scrape_class.relabelings, "scrapeClass.relabelings")
    return [*class_steps, *source.context.relabelings(spec, path), *source.enforced_namespace]


def complete_job(
    config: dict[str, object],
    spec: ScrapeSpec,
    source: JobSource,
    scrape_class: ScrapeClass,
    targets: Sequence[relabeling.Step],
    series: Sequence[RelabelConfig],
    path: str,
) -> dict[str, object]:
    """Add limits and relabelings to a job, and drop the fields that the Prometheus version does not support."""
    context = source.context
    names = getattr(spec, "name_validation_scheme", None)
    relabeling.check_generated(targets, context.version, legacy_names=context.legacy_names(names))
    metric_steps = context.relabelings(scrape_class.metric_relabelings, "scrapeClass.metricRelabelings", names)
    metric_steps += context.relabelings(series, path, names)
    config |= limits(spec, context, scrape_class.fallback_scrape_protocol or context.fallback_protocol)
    config["relabel_configs"] = list(targets)
    config["metric_relabel_configs"] = [*metric_steps, *source.enforced_namespace] or None
    return compat.supported(config, compat.JOB, context.version)

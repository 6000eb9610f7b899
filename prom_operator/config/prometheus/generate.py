"""Generate the Prometheus configuration file, with sections in the same order as prometheus-operator."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping, Sequence
from functools import partial

from common.sdk import JsonDict
from prom_operator.api.shared import SecretKey
from prom_operator.api.v1 import PrometheusSpec, ScrapingSpec
from prom_operator.config.errors import ConfigError, crd_name
from prom_operator.config.prometheus import additional, compat, remote, sharding
from prom_operator.config.prometheus.additional import Review
from prom_operator.config.prometheus.alerting import REPLICA_LABEL, alerting
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.fragment import ScrapeFragment
from prom_operator.config.prometheus.http_client import authorization, tls
from prom_operator.config.prometheus.limits import NUMERIC_LIMITS, check_int64, protocols
from prom_operator.config.prometheus.relabeling import check_labels
from prom_operator.config.prometheus.scrape_config import name_schemes
from prom_operator.config.prometheus.storage import agent_storage, server_storage
from prom_operator.config.prometheus.telemetry import otlp, tracing
from prom_operator.config.references import Resolver
from prom_operator.config.yaml_text import dump_items, dump_yaml

LOG_DIR = "/var/log/prometheus"
RUNTIME_SINCE = (2, 53)
"""First version with the `runtime` section."""
LOG_LEVEL_SINCE = (3, 15)
MIN_RULE_DIRECTORIES = 3
"""As many as the pods of prometheus-operator mount. Prometheus ignores a pattern that matches no file."""


def server_config(
    name: str,
    spec: PrometheusSpec,
    context: PrometheusContext,
    fragments: Sequence[ScrapeFragment],
    rule_files: Sequence[str],
    values: Resolver,
    retention: dict[str, object] | None = None,
    review: Review | None = None,
) -> str:
    """Return the configuration of a server. Raises ConfigError if the Prometheus resource itself is invalid."""
    check_scrape_classes(context, values)
    before = _server_header(name, spec, context, rule_files)
    review = review or Review(context)
    storage = server_storage(spec, context, retention)
    entries = partial(_additional_entries, spec, values, review)
    relabelings = entries("additional_alert_relabel_configs", "relabel.Config")
    alertmanagers = entries("additional_alert_manager_configs", "prometheus.AlertmanagerConfig")
    after: dict[str, object] = {
        "storage": storage,
        "alerting": alerting(spec.alerting, context, values, relabelings, alertmanagers),
        "remote_write": _remote_write(context, values),
    }
    if spec.remote_read:
        remote.check_names(spec.remote_read, "remoteRead")
        after["remote_read"] = [remote.read_config(item, i, context, values) for i, item in enumerate(spec.remote_read)]
    jobs = "".join(f.text for f in fragments) + _additional_jobs(context, fragments, values, review)
    return _render(before, jobs, after | _telemetry(context, values))


def offline_config(
    name: str,
    spec: PrometheusSpec,
    context: PrometheusContext,
    rule_files: Sequence[str],
    retention: dict[str, object] | None,
) -> str:
    """Return the sections of a server's configuration that make it connect to nothing."""
    storage = server_storage(spec, context, retention)
    return _render(_server_header(name, spec, context, rule_files), "", {"storage": storage})


def _server_header(name: str, spec: PrometheusSpec, context: PrometheusContext, rule_files: Sequence[str]) -> JsonDict:
    header = _header(name, context)
    server_globals = {
        "evaluation_interval": spec.evaluation_interval or "30s",
        "rule_query_offset": spec.rule_query_offset or None,
        "query_log_file": log_file(spec.query_log_file),
    }
    header["global"] |= compat.supported(server_globals, compat.GLOBAL, context.version)
    if spec.rule_selector is not None:
        header["rule_files"] = list(rule_files)
    return header


def agent_config(
    name: str,
    context: PrometheusContext,
    fragments: Sequence[ScrapeFragment],
    values: Resolver,
    review: Review | None = None,
) -> str:
    """Return the configuration of an agent, which has no rules, alerting or remote read.

    Jobs are in prometheus-operator's order: PodMonitors, additional scrape configs, then the other monitors.
    """
    check_scrape_classes(context, values)
    after = {
        "storage": agent_storage(context),
        "remote_write": _remote_write(context, values),
        **_telemetry(context, values),
    }
    from_pods = "".join(f.text for f in fragments if f.from_pods)
    rest = "".join(f.text for f in fragments if not f.from_pods)
    jobs = from_pods + _additional_jobs(context, fragments, values, review or Review(context)) + rest
    return _render(_header(name, context), jobs, after)


def check_scrape_classes(context: PrometheusContext, values: Resolver) -> None:
    """Raise ConfigError for an invalid scrape class, which would otherwise exclude every monitor that uses it."""
    classes = context.spec.scrape_classes
    if sum(bool(item.default) for item in classes) > 1:
        raise ConfigError.at("InvalidScrapeClass", "scrapeClasses", "only one class can be the default")
    for item in classes:
        path = f"scrapeClasses[{item.name}]"
        context.relabelings(item.relabelings, f"{path}.relabelings")
        context.relabelings(item.metric_relabelings, f"{path}.metricRelabelings")
        if item.tls_config is not None:
            tls(item.tls_config, context, values, f"{path}.tlsConfig")
        if item.authorization is not None:
            authorization(item.authorization, values)


def _render(before: dict[str, object], jobs: str, after: Mapping[str, object]) -> str:
    scrape = f"scrape_configs:\n{jobs}" if jobs else "scrape_configs: []\n"
    config = {section: content for section, content in after.items() if content is not None}
    return dump_yaml(before) + scrape + (dump_yaml(config) if config else "")


def _header(name: str, context: PrometheusContext) -> JsonDict:
    config: JsonDict = {"global": _global(name, context)}
    runtime = context.spec.runtime
    if runtime is not None and context.at_least(*RUNTIME_SINCE):
        config["runtime"] = {} if runtime.go_gc is None else {"gogc": check_int64(runtime.go_gc, "runtime.goGC")}
    level = getattr(context.spec, "log_level", "")
    # Adopted pods have no flag for the level. It is omitted during an upgrade, as older pods would reject the file.
    if level and min(context.version, context.oldest_running or context.version) >= LOG_LEVEL_SINCE:
        config["runtime"] = {**config.get("runtime", {}), "log_level": level}
    return config


def _global(name: str, context: PrometheusContext) -> dict[str, object]:
    spec = context.spec
    config: dict[str, object] = {
        "scrape_interval": spec.scrape_interval or "30s",
        "scrape_timeout": spec.scrape_timeout or None,
        "scrape_protocols": protocols(spec.scrape_protocols, context) or None,
        "external_labels": _external_labels(name, context),
        "body_size_limit": spec.body_size_limit or spec.enforced_body_size_limit or None,
        **{limit: _limit(spec, limit) for limit in NUMERIC_LIMITS},
        "scrape_failure_log_file": log_file(spec.scrape_failure_log_file),
        **name_schemes(spec, context),
        "convert_classic_histograms_to_nhcb": spec.convert_classic_histograms_to_nhcb,
        "always_scrape_classic_histograms": spec.scrape_classic_histograms,
        "scrape_native_histograms": spec.scrape_native_histograms,
        "extra_scrape_metrics": spec.extra_scrape_metrics or None,
    }
    return compat.supported(config, compat.GLOBAL, context.version)


def _limit(spec: ScrapingSpec, name: str) -> int | None:
    """Return the default limit for jobs that set none, capped at the enforced limit."""
    own = getattr(spec, name)
    enforced = getattr(spec, f"enforced_{name}")
    return min((number for number in (own, enforced) if number), default=None)


def log_file(path: str | None) -> str | None:
    """Return the path of a log file. A bare file name is placed on the log volume."""
    if not path:
        return None
    return path if posixpath.dirname(path) not in ("", ".") else posixpath.join(LOG_DIR, posixpath.basename(path))


def _external_labels(name: str, context: PrometheusContext) -> dict[str, str]:
    """Return the external labels, plus the prometheus and replica labels unless an empty name disables them."""
    spec = context.spec
    own = spec.prometheus_external_label_name
    replica = spec.replica_external_label_name
    labels = dict(spec.external_labels)
    if own is None or own:
        labels["prometheus" if own is None else own] = f"{context.namespace}/{name}"
    if replica is None or replica:
        labels[REPLICA_LABEL if replica is None else replica] = "$(POD_NAME)"
    zone = sharding.zone_label(context)
    check_labels(labels, "externalLabels", legacy_names=context.legacy_names())
    check_labels(zone, "shardingStrategy.topology.externalLabelName", legacy_names=context.legacy_names())
    return dict(sorted((labels | zone).items()))


def _additional_jobs(
    context: PrometheusContext, fragments: Sequence[ScrapeFragment], values: Resolver, review: Review
) -> str:
    path = "additionalScrapeConfigs"
    text = _secret(context.spec.additional_scrape_configs, path, values)
    if text is None:
        return ""
    taken = frozenset(job for f in fragments for job in f.jobs)
    return dump_items(additional.additional_scrape_configs(text, taken, context, path, review))


def _secret(key: SecretKey | None, path: str, values: Resolver) -> str | None:
    """Return the value of a Secret key, or None if the reference is unset, or optional and missing."""
    if key is None or (key.optional and (not key.name or values.text(key) is None)):
        return None
    return values.secret(key, path)


def _additional_entries(
    spec: PrometheusSpec, values: Resolver, review: Review, field: str, type_: str
) -> list[dict[str, object]] | None:
    path = crd_name(spec, field)
    text = _secret(getattr(spec, field), path, values)
    return None if text is None else additional.alerting_entries(text, path, type_, review)


def _remote_write(context: PrometheusContext, values: Resolver) -> list[dict[str, object]] | None:
    endpoints = context.spec.remote_write
    remote.check_names(endpoints, "remoteWrite")
    return [remote.prometheus_write_config(item, i, context, values) for i, item in enumerate(endpoints)] or None


def _telemetry(context: PrometheusContext, values: Resolver) -> dict[str, object]:
    spec = context.spec
    config = {
        "otlp": None if spec.otlp is None else otlp(spec.otlp, context),
        "tracing": None if spec.tracing_config is None else tracing(spec.tracing_config, context, values),
    }
    return compat.supported(config, compat.SECTIONS, context.version)

"""The whole configuration file, in the order that users know from prometheus-operator."""

from __future__ import annotations

import posixpath
from collections.abc import Sequence
from typing import Any

from prom_operator.api.shared import SecretKey
from prom_operator.api.v1 import PrometheusSpec, Scraping
from prom_operator.configuration import additional, remote, since
from prom_operator.configuration.alerting import REPLICA_LABEL, alerting
from prom_operator.configuration.context import Context
from prom_operator.configuration.fragment import Fragment
from prom_operator.configuration.http_client import authorization, tls
from prom_operator.configuration.left_out import LeftOut
from prom_operator.configuration.limits import NUMBERS, protocols, whole
from prom_operator.configuration.references import Values
from prom_operator.configuration.relabeling import LABEL
from prom_operator.configuration.scrape_config import names
from prom_operator.configuration.telemetry import otlp, tracing
from prom_operator.configuration.text import document, items
from prom_operator.configuration.variables import check_variables

LOGS = "/var/log/prometheus"
RUNTIME = (2, 53)
"""The first release whose file has a section for Go's runtime."""


def configuration(
    name: str,
    spec: PrometheusSpec,
    context: Context,
    fragments: Sequence[Fragment],
    rule_files: Sequence[str],
    values: Values,
    retention: dict[str, Any] | None = None,
) -> str:
    """A server's file as text. Raises LeftOut for what is wrong with the Prometheus itself."""
    check_classes(context, values)
    before = _before(name, context)
    of_server = {
        "evaluation_interval": spec.evaluation_interval or "30s",
        "rule_query_offset": spec.rule_query_offset,
        "query_log_file": log_file(spec.query_log_file),
    }
    before["global"] |= since.known(of_server, since.GLOBAL, context.version)
    if spec.rule_selector is not None:
        before["rule_files"] = list(rule_files)
    after: dict[str, Any] = {
        "storage": _storage(spec, context, retention),
        "alerting": alerting(
            spec.alerting,
            context,
            values,
            _raw(spec.additional_alert_relabel_configs, "additionalAlertRelabelConfigs", values),
            _raw(spec.additional_alert_manager_configs, "additionalAlertManagerConfigs", values),
        ),
        "remote_write": _remote_write(context, values),
    }
    if spec.remote_read:
        remote.check_names(spec.remote_read, "remoteRead")
        after["remote_read"] = [remote.read(one, i, context, values) for i, one in enumerate(spec.remote_read)]
    jobs = "".join(f.text for f in fragments) + _additional(context, fragments, values)
    return _text(before, jobs, after | _telemetry(context, values), context)


def agent_configuration(name: str, context: Context, fragments: Sequence[Fragment], values: Values) -> str:
    """An agent's file as text: it has no rules, no alerts and nothing to read.

    Its jobs stand in prometheus-operator's order all the same: pods first, then those that the user wrote.
    """
    check_classes(context, values)
    after = {
        "storage": _out_of_order(context) if context.since(2, 54) else None,
        "remote_write": _remote_write(context, values),
        **_telemetry(context, values),
    }
    of_pods = [f for f in fragments if f.of_pods]
    rest = "".join(f.text for f in fragments if not f.of_pods)
    jobs = "".join(f.text for f in of_pods) + _additional(context, fragments, values) + rest
    return _text(_before(name, context), jobs, after, context)


def check_classes(context: Context, values: Values) -> None:
    """Raises LeftOut for a wrong scrape class: else all the monitors that it is for would be left out, one by one."""
    classes = context.spec.scrape_classes
    if sum(bool(one.default) for one in classes) > 1:
        raise LeftOut("InvalidScrapeClass", "scrapeClasses: several are the default one")
    for one in classes:
        where = f"scrapeClasses[{one.name}]"
        context.steps(one.relabelings, f"{where}.relabelings")
        context.steps(one.metric_relabelings, f"{where}.metricRelabelings")
        if one.tls_config is not None:
            tls(one.tls_config, context, values, f"{where}.tlsConfig")
        if one.authorization is not None:
            authorization(one.authorization, values)


def _text(before: dict[str, Any], jobs: str, after: dict[str, Any], context: Context) -> str:
    scrape = f"scrape_configs:\n{jobs}" if jobs else "scrape_configs: []\n"
    said = {section: content for section, content in after.items() if content is not None}
    text = document(before) + scrape + (document(said) if said else "")
    check_variables(text, context.variables)
    return text


def _before(name: str, context: Context) -> dict[str, Any]:
    said: dict[str, Any] = {"global": _global(name, context)}
    runtime = context.spec.runtime
    if runtime is not None and context.since(*RUNTIME):
        said["runtime"] = {} if runtime.go_gc is None else {"gogc": whole(runtime.go_gc, "runtime.goGC")}
    return said


def _global(name: str, context: Context) -> dict[str, Any]:
    spec = context.spec
    said: dict[str, Any] = {
        "scrape_interval": spec.scrape_interval or "30s",
        "scrape_timeout": spec.scrape_timeout or None,
        "scrape_protocols": protocols(spec.scrape_protocols, context) or None,
        "external_labels": _external_labels(name, context),
        "body_size_limit": spec.body_size_limit or spec.enforced_body_size_limit or None,
        **{limit: _limit(spec, limit) for limit in NUMBERS},
        "scrape_failure_log_file": log_file(spec.scrape_failure_log_file),
        **names(spec, context),
        "convert_classic_histograms_to_nhcb": spec.convert_classic_histograms_to_nhcb,
        "always_scrape_classic_histograms": spec.scrape_classic_histograms,
    }
    return since.known(said, since.GLOBAL, context.version)


def _limit(spec: Scraping, name: str) -> int | None:
    """For jobs that say nothing; it can not be above the enforced one."""
    own, enforced = getattr(spec, name), getattr(spec, f"enforced_{name}")
    return min((number for number in (own, enforced) if number), default=None)


def log_file(path: str | None) -> str | None:
    """Where a log goes; a bare name stands for a file of the volume that is there for logs."""
    if not path:
        return None
    return path if posixpath.dirname(path) not in ("", ".") else posixpath.join(LOGS, posixpath.basename(path))


def _external_labels(name: str, context: Context) -> dict[str, str]:
    """The user's labels, and two by which the servers can be told apart; an empty name turns one off."""
    spec = context.spec
    own = spec.prometheus_external_label_name
    replica = spec.replica_external_label_name
    labels = dict(spec.external_labels)
    if own is None or own:
        labels["prometheus" if own is None else own] = f"{context.namespace}/{name}"
    if replica is None or replica:
        labels[REPLICA_LABEL if replica is None else replica] = "$(POD_NAME)"
    for label in labels:
        if not label or (not context.since(3, 0) and not LABEL.fullmatch(label)):
            raise LeftOut("InvalidLabelName", f"externalLabels: {label!r} is not a label name")
    return dict(sorted(labels.items()))


def _additional(context: Context, fragments: Sequence[Fragment], values: Values) -> str:
    where = "additionalScrapeConfigs"
    text = _secret(context.spec.additional_scrape_configs, where, values)
    if text is None:
        return ""
    taken = frozenset(job for f in fragments for job in f.jobs)
    return items(additional.scrape_configs(text, taken, context, where))


def _secret(key: SecretKey | None, where: str, values: Values) -> str | None:
    """The text of a key; None where it is not asked for, or missing and optional."""
    if key is None or (key.optional and (not key.name or values.text(key) is None)):
        return None
    return values.secret(key, where)


def _raw(key: SecretKey | None, where: str, values: Values) -> list[dict[str, Any]] | None:
    text = _secret(key, where, values)
    return None if text is None else additional.entries(text, where)


def _remote_write(context: Context, values: Values) -> list[dict[str, Any]] | None:
    ends = context.spec.remote_write
    remote.check_names(ends, "remoteWrite")
    return [remote.write(one, i, context, values) for i, one in enumerate(ends)] or None


def _storage(spec: PrometheusSpec, context: Context, retention: dict[str, Any] | None) -> dict[str, Any] | None:
    most = spec.exemplars.max_size if spec.exemplars is not None else None
    said = {
        "exemplars": None if most is None else {"max_exemplars": whole(most, "exemplars.maxSize")},
        **(_out_of_order(context) or {}),
    }
    storage = since.known(said, since.STORAGE, context.version)
    if retention is not None:
        storage["tsdb"] = {**storage.get("tsdb", {}), "retention": retention}
    return storage or None


def _out_of_order(context: Context) -> dict[str, Any] | None:
    window = context.spec.tsdb.out_of_order_time_window if context.spec.tsdb is not None else None
    return {"tsdb": {"out_of_order_time_window": window}} if window else None


def _telemetry(context: Context, values: Values) -> dict[str, Any]:
    spec = context.spec
    said = {
        "otlp": None if spec.otlp is None else otlp(spec.otlp, context),
        "tracing": None if spec.tracing_config is None else tracing(spec.tracing_config, context, values),
    }
    return since.known(said, since.SECTIONS, context.version)

"""The rules for scrape jobs, Alertmanagers and relabelings in Prometheus's own format."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial

from common.sdk import JsonMapping
from common.sdk.workload import NOT_READ
from prom_operator.api.shared import RelabelConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import limits, raw_discovery, relabeling
from prom_operator.config.prometheus.compat import NEWEST_KNOWN
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.strict.connections import check_http, check_sigv4, check_tls, has_credentials
from prom_operator.config.strict.decode import INVALID, Rule
from prom_operator.config.syntax import duration_ms

_OPTIONAL_SECRET_SINCE = (2, 49)
_CRD_NAMES = {
    "sourceLabels": "source_labels",
    "targetLabel": "target_label",
    "nameValidationScheme Legacy": "legacy names",
}
_ESCAPING = ("allow-utf-8", "underscores", "dots", "values")
_RELABELINGS = ("relabel_configs", "metric_relabel_configs", "alert_relabel_configs")


def rules(context: PrometheusContext) -> Mapping[str, Rule]:
    """Return the rules by field."""
    return {
        **raw_discovery.rules(context.version),
        "prometheus.ScrapeConfig": partial(_job, context),
        "prometheus.AlertmanagerConfig": partial(_alertmanager, context),
        "common.HTTPClientConfig": partial(check_http, needs_secret=context.version < _OPTIONAL_SECRET_SINCE),
        "common.TLSConfig": check_tls,
        "relabel.Config": partial(_relabeling, context, None),
        "static_configs": partial(_static_targets, context),
        "sigv4": check_sigv4,
    }


def _job(context: PrometheusContext, spec: JsonMapping, path: str) -> None:
    interval = duration_ms(spec.get("scrape_interval", "")) or duration_ms(context.spec.scrape_interval or "30s")
    known = spec.get("scrape_interval") != NOT_READ
    if known and (duration_ms(spec.get("scrape_timeout", "")) or 0) > (interval or 0):
        raise ConfigError.at(INVALID, "scrape_timeout", "must not be longer than the scrape interval")
    protocols = spec.get("scrape_protocols")
    if protocols is not None and not 0 < len(set(protocols)) == len(protocols):
        raise ConfigError.at(INVALID, "scrape_protocols", "must list at least one protocol, and none twice")
    supported = limits.supported_protocols(context)
    for field, names in (
        ("scrape_protocols", protocols),
        ("fallback_scrape_protocol", [spec.get("fallback_scrape_protocol") or NOT_READ]),
    ):
        if context.version[:2] <= NEWEST_KNOWN and not {*supported, NOT_READ}.issuperset(names or ()):
            raise ConfigError.at(INVALID, field, f"must be among {', '.join(supported)}")
    scheme = {"legacy": "Legacy", "utf8": "UTF8"}.get(spec.get("metric_name_validation_scheme", ""))
    if spec.get("metric_name_validation_scheme", "") not in ("", "legacy", "utf8", NOT_READ) and context.at_least(3, 0):
        raise ConfigError.at(INVALID, "metric_name_validation_scheme", "must be legacy or utf8")
    _escaping(context, spec.get("metric_name_escaping_scheme", ""), scheme)
    _targets(context, spec, scheme)


def _escaping(context: PrometheusContext, own: str, scheme: str | None) -> None:
    shared = context.spec
    if own not in (*_ESCAPING, "", NOT_READ):
        raise ConfigError.at(INVALID, "metric_name_escaping_scheme", f"must be one of {', '.join(_ESCAPING)}")
    inherits_utf8 = shared.name_validation_scheme != "Legacy" and shared.name_escaping_scheme in (None, "AllowUTF8")
    utf8 = own == "allow-utf-8" or (not own and inherits_utf8 and (3, 5) <= context.version < (3, 6))
    if utf8 and (scheme or shared.name_validation_scheme) == "Legacy":
        raise ConfigError.at(
            INVALID, "metric_name_escaping_scheme", "set it to underscores, because the names are legacy"
        )


def _alertmanager(context: PrometheusContext, spec: JsonMapping, path: str) -> None:
    if spec.get("api_version", "v2") not in ("v2", *(() if context.at_least(3, 0) else ("v1",))):
        raise ConfigError.at(INVALID, "api_version", "must be v2")
    if "sigv4" in spec and has_credentials(spec):
        raise ConfigError.at("ConflictingCredentials", "sigv4", "cannot be combined with other credentials")
    _targets(context, spec, None)


def _targets(context: PrometheusContext, spec: JsonMapping, scheme: str | None) -> None:
    for name, entries in spec.items():
        if name.endswith("_configs") and None in entries:
            raise ConfigError.at(INVALID, name, "has an empty entry")
        for i, step in enumerate(entries if name in _RELABELINGS and context.legacy_names(scheme) else ()):
            _relabeling(context, scheme or "Legacy", step, f"{name}[{i}]")
    for i, group in enumerate(() if spec.get("relabel_configs") else spec.get("static_configs", ())):
        if any("/" in (target or "") for target in group.get("targets", ())):
            remedy = "give host:port, and set the scheme and the path in their own fields"
            raise ConfigError.at(INVALID, f"static_configs[{i}].targets", f"a target must not be a URL; {remedy}")


def _static_targets(context: PrometheusContext, spec: JsonMapping, path: str) -> None:
    legacy = context.version < relabeling.UTF8_NAMES_SINCE
    relabeling.check_labels(spec.get("labels", ()), f"{path}.labels", legacy_names=legacy)


def _relabeling(context: PrometheusContext, scheme: str | None, spec: JsonMapping, path: str) -> None:
    if NOT_READ in (spec.get("action"), spec.get("regex")):
        return
    action = spec.get("action", "replace").lower() or "(empty)"
    unused = {"labeldrop": "source_labels", "labelkeep": "source_labels", "keepequal": "regex", "dropequal": "regex"}
    if unused.get(action) in spec:
        raise ConfigError.at("InvalidRelabeling", path, f"action {action} does not accept {unused[action]}")
    step = RelabelConfig(
        source_labels=tuple("_" if name in (None, NOT_READ) else name for name in spec.get("source_labels", ())),
        separator=spec.get("separator"),
        target_label="_" if spec.get("target_label") == NOT_READ else spec.get("target_label", ""),
        regex=spec.get("regex", ""),
        modulus=int(spec.get("modulus", 0)),
        replacement="$1" if spec.get("replacement") == NOT_READ else spec.get("replacement"),
        action=action,
    )
    if problem := relabeling.step_error(step, context.version, legacy_names=scheme == "Legacy"):
        for ours, theirs in _CRD_NAMES.items():
            problem = problem.replace(ours, theirs)
        raise ConfigError.at("InvalidRelabeling", path, problem)

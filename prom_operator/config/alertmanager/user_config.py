"""The rules for the parts of an alertmanager.yaml that an AlertmanagerConfig expresses differently or not at all."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import partial

from common.sdk import JsonMapping
from common.sdk.workload import NOT_READ
from prom_operator.config.alertmanager import routes, time_intervals
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.matcher_syntax import matchers_error
from prom_operator.config.alertmanager.templates import go_release
from prom_operator.config.errors import ConfigError
from prom_operator.config.strict.connections import check_tls
from prom_operator.config.strict.decode import INVALID, Rule
from prom_operator.config.syntax import regex_error

_GLOB = re.compile(r"(?:\\.|\[\^?(?:(?:\\.|[^-\]\\])(?:-(?:\\.|[^-\]\\]))?)++\]|[^\[\\])*+", re.DOTALL)


def rules(context: AlertmanagerContext) -> Mapping[str, Rule]:
    """Return the rules by field."""
    return {
        "alertmanager.Config": _config,
        "alertmanager.Route": partial(_route, context),
        "inhibit_rules": partial(_inhibit_rule, context),
        "timeinterval.TimeInterval": partial(time_intervals.check_period, context.version),
        "tracing": _tracing,
        "receivers": _receiver,
        "threading": _threading,
        "common.TLSConfig": check_tls,
    }


def _config(spec: JsonMapping, path: str) -> None:
    for i, pattern in enumerate(spec.get("templates", ())):
        if not _GLOB.fullmatch(pattern or ""):
            raise ConfigError.at(
                INVALID, f"templates[{i}]", "must be a pattern such as /etc/alertmanager/config/*.tmpl"
            )


def _route(context: AlertmanagerContext, spec: JsonMapping, path: str) -> None:
    _matchers(context, spec, path, "")
    if None in spec.get("routes", ()):
        raise ConfigError.at("InvalidRoute", f"{path}.routes", "has an empty entry")
    group_by = tuple(name or "" for name in spec.get("group_by", ()))
    if set(group_by) != {routes.ALL_LABELS}:
        routes.group_by(group_by, f"{path}.group_by", utf8_names=context.utf8_names)
    for name in ("group_interval", "repeat_interval"):
        if spec.get(name, NOT_READ) != NOT_READ:
            routes.duration(spec[name], f"{path}.{name}", may_be_zero=False)


def _inhibit_rule(context: AlertmanagerContext, spec: JsonMapping, path: str) -> None:
    for prefix in ("source_", "target_"):
        _matchers(context, spec, path, prefix)
    for name in spec.get("equal", ()):
        if name is not None or context.version >= (0, 28):
            routes.label_name(name or "", f"{path}.equal", utf8_names=context.utf8_equal)


def _matchers(context: AlertmanagerContext, spec: JsonMapping, path: str, prefix: str) -> None:
    """The deprecated `match` and `match_re` never take UTF-8 names."""
    for field in (f"{prefix}match", f"{prefix}match_re"):
        for name in spec.get(field, ()):
            routes.label_name(name, f"{path}.{field}", utf8_names=False)
    for name, regex in spec.get(f"{prefix}match_re", {}).items():
        if problem := "must not be empty" if regex is None else regex_error(regex, go_release(context.version)):
            raise ConfigError.at("InvalidRegex", f"{path}.{prefix}match_re.{name}", problem)
    for i, text in enumerate(spec.get(f"{prefix}matchers", ())):
        if text not in (None, NOT_READ) and (problem := matchers_error(text, context)):
            raise ConfigError.at("InvalidMatcher", f"{path}.{prefix}matchers[{i}]", problem)


def _receiver(spec: JsonMapping, path: str) -> None:
    for name, entries in spec.items():
        if name.endswith("_configs") and None in entries:
            raise ConfigError.at("InvalidReceiver", f"{path}.{name}", "has an empty entry")


def _threading(spec: JsonMapping, path: str) -> None:
    if spec.get("enabled") and spec.get("thread_by_date") not in ("none", "daily"):
        raise ConfigError.at("InvalidReceiver", f"{path}.thread_by_date", "must be none or daily")


def _tracing(spec: JsonMapping, path: str) -> None:
    if not spec.get("endpoint"):
        raise ConfigError.at(INVALID, f"{path}.endpoint", "Required, but missing")
    if spec.get("compression", "") not in ("", "gzip"):
        raise ConfigError.at(INVALID, f"{path}.compression", "must be gzip")

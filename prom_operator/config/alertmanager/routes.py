"""Convert the routes, inhibition rules and matchers of an AlertmanagerConfig."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator

import msgspec

from common.sdk import Version
from common.sdk.resources import parse_validation_error
from prom_operator.api.alertmanager_config import InhibitRule, Matcher, Route
from prom_operator.api.notifiers import KeyValue
from prom_operator.config.alertmanager.compat import supported, unsupported_fields
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.matcher_syntax import LabelMatcher
from prom_operator.config.alertmanager.templates import go_release, notification_template_error
from prom_operator.config.errors import ConfigError
from prom_operator.config.syntax import duration_ms, not_a_duration, regex_error

QualifyName = Callable[[str], str]
"""Makes a receiver or time interval name unique across resources."""

MAX_ROUTE_DEPTH = 50
ALL_LABELS = "..."
_PLAIN_NAME = re.compile(r"[a-zA-Z_][a-zA-Z0-9_]*")
_FIELD_NAMES = {name.lower(): name for kind in (Route, Matcher, KeyValue) for name in kind.__struct_encode_fields__}
_MATCH_TYPES = ("=", "!=", "=~", "!~")


class _ChildRoute(Route, frozen=True, forbid_unknown_fields=True):
    """A nested route. The API server does not validate it, and a misspelled `matchers` would match every alert."""


def route(
    spec: Route, qualify: QualifyName, path: str, context: AlertmanagerContext, depth: int = 0
) -> dict[str, object]:
    """Convert a route and its children, or raise ConfigError if they are invalid."""
    spec = supported(spec, context.version)
    utf8_names = context.utf8_names
    config: dict[str, object] = {}
    if spec.receiver:
        config["receiver"] = qualify(spec.receiver)
    if spec.group_by:
        config["group_by"] = group_by(spec.group_by, f"{path}.groupBy", utf8_names=utf8_names)
    for name, text, location in (
        ("group_wait", spec.group_wait, "groupWait"),
        ("group_interval", spec.group_interval, "groupInterval"),
        ("repeat_interval", spec.repeat_interval, "repeatInterval"),
    ):
        if text:
            config[name] = duration(text, f"{path}.{location}", may_be_zero=name == "group_wait")
    if spec.matchers:
        config["matchers"] = matchers(spec.matchers, f"{path}.matchers", context)
    if spec.continue_:
        config["continue"] = True
    if spec.routes:
        config["routes"] = [
            route(child, qualify, location, context, depth + 1) for child, location in _children(spec, path, depth)
        ]
    if spec.mute_time_intervals:
        config["mute_time_intervals"] = [qualify(name) for name in spec.mute_time_intervals]
    if spec.active_time_intervals:
        config["active_time_intervals"] = [qualify(name) for name in spec.active_time_intervals]
    if spec.labels:
        config["labels"] = _labels(spec.labels, context, f"{path}.labels")
    return config


def unsupported_in_children(spec: Route, version: Version, path: str, depth: int = 0) -> Iterator[str]:
    """Yield the fields of nested routes that the version lacks, or raise ConfigError for an invalid route."""
    for child, location in _children(spec, path, depth):
        yield from unsupported_fields(child, version, location)
        yield from unsupported_in_children(child, version, location, depth + 1)


def _children(spec: Route, path: str, depth: int) -> Iterator[tuple[Route, str]]:
    if spec.routes and depth >= MAX_ROUTE_DEPTH:
        raise ConfigError.at("InvalidRoute", path, f"routes are nested more than {MAX_ROUTE_DEPTH} levels deep")
    for i, raw in enumerate(spec.routes):
        location = f"{path}.routes[{i}]"
        try:
            child = msgspec.convert(_normalized(raw), _ChildRoute)
        except msgspec.ValidationError as error:
            raise ConfigError.at("InvalidRoute", *parse_validation_error(str(error), location)) from None
        yield Route(*msgspec.structs.astuple(child)), location


def is_read_in_any_case(path: str) -> bool:
    """Whether the path is that of a known field in a child route, where the case of names does not matter."""
    return path.startswith("spec.route.routes[") and path.rpartition(".")[2].lower() in _FIELD_NAMES


def _normalized(raw: object) -> object:
    """Drop null fields and correct the case of field names, as prometheus-operator's JSON decoder does."""
    if isinstance(raw, dict):
        named = {_FIELD_NAMES.get(name.lower(), name): value for name, value in raw.items() if value is not None}
        return {name: value if name == "routes" else _normalized(value) for name, value in named.items()}
    return [_normalized(item) for item in raw] if isinstance(raw, list) else raw


def _labels(spec: Iterable[KeyValue], context: AlertmanagerContext, path: str) -> dict[str, str]:
    for i, item in enumerate(spec):
        label_name(item.key, f"{path}[{i}].key", utf8_names=context.utf8_names)
        if problem := notification_template_error(item.value, context.version):
            raise ConfigError.at("InvalidTemplate", f"{path}[{i}].value", problem)
    return {item.key: item.value for item in spec}


def group_by(spec: tuple[str, ...], path: str, *, utf8_names: bool) -> list[str]:
    """Return the labels to group by, or raise ConfigError."""
    if len(set(spec)) != len(spec):
        raise ConfigError.at("InvalidRoute", path, "duplicate label name")
    if ALL_LABELS in spec:
        if len(spec) > 1:
            raise ConfigError.at(
                "InvalidRoute", path, f"{ALL_LABELS!r} groups by all labels and must be the only entry"
            )
        return [ALL_LABELS]
    return [label_name(name, path, utf8_names=utf8_names) for name in spec]


def duration(text: str, path: str, *, may_be_zero: bool) -> str:
    """Return a valid duration, or raise ConfigError."""
    length = duration_ms(text)
    if length == 0 and not may_be_zero:
        raise ConfigError.at("InvalidDuration", path, f"{text!r} is not a duration above zero, such as 5m")
    if length is None:
        raise ConfigError.at("InvalidDuration", path, f"{not_a_duration(text, '5m')}")
    return text


def inhibit_rule(spec: InhibitRule, path: str, context: AlertmanagerContext) -> dict[str, object]:
    """Convert an inhibition rule, or raise ConfigError if it is invalid."""
    config: dict[str, object] = {}
    if spec.target_match:
        config["target_matchers"] = matchers(spec.target_match, f"{path}.targetMatch", context)
    if spec.source_match:
        config["source_matchers"] = matchers(spec.source_match, f"{path}.sourceMatch", context)
    if spec.equal:
        config["equal"] = [label_name(name, f"{path}.equal", utf8_names=context.utf8_equal) for name in spec.equal]
    return config


def matchers(spec: Iterable[Matcher], path: str, context: AlertmanagerContext) -> list[str]:
    """Convert matchers to Alertmanager's string syntax, or raise ConfigError if one is invalid."""
    return [_matcher(item, f"{path}[{i}]", context) for i, item in enumerate(spec)]


def label_name(name: str, path: str, *, utf8_names: bool) -> str:
    """Return `name` if it is a valid label name, or raise ConfigError."""
    if not name or not (utf8_names or _PLAIN_NAME.fullmatch(name)):
        raise ConfigError.at("InvalidLabelName", path, f"{name!r} is not a valid label name")
    return name


def _matcher(spec: Matcher, path: str, context: AlertmanagerContext) -> str:
    kind = spec.match_type or ("=~" if spec.regex else "=")
    if kind not in _MATCH_TYPES:
        raise ConfigError.at(
            "InvalidMatcher", f"{path}.matchType", f"{kind!r} must be one of {', '.join(_MATCH_TYPES)}"
        )
    matcher = LabelMatcher(spec.name, kind, spec.value)
    if not matcher.has_plain_name:
        label_name(spec.name, f"{path}.name", utf8_names=context.utf8_names)
    if matcher.is_regex and (problem := regex_error(spec.value, go_release(context.version))) is not None:
        raise ConfigError.at("InvalidRegex", f"{path}.value", problem)
    return str(matcher)

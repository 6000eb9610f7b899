"""Validate PrometheusRules as Prometheus does, and render them as rule files.

Source: prometheus/prometheus, model/rulefmt/rulefmt.go, Validate.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from itertools import islice
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import JsonMapping, Version
from common.sdk.resources import MAX_PATHS
from prom_operator.api.rules import PrometheusRuleSpec, Rule, RuleGroup
from prom_operator.config.errors import ConfigError, ResourceRef, Skipped, as_config_error
from prom_operator.config.packing import CHUNK_BYTES, pack_files
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.relabeling import LABEL_NAME, UTF8_NAMES_SINCE
from prom_operator.config.rule_files.expression import checked_expression, enabled_features
from prom_operator.config.rule_files.template import template_error
from prom_operator.config.syntax import duration_ms, not_a_duration
from prom_operator.config.yaml_text import dump_yaml

MAX_FILE_BYTES = 2 * CHUNK_BYTES - 64 * 1024  # the ConfigMap limit, less room for metadata
MAX_KEY_CHARS = 253  # of a ConfigMap
_LEGACY_SCHEME_SINCE = (3, 6)  # before, nameValidationScheme applies only to scrapes
_METRIC_NAME = re.compile(r"[a-zA-Z_:][a-zA-Z0-9_:]*")
GROUP_FIELDS_SINCE = {"limit": (2, 31), "query_offset": (2, 53), "labels": (3, 0)}
KEEP_FIRING_SINCE = (2, 42)
_ALL_SINCE = max(KEEP_FIRING_SINCE, *GROUP_FIELDS_SINCE.values())


class _Reader(NamedTuple):
    """Everything but the PrometheusRule itself that a rule file depends on."""

    version: Version
    namespace_label: str
    thanos: bool
    features: frozenset[str]
    legacy_names: bool

    @property
    def utf8_names(self) -> bool:
        if self.version < UTF8_NAMES_SINCE:
            return self.version >= (2, 55) and "utf8-names" in self.features
        return not (self.legacy_names and self.version >= _LEGACY_SCHEME_SINCE)


class SelectedRule(Struct, frozen=True, eq=False, dict=True):
    """A selected PrometheusRule. Compared by identity: each revision is a new object."""

    namespace: str
    name: str
    uid: str
    spec: PrometheusRuleSpec
    ignored_fields: tuple[str, ...] = ()

    @cached_property
    def rendered(self) -> dict[tuple[object, ...], str | ConfigError]:
        """Cached results of `rule_file` for this revision. A fixed-size cache would thrash with too many rules."""
        return {}

    def for_version(self, version: Version | None) -> SelectedRule:
        """Return the rules with `ignored_fields` for a version of Prometheus, or for the one that Thanos embeds."""
        if version is None or version >= _ALL_SINCE:
            return self
        found = (
            f"spec.groups[{index}].{path} (requires Prometheus {major}.{minor})"
            for index, group in enumerate(self.spec.groups)
            for path, (major, minor) in _omitted(group, version)
        )
        omitted = tuple(islice(found, MAX_PATHS))
        return replace(self, ignored_fields=(*self.ignored_fields, *omitted)) if omitted else self

    @property
    def file(self) -> str:
        """The name of the rule file. The UID distinguishes `a-b/c` from `a/b-c`, and names that were shortened."""
        suffix = f"-{self.uid}.yaml"
        return f"{self.namespace}-{self.name}"[: MAX_KEY_CHARS - len(suffix)] + suffix

    @property
    def ref(self) -> ResourceRef:
        """The kind, namespace and name of the resource."""
        return ResourceRef("PrometheusRule", self.namespace, self.name)


def _omitted(group: RuleGroup, version: Version) -> Iterator[tuple[str, tuple[int, int]]]:
    yield from ((name, since) for name, since in GROUP_FIELDS_SINCE.items() if version < since and getattr(group, name))
    if version < KEEP_FIRING_SINCE:
        set_in = (index for index, rule in enumerate(group.rules) if rule.keep_firing_for)
        yield from ((f"rules[{index}].keep_firing_for", KEEP_FIRING_SINCE) for index in set_in)


def rule_file(
    rules: SelectedRule,
    version: Version,
    namespace_label: str,
    thanos: bool = False,
    features: frozenset[str] = frozenset(),
    legacy_names: bool = False,
) -> str | ConfigError:
    """Return the text of the rule file, or the error that excludes it.

    A non-empty `namespace_label` is enforced on every rule. `thanos` enables `partial_response_strategy`.
    `legacy_names` says that the server's name validation scheme is Legacy.
    """
    reader = _Reader(version, namespace_label, thanos, features, legacy_names)
    if reader not in rules.rendered:
        rules.rendered[reader] = _render(rules, reader)
    return rules.rendered[reader]


def _render(rules: SelectedRule, reader: _Reader) -> str | ConfigError:
    enforced = {reader.namespace_label: rules.namespace} if reader.namespace_label else {}
    try:
        _check_group_names(rules.spec)
        groups = [_group(group, f"groups[{i}]", reader, enforced) for i, group in enumerate(rules.spec.groups)]
        text = dump_yaml({"groups": groups}) if groups else "{}\n"
    except Exception as error:
        return as_config_error(error).without_traceback()
    if len(text.encode()) > MAX_FILE_BYTES:
        return ConfigError("TooLarge", "the rules exceed the ConfigMap size limit; split them")
    return text


def _check_group_names(spec: PrometheusRuleSpec) -> None:
    names: set[str] = set()
    for i, group in enumerate(spec.groups):
        if not group.name:
            raise ConfigError.at("InvalidRuleGroup", f"groups[{i}].name", "must not be empty")
        if group.name in names:
            raise ConfigError.at("InvalidRuleGroup", f"groups[{i}].name", f"duplicate group name {group.name!r}")
        names.add(group.name)


def _group(group: RuleGroup, path: str, reader: _Reader, enforced: Mapping[str, str]) -> dict[str, object]:
    result: dict[str, object] = {"name": group.name}
    if group.interval:
        result["interval"] = _duration(group.interval, f"{path}.interval")
    if group.query_offset and reader.version >= GROUP_FIELDS_SINCE["query_offset"]:
        result["query_offset"] = _duration(group.query_offset, f"{path}.query_offset")
    if group.limit is not None and reader.version >= GROUP_FIELDS_SINCE["limit"]:
        if not -(2**63) <= group.limit < 2**63:
            raise ConfigError.at("InvalidRuleGroup", f"{path}.limit", f"{group.limit} is out of range")
        result["limit"] = group.limit
    if group.labels and reader.version >= GROUP_FIELDS_SINCE["labels"]:
        result["labels"] = _labels(group.labels, f"{path}.labels", reader)
    if group.rules:
        result["rules"] = [_rule(rule, f"{path}.rules[{i}]", reader, enforced) for i, rule in enumerate(group.rules)]
    if group.partial_response_strategy and reader.thanos:
        result["partial_response_strategy"] = _partial_response_strategy(group.partial_response_strategy, path)
    return result


def _partial_response_strategy(strategy: str, path: str) -> str:
    """Return whether Thanos evaluates rules when some stores do not respond. Its default is to abort."""
    if strategy.lower() not in ("abort", "warn"):
        raise ConfigError.at(
            "InvalidRuleGroup", f"{path}.partial_response_strategy", f"{strategy!r} must be abort or warn"
        )
    return strategy


def _rule(rule: Rule, path: str, reader: _Reader, enforced: Mapping[str, str]) -> dict[str, object]:
    if bool(rule.record) == bool(rule.alert):
        raise ConfigError.at("InvalidRule", path, "exactly one of record and alert must be set")
    result: dict[str, object] = {"record": rule.record} if rule.record else {"alert": rule.alert}
    result["expr"] = checked_expression(str(rule.expr), path, reader.version, reader.features, enforced)
    if rule.for_:
        result["for"] = _duration(rule.for_, f"{path}.for")
    if rule.keep_firing_for and reader.version >= KEEP_FIRING_SINCE:
        result["keep_firing_for"] = _duration(rule.keep_firing_for, f"{path}.keep_firing_for")
    if rule.labels or enforced:
        result["labels"] = _labels({**rule.labels, **enforced}, f"{path}.labels", reader)
    if rule.annotations:
        result["annotations"] = _annotations(rule.annotations, f"{path}.annotations", reader)
    (_check_record if rule.record else _check_templates)(result, path, reader)
    return result


def _check_record(rule: JsonMapping, path: str, reader: _Reader) -> None:
    # Prometheus cannot tell a duration of zero from none, and some generators write `for: 0s` in every rule.
    if "annotations" in rule or any(duration_ms(rule.get(field, "0")) for field in ("for", "keep_firing_for")):
        raise ConfigError.at("InvalidRule", path, "a recording rule cannot have annotations, for or keep_firing_for")
    name = rule["record"]
    # Prometheus 3 accepts UTF-8 names, except with braces, which suggest a misplaced expression.
    if "{" in name or "}" in name or not (reader.utf8_names or _METRIC_NAME.fullmatch(name)):
        raise ConfigError.at(
            "InvalidRule", f"{path}.record", f"{name!r} is not a valid metric name, such as job:up:sum"
        )


def _check_templates(rule: JsonMapping, path: str, reader: _Reader) -> None:
    """Check the templates of an alert. Prometheus does not parse those in the labels of a group when it loads them."""
    for kind in ("labels", "annotations"):
        for name, text in rule.get(kind, {}).items():
            problem = template_error(text, reader.version, rule["alert"])
            if problem is not None:
                raise ConfigError.at("InvalidTemplate", f"{path}.{kind}.{name}", problem)


def _labels(spec: Mapping[str, str], path: str, reader: _Reader) -> dict[str, str]:
    for name in spec:
        if name == "__name__" or not _is_label_name(name, reader):
            raise ConfigError.at("InvalidLabelName", path, f"{name!r} is not an allowed label name, such as team_name")
    return dict(sorted(spec.items()))


def _annotations(spec: Mapping[str, str], path: str, reader: _Reader) -> dict[str, str]:
    for name in spec:
        if not _is_label_name(name, reader):
            raise ConfigError.at(
                "InvalidAnnotation", path, f"{name!r} is not a valid annotation name, such as runbook_url"
            )
    return dict(sorted(spec.items()))


def _is_label_name(name: str, reader: _Reader) -> bool:
    if reader.thanos and name == "<<":  # Thanos rewrites the file without the quotes, which makes it a YAML merge key
        return False
    return bool(name) if reader.utf8_names else LABEL_NAME.fullmatch(name) is not None


def _duration(text: str, path: str) -> str:
    if duration_ms(text) is None:
        raise ConfigError.at("InvalidDuration", path, f"{not_a_duration(text, '5m')}")
    return text


def rule_files(
    selected_rules: Iterable[SelectedRule], context: PrometheusContext, skipped: list[Skipped], *, thanos: bool = False
) -> tuple[dict[str, str], ...]:
    """Return the data of each rule ConfigMap. Invalid PrometheusRules are appended to `skipped`."""
    files: list[tuple[str, str]] = []
    for rules, reader in _with_readers(selected_rules, context, thanos):
        outcome = rule_file(rules, *reader)
        if isinstance(outcome, ConfigError):
            skipped.append(outcome.skipping(rules.ref))
        else:
            files.append((rules.file, outcome))
    return tuple(pack_files(files))


def pending_rules(
    selected_rules: Iterable[SelectedRule], context: PrometheusContext, *, thanos: bool = False
) -> list[SelectedRule]:
    """Return the PrometheusRules that `rule_files` would have to validate, because no result is cached."""
    return [rules for rules, reader in _with_readers(selected_rules, context, thanos) if reader not in rules.rendered]


def _with_readers(
    selected_rules: Iterable[SelectedRule], context: PrometheusContext, thanos: bool
) -> Iterator[tuple[SelectedRule, _Reader]]:
    features = enabled_features(context)
    legacy_names = context.spec.name_validation_scheme == "Legacy"
    for rules in selected_rules:
        label = context.enforced_namespace("prometheusrules", rules.namespace, rules.name)
        yield rules, _Reader(context.version, label, thanos, features, legacy_names)

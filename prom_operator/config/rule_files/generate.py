"""Validate PrometheusRules as Prometheus does, and render them as rule files.

Source: prometheus/prometheus, model/rulefmt/rulefmt.go, Validate.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Any

from msgspec import Struct

from common.workload.version import Version
from prom_operator.api.rules import PrometheusRuleSpec, Rule, RuleGroup
from prom_operator.config.errors import ConfigError, ResourceRef, Skipped, as_config_error
from prom_operator.config.packing import CHUNK_BYTES, pack_files
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.relabeling import LABEL_NAME, UTF8_NAMES_SINCE
from prom_operator.config.rule_files import expression, template
from prom_operator.config.rule_files.enforcement import EnforcementError, enforce_label
from prom_operator.config.rule_files.expression import unsupported_syntax
from prom_operator.config.syntax import duration_ms
from prom_operator.config.yaml_text import dump_yaml


class SelectedRule(Struct, frozen=True, eq=False, dict=True):
    """A selected PrometheusRule. Compared by identity: each revision is a new object."""

    namespace: str
    name: str
    uid: str
    spec: PrometheusRuleSpec

    @cached_property
    def rendered(self) -> dict[tuple[object, ...], str | ConfigError]:
        """Cached results of `rule_file` for this revision. A fixed-size cache would thrash with too many rules."""
        return {}

    @property
    def file(self) -> str:
        """The name of the rule file. The UID distinguishes `a-b/c` from `a/b-c`."""
        return f"{self.namespace}-{self.name}-{self.uid}.yaml"

    @property
    def ref(self) -> ResourceRef:
        """The kind, namespace and name of the resource."""
        return ResourceRef("PrometheusRule", self.namespace, self.name)


def rule_file(
    rules: SelectedRule,
    version: Version,
    namespace_label: str,
    thanos: bool = False,
    features: frozenset[str] = frozenset(),
) -> str | ConfigError:
    """Return the text of the rule file, or the error that excludes it.

    A non-empty `namespace_label` is enforced on every rule. `thanos` enables `partial_response_strategy`.
    """
    reader = version, namespace_label, thanos, features
    if reader not in rules.rendered:
        rules.rendered[reader] = _render(rules, *reader)
    return rules.rendered[reader]


def _render(
    rules: SelectedRule, version: Version, namespace_label: str, thanos: bool, features: frozenset[str]
) -> str | ConfigError:
    enforced = {namespace_label: rules.namespace} if namespace_label else {}
    try:
        groups = _groups(rules.spec, version, enforced)
        _check_dialect(rules.spec, version, features)
        if thanos:
            groups = [
                result | _partial_response_strategy(spec)
                for result, spec in zip(groups, rules.spec.groups, strict=True)
            ]
        return dump_yaml({"groups": groups}) if groups else "{}\n"
    except Exception as error:
        return as_config_error(error)


def _check_dialect(spec: PrometheusRuleSpec, version: Version, features: frozenset[str]) -> None:
    for i, group in enumerate(spec.groups):
        for j, rule in enumerate(group.rules):
            result = unsupported_syntax(str(rule.expr), version, features)
            if result is not None:
                raise ConfigError("InvalidExpression", f"groups[{i}].rules[{j}].expr: {result}")


def _groups(spec: PrometheusRuleSpec, version: Version, enforced: Mapping[str, str]) -> list[dict[str, Any]]:
    names = [group.name for group in spec.groups]
    for i, name in enumerate(names):
        if not name:
            raise ConfigError("InvalidRuleGroup", f"groups[{i}].name: must not be empty")
        if name in names[:i]:
            raise ConfigError("InvalidRuleGroup", f"groups[{i}].name: duplicate group name {name!r}")
    return [_group(group, f"groups[{i}]", version, enforced) for i, group in enumerate(spec.groups)]


def _group(group: RuleGroup, path: str, version: Version, enforced: Mapping[str, str]) -> dict[str, Any]:
    result: dict[str, Any] = {"name": group.name}
    if group.interval:
        result["interval"] = _duration(group.interval, f"{path}.interval")
    if group.query_offset and version >= (2, 53):
        result["query_offset"] = _duration(group.query_offset, f"{path}.query_offset")
    if group.limit is not None and version >= (2, 31):
        if not 0 <= group.limit < 2**31:
            raise ConfigError("InvalidRuleGroup", f"{path}.limit: {group.limit} is out of range")
        result["limit"] = group.limit
    if group.labels and version >= (3, 0):
        result["labels"] = _labels(group.labels, f"{path}.labels", version)
    if group.rules:
        result["rules"] = [_rule(rule, f"{path}.rules[{i}]", version, enforced) for i, rule in enumerate(group.rules)]
    return result


def _partial_response_strategy(group: RuleGroup) -> dict[str, str]:
    """Return whether Thanos evaluates rules when some stores do not respond. Its default is to abort."""
    strategy = group.partial_response_strategy
    if strategy and strategy.lower() not in ("abort", "warn"):
        path = f"group {group.name!r}: partial_response_strategy"
        raise ConfigError("InvalidRuleGroup", f"{path}: {strategy!r} must be abort or warn")
    return {"partial_response_strategy": strategy} if strategy else {}


def _rule(rule: Rule, path: str, version: Version, enforced: Mapping[str, str]) -> dict[str, Any]:
    if bool(rule.record) == bool(rule.alert):
        raise ConfigError("InvalidRule", f"{path}: exactly one of record and alert must be set")
    text = _expression(rule, path, version, enforced)
    result: dict[str, Any] = (
        {"record": rule.record, "expr": text} if rule.record else {"alert": rule.alert, "expr": text}
    )
    if rule.record:
        _check_record(rule, path, version)
    if rule.for_:
        result["for"] = _duration(rule.for_, f"{path}.for")
    if rule.keep_firing_for and version >= (2, 42):
        result["keep_firing_for"] = _duration(rule.keep_firing_for, f"{path}.keep_firing_for")
    if rule.labels or enforced:
        result["labels"] = _labels({**rule.labels, **enforced}, f"{path}.labels", version)
    if rule.annotations:
        result["annotations"] = _annotations(rule.annotations, f"{path}.annotations", version)
    if rule.alert:
        _check_templates(rule, path, version)
    return result


def _expression(rule: Rule, path: str, version: Version, enforced: Mapping[str, str]) -> str:
    """Return the validated expression, restricted to the namespace if one is enforced."""
    text = str(rule.expr)
    expression.check_expression(text, path, version >= UTF8_NAMES_SINCE)
    for label, namespace in enforced.items():
        try:
            text = enforce_label(text, label, namespace)
        except EnforcementError:
            raise ConfigError(
                "NotConfined", f"{path}.expr: cannot enforce the namespace label; simplify the expression"
            ) from None
    return text


def _check_record(rule: Rule, path: str, version: Version) -> None:
    if rule.annotations or rule.for_ or rule.keep_firing_for:
        raise ConfigError("InvalidRule", f"{path}: a recording rule cannot have annotations, for or keep_firing_for")
    plain = all(LABEL_NAME.fullmatch(part or "_") for part in rule.record.split(":")) and not rule.record[0].isdigit()
    # Prometheus 3 accepts UTF-8 names, except with braces, which suggest a misplaced expression.
    if not plain and (version < UTF8_NAMES_SINCE or "{" in rule.record or "}" in rule.record):
        raise ConfigError("InvalidRule", f"{path}.record: {rule.record!r} is not a valid metric name")


def _check_templates(rule: Rule, path: str, version: Version) -> None:
    for kind, texts in (("labels", rule.labels), ("annotations", rule.annotations)):
        for name, text in texts.items():
            result = template.template_error(text, version)
            if result is not None:
                raise ConfigError("InvalidTemplate", f"{path}.{kind}.{name}: {result}")


def _labels(spec: Mapping[str, str], path: str, version: Version) -> dict[str, str]:
    for name in spec:
        if name == "__name__" or not _is_label_name(name, version):
            raise ConfigError("InvalidLabelName", f"{path}: {name!r} is not an allowed label name")
    return dict(sorted(spec.items()))


def _annotations(spec: Mapping[str, str], path: str, version: Version) -> dict[str, str]:
    for name in spec:
        if not _is_label_name(name, version):
            raise ConfigError("InvalidAnnotation", f"{path}: {name!r} is not a valid annotation name")
    return dict(sorted(spec.items()))


def _is_label_name(name: str, version: Version) -> bool:
    return bool(name) if version >= UTF8_NAMES_SINCE else LABEL_NAME.fullmatch(name) is not None


def _duration(text: str, path: str) -> str:
    if duration_ms(text) is None:
        raise ConfigError("InvalidDuration", f"{path}: {text!r} is not a duration such as 5m")
    return text


def rule_files(
    selected_rules: Iterable[SelectedRule], context: PrometheusContext, skipped: list[Skipped], *, thanos: bool = False
) -> tuple[dict[str, str], ...]:
    """Return the data of each rule ConfigMap. Invalid PrometheusRules are appended to `skipped`."""
    files: list[tuple[str, str]] = []
    features = frozenset(",".join(getattr(context.spec, "enable_features", ())).split(","))
    for rules in selected_rules:
        label = context.enforced_namespace("prometheusrules", rules.namespace, rules.name)
        outcome = rule_file(rules, context.version, label, thanos, features)
        if isinstance(outcome, ConfigError):
            skipped.append(Skipped(rules.ref, outcome.code, outcome.message))
        elif len(outcome.encode()) > 2 * CHUNK_BYTES - 64 * 1024:
            skipped.append(Skipped(rules.ref, "TooLarge", "the rules exceed the ConfigMap size limit; split them"))
        else:
            files.append((rules.file, outcome))
    return tuple(pack_files(files))

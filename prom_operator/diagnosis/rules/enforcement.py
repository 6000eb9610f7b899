"""What enforcedNamespaceLabel does to a PrometheusRule. The manifests alone decide this."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk.control import Diagnosis, Link
from prom_operator.api.rules import PROMETHEUS_RULE
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.context import enforced_namespace_label
from prom_operator.config.promql.selectors import Matcher, vector_selectors
from prom_operator.config.rule_files.generate import SelectedRule

ENFORCEMENT = Link("Enforcement")


def enforced_label_of(source: SelectedRule, spec: PrometheusSpec | ThanosRulerSpec) -> str:
    """Return the label that a server enforces on a PrometheusRule, or an empty string if none applies."""
    return enforced_namespace_label(spec, PROMETHEUS_RULE.plural, source.namespace, source.name)


def diagnose_enforcement(source: SelectedRule, server: ResourceRef, label: str) -> Iterator[Diagnosis]:
    """Yield a warning for each rule that asks for another namespace. `label` is empty if the rule is exempt."""
    if not label:
        return
    enforced = Matcher(label, "=", source.namespace)
    for group_index, group in enumerate(source.spec.groups):
        for index, rule in enumerate(group.rules):
            matchers = (matcher for selector in vector_selectors(str(rule.expr)) for matcher in selector.matchers)
            if (replaced := next((matcher for matcher in matchers if _contradicts(matcher, enforced)), None)) is None:
                continue
            yield ENFORCEMENT.warning(
                "NamespaceEnforced",
                f"enforcedNamespaceLabel of {server} replaces {replaced} with {enforced} "
                f"in {rule.alert or rule.record}",
                f"Move the rule to the namespace of its series. {exemption(source)}",
                f"spec.groups[{group_index}].rules[{index}].expr",
            )


def exemption(source: SelectedRule) -> str:
    """Return the remedy that lets a PrometheusRule read all namespaces."""
    entry = f"resource: {PROMETHEUS_RULE.plural}, namespace: {source.namespace}, name: {source.name}"
    return f"To let it read all namespaces, add {{{entry}}} to the server's spec.excludedFromEnforcement."


def _contradicts(matcher: Matcher, enforced: Matcher) -> bool:
    if matcher.label != enforced.label:
        return False
    if matcher.operator == "!=":
        return matcher.value == enforced.value
    return bool(matcher.literals) and enforced.value not in matcher.literals

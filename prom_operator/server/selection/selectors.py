"""Label selectors, and the kinds of resources that a server selects with them.

As in prometheus-operator, an absent object selector matches nothing and an empty one everything. An absent namespace
selector means the server's own namespace, and an empty one all namespaces.
"""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import Resource
from common.sdk.kube import NAMESPACE_NAME_LABEL
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.monitors import POD_MONITOR_KIND, PROBE_KIND, SERVICE_MONITOR_KIND
from prom_operator.api.rules import PROMETHEUS_RULE, PROMETHEUS_RULE_KIND
from prom_operator.api.scrape_configs import SCRAPE_CONFIG_KIND
from prom_operator.api.shared import LabelSelector, SelectorRequirement
from prom_operator.api.v1 import CommonSpec
from prom_operator.config.errors import crd_name
from prom_operator.server.observation import ServerSpec

Labels = Mapping[str, str]
MONITOR_KINDS = (SERVICE_MONITOR_KIND, POD_MONITOR_KIND, PROBE_KIND, SCRAPE_CONFIG_KIND)
"""The kinds that produce scrape jobs."""
SELECTABLE_KINDS = (*MONITOR_KINDS, PROMETHEUS_RULE_KIND)
_FIELD_PREFIXES = {
    SERVICE_MONITOR_KIND.resource: "service_monitor",
    POD_MONITOR_KIND.resource: "pod_monitor",
    PROBE_KIND.resource: "probe",
    SCRAPE_CONFIG_KIND.resource: "scrape_config",
    PROMETHEUS_RULE: "rule",
    V1ALPHA1.resource: "alertmanager_config",
}


def matches(selector: LabelSelector, labels: Labels) -> bool:
    """Whether the labels satisfy every label and expression of the selector."""
    if not selector.match_labels.items() <= labels.items():
        return False
    return all(_matches_requirement(item, labels) for item in selector.match_expressions)


def selects(selector: LabelSelector | None, labels: Labels) -> bool:
    """Whether the selector is present and matches the labels."""
    return selector is not None and matches(selector, labels)


def matches_namespace(selector: LabelSelector, name: str, labels: Labels | None) -> bool | None:
    """Whether the selector matches a namespace. Return None if that depends on labels that are not known."""
    if labels is not None:
        return matches(selector, labels)
    by_name = LabelSelector(
        match_labels={key: value for key, value in selector.match_labels.items() if key == NAMESPACE_NAME_LABEL},
        match_expressions=tuple(item for item in selector.match_expressions if item.key == NAMESPACE_NAME_LABEL),
    )
    if not matches(by_name, {NAMESPACE_NAME_LABEL: name}):
        return False
    return True if by_name == selector else None


def select_namespaces(selector: LabelSelector | None, own: str, known: Mapping[str, Labels | None]) -> frozenset[str]:
    """Return the namespaces that are certainly selected. `known` maps each namespace to its labels, or to None."""
    if selector is None:
        return frozenset((own,))
    return frozenset(name for name, labels in known.items() if matches_namespace(selector, name, labels))


def _matches_requirement(item: SelectorRequirement, labels: Labels) -> bool:
    match item.operator:
        case "In":
            return labels.get(item.key) in item.values
        case "NotIn":
            return labels.get(item.key) not in item.values
        case "Exists":
            return item.key in labels
        case "DoesNotExist":
            return item.key not in labels


def is_selectable(resource: Resource) -> bool:
    """Whether a server can select resources of this type."""
    return resource in _FIELD_PREFIXES


def selectors_for(resource: Resource, spec: ServerSpec) -> tuple[LabelSelector | None, LabelSelector | None]:
    """Return the object selector and namespace selector for a type. Both are None if the kind cannot select it."""
    prefix = _FIELD_PREFIXES[resource]
    return getattr(spec, f"{prefix}_selector", None), getattr(spec, f"{prefix}_namespace_selector", None)


def namespace_selector_field(resource: Resource, spec: ServerSpec) -> str:
    """Return the path of the namespace selector for a type that the server can select."""
    return "spec." + crd_name(spec, f"{_FIELD_PREFIXES[resource]}_namespace_selector")


def selects_namespaces(spec: ServerSpec) -> bool:
    """Whether any namespace selector is set."""
    return any(selectors_for(resource, spec)[1] is not None for resource in _FIELD_PREFIXES)


def is_config_unmanaged(spec: CommonSpec) -> bool:
    """Whether no monitor selector is set, in which case the user writes the configuration."""
    return all(selectors_for(kind.resource, spec)[0] is None for kind in MONITOR_KINDS)

"""Label selectors, and the kinds of resources that a Prometheus selects with them.

An absent object selector takes nothing, an empty one everything; an absent namespace selector means the Prometheus's
own namespace, an empty one every namespace. These are the ecosystem's rules, and not those of Kubernetes itself.
"""

from __future__ import annotations

from collections.abc import Mapping

from common.kube.resource import Resource
from prom_operator.api.monitors import POD_MONITOR_KIND, PROBE_KIND, SERVICE_MONITOR_KIND
from prom_operator.api.rules import PROMETHEUS_RULE, PROMETHEUS_RULE_KIND
from prom_operator.api.scrape_configs import SCRAPE_CONFIG_KIND
from prom_operator.api.shared import LabelSelector, SelectorRequirement
from prom_operator.api.v1 import CommonSpec

Labels = Mapping[str, str]
MONITOR_KINDS = (SERVICE_MONITOR_KIND, POD_MONITOR_KIND, PROBE_KIND, SCRAPE_CONFIG_KIND)
"""Types that scrape jobs are made from, in the order of the jobs."""
SELECTABLE_KINDS = (*MONITOR_KINDS, PROMETHEUS_RULE_KIND)
_FIELD_PREFIXES = {
    **{kind.resource: prefix for kind, prefix in zip(
        MONITOR_KINDS, ("service_monitor", "pod_monitor", "probe", "scrape_config"), strict=True
    )},
    PROMETHEUS_RULE: "rule",
}  # fmt: skip


def matches(selector: LabelSelector, labels: Labels) -> bool:
    """True when every label and every expression of the selector holds."""
    if any(labels.get(name) != value for name, value in selector.match_labels.items()):
        return False
    return all(_matches_requirement(item, labels) for item in selector.match_expressions)


def selects(selector: LabelSelector | None, labels: Labels) -> bool:
    """Whether an object with these labels is taken; an absent selector takes nothing."""
    return selector is not None and matches(selector, labels)


def select_namespaces(selector: LabelSelector | None, own: str, known: Mapping[str, Labels]) -> frozenset[str]:
    """The namespaces to look into. `known` maps each namespace to its labels."""
    if selector is None:
        return frozenset((own,))
    return frozenset(name for name, labels in known.items() if matches(selector, labels))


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
    """Whether it is one of those types."""
    return resource in _FIELD_PREFIXES


def selectors_for(resource: Resource, spec: CommonSpec) -> tuple[LabelSelector | None, LabelSelector | None]:
    """What a Prometheus takes of a type, and from which namespaces. An agent takes no rules."""
    prefix = _FIELD_PREFIXES[resource]
    return getattr(spec, f"{prefix}_selector", None), getattr(spec, f"{prefix}_namespace_selector", None)


def is_config_unmanaged(spec: CommonSpec) -> bool:
    """Nothing at all is selected: then the user writes the configuration, and the operator leaves it alone."""
    return all(selectors_for(kind.resource, spec)[0] is None for kind in MONITOR_KINDS)

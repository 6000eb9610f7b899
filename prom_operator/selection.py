"""Which types a Prometheus selects, and by which of its fields."""

from __future__ import annotations

from common.kube.resource import Resource
from prom_operator.api.monitors import POD_MONITOR_KIND, PROBE_KIND, SERVICE_MONITOR_KIND
from prom_operator.api.rules import PROMETHEUS_RULE, PROMETHEUS_RULE_KIND
from prom_operator.api.scrape_configs import SCRAPE_CONFIG_KIND
from prom_operator.api.shared import LabelSelector
from prom_operator.api.v1 import Servers

MONITORS = (SERVICE_MONITOR_KIND, POD_MONITOR_KIND, PROBE_KIND, SCRAPE_CONFIG_KIND)
"""Types that scrape jobs are made from, in the order of the jobs."""
SELECTED = (*MONITORS, PROMETHEUS_RULE_KIND)
_FIELDS = {
    **{kind.resource: prefix for kind, prefix in zip(
        MONITORS, ("service_monitor", "pod_monitor", "probe", "scrape_config"), strict=True
    )},
    PROMETHEUS_RULE: "rule",
}  # fmt: skip


def selects(resource: Resource) -> bool:
    """Whether it is one of those types."""
    return resource in _FIELDS


def selectors(resource: Resource, spec: Servers) -> tuple[LabelSelector | None, LabelSelector | None]:
    """What a Prometheus takes of a type, and from which namespaces. An agent takes no rules."""
    prefix = _FIELDS[resource]
    return getattr(spec, f"{prefix}_selector", None), getattr(spec, f"{prefix}_namespace_selector", None)


def unmanaged(spec: Servers) -> bool:
    """Nothing at all is selected: then the user writes the configuration, and the operator leaves it alone."""
    return all(selectors(kind.resource, spec)[0] is None for kind in MONITORS)

"""Kubernetes service discovery for monitors, including their label selectors."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from prom_operator.api.monitors import MonitorSpec
from prom_operator.api.scraping import ScrapeClass
from prom_operator.api.shared import LabelSelector, NamespaceSelector
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import relabeling
from prom_operator.config.prometheus.context import JobSource, PrometheusContext
from prom_operator.config.prometheus.http_client import client_config
from prom_operator.config.references import Resolver

Release = tuple[int, int]
SELECTORS_SINCE: Release = (2, 17)
LABEL_KEY = r"(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?"
LABEL_VALUE = r"(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?"
_KEY, _VALUE = re.compile(LABEL_KEY), re.compile(LABEL_VALUE)


def namespaces(spec: NamespaceSelector, own: str, context: PrometheusContext) -> list[str]:
    """The namespaces to look into; empty means all."""
    if context.spec.ignore_namespace_selectors:
        return [own]
    if spec.any:
        return []
    return list(spec.match_names) or [own]


def monitor_sd_configs(
    spec: MonitorSpec,
    role: str,
    selected_roles: Sequence[str],
    source: JobSource,
    scrape_class: ScrapeClass,
    since: Release,
) -> list[dict[str, Any]]:
    """Where the targets of a ServiceMonitor or PodMonitor are found. `since`: when nodes could be attached to them."""
    context = source.context
    attached = spec.attach_metadata or scrape_class.attach_metadata
    node = None if attached is None or context.version < since else bool(attached.node)
    selectors = role_selectors(spec.selector, selected_roles) if _uses_role_selector(spec, context) else ()
    names = namespaces(spec.namespace_selector, source.namespace, context)
    return kubernetes_sd_configs(role, names, context, source.prometheus_values, node, selectors)


def _uses_role_selector(spec: MonitorSpec, context: PrometheusContext) -> bool:
    if spec.selector_mechanism != "RoleSelector":
        return False
    if not context.at_least(*SELECTORS_SINCE):
        raise ConfigError(
            "InvalidSelector",
            f"selectorMechanism: RoleSelector needs Prometheus {SELECTORS_SINCE[0]}.{SELECTORS_SINCE[1]}",
        )
    return True


def selector_steps(spec: MonitorSpec, what: str) -> list[relabeling.Step]:
    """The selector as relabeling steps, unless the API server selects."""
    return [] if spec.selector_mechanism == "RoleSelector" else label_selector_steps(spec.selector, what)


def kubernetes_sd_configs(
    role: str,
    names: Sequence[str],
    context: PrometheusContext,
    api_server: Resolver,
    attach_node: bool | None = None,
    selectors: Sequence[Mapping[str, str]] = (),
) -> list[dict[str, Any]]:
    """A kubernetes_sd_configs section."""
    config: dict[str, Any] = {"role": role}
    if names:
        config["namespaces"] = {"names": list(names)}
    server = context.spec.api_server_config
    if server is not None:
        config |= {"api_server": server.host, **client_config(server, context, api_server)}
    if attach_node is not None:
        config["attach_metadata"] = {"node": attach_node}
    if selectors:
        config["selectors"] = list(selectors)
    return [config]


def role_selectors(selector: LabelSelector, roles: Sequence[str]) -> list[dict[str, str]]:
    """What the API server is asked to select, instead of relabeling what it sends."""
    check_selector(selector)
    terms = [(name, f"{name}={value}") for name, value in selector.match_labels.items()]
    for item in selector.match_expressions:
        match item.operator:
            case "In" | "NotIn":
                terms.append((item.key, f"{item.key} {item.operator.lower()} ({','.join(sorted(item.values))})"))
            case "Exists":
                terms.append((item.key, item.key))
            case "DoesNotExist":
                terms.append((item.key, f"!{item.key}"))
    label = ",".join(term for _, term in sorted(terms))
    return [{"role": role, "label": label} for role in roles]


def label_selector_steps(selector: LabelSelector, what: str) -> list[relabeling.Step]:
    """Keep the Services or pods that a selector names. `what` is service or pod.

    A label that is not there and one that is empty look the same in a meta label, so its presence is asked for too.
    """
    check_selector(selector)
    steps = [
        relabeling.keep(_meta_labels(what, name), f"({value});true")
        for name, value in sorted(selector.match_labels.items())
    ]
    for item in selector.match_expressions:
        present = [f"__meta_kubernetes_{what}_labelpresent_{relabeling.sanitize(item.key)}"]
        match item.operator:
            case "In":
                steps.append(relabeling.keep(_meta_labels(what, item.key), f"({'|'.join(item.values)});true"))
            case "NotIn":
                steps.append(relabeling.drop(_meta_labels(what, item.key), f"({'|'.join(item.values)});true"))
            case "Exists":
                steps.append(relabeling.keep(present, "true"))
            case "DoesNotExist":
                steps.append(relabeling.drop(present, "true"))
    return steps


def _meta_labels(what: str, name: str) -> list[str]:
    part = relabeling.sanitize(name)
    return [f"__meta_kubernetes_{what}_label_{part}", f"__meta_kubernetes_{what}_labelpresent_{part}"]


def check_selector(selector: LabelSelector) -> None:
    """Raises LeftOut for a selector that the API server would not take."""
    keys = [*selector.match_labels, *(item.key for item in selector.match_expressions)]
    values = [*selector.match_labels.values(), *(value for item in selector.match_expressions for value in item.values)]
    problem = next((key for key in keys if not _KEY.fullmatch(key)), None)
    if problem is None:
        problem = next((value for value in values if not _VALUE.fullmatch(value)), None)
    if problem is not None:
        raise ConfigError("InvalidSelector", f"selector: {problem!r} cannot stand in a label")
    for item in selector.match_expressions:
        if bool(item.values) != (item.operator in ("In", "NotIn")):
            raise ConfigError(
                "InvalidSelector", f"selector: {item.operator} {'has no' if item.values else 'needs'} values"
            )

"""Kubernetes service discovery for monitors, including their label selectors."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from prom_operator.api.monitors import MonitorSpec
from prom_operator.api.scraping import ScrapeClass
from prom_operator.api.shared import AttachMetadata, LabelSelector, NamespaceSelector
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import relabeling
from prom_operator.config.prometheus.context import JobSource, PrometheusContext
from prom_operator.config.prometheus.http_client import client_config
from prom_operator.config.references import Resolver

SELECTORS_SINCE = (2, 17)
NODE_METADATA_SINCE = {"pod": (2, 35), "endpoints": (2, 37), "endpointslice": (2, 37)}
"""The roles that can attach node metadata, with the first version for each."""
LABEL_KEY = r"(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?"
LABEL_VALUE = r"(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?"
_KEY = re.compile(LABEL_KEY)
_VALUE = re.compile(LABEL_VALUE)


def namespaces(spec: NamespaceSelector, own: str, context: PrometheusContext) -> list[str]:
    """Return the namespaces in which to discover targets. An empty list means all namespaces."""
    return [own] if context.spec.ignore_namespace_selectors else requested_namespaces(spec, own)


def requested_namespaces(spec: NamespaceSelector, own: str) -> list[str]:
    """Return the namespaces that a monitor asks for. An empty list means all namespaces."""
    if spec.any:
        return []
    return list(spec.match_names) or [own]


def monitor_sd_configs(
    spec: MonitorSpec, role: str, source: JobSource, scrape_class: ScrapeClass
) -> list[dict[str, object]]:
    """Return the discovery section of a monitor."""
    context = source.context
    selected_roles = [role] if role == "pod" else [role, "service"]
    attached = spec.attach_metadata or scrape_class.attach_metadata
    if context.zones and not context.pods_have_zones:
        attached = AttachMetadata(node=True)  # sharding reads the zone from the node's labels
    node = None if attached is None or context.version < NODE_METADATA_SINCE[role] else bool(attached.node)
    selectors = role_selectors(spec.selector, selected_roles) if _uses_role_selector(spec, context) else ()
    names = namespaces(spec.namespace_selector, source.namespace, context)
    return kubernetes_sd_configs(role, names, context, source.prometheus_values, node, selectors)


def _uses_role_selector(spec: MonitorSpec, context: PrometheusContext) -> bool:
    if spec.selector_mechanism != "RoleSelector":
        return False
    if not context.at_least(*SELECTORS_SINCE):
        needed = ".".join(map(str, SELECTORS_SINCE))
        raise ConfigError.at(
            "InvalidSelector", "selectorMechanism", f"RoleSelector requires Prometheus {needed} or later"
        )
    return True


def selector_steps(spec: MonitorSpec, what: str) -> list[relabeling.Step]:
    """Return the selector as relabeling steps, or no steps if the API server does the filtering."""
    return [] if spec.selector_mechanism == "RoleSelector" else label_selector_steps(spec.selector, what)


def kubernetes_sd_configs(
    role: str,
    names: Sequence[str],
    context: PrometheusContext,
    api_server: Resolver,
    attach_node: bool | None = None,
    selectors: Sequence[Mapping[str, str]] = (),
) -> list[dict[str, object]]:
    """Return a `kubernetes_sd_configs` section."""
    config: dict[str, object] = {"role": role}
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
    """Return the selectors with which the API server filters targets, as an alternative to relabeling."""
    check_selector(selector)
    return [{"role": role, "label": selector_text(selector)} for role in roles]


def selector_text(selector: LabelSelector) -> str:
    """Return a selector as kubectl and the API server take it."""
    terms = [(name, f"{name}={value}") for name, value in selector.match_labels.items()]
    for item in selector.match_expressions:
        match item.operator:
            case "In" | "NotIn":
                terms.append((item.key, f"{item.key} {item.operator.lower()} ({','.join(sorted(item.values))})"))
            case "Exists":
                terms.append((item.key, item.key))
            case "DoesNotExist":
                terms.append((item.key, f"!{item.key}"))
    return ",".join(term for _, term in sorted(terms))


def label_selector_steps(selector: LabelSelector, what: str) -> list[relabeling.Step]:
    """Convert a label selector to relabeling steps. `what` is service, pod or ingress.

    A meta label is empty for both missing and empty labels, so the steps also check `labelpresent`.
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
    """Raise ConfigError for a label selector that the API server would reject."""
    keys = [*selector.match_labels, *(item.key for item in selector.match_expressions)]
    values = [*selector.match_labels.values(), *(value for item in selector.match_expressions for value in item.values)]
    problem = next((key for key in keys if not _KEY.fullmatch(key)), None)
    if problem is None:
        problem = next((value for value in values if not _VALUE.fullmatch(value)), None)
    if problem is not None:
        raise ConfigError.at("InvalidSelector", "selector", f"{problem!r} is not a valid label key or value")
    for item in selector.match_expressions:
        if bool(item.values) != (item.operator in ("In", "NotIn")):
            verb = "does not allow" if item.values else "requires"
            raise ConfigError.at("InvalidSelector", "selector", f"operator {item.operator} {verb} values")

"""Says why a Prometheus makes no use of a monitor or rule, and which edit changes that."""

from __future__ import annotations

import shlex
from collections.abc import Iterator

from common.sdk import CustomResource
from common.sdk.cli import Cluster, value
from common.sdk.doctor import Finding
from common.sdk.kube import NAMESPACE
from prom_operator.api.shared import LabelSelector
from prom_operator.cli.monitoring.needs import Need, endpoints_of
from prom_operator.cli.monitoring.server import MONITORING, Server
from prom_operator.config.prometheus import kubernetes_sd
from prom_operator.config.prometheus.job import honor_settings
from prom_operator.server.selection.selectors import Labels, matches, select_namespaces, selectors_for

_SELECTOR_PREFIXES = {"PodMonitor": "podMonitor", "ServiceMonitor": "serviceMonitor", "PrometheusRule": "rule"}
_NAMESPACE_NAME = "kubernetes.io/metadata.name"


def gaps(server: Server, cluster: Cluster, need: Need, found: CustomResource) -> Iterator[Finding]:
    """Yield all that keeps one candidate from meeting a need. Raises Unreadable."""
    unselected = [*_label_gaps(server, cluster, need, found), *_namespace_gaps(server, found)]
    yield from unselected
    yield from _enforcement_gaps(server, cluster, need, found)
    if need.target_namespace:
        yield from _override_gaps(server, need, found)
    if unselected:
        return
    if not (server.jobs_of(found) if need.target_namespace else server.has_rule_file(found)):
        yield MONITORING.warning(
            f"{server} selects {_named(found)}, but its configuration lacks it",
            f"Make sure that its operator runs and watches namespace {found.metadata.namespace}, "
            f"and read the warnings of `triad status {server.cluster.argument}`.",
        )
    elif need.target_namespace:
        yield from server.discovery_gaps({"scrape_configs": server.jobs_of(found)})


def label_edits(selector: LabelSelector, labels: Labels) -> list[str]:
    """Return the arguments of `kubectl label` after which the selector matches.

    There are none if a label has to change or go, because another server may select by it.
    """
    added = dict(selector.match_labels)
    for item in selector.match_expressions:
        if item.operator in ("In", "Exists"):
            added.setdefault(item.key, item.values[0] if item.values else "true")
    if not matches(selector, {**added, **labels}):
        return []
    return [shlex.quote(f"{key}={text}") for key, text in added.items() if key not in labels]


def _label_gaps(server: Server, cluster: Cluster, need: Need, found: CustomResource) -> Iterator[Finding]:
    resource = found.kind.resource
    meta = found.metadata
    selector, _ = selectors_for(resource, server.spec)
    if selector is not None and matches(selector, meta.labels):
        return
    field = f"spec.{_SELECTOR_PREFIXES[resource.kind]}Selector"
    if selector is None:
        remedy = f"Set its {field}; {{}} selects all."
    elif edits := " ".join(label_edits(selector, meta.labels)):
        subject = f"{resource.plural} {meta.name}"
        if need.is_generated:
            subject = f"{cluster.kind.resource.qualified_name} {cluster.name}"
        remedy = f"Run `kubectl -n {meta.namespace} label {subject} {edits}`, or set monitoring.labels with Helm."
    else:
        remedy = f"Its {field} rules out a label of the {resource.kind}. Change either."
    yield MONITORING.warning(f"{server} does not select {_named(found)}", remedy)


def _namespace_gaps(server: Server, found: CustomResource) -> Iterator[Finding]:
    resource = found.kind.resource
    namespace = found.metadata.namespace
    _, selector = selectors_for(resource, server.spec)
    labels: Labels = {}
    if selector is not None and selector != LabelSelector():
        listed = server.survey.by_namespace(NAMESPACE, None, f"{_NAMESPACE_NAME}={namespace}").get("", ())
        labels = value(next(iter(listed), None), dict, "metadata", "labels")
    if namespace in select_namespaces(selector, server.cluster.namespace, {namespace: labels}):
        return
    remedy = (
        f"Include the namespace in its spec.{_SELECTOR_PREFIXES[resource.kind]}NamespaceSelector; {{}} selects all."
    )
    if selector is not None and (edits := label_edits(selector, labels)):
        remedy = f"Run `kubectl label namespace {namespace} {' '.join(edits)}`."
    yield MONITORING.warning(f"{server} selects no {resource.kind} in namespace {namespace}", remedy)


def _enforcement_gaps(server: Server, cluster: Cluster, need: Need, found: CustomResource) -> Iterator[Finding]:
    resource = found.kind.resource
    namespace = found.metadata.namespace
    label = server.context.enforced_namespace(resource.plural, namespace, found.metadata.name)
    if not label:
        return
    if not need.target_namespace:
        if need.series_namespaces == {namespace}:
            return
        effect = f"restricts the rules in namespace {namespace} to the series of that namespace"
    elif label == "namespace" and namespace != cluster.namespace:
        effect = f"overwrites the namespace label of what the {resource.kind}s in namespace {namespace} scrape"
    else:
        return
    entry = f"{{group: {resource.group}, resource: {resource.plural}, namespace: {namespace}}}"
    yield MONITORING.warning(
        f"enforcedNamespaceLabel of {server} {effect}",
        f"Add {entry} to its spec.excludedFromEnforcement. Tenants must not be able to write to that namespace.",
    )


def _override_gaps(server: Server, need: Need, found: CustomResource) -> Iterator[Finding]:
    searched = kubernetes_sd.namespaces(found.spec.namespace_selector, found.metadata.namespace, server.context)
    if searched and need.target_namespace not in searched:
        yield MONITORING.warning(
            f"ignoreNamespaceSelectors of {server} keeps {_named(found)} out of namespace {need.target_namespace}",
            f"Copy the monitor to namespace {need.target_namespace}.",
        )
    requested = any(endpoint.honor_labels for endpoint in endpoints_of(found.spec))
    if need.honors_labels and not honor_settings(requested, None, server.context)["honor_labels"]:
        yield MONITORING.warning(
            f"{server} gives the metrics from {_named(found)} the namespace of the operator",
            "Remove its spec.overrideHonorLabels." if requested else "Set honorLabels: true in the monitor's endpoint.",
        )


def _named(found: CustomResource) -> str:
    return f"{found.kind.resource.kind} {found.metadata.namespace}/{found.metadata.name}"

"""Says why a Prometheus makes no use of a monitor or rule, and which edit changes that."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import CustomResource
from common.sdk.cli import Cluster, value
from common.sdk.doctor import Finding
from common.sdk.kube import NAMESPACE, NAMESPACE_NAME_LABEL
from prom_operator.cli.monitoring.needs import Need, endpoints_of
from prom_operator.cli.monitoring.server import MONITORING, Server
from prom_operator.config.prometheus import kubernetes_sd
from prom_operator.config.prometheus.job import honor_settings
from prom_operator.diagnosis.selection import label_gaps, namespace_gaps


def gaps(server: Server, cluster: Cluster, need: Need, found: CustomResource) -> Iterator[Finding]:
    """Yield all that keeps one candidate from meeting a need. Raises Unreadable."""
    unselected = list(_selection_gaps(server, cluster, need, found))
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


def _selection_gaps(server: Server, cluster: Cluster, need: Need, found: CustomResource) -> Iterator[Finding]:
    labeled = f"{cluster.kind.resource.qualified_name} {cluster.name}" if need.is_generated else ""
    for gap in label_gaps(found, server, labeled, ", or set monitoring.labels with Helm"):
        yield MONITORING.warning(gap.message, gap.remedy)
    gaps = list(namespace_gaps(found, server, None))
    if not all(gap.is_problem for gap in gaps):  # the selector tests more than the name
        gaps = list(namespace_gaps(found, server, _namespace_labels(server, found.metadata.namespace)))
    yield from (MONITORING.warning(gap.message, gap.remedy) for gap in gaps)


def _namespace_labels(server: Server, name: str) -> dict[str, str]:
    listed = server.survey.by_namespace(NAMESPACE, None, f"{NAMESPACE_NAME_LABEL}={name}").get("", ())
    return value(next(iter(listed), None), dict, "metadata", "labels")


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

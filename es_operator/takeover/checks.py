"""Compares the spec with the source of a takeover, before anything of the source is changed."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Reason
from common.sdk.workload import as_mappings
from es_operator.api.versions import Version, parse_version
from es_operator.cluster.observation import Observation
from es_operator.takeover.observation import SourceNode, SourceSet
from es_operator.takeover.traits import spec_differences, traits_of
from es_operator.upgrade.observation import Release
from es_operator.workload.layout import NodeGroup
from es_operator.workload.objects import pod_labels, pod_template

OLDEST_SOURCE = Version(7, 0, 0)
MISMATCH = "SourceMismatch"


def spec_problems(observed: Observation) -> Iterator[Reason]:
    """Yield what makes a takeover impossible, whatever the source looks like."""
    hub = observed.hub
    config = observed.tls.config
    if hub.distribution != "elasticsearch" or (observed.version or OLDEST_SOURCE) < OLDEST_SOURCE:
        yield Reason("InvalidSpec", "spec.takeover needs Elasticsearch 7 or later. Restore a snapshot instead.")
    if hub.restore_from is not None:
        yield Reason("InvalidSpec", "spec.takeover conflicts with spec.restoreFrom. Remove one of them.")
    needed = {
        "spec.auth.elasticPasswordSecret": hub.auth and hub.auth.elastic_password_secret,
        "spec.tls.httpSecret": config.http or config.plain_http,
        "spec.takeover.transportSecret": config.transport or (hub.takeover and hub.takeover.transport_secret),
    }
    for field in (field for field, given in needed.items() if config.secured and not given):
        message = f"{field} is required for a source with TLS. For one without, set spec.tls.mode: Disabled."
        yield Reason("InvalidSpec", message, field)


def edit_problems(observed: Observation) -> Iterator[Reason]:
    """Yield where an edit during the takeover departs from the baseline."""
    baseline = observed.takeover_record.baseline if observed.takeover_record else None
    if baseline is None or not observed.workloads:
        return
    for group in observed.layout.groups:
        field = f"spec.nodeSets[{observed.hub.node_sets.index(group.node_set)}]"
        for name in (name for name in group.nodes if name in baseline.nodes):
            for text in spec_differences(observed, group, baseline.nodes[name]):
                yield Reason("TakeoverUnfinished", f"The source's node {name} {text}.", field)


def object_problems(observed: Observation, release: Release) -> Iterator[Reason]:
    """Yield where the spec differs from the source's Kubernetes objects."""
    sets = {found.workload.name: found for found in observed.source.stateful_sets}
    for group in observed.layout.groups:
        field = f"spec.nodeSets[{observed.hub.node_sets.index(group.node_set)}]"
        found = sets.get(group.name)
        if found is None:
            remedy = "Correct statefulSet.name. To create a new cluster instead, remove spec.takeover"
            yield Reason("SourceNotFound", f"There is no StatefulSet {group.name} to take over. {remedy}.", field)
        elif found.origin is None:
            message = f"StatefulSet {group.name} was not created by ECK, or by Elastic's or Bitnami's chart"
            yield Reason("SourceUnknown", f"{message}. Restore a snapshot into a new cluster instead.", field)
        else:
            problems = (*_identity_problems(observed, group, found), *_label_problems(observed, group, found, release))
            yield from (Reason(MISMATCH, f"Node set {group.node_set.name}: {text}.", field) for text in problems)
    secret = observed.hub.takeover.transport_secret if observed.hub.takeover else None
    if secret is not None and not any(secret in found.secrets for found in sets.values()):
        yield Reason(MISMATCH, f"spec.takeover.transportSecret: the source does not mount Secret {secret}. Correct it.")
    if observed.source.transport_problem:
        yield Reason("CertificateUnusable", f"spec.takeover.transportSecret: {observed.source.transport_problem}")


def _identity_problems(observed: Observation, group: NodeGroup, found: SourceSet) -> Iterator[str]:
    claims = found.workload.claims or ()
    if found.workload.replicas != group.count:
        yield f"the source has {found.workload.replicas} nodes. Set count to that, and scale after the takeover"
    if len(claims) > 1 or (claims and not found.data_path):
        yield "the data must be at the root of the only PVC of each pod. Restore a snapshot into a new cluster instead"
    elif not claims and not group.ephemeral:
        yield "the source has no PVCs. Set statefulSet.ephemeral, which only nodes without data or votes can have"
    elif claims and (group.ephemeral or claims[0] != observed.layout.claim_of(group)):
        yield f"the nodes would start on empty volumes. Set statefulSet.claimName to {claims[0]}"


def _label_problems(observed: Observation, group: NodeGroup, found: SourceSet, release: Release) -> Iterator[str]:
    """The source has to be able to take its pods back, and every Service has to keep its endpoints."""
    template = pod_template(observed, group, release, pod_labels(observed, group))
    labels = template["metadata"]["labels"]
    containers = as_mappings(template["spec"].get("containers"))
    ports = {port.get("name") for container in containers for port in as_mappings(container.get("ports"))}
    services = [service for service in observed.source.neighbors if service.selects(found.labels)]
    selectors = {f"StatefulSet {group.name}": found.selector, **{f"Service {s.name}": s.selector for s in services}}
    for owner, selector in selectors.items():
        for name, value in sorted(selector.items() - labels.items()):
            own = name in pod_labels(observed, group)
            remedy = f"The operator sets it to {labels.get(name)}" if own else "Add it to podTemplate.metadata.labels"
            yield f"{owner} selects the label {name}={value}, which the new pods would lack. {remedy}"
    for service in services:
        for name in sorted(service.port_names - ports):
            yield f"Service {service.name} targets the port {name}. Give the container port that name in podTemplate"


def node_problems(observed: Observation) -> Iterator[Reason]:
    """Yield where the spec differs from what the source's nodes report."""
    groups = {node: group for group in observed.layout.groups for node in group.nodes}
    sets = {found.workload.name: found for found in observed.source.stateful_sets}
    for joined in observed.cluster.nodes if observed.cluster else ():
        if joined.name not in groups:
            yield Reason(MISMATCH, f"Node {joined.name} is in the cluster, but in no node set. Add its StatefulSet.")
        elif parse_version(joined.version) != observed.version:
            message = f"{joined.name} runs {joined.version}. Set spec.version to that, and upgrade after the takeover."
            yield Reason(MISMATCH, message, "spec.version")
    for node in (node for node in observed.source.nodes if node.name in groups):
        group = groups[node.name]
        problems = (
            *_setting_problems(observed, sets[group.name], node),
            *spec_differences(observed, group, traits_of(observed, node)),
        )
        yield from (Reason(MISMATCH, f"{node.name} {text}.") for text in problems)


def _setting_problems(observed: Observation, found: SourceSet, node: SourceNode) -> Iterator[str]:
    settings = node.settings
    if (name := settings.get("cluster.name", "elasticsearch")) != observed.cluster_name:
        yield f"is in the cluster {name}. Set spec.clusterName to that"
    if (settings.get("xpack.security.transport.ssl.enabled") == "true") != observed.tls.config.secured:
        yield "differs from spec.tls.mode in its use of TLS. Recreate this resource with the source's mode"
    path = settings.get("path.data", observed.layout.data_path)
    if found.data_path and path.rstrip("/") != found.data_path.rstrip("/"):
        yield f"keeps its data in {path}, not at the root of its PVC. Restore a snapshot into a new cluster instead"

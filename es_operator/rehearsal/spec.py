"""Builds the spec of a copy, which restores the snapshots of the original and reaches nothing else."""

from __future__ import annotations

from common.sdk import JsonDict, JsonMapping
from common.sdk.rehearsal import CopySpec, Isolation
from common.sdk.workload import MAX_NAME_LENGTH, find_container, json_digest, standard_labels
from es_operator.api import v1
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.rehearsal.node_sets import fitting_node_sets, is_reduced
from es_operator.rehearsal.observation import Original
from es_operator.rehearsal.settings import isolate_config, isolate_environment, require_known_settings
from es_operator.rollout.overrides import SKIP_ANNOTATION
from es_operator.workload.memory import DEFAULT_MEMORY
from es_operator.workload.names import APPLICATION, CONTAINER, MASTER_LABEL, OPERATOR, SERVING_LABEL

RESTORED_INDICES = {
    "elasticsearch": ("*", "-.watches*", "-.triggered_watches*"),
    "opensearch": ("*", "-.*", ".kibana*"),
}
"""Watcher and OpenSearch's plugins run the jobs in their system indices as soon as a shard of those starts."""
_OMITTED_STATE = {
    "elasticsearch": "ILM and SLM policies, watches, running transforms, ML and replication jobs, or paid license",
    "opensearch": "ISM and SM policies, monitors, users from the API, or indices with a leading dot except .kibana*",
}


def isolate(spec: JsonDict, original: Original, isolation: Isolation) -> CopySpec:
    """Return the copy for the current or the edited spec."""
    for name in ("takeover", "clusterName"):
        spec.pop(name, None)
    isolation.drop(spec, ["snapshots"], "taking snapshots is not checked")
    isolation.drop(spec, ["kibana", "exporter"], "it is not checked against the cluster")
    isolation.drop(spec, ["extraServices"], "access through those Services is not checked")
    spec["restoreFrom"] = _restore_from(original, isolation)
    spec["podDisruptionBudget"] = {"enabled": False}  # a copy must not hold up the drain of a Kubernetes node
    isolation.shared_fields(spec)
    spec["config"] = isolate_config(spec["config"], "spec.config", isolation, reduced=is_reduced(isolation))
    spec["nodeSets"] = fitting_node_sets(spec["nodeSets"], original, isolation)
    for node_set in spec["nodeSets"]:
        _isolate_node_set(node_set, original, isolation)
    _isolate_access(spec, original, isolation)
    _note_differences(original, isolation)
    labels = standard_labels(OPERATOR, APPLICATION, v1.KIND.key, isolation.copy_name)
    pod_labels = labels | {MASTER_LABEL: "true", SERVING_LABEL: "true"}
    return CopySpec(spec=spec, annotations=_skipped_rules(isolation), pod_labels=(pod_labels,))


def _restore_from(original: Original, isolation: Isolation) -> JsonDict:
    """Leave out the global state, whose remote clusters, exporters and policies would take effect at once.

    It replaces the persistent settings and, before 8.7, the mode in which ILM and SLM run. Source: Elasticsearch,
    RestoreService and LifecycleOperationMetadata.
    """
    indices = RESTORED_INDICES[isolation.current["distribution"]]
    source = {"clusterName": isolation.original.metadata.name, "indices": list(indices)}
    return source | {"snapshotName": original.snapshot_name} if original.snapshot_name else source


def _isolate_node_set(node_set: JsonDict, original: Original, isolation: Isolation) -> None:
    path = f"spec.nodeSets[{node_set['name']}]"
    reduced = is_reduced(isolation)
    node_set["name"] = _fitting_name(node_set, isolation.copy_name)
    node_set["config"] = isolate_config(node_set["config"], f"{path}.config", isolation, reduced=reduced)
    node_set["storage"] |= {"whenDeleted": "Delete", "whenScaledDown": "Delete"}
    for name in ("name", "serviceName"):
        node_set.get("statefulSet", {}).pop(name, None)

    path += ".podTemplate"
    template = isolation.pod_template(node_set["podTemplate"], path, (CONTAINER,))
    require_known_settings(template, path, DISTRIBUTIONS[isolation.current["distribution"]])
    if isinstance(node := find_container(template, CONTAINER), dict):
        isolate_environment(node, path, original, isolation, reduced=reduced)
    node_set["podTemplate"] = template


def _fitting_name(node_set: JsonMapping, copy_name: str) -> str:
    """Shorten a name that fits into that of a StatefulSet only with the shorter name of the original."""
    name: str = node_set["name"]
    zone = max(node_set["zones"], key=len, default="")
    return name if len(f"{copy_name}-es-{name}-{zone}") <= MAX_NAME_LENGTH else json_digest(name)[:6]


def _isolate_access(spec: JsonDict, original: Original, isolation: Isolation) -> None:
    """Use a new CA, which no other cluster trusts, and give the check a password that opens only the copy."""
    secrets = ("httpSecret", "issuerSecret", "transportSecret")
    isolation.drop(spec["tls"], secrets, "the copy has certificates from a CA of its own", "spec.tls")
    spec["tls"] |= {"mode": "Own" if original.tls.secured else "Off", "plainHTTP": original.tls.plain_http}
    for name in ("elasticPasswordSecret", "allowedNamespaces", "clientAddress"):
        spec.get("auth", {}).pop(name, None)
    isolation.drop(spec, ["networkPolicy"], "the copy admits no client but the check")
    isolation.service_account(spec)


def _note_differences(original: Original, isolation: Isolation) -> None:
    isolation.note(f"The copy has no {_OMITTED_STATE[isolation.current['distribution']]}")
    isolation.note("No ElasticsearchUser, ElasticsearchConfig or transient setting is applied to the copy")
    if isolation.original.kind.key != v1.KIND.key:
        isolation.note("The copy is a v1 resource, without Kibana, Cerebro and the StorageClasses of zones")
    if original.unbounded_memory:
        isolation.note(f"Nodes without a heap size or memory limit are limited to their request, or {DEFAULT_MEMORY}")


def _skipped_rules(isolation: Isolation) -> dict[str, str]:
    """The copy skips the upgrade checks that the original would skip."""
    rules = isolation.original.metadata.annotations.get(SKIP_ANNOTATION)
    if not rules:
        return {}
    isolation.note(f"Like the original, the copy skips the rules in the annotation {SKIP_ANNOTATION}")
    return {SKIP_ANNOTATION: rules}

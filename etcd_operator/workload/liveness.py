"""Keeps the liveness probe of an earlier release until the pod template changes anyway, so that no pod restarts."""

from __future__ import annotations

from common.sdk import JsonMapping
from common.sdk.resources import etcd_keys
from common.sdk.workload import as_mappings, json_digest
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.learner_observation import without_guard
from etcd_operator.workload.liveness_observation import must_restart_to_reclaim_space
from etcd_operator.workload.names import Manifest

TOLERANT_PROBE_ANNOTATION = etcd_keys.TOLERATES_DEFRAGMENTATION
"""Marks a pod template that has today's probe. The pods inherit it, so it outlasts a deleted StatefulSet."""
KEPT_PROBE_ANNOTATION = etcd_keys.KEPT_PROBE


def template_digest(template: JsonMapping) -> str:
    """Identify a pod template, apart from what can change without a restart."""
    unguarded = without_guard(template)
    spec = dict(unguarded["spec"])
    for field in ("containers", "initContainers"):
        spec[field] = [{**container, "resources": None} for container in as_mappings(spec.get(field))]
    return json_digest({**unguarded, "spec": spec})


def kept_probe_digest(observed: Observation, desired_digest: str) -> str:
    """Return the digest of the one template that still gets the earlier probe, or "" if none does.

    It stays until a rollout has finished, so that reverting the edit spares the pods that have not restarted.
    """
    if observed.operations.hibernation.stopped or must_restart_to_reclaim_space(observed):
        return ""
    live = observed.stateful_set
    if live is None:
        has_earlier_pods = bool(observed.pods) and not any(pod.tolerates_defragmentation for pod in observed.pods)
        return desired_digest if has_earlier_pods else ""
    if not live.tolerates_defragmentation:
        return live.kept_probe_digest or desired_digest
    return "" if all(pod.tolerates_defragmentation for pod in observed.pods) else live.kept_probe_digest


def with_tolerant_probe_annotation(template: JsonMapping) -> Manifest:
    """Add the annotation to a template that already has the user's, which cannot override it."""
    metadata = template["metadata"]
    annotations = {**metadata.get("annotations", {}), TOLERANT_PROBE_ANNOTATION: "true"}
    return {**template, "metadata": {**metadata, "annotations": annotations}}

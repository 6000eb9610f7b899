"""The parts of a pod template that keep a learner out of the client Service, and which pods may lack them."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import JsonDict, JsonMapping
from common.sdk.resources import etcd_keys, label_keys
from common.sdk.workload import as_mappings, json_digest

GUARD_ANNOTATION = etcd_keys.LEARNER_GUARD
"""Marks a pod template that has the guard. The pods inherit it, so it outlasts a deleted StatefulSet."""
SERVING_LABEL = label_keys.SERVES_CLIENTS
"""Where a learner passes its probe, pods start with "true", so that a restarted voter does not need the operator."""
PLAIN_PROBE = {"periodSeconds": 5, "successThreshold": 1}
GUARDED_PROBE = {"periodSeconds": 2, "successThreshold": 2}
"""A joining member can pass /readyz once before it knows that it is a learner. Both probes fit in one plain period."""


class LearnerGuard(Struct, frozen=True):
    """The value of GUARD_ANNOTATION. The fields are empty unless the guard was added to a running cluster."""

    kept_revision: str = ""
    """The StatefulSet revision from before the guard. Its pods are voters, so they need no restart to get it."""
    kept_digest: str = ""
    """The `unguarded_digest` of that revision. Once the template has another, those pods are outdated."""

    def encode(self) -> str:
        """Return the annotation's value."""
        return f"{self.kept_revision}/{self.kept_digest}" if self.kept_revision else "true"


def decode_guard(annotations: JsonMapping) -> LearnerGuard | None:
    """Return the guard of a pod or pod template, or None if it has none."""
    if GUARD_ANNOTATION not in annotations:
        return None
    revision, _, digest = annotations[GUARD_ANNOTATION].partition("/")
    return LearnerGuard(revision, digest) if digest else LearnerGuard()


def without_guard(template: JsonMapping) -> JsonDict:
    """Return a form of a pod template that is the same with and without the guard."""
    metadata = template.get("metadata", {})
    labels = {k: v for k, v in (metadata.get("labels") or {}).items() if k != SERVING_LABEL}
    annotations = {k: v for k, v in (metadata.get("annotations") or {}).items() if k != GUARD_ANNOTATION}
    spec = template.get("spec", {})
    containers = [_with_plain_probe(container) for container in as_mappings(spec.get("containers"))]
    return {"metadata": {"labels": labels, "annotations": annotations}, "spec": {**spec, "containers": containers}}


def _with_plain_probe(container: JsonMapping) -> JsonMapping:
    probe = container.get("readinessProbe")
    if container.get("name") != "etcd" or not probe or not isinstance(probe, dict):
        return container
    others = {field: value for field, value in probe.items() if GUARDED_PROBE.get(field) != value}
    return {**container, "readinessProbe": PLAIN_PROBE | others}


def unguarded_digest(stored_template: JsonMapping) -> str:
    """Identify a template as the API server stores it, so that a change counts whoever makes it."""
    return json_digest(without_guard(stored_template))

"""Pods without fixed user and group IDs, for platforms that assign them, such as OpenShift. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from msgspec import Raw

from common.json_types import JsonDict, JsonMapping
from common.keys import user_keys
from common.kube.objects import ObjectMeta, Pod, StatefulSet
from common.workload.names import KIND_LABEL
from common.workload.pod_template import as_mapping

VARIABLE = "TRIAD_ASSIGNED_UIDS"
ANNOTATION = user_keys.ASSIGNED_UIDS
"""On a resource, "true" or "false" overrides the platform. On a pod template, it records that the IDs are omitted."""
ID_FIELDS = ("runAsUser", "runAsGroup", "fsGroup")
_VALUES = {"true": True, "false": False}


def configured_value(environment: Mapping[str, str]) -> bool | None:
    """Return the operator's setting, or None if the platform is to be detected. Raises ValueError."""
    value = environment.get(VARIABLE) or "auto"
    if value != "auto" and value not in _VALUES:
        raise ValueError(f"{VARIABLE} must be auto, true or false")
    return _VALUES.get(value)


def uses_assigned_uids(
    meta: ObjectMeta, stateful_sets: Iterable[StatefulSet] = (), pods: Iterable[Pod] = (), *, platform: bool
) -> bool:
    """Whether a resource's pods omit their IDs.

    Only new workloads follow the platform: a change would restart the pods, under a user who does not own their data.
    Pods decide while their StatefulSet is being recreated. Workloads of another operator count as new.
    """
    if (requested := _VALUES.get(meta.annotations.get(ANNOTATION, ""))) is not None:
        return requested
    specs = (bytes(s.spec) for s in stateful_sets if isinstance(s.spec, Raw))
    marked = [f'"{ANNOTATION}"'.encode() in spec for spec in specs if f'"{KIND_LABEL}"'.encode() in spec]
    marked = marked or [
        ANNOTATION in p.metadata.annotations for p in pods if p.revision and KIND_LABEL in p.metadata.labels
    ]
    return any(marked) if marked else platform


def without_fixed_ids(patch: JsonMapping) -> JsonDict:
    """Extend a user's pod template so that it removes the default IDs. IDs that the user sets stay."""
    metadata = as_mapping(patch.get("metadata"))
    spec = as_mapping(patch.get("spec"))
    security = spec.get("securityContext", {})
    if isinstance(security, Mapping) and "$patch" not in security:
        spec = {**spec, "securityContext": {**dict.fromkeys(ID_FIELDS), **security}}
    annotations = {**as_mapping(metadata.get("annotations")), ANNOTATION: "true"}
    return {**patch, "metadata": {**metadata, "annotations": annotations}, "spec": spec}


def has_assigned_uids(patch: JsonMapping) -> bool:
    """Whether a pod template is the result of `without_fixed_ids`."""
    return ANNOTATION in as_mapping(as_mapping(patch.get("metadata")).get("annotations"))

"""Shared parts of manifests: metadata, Secrets, PodDisruptionBudgets, security contexts and JSON annotations."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Mapping
from typing import Any

import msgspec

from common.json_types import JsonDict
from common.kube.objects import ObjectMeta
from common.kube.resource import Resource
from common.kube.unstructured import OWNER_NAMESPACE
from common.resources.kind import CustomResource
from common.workload import names

DIGEST_LENGTH = 16  # hexadecimal digits


def owner_reference(resource: Resource, meta: ObjectMeta) -> JsonDict:
    """Return the controller reference from an owned object to its custom resource."""
    return {
        "apiVersion": resource.api_version,
        "kind": resource.kind,
        "name": meta.name,
        "uid": meta.uid,
        "controller": True,
        "blockOwnerDeletion": True,
    }


def object_metadata(
    namespace: str,
    name: str,
    labels: Mapping[str, str],
    owner: Mapping[str, object] | None,
    annotations: Mapping[str, str] | None = None,
) -> dict[str, object]:
    """Return the metadata of an object that the operator creates."""
    optional = {"annotations": annotations, "ownerReferences": None if owner is None else [owner]}
    given = {field: value for field, value in optional.items() if value is not None}
    return {"name": name, "namespace": namespace, "labels": labels, **given}


def owned_object(
    operator: str, owner: CustomResource, resource: Resource, name: str, fields: Mapping[str, object]
) -> JsonDict:
    """Return a manifest with these top-level fields, and the labels and owner reference that tie it to `owner`.

    A cluster-scoped object gets no owner reference, so it outlives its resource.
    """
    meta = owner.metadata
    labels = names.standard_labels(operator, owner.kind.singular, owner.kind.key, meta.name)
    metadata: JsonDict = {"name": name, "labels": labels}
    if resource.namespaced:
        metadata |= {"namespace": meta.namespace, "ownerReferences": [owner_reference(owner.kind.resource, meta)]}
    else:
        labels[OWNER_NAMESPACE] = meta.namespace
    return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata, **fields}


def has_previous_owner(found: ObjectMeta, resource: ObjectMeta) -> bool:
    """Whether an object belongs to a deleted resource of the same name, and so is about to be garbage collected."""
    return found.controller is not None and found.controller.uid != resource.uid


def secret_object(metadata: Mapping[str, object], data: Mapping[str, str], type_: str = "") -> JsonDict:
    """Return a Secret with `data` from `encode_data`."""
    typed = {"type": type_} if type_ else {}
    return {"apiVersion": "v1", "kind": "Secret", **typed, "metadata": to_unstructured(metadata), "data": dict(data)}


def encode_data(data: Mapping[str, str | bytes]) -> dict[str, str]:
    """Encode the values of a Secret in base64."""
    return {key: base64.b64encode(v.encode() if isinstance(v, str) else v).decode() for key, v in data.items()}


def disruption_budget(metadata: Mapping[str, object], selector: Mapping[str, str], max_unavailable: int) -> JsonDict:
    """Return a PodDisruptionBudget for the selected pods. A `max_unavailable` of 0 blocks drains.

    Unready pods can always be evicted: they serve no traffic, and a crashing pod must not block a drain.
    """
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": dict(metadata),
        "spec": {
            "maxUnavailable": max_unavailable,
            "selector": {"matchLabels": dict(selector)},
            "unhealthyPodEvictionPolicy": "AlwaysAllow",
        },
    }


# The security contexts satisfy the Restricted profile of the Kubernetes Pod Security Standards.


def pod_security(user: int, group: int | None = None) -> JsonDict:
    """Return a non-root pod securityContext whose volumes are writable by `group`, which defaults to `user`.

    OnRootMismatch checks the ownership of the volume's root only, so a large volume does not slow down a start.
    """
    group = user if group is None else group
    return {
        "runAsNonRoot": True,
        "runAsUser": user,
        "runAsGroup": group,
        "fsGroup": group,
        "fsGroupChangePolicy": "OnRootMismatch",
        "seccompProfile": {"type": "RuntimeDefault"},
    }


def container_security(*, read_only_root: bool = True) -> JsonDict:
    """Return a container securityContext. Disable `read_only_root` for images that write outside their volumes."""
    return {
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        "readOnlyRootFilesystem": read_only_root,
    }


def to_unstructured(value: object) -> Any:
    """Return a deep copy of the value in plain JSON types.

    It goes through JSON text because msgspec.to_builtins keeps tuples, which never compare equal to lists.
    """
    return value if type(value) is str else msgspec.json.decode(msgspec.json.encode(value))


def json_digest(value: object) -> str:
    """Return a short hash of a value, whatever the order of its keys. It is stored, so it must never change."""
    return hashlib.sha256(msgspec.json.encode(value, order="sorted")).hexdigest()[:DIGEST_LENGTH]


def decode_or_none[T](text: str | bytes, type_: type[T]) -> T | None:
    """Decode JSON, or return None if the text is empty or invalid."""
    try:
        return msgspec.json.decode(text, type=type_)
    except msgspec.MsgspecError:
        return None


def decode_or[T](text: str | bytes, default: T) -> T:
    """Decode stored JSON as the type of `default`, or return `default` if the text is empty or invalid."""
    return default if (decoded := decode_or_none(text, type(default))) is None else decoded

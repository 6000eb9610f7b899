"""Shared parts of manifests: owner references, PodDisruptionBudgets, security contexts and JSON annotations."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any, TypeVar

import msgspec

from common.kube.objects import ObjectMeta
from common.kube.resource import Resource

T = TypeVar("T")
DIGEST_LENGTH = 16  # hexadecimal digits


def owner_reference(resource: Resource, meta: ObjectMeta) -> dict[str, Any]:
    """The reference from an owned object to its custom resource."""
    return {
        "apiVersion": resource.api_version,
        "kind": resource.kind,
        "name": meta.name,
        "uid": meta.uid,
        "controller": True,
        "blockOwnerDeletion": True,
    }


def has_previous_owner(found: ObjectMeta, resource: ObjectMeta) -> bool:
    """It belongs to a deleted resource of the same name: the garbage collector is about to take it."""
    return found.controller is not None and found.controller.uid != resource.uid


def disruption_budget(metadata: Mapping[str, Any], selector: Mapping[str, str], max_unavailable: int) -> dict[str, Any]:
    """At most `max_unavailable` pods of the selected ones may be evicted; 0 holds every drain up.

    Pods that are not ready may always be evicted: they serve nobody, and a node must be drainable while one crashes.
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


def pod_security(user: int, group: int | None = None) -> dict[str, Any]:
    """The pod's securityContext: never root, volumes writable for `group` (the user's own unless said).

    OnRootMismatch: a changed ownership is checked at the top of the volume only, so a start does not walk a large one.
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


def container_security(*, read_only_root: bool = True) -> dict[str, Any]:
    """A container's securityContext. `read_only_root` False is for images that write beside their volumes."""
    return {
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        "readOnlyRootFilesystem": read_only_root,
    }


def to_unstructured(value: Any) -> Any:
    """The value as it looks in JSON: Structs become mappings, tuples lists, enums their values. Nothing is shared.

    By way of the text, since msgspec.to_builtins leaves tuples as they are, and a tuple equals no list.
    """
    return value if type(value) is str else msgspec.json.decode(msgspec.json.encode(value))


def json_digest(value: Any) -> str:
    """Return a short hash of a value, whatever the order of its keys. It is stored, so it must never change."""
    return hashlib.sha256(msgspec.json.encode(value, order="sorted")).hexdigest()[:DIGEST_LENGTH]


def decode_or(text: str | bytes, default: T) -> T:
    """Decode stored JSON as the type of `default`, or return `default` if the text is empty or invalid."""
    try:
        return msgspec.json.decode(text, type=type(default))
    except msgspec.MsgspecError:
        return default

"""The call that creates a new cluster from the template of a restore. Pure."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from common.control.plan import Call
from common.kube.resource import Resource
from common.workload.manifests import to_unstructured

CREATED_BY_RESTORE = "triad.dev/restore-uid"
"""The annotation that holds the UID of the restore that created a cluster."""


class CreateCluster(Call, frozen=True):
    """Create a cluster from a restore's template. The restore does not own it."""

    name: str
    manifest: str
    """Encoded as JSON."""


def create_cluster_call(
    resource: Resource,
    namespace: str,
    name: str,
    restore_uid: str,
    spec: Any,
    metadata: Mapping[str, Any] | None = None,
) -> CreateCluster:
    """Return the call that creates a cluster with this spec, given as Structs or plain values."""
    metadata = metadata or {}
    annotations = {**metadata.get("annotations", {}), CREATED_BY_RESTORE: restore_uid}
    manifest = {
        "apiVersion": resource.api_version,
        "kind": resource.kind,
        "metadata": {**metadata, "name": name, "namespace": namespace, "annotations": annotations},
        "spec": without_nulls(to_unstructured(spec)),
    }
    return CreateCluster(name, json.dumps(manifest, sort_keys=True))


def without_nulls(value: Any) -> Any:
    """Recursively drop null fields, which a schema may reject."""
    if isinstance(value, dict):
        return {k: without_nulls(v) for k, v in value.items() if v is not None}
    return [without_nulls(v) for v in value] if isinstance(value, list) else value

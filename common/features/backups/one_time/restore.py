"""The cluster that a restore creates from its template, and the restore that a new cluster creates. Pure."""

from __future__ import annotations

import json
from typing import Any

from msgspec import Struct

from common.control.plan import Call, Refused
from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.kube.resource import Resource
from common.workload.copies import COPY_OF, HIDDEN_LABELS
from common.workload.manifests import owner_reference, to_unstructured

CREATED_BY_RESTORE = core_keys.RESTORE_UID
"""The annotation that holds the UID of the restore that created a cluster."""
SELECTOR_RETRY_SECONDS = 10.0  # the user's Services are not watched


class NewCopy(Struct, frozen=True, kw_only=True):
    """How the cluster that a restore creates is isolated from the one whose backup it gets."""

    original: str
    hidden_labels: tuple[str, ...] = ()
    blocker: str = ""
    """Why it would get the traffic of other pods in spite of that."""
    class_origin: str = ""
    """The annotation through which it gets the class of the original."""
    inherits_schedules: bool = False
    """Whether it leaves its schedules to a class. Its decoded template has an empty list, which would opt out."""


class CreateCluster(Call, frozen=True):
    """Create a cluster from a restore's template. The restore does not own it."""

    name: str
    manifest: str
    """Encoded as JSON."""


def initial_restore_name(cluster: ObjectMeta) -> str:
    """Return the name of the restore resource that fills a new cluster. A recreated cluster gets a new one."""
    return f"{cluster.name}-{cluster.uid[:8]}"


def initial_restore_manifest(
    kind: Resource,
    cluster_kind: Resource,
    cluster: ObjectMeta,
    spec: object,
    annotations: JsonMapping | None = None,
    *,
    name: str = "",
) -> str:
    """Return the restore resource that fills a new cluster, which owns it, as JSON."""
    owners = [owner_reference(cluster_kind, cluster)]
    metadata: JsonDict = {
        "name": name or initial_restore_name(cluster),
        "namespace": cluster.namespace,
        "ownerReferences": owners,
    }
    if annotations:
        metadata["annotations"] = annotations
    manifest = {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": metadata, "spec": spec}
    return json.dumps(manifest, sort_keys=True)


def create_cluster_call(
    resource: Resource,
    namespace: str,
    name: str,
    restore_uid: str,
    spec: object,
    metadata: JsonMapping | None = None,
    copy: NewCopy | None = None,
) -> CreateCluster:
    """Return the call that creates a cluster with this spec, given as Structs or plain values. Raises Refused."""
    metadata = metadata or {}
    annotations = {**metadata.get("annotations", {}), CREATED_BY_RESTORE: restore_uid}
    fields = without_nulls(to_unstructured(spec))
    if copy is not None:
        if copy.blocker:
            raise Refused("CopyNotIsolated", copy.blocker, SELECTOR_RETRY_SECONDS)
        annotations[COPY_OF] = copy.original
        if copy.class_origin:
            annotations[core_keys.CLASS_ORIGIN] = copy.class_origin
        if copy.inherits_schedules:
            fields.pop("snapshots", None)
        if copy.hidden_labels:
            annotations[HIDDEN_LABELS] = ",".join(copy.hidden_labels)
    manifest = {
        "apiVersion": resource.api_version,
        "kind": resource.kind,
        "metadata": {**metadata, "name": name, "namespace": namespace, "annotations": annotations},
        "spec": fields,
    }
    return CreateCluster(name, json.dumps(manifest, sort_keys=True))


def without_nulls(value: object) -> Any:
    """Recursively drop null fields, which a schema may reject."""
    if isinstance(value, dict):
        return {k: without_nulls(v) for k, v in value.items() if v is not None}
    return [without_nulls(v) for v in value] if isinstance(value, list) else value

"""Builds an object of any kind that belongs to a resource. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from common.kube.json_types import JsonDict
from common.kube.resource import Resource
from common.kube.unstructured import OWNER_NAMESPACE
from common.resources.kind import CustomResource
from common.workload import names
from common.workload.manifests import owner_reference


def owned_object(
    operator: str, owner: CustomResource, resource: Resource, name: str, fields: Mapping[str, object]
) -> JsonDict:
    """Return a manifest with these top-level fields, and the labels and owner reference that tie it to `owner`.

    A cluster-scoped object gets no owner reference, so it outlives its resource.
    """
    meta = owner.metadata
    labels = names.labels(operator, owner.kind.singular, owner.kind.key, meta.name)
    metadata: JsonDict = {"name": name, "labels": labels}
    if resource.namespaced:
        metadata |= {"namespace": meta.namespace, "ownerReferences": [owner_reference(owner.kind.resource, meta)]}
    else:
        labels[OWNER_NAMESPACE] = meta.namespace
    return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata, **fields}

"""Builds and watches the objects that belong to a resource, whatever their kind."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeVar

from common.control.key import owner_key
from common.kube.informer import Watch
from common.kube.json_types import JsonDict
from common.kube.objects import Object
from common.kube.resource import Resource
from common.kube.unstructured import OWNER_NAMESPACE, Unstructured, decode_unstructured
from common.resources.kind import CustomResource
from common.workload import names
from common.workload.manifests import owner_reference

ViewT = TypeVar("ViewT", bound=Object)


def watch_owned(operator: str, resource: Resource, view: type[ViewT]) -> Watch[ViewT]:
    """Watch the objects of one kind that `owned_object` builds for this operator, and decode them as `view`.

    `Unstructured` fits every kind. Manual changes to an object are reverted only if its view extends RawObject.
    """
    decode = decode_unstructured if view is Unstructured else None
    return Watch(resource, view, f"{names.MANAGED_BY}={operator}", owner_key, decode=decode)  # type: ignore[arg-type]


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

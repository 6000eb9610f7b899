"""Watches the objects that belong to a resource, whatever their kind."""

from __future__ import annotations

from typing import TypeVar

from common.control.key import owner_key
from common.kube.informer import Watch
from common.kube.objects import Object
from common.kube.resource import Resource
from common.kube.unstructured import Unstructured, decode_unstructured
from common.workload import names

ViewT = TypeVar("ViewT", bound=Object)


def watch_owned(operator: str, resource: Resource, view: type[ViewT]) -> Watch[ViewT]:
    """Watch the objects of one kind that `owned_object` builds for this operator, and decode them as `view`.

    `Unstructured` fits every kind. Manual changes to an object are reverted only if its view extends RawObject.
    """
    decode = decode_unstructured if view is Unstructured else None
    return Watch(resource, view, f"{names.MANAGED_BY}={operator}", owner_key, decode=decode)  # type: ignore[arg-type]

"""Finds the labels and annotations that are requested for the objects of a resource."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.annotations.values import parse_metadata
from common.control.key import Key
from common.control.operator import World
from common.keys import user_keys
from common.resources.kind import CustomResource
from common.workload.common_metadata import CommonMetadata, Entries, entries_of, merge_entries
from common.workload.copies import COPY_OF, original_of
from common.workload.rehearsal_copy import copy_name


def requested_entries(resource: CustomResource, world: World) -> Entries | None:
    """Return the entries for a resource's objects, or None if they are unknown. The objects then keep theirs."""
    if resource.spec is None:
        return None
    if resource.kind.family == "rehearsal":  # the original's labels could put the check behind its Services
        copy = next(_clusters(resource, copy_name(resource.metadata.uid), world), None)
        return None if copy is None else own_entries(copy)
    own = _marked_entries(resource)
    cluster = next(_clusters(resource, cluster_name(resource), world), None)
    if cluster is None:
        return None if cluster_name(resource) and not own else own
    inherited = None if cluster.spec is None else _marked_entries(cluster)
    return None if inherited is None else merge_entries((inherited, entries_of(resource.spec)))


def _marked_entries(resource: CustomResource) -> Entries | None:
    """What is made for a copy says so, because its PVCs and Secrets outlive it. A replacement loses these marks."""
    entries = own_entries(resource)
    original = ""
    if resource.kind.isolate_copy is not None:
        original = original_of(resource.metadata)
    elif resource.kind.family == "restore":
        original = getattr(resource.spec, "copy_of", None) or ""
    if entries is None or not original:
        return entries
    return merge_entries((entries, Entries(annotations={COPY_OF: original})))


def cluster_name(resource: CustomResource) -> str:
    """Return the cluster whose entries a snapshot, restore or user inherits, or an empty string.

    Nothing is inherited from another namespace, because an annotation can have a Secret copied elsewhere.
    """
    spec = resource.spec
    if resource.kind.is_cluster or getattr(spec, "cluster_namespace", None) not in (
        None,
        "",
        resource.metadata.namespace,
    ):
        return ""
    return getattr(spec, "cluster_name", "") or getattr(spec, "prometheus_name", "")


def _clusters(resource: CustomResource, name: str, world: World) -> Iterator[CustomResource]:
    if name:
        named = (world.resource(Key(kind, resource.metadata.namespace, name)) for kind in world.custom)
        yield from (found for found in named if found and found.kind.is_cluster and found.kind.family == "cluster")


def own_entries(resource: CustomResource) -> Entries | None:
    """Return the entries that a resource sets itself. Those of a restore apply until its cluster exists."""
    annotated = _annotated(resource)
    if isinstance(annotated, str):
        return None
    return merge_entries((annotated, entries_of(getattr(resource.spec, "template", None)), entries_of(resource.spec)))


def _annotated(resource: CustomResource) -> CommonMetadata | str:
    text = resource.metadata.annotations.get(user_keys.COMMON_METADATA, "")
    applies = resource.kind.operations == "annotations" or resource.kind.family == "restore"
    return parse_metadata(text) if applies else CommonMetadata()

"""Finds the labels and annotations that are requested for the objects of a resource."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

import msgspec
import yaml

from common.control.key import Key
from common.control.operator import World
from common.control.plan import SpecFinding
from common.resources.fields import in_plain_words
from common.resources.kind import CustomResource
from common.workload.common_metadata import CommonMetadata, Entries, entries_of, merge_entries
from common.workload.yaml_loader import Loader

METADATA_ANNOTATION = "triad.dev/common-metadata"
"""Stands in for the field in the kinds whose CRD may belong to another project."""


class _Strict(CommonMetadata, forbid_unknown_fields=True, frozen=True):
    """No schema rejects a misspelled field in an annotation."""


def requested_entries(resource: CustomResource, world: World) -> Entries | None:
    """Return the entries for a resource's objects, or None if they are unknown. The objects then keep theirs."""
    if resource.spec is None:
        return None
    own = own_entries(resource)
    cluster = next(_clusters(resource, world), None)
    if cluster is None:
        return None if cluster_name(resource) and not own else own
    inherited = None if cluster.spec is None else own_entries(cluster)
    return None if inherited is None else merge_entries((inherited, entries_of(resource.spec)))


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


def annotation_problem(resource: CustomResource) -> SpecFinding | None:
    """Return what is wrong with the annotation, if anything."""
    problem = _annotated(resource)
    if not isinstance(problem, str):
        return None
    message = (
        f"Annotation {METADATA_ANNOTATION}: {problem}. The generated objects keep their labels and annotations "
        "until it has a value such as {labels: {team: shop}}"
    )
    return SpecFinding("InvalidAnnotation", message, f"metadata.annotations.{METADATA_ANNOTATION}")


def _clusters(resource: CustomResource, world: World) -> Iterator[CustomResource]:
    if name := cluster_name(resource):
        named = (world.resource(Key(kind, resource.metadata.namespace, name)) for kind in world.custom)
        yield from (found for found in named if found and found.kind.is_cluster and found.kind.family == "cluster")


def own_entries(resource: CustomResource) -> Entries | None:
    """Return the entries that a resource sets itself. Those of a restore apply until its cluster exists."""
    annotated = _annotated(resource)
    if isinstance(annotated, str):
        return None
    return merge_entries((annotated, entries_of(getattr(resource.spec, "template", None)), entries_of(resource.spec)))


def _annotated(resource: CustomResource) -> CommonMetadata | str:
    text = resource.metadata.annotations.get(METADATA_ANNOTATION)
    applies = resource.kind.operations == "annotations" or resource.kind.family == "restore"
    return _parse(text) if text and applies else CommonMetadata()


@lru_cache(maxsize=256)
def _parse(text: str) -> CommonMetadata | str:
    """Return the entries, or what is wrong with them."""
    try:
        return msgspec.convert(yaml.load(text, Loader), _Strict)  # noqa: S506 - a safe loader
    except msgspec.ValidationError as error:
        return in_plain_words(str(error).replace("`$.", "`"))[:300]
    except (yaml.YAMLError, RecursionError, ValueError):
        return "it is not valid YAML or JSON"

"""The labels and annotations that a user requests for all generated objects. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Annotated

import msgspec
from msgspec import Meta, Struct

from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys, user_keys
from common.resources.fields import doc
from common.workload.manifests import decode_or
from common.workload.metadata_keys import check_annotations, check_labels, why_reserved
from common.workload.pod_template import as_mapping

RECORD = core_keys.COMMON_METADATA_KEYS
"""Annotation that lists the keys which were added to an object, so that only these are changed or removed."""
PARTS = ("labels", "annotations")


class CommonMetadata(Struct, frozen=True, kw_only=True):
    """Labels and annotations for all objects that are generated for the resource."""

    labels: Annotated[dict[str, str], doc("Labels to add."), Meta(max_length=64)] = {}
    annotations: Annotated[dict[str, str], doc("Annotations to add."), Meta(max_length=64)] = {}

    def __post_init__(self) -> None:
        check_labels(self.labels)
        check_annotations(self.annotations)


class Entries(Struct, frozen=True):
    """The labels and annotations in effect, which can have several sources."""

    labels: dict[str, str] = {}
    annotations: dict[str, str] = {}

    def __bool__(self) -> bool:
        return bool(self.labels or self.annotations)


class _Keys(Struct, frozen=True, omit_defaults=True):
    labels: list[str] = []
    annotations: list[str] = []


def merge_entries(sources: Iterable[CommonMetadata | Entries]) -> Entries:
    """Return the entries of all sources. A later one overrides an earlier one."""
    labels: dict[str, str] = {}
    annotations: dict[str, str] = {}
    for source in sources:
        labels |= source.labels
        annotations |= source.annotations
    return Entries(labels, annotations)


def entries_of(spec: object) -> Entries:
    """Return the entries of a spec, which need not have the field."""
    common = getattr(spec, "common_metadata", None)
    return Entries(common.labels, common.annotations) if isinstance(common, CommonMetadata) else Entries()


def recorded_entries(metadata: JsonMapping) -> Entries:
    """Return the entries that were added to an object."""
    keys = decode_or(as_mapping(metadata.get("annotations")).get(RECORD, ""), _Keys())

    def recorded(part: str) -> dict[str, str]:
        values = as_mapping(metadata.get(part))
        added = (key for key in getattr(keys, part) if key == user_keys.COPY_OF or not why_reserved(key))
        return {key: values[key] for key in added if key in values}

    return Entries(recorded("labels"), recorded("annotations"))


def with_entries(metadata: JsonMapping, entries: Entries) -> JsonDict:
    """Return an object's metadata with these entries in place of the recorded ones. Its other keys take precedence."""
    result = dict(metadata)
    if not entries and RECORD not in as_mapping(metadata.get("annotations")):
        return result
    previous = recorded_entries(metadata)
    added = {}
    for part in PARTS:
        replaced = {RECORD, *getattr(previous, part)}
        own = {key: value for key, value in as_mapping(metadata.get(part)).items() if key not in replaced}
        result[part] = {**getattr(entries, part), **own}
        added[part] = sorted(result[part].keys() - own.keys())
    if entries:
        result["annotations"][RECORD] = msgspec.json.encode(_Keys(**added)).decode()
    return result


def with_defaults(metadata: JsonMapping, entries: Entries) -> JsonDict:
    """Add the entries without a record, to metadata that is always written whole."""
    parts = (part for part in PARTS if getattr(entries, part))
    return {**metadata, **{part: {**getattr(entries, part), **as_mapping(metadata.get(part))} for part in parts}}


def with_pod_metadata(template: JsonMapping, spec: object) -> JsonDict:
    """Add the entries of a spec to the pod template of a StatefulSet or Deployment.

    The builders call this, because their rules and forecasts must see each change that restarts a pod.
    """
    if not (entries := entries_of(spec)):
        return dict(template)
    return {**template, "metadata": with_defaults(as_mapping(template.get("metadata")), entries)}

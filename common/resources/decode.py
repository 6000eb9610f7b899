"""Decoding of custom resources. An invalid spec is reported as a problem, not raised."""

from __future__ import annotations

import re
from collections.abc import Mapping
from copy import deepcopy
from typing import Any, NamedTuple

import msgspec

from common.json_types import JsonDict, JsonMapping
from common.keys.user_keys import COPY_OF
from common.kube.objects import ObjectMeta, shared_json
from common.resources.class_merge import effective_spec, filled_in, unmatched_override
from common.resources.class_meta import (
    AWAITING_CLASS,
    ClassedMeta,
    awaited_class,
    class_field,
    edit_id,
    named_class,
    own_metadata,
    with_record,
    without_record,
)
from common.resources.class_record import ClassRecord, stored_record
from common.resources.fields import PATTERN_DESCRIPTIONS, describe_pattern, in_plain_words
from common.resources.kind import CustomResource, Kind, Problem
from common.resources.spelling import normalize
from common.resources.validate import find_faults

MAX_MESSAGE_LENGTH = 300  # condition messages may quote user input
_ERROR_LOCATION = re.compile(r"^(?P<what>.*?)(?: - at (?P<key>`key` in )?`(?P<path>\$[^`]*)`)?$", re.DOTALL)
_MISSING = re.compile(r"^Object missing required field `(?P<name>.+)`$")
_PATTERN = re.compile(r"^Expected `str` matching regex (?P<regex>'.*'|\".*\")$", re.DOTALL)
_NULL = re.compile(r", got `null`$")
_PATH_SEGMENT = re.compile(r"\.(?P<name>[^.\[]+)|\[(?P<index>\d+|\.\.\.)\]")
_UNPRINTABLE = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029]+")


class Malformed(ValueError):
    """The object has no usable metadata. The API server never returns such an object."""

    field = "metadata"


class FieldError(NamedTuple):
    """A value that does not fit its type."""

    field: str
    problem: str

    def __str__(self) -> str:
        return _one_line(f"{self.field}: {self.problem}" if self.field else self.problem)


def decode(kind: Kind, raw: bytes | msgspec.Raw | JsonMapping) -> CustomResource:
    """Decode a resource, ignoring unknown fields. Raises Malformed if it has no usable metadata.

    Defaults and validation are applied again: the resource may predate the schema, or the CRD may be another project's.
    """
    try:
        manifest = msgspec.json.decode(raw) if isinstance(raw, bytes | msgspec.Raw) else raw
        metadata = _convert(manifest.get("metadata"), ObjectMeta)
    except (msgspec.MsgspecError, AttributeError) as error:
        invalid = parse_validation_error(str(error), "metadata")
        malformed = Malformed(str(invalid))
        malformed.field = invalid.field
        raise malformed from None
    status = manifest["status"] if isinstance(manifest.get("status"), dict) else {}
    if kind.classes is not None and (record := stored_record(status)) is not None:
        status = without_record(status)
        metadata = with_record(metadata, record, _canonical(manifest.get("spec") or {}), filled_in(manifest, record))
    return _resource(kind, metadata, manifest.get("spec"), shared_json(status))


def with_class_record(
    resource: CustomResource, record: ClassRecord | None, manifest: JsonMapping | None = None
) -> CustomResource:
    """Return a cluster as it is decoded once it has this record, or none.

    For a cluster without a record, only its stored `manifest` tells which values the API server has filled in.
    """
    meta = resource.metadata
    own = resource.own_fields
    metadata = own_metadata(meta)
    if record is not None:
        known = meta.filled_in if isinstance(meta, ClassedMeta) else ()
        metadata = with_record(metadata, record, _canonical(own), filled_in(manifest, record) if manifest else known)
    is_edit = edit_id(metadata) != edit_id(meta)
    return _resource(resource.kind, metadata, own, _before_edit(resource) if is_edit else resource.status)


def _before_edit(resource: CustomResource) -> JsonDict:
    """Return the status as one of the previous generation. Every reader then takes a new revision for an edit."""
    previous = resource.metadata.generation - 1

    def outdated(part: JsonDict) -> JsonDict:
        return {**part, "observedGeneration": previous} if part.get("observedGeneration", 0) > previous else part

    conditions = resource.status.get("conditions")
    return outdated(
        {**resource.status, "conditions": list(map(outdated, conditions))} if conditions else resource.status
    )


def _resource(kind: Kind, metadata: ObjectMeta, raw: object, status: JsonDict) -> CustomResource:
    by_annotation = kind.operations == "annotations"
    class_name = None if kind.classes is None else named_class(by_annotation, metadata.annotations, raw)
    awaited = "" if kind.classes is None else awaited_class(metadata, class_name)
    unmatched = None
    if kind.classes is not None and isinstance(metadata, ClassedMeta) and class_name != "" and not awaited:
        unmatched = unmatched_override(metadata.record.defaults, raw)
        raw = effective_spec(kind.classes, metadata, raw)
    spec, problem, ignored_keys = _decode_spec(kind, raw)
    if problem is not None and unmatched is not None:  # the merged list has other indices than the user's
        problem = Problem("InvalidSpec", str(FieldError(*unmatched)), unmatched[0])
    if awaited:
        field = class_field(by_annotation)
        spec = None
        problem = Problem(AWAITING_CLASS, _one_line(f"{field}: Waiting for the defaults of class {awaited}"), field)
    resource: CustomResource = CustomResource(
        kind=kind,
        metadata=metadata,
        spec=spec,
        status=status,
        problem=problem,
        spec_json=_canonical(raw or {}) if kind.accepted_spec or (kind.is_class and problem) else b"",
        ignored_keys=ignored_keys,
        class_name=class_name,
    )
    return with_isolation(resource, raw if isinstance(raw, Mapping) else {})


def with_isolation(resource: CustomResource, raw: JsonMapping) -> CustomResource:
    """Replace the spec that was decoded from `raw` with the one in effect, so that no reader can miss it.

    That has the recorded defaults, and for a copy it is isolated.
    """
    if resource.spec is None:
        return resource
    kind = resource.kind
    fields = with_recorded_fields(kind, resource.metadata, raw)
    is_copy = kind.isolate_copy is not None and bool(resource.metadata.annotations.get(COPY_OF))
    if not is_copy and fields is raw:
        return resource
    try:
        spec, problem = decode_spec(kind, isolated_spec(kind, resource.metadata, fields) if is_copy else fields)
    except AttributeError, TypeError:  # an embedded object, such as a pod template, has no schema
        spec = None
        problem = Problem("InvalidSpec", "spec: A pod field has the wrong type; correct the last edit", "spec")
    return msgspec.structs.replace(resource, spec=spec, problem=problem)


def with_recorded_fields(kind: Kind, meta: ObjectMeta, raw: JsonMapping) -> JsonMapping:
    """Return a spec with the defaults that are recorded on its resource, or `raw` itself if it needs none."""
    recorded = {} if kind.recorded_fields is None else kind.recorded_fields(meta)
    missing = {name: value for name, value in recorded.items() if raw.get(name) is None}
    return {**raw, **missing} if missing else raw


def isolated_spec(kind: Kind, copy: ObjectMeta, raw: JsonMapping) -> JsonDict:
    """Return the spec in effect for a copy, as plain values."""
    spec = deepcopy(dict(raw))
    if kind.isolate_copy is not None:
        kind.isolate_copy(spec, copy)
    return spec


def decode_spec(kind: Kind, raw: object, *, root: tuple[str, ...] = ("spec",)) -> tuple[Any, Problem | None]:
    """Return the spec as an instance of `kind.spec`, or None and the problem. `root` is the field that holds it."""
    return _decode_spec(kind, raw, root=root)[:2]


def decode_uncorrected(resource: CustomResource, raw: object) -> CustomResource | None:
    """Return a legacy resource with the spec `raw` as 0.1.0 read it, or None if that is invalid."""
    spec, problem, ignored_keys = _decode_spec(resource.kind, raw, exact=True)
    if problem is not None:
        return None
    return msgspec.structs.replace(
        resource, spec=spec, problem=None, ignored_keys=ignored_keys, corrections_deferred=True
    )


def _decode_spec(
    kind: Kind, raw: object, *, exact: bool = False, root: tuple[str, ...] = ("spec",)
) -> tuple[object, Problem | None, tuple[str, ...]]:
    ignored_keys: tuple[str, ...] = ()
    if kind.legacy is not None:
        raw, ignored_keys = normalize(raw, kind.spec, kind.legacy, exact=exact)
    try:
        return _convert(raw, kind.spec), None, ignored_keys
    except msgspec.ValidationError as error:
        fault = next(find_faults({} if raw is None else raw, kind.spec, root, unknown=False), None)
        invalid = (
            FieldError(fault.field, fault.message) if fault else parse_validation_error(str(error), ".".join(root))
        )
        return None, Problem("InvalidSpec", str(invalid), invalid.field), ignored_keys


def _canonical(spec: object) -> bytes:
    try:
        return msgspec.json.encode(spec, order="sorted")
    except TypeError, RecursionError:  # only from files: YAML allows keys that are not strings
        return b""


def _convert[T](raw: object, type_: type[T]) -> T:
    """Convert to `type_`, treating null as absent for fields that are not nullable, as Kubernetes does.

    Only the nulls that msgspec rejects are dropped, one field per pass: null is meaningful inside embedded objects.
    """
    raw = {} if raw is None else raw
    while True:
        try:
            return msgspec.convert(raw, type_)
        except msgspec.ValidationError as error:
            location = _ERROR_LOCATION.match(str(error))
            if location is None or not _NULL.search(location["what"]) or location["path"] is None:
                raise
            without = _drop_null(raw, [*_PATH_SEGMENT.finditer(location["path"])])
            if without is None:
                raise
            raw = without


def _drop_null(raw: object, steps: list[re.Match[str]]) -> object:
    """Return a copy of `raw` without the null at the end of the path, or None if there is no such null.

    An index in the path matches every item of the list, because dropping thousands of nulls one by one takes minutes.
    """
    if not steps:
        return None
    step, *rest = steps
    name = step["name"]
    index = step["index"]
    if name is not None and isinstance(raw, Mapping) and name in raw:
        if not rest:
            return {k: v for k, v in raw.items() if k != name} if raw[name] is None else None
        inner = _drop_null(raw[name], rest)
        return None if inner is None else {**raw, name: inner}
    if index is not None and isinstance(raw, Mapping) and not rest:
        return {k: v for k, v in raw.items() if v is not None} if None in raw.values() else None
    if index is not None and isinstance(raw, list) and rest:
        items = [_drop_null(item, rest) for item in raw]
        found = any(item is not None for item in items)
        return [r if i is None else i for r, i in zip(raw, items, strict=True)] if found else None
    return None


def format_validation_error(error: str, root: str) -> str:
    """Rewrite a msgspec error as one line, such as `spec.size: Expected an integer, but got a string`."""
    return str(parse_validation_error(error, root))


def parse_validation_error(error: str, root: str) -> FieldError:
    """Return the field below `root` and the problem of a msgspec error, which has both only in its text."""
    location = _ERROR_LOCATION.match(error)
    what, path, key = (location["what"], location["path"] or "$", location["key"]) if location else (error, "$", None)
    where = root + path[1:]
    if missing := _MISSING.match(what):
        return FieldError(f"{where}.{missing['name']}".removeprefix("."), "Required, but missing")
    if pattern := _PATTERN.match(what):
        what = "Expected " + describe_pattern(
            next((p for p in PATTERN_DESCRIPTIONS if repr(p) == pattern["regex"]), "")
        )
    problem = f"{'Invalid key: ' if key else ''}{in_plain_words(what)}"
    return FieldError(_one_line(where.removeprefix(".")), _one_line(problem))


def _one_line(message: str) -> str:
    line = _UNPRINTABLE.sub(" ", message)
    return line if len(line) <= MAX_MESSAGE_LENGTH else line[: MAX_MESSAGE_LENGTH - 1] + "…"

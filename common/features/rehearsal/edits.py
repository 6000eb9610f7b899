"""Finds the parts of an edit that do not reach the copy. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.json_types import JsonMapping
from common.resources.validate import FieldPath, format_path
from common.workload.mounts import walk
from common.workload.pod_template import as_mapping

_Edit = tuple[JsonMapping, JsonMapping]
"""A spec before and after."""
_NOT_PART_OF_AN_EDIT = ("rehearsal", "paused")


def omitted_fields(requested: _Edit, rehearsed: _Edit) -> list[str]:
    """Return the changed fields that keep their value in the copy, or get another one than requested."""
    before, after = ({k: v for k, v in spec.items() if k not in _NOT_PART_OF_AN_EDIT} for spec in requested)
    if "version" not in after:
        before.pop("version", None)  # the spec in effect names the running version, even if its author did not
    return [format_path(path) for path in _omitted(("spec",), before, after, *rehearsed)]


def null_fields(spec: JsonMapping) -> list[str]:
    """Return the fields that a `podTemplate` removes with null. A merge patch cannot give them to the copy."""
    return [format_path(path) for path, value in walk(spec, ("spec",)) if value is None and "podTemplate" in path[:-1]]


def _omitted(path: FieldPath, *values: object) -> Iterator[FieldPath]:
    before, after, copy_before, copy_after = values
    if before == after or copy_before != copy_after == after:
        return
    parts = [_parts(value) for value in values]
    names = sorted({*parts[0], *parts[1]})
    if not names or (len(path) > 1 and copy_before == copy_after):
        yield path
        return
    for name in names:
        yield from _omitted((*path, name), *(part.get(name) for part in parts))


def _parts(value: object) -> JsonMapping:
    """Return the fields of a map, or the items of a list by their names."""
    if not isinstance(value, list):
        return as_mapping(value)
    named = {str(item["name"]): item for item in value if isinstance(item, Mapping) and "name" in item}
    return named if len(named) == len(value) else {}

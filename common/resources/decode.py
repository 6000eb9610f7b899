"""JSON of a custom resource -> CustomResource. What a person wrote wrong is reported, never raised."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

import msgspec

from common.kube.objects import ObjectMeta
from common.resources.fields import PATTERN_DESCRIPTIONS
from common.resources.kind import CustomResource, Kind, Problem

MAX_MESSAGE_LENGTH = 300  # characters; a condition's message is read by people, and may quote what they wrote
_ERROR_LOCATION = re.compile(r"^(?P<what>.*?)(?: - at (?P<key>`key` in )?`(?P<path>\$[^`]*)`)?$", re.DOTALL)
_MISSING = re.compile(r"^Object missing required field `(?P<name>.+)`$")
_PATTERN = re.compile(r"^Expected `str` matching regex (?P<regex>'.*'|\".*\")$", re.DOTALL)
_NULL = re.compile(r", got `null`$")
_PATH_SEGMENT = re.compile(r"\.(?P<name>[^.\[]+)|\[(?P<index>\d+)\]")
_DESCRIPTIONS = {repr(pattern): words for pattern, words in PATTERN_DESCRIPTIONS.items()}
_UNPRINTABLE = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029]+")


class Malformed(ValueError):
    """Not even the metadata of a custom resource; the API server never sends one."""


def decode(kind: Kind, raw: bytes | Mapping[str, Any]) -> CustomResource:
    """Decode a resource of this kind.

    A stored resource may be older than the schema, and a CRD may be somebody else's: so defaults are filled in and
    types are checked here once more, whatever the API server did. Fields that the type does not name are ignored.
    Raises Malformed where there is no usable metadata.
    """
    try:
        manifest = msgspec.json.decode(raw) if isinstance(raw, bytes) else raw
        metadata = _convert(manifest.get("metadata"), ObjectMeta)
    except (msgspec.MsgspecError, AttributeError) as error:
        raise Malformed(format_validation_error(str(error), "metadata")) from None
    status = manifest.get("status")
    spec, problem = decode_spec(kind, manifest.get("spec"))
    return CustomResource(
        kind=kind,
        metadata=metadata,
        spec=spec,
        status=status if isinstance(status, dict) else {},
        problem=problem,
        spec_json=_canonical(manifest.get("spec") or {}) if kind.accepted_spec else b"",
    )


def decode_spec(kind: Kind, raw: Any) -> tuple[Any, Problem | None]:
    """The spec as an instance of `kind.spec`, or None and the reason."""
    try:
        return _convert(raw, kind.spec), None
    except msgspec.ValidationError as error:
        return None, Problem("InvalidSpec", format_validation_error(str(error), "spec"))


def _canonical(spec: Any) -> bytes:
    try:
        return msgspec.json.encode(spec, order="sorted")
    except (TypeError, RecursionError):  # only from files: YAML allows keys that are not strings
        return b""


def _convert(raw: Any, type_: type[Any]) -> Any:
    """Convert, with null taken for absent where the type has no null: that is what Kubernetes means by it.

    msgspec stops at the first null, so each round takes one field's out, and only where the type says no: inside
    embedded objects a null has a meaning of its own.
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


def _drop_null(raw: Any, steps: list[re.Match[str]]) -> Any:
    """A copy of `raw` that lacks the null at the end of the path; None where the path leads to none.

    Items of a list are of one type, so all are treated alike: thousands of nulls would take minutes one by one. So an
    index says only that there is a list: the next one's may be shorter.
    """
    if not steps:
        return None
    step, *rest = steps
    name, index = step["name"], step["index"]
    if name is not None and isinstance(raw, Mapping) and name in raw:
        if not rest:
            return {k: v for k, v in raw.items() if k != name} if raw[name] is None else None
        inner = _drop_null(raw[name], rest)
        return None if inner is None else {**raw, name: inner}
    if index is not None and isinstance(raw, list) and rest:
        items = [_drop_null(item, rest) for item in raw]
        found = any(item is not None for item in items)
        return [r if i is None else i for r, i in zip(raw, items, strict=True)] if found else None
    return None


def format_validation_error(error: str, root: str) -> str:
    """msgspec's words made a line for people: the place first, then what is expected there.

    >>> readable("Expected `int`, got `str` - at `$.size`", "spec")
    'spec.size: Expected int, got str'
    """
    location = _ERROR_LOCATION.match(error)
    what, path, key = (location["what"], location["path"] or "$", location["key"]) if location else (error, "$", None)
    where = root + path[1:]
    if missing := _MISSING.match(what):
        line = f"{where}.{missing['name']}: Required, but missing"
    else:
        if pattern := _PATTERN.match(what):
            what = "Expected " + _describe_pattern(pattern["regex"])
        line = f"{where}: {'A key here: ' if key else ''}{what.replace('`', '').replace(' | null, got', ', got')}"
    line = _UNPRINTABLE.sub(" ", line)
    return line if len(line) <= MAX_MESSAGE_LENGTH else line[: MAX_MESSAGE_LENGTH - 1] + "…"


def _describe_pattern(quoted: str) -> str:
    return _DESCRIPTIONS.get(quoted, f"a string that matches {quoted}")

"""Reads, merges and selects JSON objects as the API server does. No function changes its arguments."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

import msgspec

from common.json_types import JsonDict, JsonMapping

_TERM = re.compile(r"(!?)([\w./-]+)\s*(?:(!=|==?|\bin\b|\bnotin\b)\s*(\([^)]*\)|[^,]*))?")
_FIELD_TERM = re.compile(r"([\w.]+)(!=|==?)([^,]*)")


def copied(value: object) -> Any:
    """Return a deep copy that consists of JSON values."""
    return msgspec.json.decode(msgspec.json.encode(value))


def at(value: Any, *path: str | int) -> Any:
    """Return a nested value, or None if it is absent."""
    try:
        for step in path:
            value = value[step]
    except LookupError, TypeError:
        return None
    return value


def name_of(found: JsonMapping) -> str:
    """Return the name of an object."""
    return str(found["metadata"]["name"])


def namespace_of(found: JsonMapping) -> str:
    """Return the namespace of an object, which is empty for a cluster-scoped one."""
    return str(found["metadata"].get("namespace", ""))


def is_terminating(found: JsonMapping) -> bool:
    """Whether an object is being deleted."""
    return "deletionTimestamp" in found["metadata"]


def condition_of(found: JsonMapping | None, type_: str) -> JsonDict:
    """Return a condition of an object, which is empty if it is absent."""
    return next((one for one in at(found, "status", "conditions") or () if one["type"] == type_), {})


def owners_of(found: JsonMapping) -> list[JsonDict]:
    """Return the owner references of an object."""
    return found["metadata"].get("ownerReferences") or []


def reference_to(owner: JsonMapping) -> JsonDict:
    """Return the owner reference that a controller sets."""
    identity = {"name": name_of(owner), "uid": owner["metadata"]["uid"]}
    flags = {"controller": True, "blockOwnerDeletion": True}
    return {"apiVersion": owner["apiVersion"], "kind": owner["kind"], **identity, **flags}


def merged(old: Any, patch: Any) -> Any:
    """Apply a JSON merge patch (RFC 7386)."""
    if not isinstance(patch, dict):
        return patch
    result = dict(old) if isinstance(old, dict) else {}
    for name, value in patch.items():
        if value is None:
            result.pop(name, None)
        else:
            result[name] = merged(result.get(name), value)
    return result


def selects(selector: str, found: JsonMapping) -> bool:
    """Whether an object matches a label selector."""
    labels: Mapping[str, str] = found["metadata"].get("labels") or {}
    for negation, label, operator, values in _TERM.findall(selector):
        matches = labels.get(label) in re.split(r",\s*", values.strip("()")) if operator else label in labels
        if matches == (bool(negation) or operator in ("!=", "notin")):
            return False
    return True


def selects_fields(selector: str, found: JsonMapping) -> bool:
    """Whether an object matches a field selector. An absent field counts as empty."""
    for path, operator, value in _FIELD_TERM.findall(selector):
        if ((at(found, *path.split(".")) or "") == value) == (operator == "!="):
            return False
    return True

"""Reads, merges and selects JSON objects as the API server does. No function changes its arguments."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

import msgspec

from common.kube.json_types import JsonDict, JsonMapping

_TERM = re.compile(r"(!?)([\w./-]+)\s*(?:(!=|==?|\bin\b|\bnotin\b)\s*(\([^)]*\)|[^,]*))?")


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
    return {"apiVersion": owner["apiVersion"], "kind": owner["kind"], **identity, "controller": True}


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


def applied(live: JsonDict, previous: JsonDict, manifest: JsonDict) -> JsonDict:
    """Return the result of a forced server-side apply. Of all lists, only owner references are merged by key."""
    result: JsonDict = merged(_without_dropped(live, previous, manifest), manifest)
    managed = {owner["uid"] for one in (previous, manifest) if one for owner in owners_of(one)}
    owners = [owner for owner in owners_of(live) if owner["uid"] not in managed] + owners_of(manifest)
    result["metadata"] = merged(result["metadata"], {"ownerReferences": owners or None})
    return result


def _without_dropped(live: JsonDict, previous: JsonDict, manifest: JsonDict) -> JsonDict:
    """A field that another writer has changed since the previous apply belongs to that writer, and stays."""
    result = dict(live)
    for name, value in previous.items():
        if manifest.get(name) is None and live.get(name) == value:
            result.pop(name, None)
        elif isinstance(value, dict) and isinstance(live.get(name), dict):
            result[name] = _without_dropped(live[name], value, manifest.get(name) or {})
    return result


def selects(selector: str, found: JsonMapping) -> bool:
    """Whether an object matches a label selector."""
    labels: Mapping[str, str] = found["metadata"].get("labels") or {}
    for negation, label, operator, values in _TERM.findall(selector):
        matches = labels.get(label) in re.split(r",\s*", values.strip("()")) if operator else label in labels
        if matches == (bool(negation) or operator in ("!=", "notin")):
            return False
    return True

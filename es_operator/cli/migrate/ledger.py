"""Accounts for every field of a command's input.

The command works on copies, and removes each field that it has converted or checked. What remains is reported by its
path, so a field that the command does not know cannot go unnoticed. Values are never reported.
"""

from __future__ import annotations

import copy
import re
from collections.abc import Iterator
from typing import Any

from common.sdk import JsonDict, JsonMapping

ANY = object()
"""Matches every value."""
_BOOKKEEPING = {
    **dict.fromkeys(("apiVersion", "kind", "status"), ANY),
    "metadata": {
        **dict.fromkeys(("name", "namespace", "uid", "resourceVersion", "generation", "creationTimestamp"), ANY),
        "managedFields": ANY,
        "labels": {"app.kubernetes.io/managed-by": "Helm"},
        "annotations": {
            "kubectl.kubernetes.io/last-applied-configuration": ANY,
            "meta.helm.sh/release-name": ANY,
            "meta.helm.sh/release-namespace": ANY,
            "argocd.argoproj.io/tracking-id": ANY,
        },
    },
}


class Ledger:
    """The copies of the input, each with a title for the report."""

    def __init__(self) -> None:
        self._entries: list[tuple[str, JsonDict]] = []

    def track(self, title: str, fields: JsonMapping) -> JsonDict:
        """Return the copy to remove fields from. It lacks what the API server and its clients record on any object."""
        rest = copy.deepcopy(dict(fields))
        discard(rest, _BOOKKEEPING)
        self._entries.append((title, rest))
        return rest

    def remainder(self) -> list[str]:
        """Return a line with the remaining paths of each copy that has any."""
        found = ((title, ", ".join(dict.fromkeys(_paths(rest, "")))) for title, rest in self._entries)
        return [f"{title}: {paths}" for title, paths in found if paths]


def take(fields: JsonDict, *path: str) -> Any:
    """Remove a nested field and return it, or None if it is not set."""
    for name in path[:-1]:
        fields = fields.get(name) or {}
    return fields.pop(path[-1], None)


def discard(fields: JsonDict, known: JsonMapping) -> None:
    """Remove the fields and list items that have a known value, which is a literal, a compiled pattern or ANY."""
    for name in fields.keys() & known.keys():
        value = fields[name]
        if matches(value, known[name]):
            del fields[name]
        elif isinstance(value, dict) and isinstance(known[name], dict):
            discard(value, known[name])
        elif isinstance(value, list) and isinstance(known[name], list):
            fields[name] = [_unknown_part(item, known[name]) for item in value if not matches([item], known[name])]


def matches(value: object, known: object) -> bool:
    """Whether all that `value` has is in `known`. Empty fields and the order of list items do not matter."""
    if isinstance(known, re.Pattern):
        return isinstance(value, str) and known.fullmatch(value) is not None
    if isinstance(value, dict) and isinstance(known, dict):
        return all(matches(part, known.get(name)) for name, part in value.items())
    if isinstance(value, list) and isinstance(known, list):
        return all(any(matches(item, candidate) for candidate in known) for item in value)
    return known is ANY or value == known or (known is None and value in ("", [], {}))


def _unknown_part(item: object, known: list[Any]) -> object:
    if isinstance(item, dict) and (name := item.get("name")):
        discard(item, next((other for other in known if matches(name, other.get("name"))), {}))
        item["name"] = name
    return item


def _paths(value: object, path: str) -> Iterator[str]:
    if isinstance(value, dict):
        for name, part in value.items():
            yield from _paths(part, f"{path}.{name}" if path else name)
    elif isinstance(value, list) and all(isinstance(item, dict) for item in value):
        for item in value:
            fields = {name: part for name, part in item.items() if name != "name"}
            here = f"{path}[{item.get('name', '')}]"
            yield from list(_paths(fields, here)) or ([here] if "name" in item else [])
    elif value is not None:
        yield path

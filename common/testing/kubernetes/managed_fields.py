"""Server-side apply, and which manager owns which field.

The fake knows no schemas. Only owner references and finalizers are merged by item; any other list is one field.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.json_types import JsonDict
from common.kube.errors import Conflict
from common.testing.kubernetes.documents import at, merged, owners_of

Path = tuple[str, ...]
Managers = Mapping[str, frozenset[Path]]
"""The fields of one object, by manager."""

_UPDATER = ""
"""The manager of all that is written by a create, an update or a patch."""
_OWNERS = ("metadata", "ownerReferences")
_FINALIZERS = ("metadata", "finalizers")
_UNMANAGED = {("apiVersion",), ("kind",), ("metadata", "name"), ("metadata", "namespace")}


def after_update(managers: Managers, old: JsonDict, new: JsonDict) -> Managers:
    """Return the managers after a write other than an apply, which takes over the fields that it changes."""
    before = _fields(old)
    after = _fields(new)
    changed = {path for path in before.keys() | after.keys() if before.get(path) != after.get(path)}
    result = {name: paths - changed for name, paths in managers.items()}
    result[_UPDATER] = result.get(_UPDATER, frozenset()) | (changed & after.keys())
    return result


def applied(
    live: JsonDict, managers: Managers, manifest: JsonDict, manager: str, *, force: bool
) -> tuple[JsonDict, Managers]:
    """Return the object and its managers after an apply. Without `force`, raises Conflict for another's field."""
    fields = _fields(manifest)
    others = {name: paths for name, paths in managers.items() if name != manager}
    foreign = frozenset().union(*others.values())
    live_fields = _fields(live) if foreign else {}
    taken = {path for path in foreign & fields.keys() if live_fields.get(path) != fields[path]}
    if taken and not force:
        raise Conflict(409, "Conflict", f"Apply failed with conflicts: {sorted('.'.join(path) for path in taken)}")
    dropped = managers.get(manager, frozenset()) - fields.keys() - foreign

    result = live
    if live.get("kind") == "Service" and at(manifest, "spec", "selector"):
        result = merged(result, {"spec": {"selector": None}})  # this map is atomic
    for path in dropped:
        result = _without(result, path)
    owners = {one["uid"]: one for one in owners_of(live) if (*_OWNERS, one["uid"]) not in dropped}
    owners |= {one["uid"]: one for one in owners_of(manifest)}
    finalizers = [one for one in at(live, *_FINALIZERS) or () if (*_FINALIZERS, one) not in dropped]
    finalizers += [one for one in at(manifest, *_FINALIZERS) or () if one not in finalizers]
    lists = {"ownerReferences": list(owners.values()) or None, "finalizers": finalizers or None}
    result = merged(merged(result, manifest), {"metadata": lists})
    return result, {name: paths - taken for name, paths in others.items()} | {manager: frozenset(fields)}


def _fields(document: JsonDict, parent: Path = ()) -> dict[Path, Any]:
    fields: dict[Path, Any] = {}
    for name, value in document.items():
        path = (*parent, name)
        if isinstance(value, dict) and value:
            fields |= _fields(value, path)
        elif path == _OWNERS:
            fields |= {(*path, owner["uid"]): owner for owner in value}
        elif path == _FINALIZERS:
            fields |= {(*path, finalizer): finalizer for finalizer in value}
        elif path not in _UNMANAGED:
            fields[path] = value
    return fields


def _without(document: JsonDict, path: Path) -> JsonDict:
    """Remove a field, and the maps that this empties. A map that another manager has filled stays."""
    name = path[0]
    value = document.get(name)
    if len(path) > 1 and not isinstance(value, dict):
        return document
    if isinstance(value, dict) and (rest := _without(value, path[1:]) if len(path) > 1 else value):
        return {**document, name: rest}
    return {key: kept for key, kept in document.items() if key != name}

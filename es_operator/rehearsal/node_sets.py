"""Fits the node sets of a copy into `members`, with volumes that hold the data of the original."""

from __future__ import annotations

from collections.abc import Sequence
from copy import deepcopy
from math import ceil

from common.sdk import JsonDict, JsonMapping, format_names
from common.sdk.kube import to_bytes
from common.sdk.rehearsal import Isolation
from es_operator.api.v1 import ALL_ROLES
from es_operator.rehearsal.observation import Original

_MEBIBYTE = 1024**2
_LAYOUT_FIELDS = ("name", "count", "roles", "zones", "storage")


def is_reduced(isolation: Isolation) -> bool:
    """Whether the copy has fewer nodes than the original."""
    return _exceeds(isolation.current["nodeSets"], isolation.members)


def fitting_node_sets(requested: Sequence[JsonDict], original: Original, isolation: Isolation) -> list[JsonDict]:
    """Return the copy's node sets. If either spec has too many nodes, the current one decides the layout of both."""
    if not (is_reduced(isolation) or _exceeds(requested, isolation.members)):
        return [_with_grown_volume(node_set, original) for node_set in requested]
    current = deepcopy(isolation.current["nodeSets"])
    if list(map(_layout, requested)) != list(map(_layout, current)):
        isolation.note("Edits of the names, counts, roles, zones and storage of spec.nodeSets need more members")
    fitting = [_with_grown_volume(node_set, original) for node_set in current]
    if is_reduced(isolation):
        fitting = _reduce([node_set for node_set in fitting if node_set["count"]], isolation)
    edited = {node_set["name"]: node_set for node_set in requested}
    return [_without_layout(edited.get(one["name"], one)) | _layout(one) for one in fitting]


def _exceeds(node_sets: Sequence[JsonMapping], members: int | None) -> bool:
    return members is not None and _count(node_sets) > members


def _count(node_sets: Sequence[JsonMapping]) -> int:
    return sum(node_set["count"] for node_set in node_sets)


def _layout(node_set: JsonMapping) -> JsonDict:
    return {name: value for name, value in node_set.items() if name in _LAYOUT_FIELDS}


def _without_layout(node_set: JsonMapping) -> JsonDict:
    return {name: value for name, value in node_set.items() if name not in _LAYOUT_FIELDS}


def _reduce(node_sets: list[JsonDict], isolation: Isolation) -> list[JsonDict]:
    """Keep every node set if each can have a node, because each has its own settings."""
    members = isolation.size(_count(node_sets), "The number of nodes in spec.nodeSets")
    isolation.note("The copy has no replicas, zones or allocation filters, and its indices ignore the data tiers")
    data_bytes = sum(to_bytes(one["storage"]["size"]) * one["count"] for one in node_sets if _holds_data(one))
    if len(node_sets) > members:
        node_sets = [_combine(node_sets, members, isolation)]
    while _count(node_sets) > members:
        shrinkable = (node_set for node_set in node_sets if node_set["count"] > 1)
        max(shrinkable, key=lambda node_set: (not _holds_data(node_set), node_set["count"]))["count"] -= 1
    data_sets = list(filter(_holds_data, node_sets))
    for node_set in data_sets:
        node_set["storage"]["size"] = _quantity(data_bytes / _count(data_sets))
        node_set["storage"].pop("maxSize", None)
    return [node_set | {"zones": []} for node_set in node_sets]


def _combine(node_sets: Sequence[JsonDict], members: int, isolation: Isolation) -> JsonDict:
    """Return the first set of data nodes with the default roles, which are all that the version has."""
    kept = next(filter(_holds_data, node_sets), node_sets[0])
    others = format_names([node_set["name"] for node_set in node_sets if node_set is not kept], 20)
    isolation.note(f"Node set {kept['name']} has all roles, so the settings and pods of {others} are not checked")
    kept.pop("roles", None)
    return kept | {"count": members}


def _holds_data(node_set: JsonMapping) -> bool:
    return any(role.startswith("data") and role != "data_frozen" for role in node_set.get("roles", ALL_ROLES))


def _with_grown_volume(node_set: JsonDict, original: Original) -> JsonDict:
    grown_bytes = original.grown_bytes.get(node_set["name"], 0)
    if grown_bytes <= to_bytes(node_set["storage"]["size"]):
        return node_set
    return node_set | {"storage": node_set["storage"] | {"size": _quantity(grown_bytes)}}


def _quantity(size_bytes: float) -> str:
    return f"{ceil(size_bytes / _MEBIBYTE)}Mi"

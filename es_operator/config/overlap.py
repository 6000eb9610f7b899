"""Finds the new item that the cluster rejects for as long as the one that it replaces exists.

Two index templates, or the templates of two ISM policies, cannot match the same index at the same priority. This only
selects a warning and its remedy: the item is sent in any case. Source: Elasticsearch, MetadataIndexTemplateService.
"""

from __future__ import annotations

from collections.abc import Iterator
from fnmatch import fnmatchcase
from itertools import product

from common.sdk import SpecFinding
from common.sdk.workload import as_mapping
from es_operator.config.observation import POLICY, TEMPLATE, ConfigObservation, Item


def overlap_with(observed: ConfigObservation, removed: Item) -> SpecFinding | None:
    """Return a warning if an item of the spec cannot be applied next to this removed one."""
    existing = list(_patterns(removed, observed.stored[removed].body))
    for item, body in observed.desired.items():
        pairs = product(_patterns(item, body), existing) if item.type == removed.type else ()
        for (priority, pattern), (other_priority, other_pattern) in pairs:
            if priority == other_priority and _overlap(pattern, other_pattern):
                message = (
                    f"{item} cannot replace {removed.name}, which matches the same indices at the same priority and "
                    f"stays in effect. Give {item.name} a priority above {priority}"
                )
                return SpecFinding("DeletionBlocked", message, str(item), error=False)
    return None


def _patterns(item: Item, body: object) -> Iterator[tuple[str, str]]:
    """Yield the priority and text of each index pattern."""
    if item.type == POLICY:
        body = as_mapping(as_mapping(body).get("policy")).get("ism_template")
    elif item.type != TEMPLATE:
        return
    for template in map(as_mapping, _as_list(body)):
        for pattern in _as_list(template.get("index_patterns") or []):
            yield str(template.get("priority") or 0), str(pattern)


def _as_list(value: object) -> list[object]:
    return value if isinstance(value, list) else [value]


def _overlap(one: str, other: str) -> bool:
    """Whether a name can match both patterns. If both have a wildcard, only their ends can exclude each other."""
    if "*" not in one:
        return _matches(other, one)
    if "*" not in other:
        return _matches(one, other)
    start, *_, end = one.split("*")
    other_start, *_, other_end = other.split("*")
    same_start = start.startswith(other_start) or other_start.startswith(start)
    return same_start and (end.endswith(other_end) or other_end.endswith(end))


def _matches(pattern: str, name: str) -> bool:
    return fnmatchcase(name, pattern.replace("[", "[[]"))

"""Settings that restrict a whole cluster: write blocks and shard allocation filters."""

from __future__ import annotations

from collections.abc import Mapping
from fnmatch import fnmatchcase

from es_operator.settings.observation import EXCLUDE_SETTING, parse_exclusions

READ_ONLY = "cluster.blocks.read_only"
READ_ONLY_ALLOW_DELETE = "cluster.blocks.read_only_allow_delete"
CREATE_INDEX = "cluster.blocks.create_index"
READ_ONLY_SETTINGS = (READ_ONLY, READ_ONLY_ALLOW_DELETE)
"""These also block every change of settings, except for a request that does nothing but lift one of them."""
BLOCK_SETTINGS = {"6": READ_ONLY, "13": READ_ONLY_ALLOW_DELETE, "10": CREATE_INDEX}
"""By the ID of their block in the cluster state. Only OpenSearch has the last one."""
_REQUIRE = "cluster.routing.allocation.require"
_INCLUDE = "cluster.routing.allocation.include"
_EXCLUDE = "cluster.routing.allocation.exclude"
FILTER_GROUPS = (_REQUIRE, _INCLUDE, _EXCLUDE)


def setting_text(value: object) -> str:
    """Return the value of a setting as the cluster reads it."""
    if isinstance(value, list):
        return ",".join(map(setting_text, value))
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)


def allocation_filters(settings: Mapping[str, object]) -> dict[str, list[str]]:
    """Return the patterns of each filter among flattened settings, without the nodes that the operator drains."""
    prefixes = tuple(f"{group}." for group in FILTER_GROUPS)
    filters = {}
    for name, value in settings.items():
        if name == EXCLUDE_SETTING:
            filters[name] = list(parse_exclusions(setting_text(value)).manual)
        elif name.startswith(prefixes):
            filters[name] = [part.strip() for part in setting_text(value).split(",") if part.strip()]
    return {name: patterns for name, patterns in filters.items() if patterns}


def excluding_filters(filters: Mapping[str, list[str]], attributes: Mapping[str, str]) -> list[str]:
    """Return the filters that certainly keep shards off a node."""

    def results(group: str) -> dict[str, bool | None]:
        names = (name for name in filters if name.startswith(f"{group}."))
        return {name: _matches(name.removeprefix(f"{group}."), filters[name], attributes) for name in names}

    found = [name for name, matches in results(_EXCLUDE).items() if matches]
    found += (name for name, matches in results(_REQUIRE).items() if matches is False)
    included = results(_INCLUDE)
    if all(matches is False for matches in included.values()):
        found += included
    return found


def _matches(attribute: str, patterns: list[str], attributes: Mapping[str, str]) -> bool | None:
    """Return None for a built-in attribute whose value is not known, such as `_tier`."""
    names = {"_host": ("_host", "_ip"), "_host_ip": ("_ip",), "_publish_ip": ("_ip",), "name": ("_name",)}
    values = [attributes[name] for name in names.get(attribute, (attribute,)) if name in attributes]
    if not values and attribute.startswith("_"):
        return None
    if attribute == "_id":  # the only one that takes no wildcards
        return values[0] in patterns
    globs = (pattern.replace("[", "[[]").replace("?", "[?]") for pattern in patterns)
    return any(fnmatchcase(value, glob) for glob in globs for value in values)

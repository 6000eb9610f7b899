"""Gives the schedules of a copy places of their own. Pure."""

from common.features.copies.spec import nested_mapping
from common.json_types import JsonDict


def move_prefixes(spec: JsonDict, original: str, copy: str) -> list[str]:
    """Replace each explicit prefix in the original's spec in place, and return the new ones.

    They are next to the original's, because the credentials may not reach the default prefix.
    """
    moved = []
    for schedule in spec.get("snapshots") or ():
        for destination in (nested_mapping(schedule, "destination"), nested_mapping(schedule, "copy", "destination")):
            if prefix := destination.get("prefix"):
                destination["prefix"] = _sibling(prefix.strip("/"), original, copy)
                moved.append(destination["prefix"])
    return list(dict.fromkeys(moved))


def _sibling(prefix: str, original: str, copy: str) -> str:
    before, found, after = f"/{prefix}/".rpartition(f"/{original}/")
    if found:
        return f"{before}/{copy}/{after}".strip("/")
    return f"{prefix}-{copy}" if prefix else copy

"""Reads values from objects that may have no schema, such as those of the legacy kinds."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from common.json_types import JsonDict


def value[T: (str, int, bool, list[Any], JsonDict)](found: object, type_: type[T], *path: str) -> T:
    """Return the value at a path, or the empty value of the type if it is missing or has another type."""
    for key in path:
        found = found.get(key) if isinstance(found, dict) else None
    return found if isinstance(found, type_) else type_()


def mappings(found: object, *path: str) -> list[JsonDict]:
    """Return the mappings in the list at a path."""
    return [item for item in value(found, list, *path) if isinstance(item, dict)]


def seconds(timestamp: str | None) -> float:
    """Parse a timestamp into Unix time, or return 0 if it is not one."""
    try:
        parsed = datetime.fromisoformat(timestamp or "")
    except ValueError:
        return 0.0
    return parsed.replace(tzinfo=parsed.tzinfo or UTC).timestamp()

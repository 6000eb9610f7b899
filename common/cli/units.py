"""Ages and sizes as kubectl prints them."""

from __future__ import annotations

_SECONDS = (("y", 365 * 86400), ("d", 86400), ("h", 3600), ("m", 60))
_BYTES = (("Ti", 1 << 40), ("Gi", 1 << 30), ("Mi", 1 << 20), ("Ki", 1 << 10))


def format_duration(seconds: float) -> str:
    """Format a duration in the largest unit of which it has at least two, such as `90s` or `3d`."""
    unit, size = next(((unit, size) for unit, size in _SECONDS if seconds >= 2 * size), ("s", 1))
    return f"{max(0, int(seconds // size))}{unit}"


def format_size(count: float) -> str:
    """Format a number of bytes, such as `512B` or `1.5Gi`."""
    unit, factor = next(((unit, factor) for unit, factor in _BYTES if count >= factor), ("B", 1))
    return f"{count / factor:.1f}".removesuffix(".0") + unit

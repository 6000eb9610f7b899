"""Dynamic cluster settings: their names, allocation exclusions and disk watermarks."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from fnmatch import fnmatchcase
from typing import Any, Literal

from msgspec import Struct

ALLOCATION_SETTING = "cluster.routing.allocation.enable"
EXCLUDE_SETTING = "cluster.routing.allocation.exclude._name"
AWARENESS_SETTING = "cluster.routing.allocation.awareness.attributes"
MINIMUM_MASTERS_SETTING = "discovery.zen.minimum_master_nodes"
EXCLUSION_MARKER = "triad.dev"
"""Stands in the list as if it were a node: what follows is the operator's. So nothing has to be remembered elsewhere,
and who reads the setting sees whose it is."""
DISK_SETTINGS_PREFIX = "cluster.routing.allocation.disk"
DISK_THRESHOLD_SETTING = f"{DISK_SETTINGS_PREFIX}.threshold_enabled"
WatermarkLevel = Literal["low", "high"]
DEFAULT_WATERMARKS: dict[WatermarkLevel, str] = {"low": "85%", "high": "90%"}
_SIZE = re.compile(r"(\d+(?:\.\d+)?)(b|kb?|mb?|gb?|tb?|pb?)", re.IGNORECASE)
_POWERS = "bkmgtp"


class Exclusions(Struct, frozen=True):
    """The two parts of `cluster.routing.allocation.exclude._name`."""

    manual: tuple[str, ...] = ()
    """Names, or patterns such as `search-es-data-*`."""
    managed: frozenset[str] = frozenset()

    def is_manual(self, node: str) -> bool:
        """Whether a person keeps shards away from a node."""
        return any(fnmatchcase(node, name) for name in self.manual)

    def with_drained(self, nodes: Iterable[str]) -> str | None:
        """The setting with these nodes as ours; None where nobody is excluded."""
        managed = sorted(nodes)
        names = [
            *(name for name in self.manual if name not in managed),
            *([EXCLUSION_MARKER, *managed] if managed else ()),
        ]
        return ",".join(names) or None


def parse_exclusions(setting: str) -> Exclusions:
    """From the setting's value."""
    names = [name.strip() for name in setting.split(",") if name.strip()]
    at = names.index(EXCLUSION_MARKER) if EXCLUSION_MARKER in names else len(names)
    return Exclusions(tuple(names[:at]), frozenset(names[at + 1 :]))


class Disk(Struct, frozen=True):
    """The disk of a data node, in bytes."""

    node: str
    shards: int
    used_by_shards: int
    used: int
    total: int


class Watermark(Struct, frozen=True):
    """One of the watermarks, in the words of Elasticsearch's settings."""

    limit: str = "85%"
    """A share of the disk that may be in use (`85%`, `0.85`), or the space that has to stay free (`10gb`)."""
    headroom: str = ""
    """From 8.5 on: the most that a share keeps free, so that a large disk is not left a tenth empty."""
    enabled: bool = True

    def free_bytes(self, used: int, total: int) -> int:
        """How many bytes a disk of `total` bytes, `used` of them taken, still has until it is that full."""
        free = total - used
        if not self.enabled:
            return max(0, free)
        kept_free = _parse_bytes(self.limit)
        if kept_free is None:
            kept_free = int(total * (1 - _parse_ratio(self.limit)))
            most = _parse_bytes(self.headroom)
            kept_free = kept_free if most is None else min(kept_free, most)
        return max(0, free - kept_free)


def watermark_setting(level: WatermarkLevel) -> str:
    """The name of a watermark; its headroom's begins with it."""
    return f"{DISK_SETTINGS_PREFIX}.watermark.{level}"


def parse_watermark(settings: dict[str, str], level: WatermarkLevel = "low") -> Watermark:
    """From flat settings, defaults included."""
    name = watermark_setting(level)
    return Watermark(
        limit=settings.get(name, DEFAULT_WATERMARKS[level]),
        headroom=settings.get(f"{name}.max_headroom", ""),
        enabled=settings.get(DISK_THRESHOLD_SETTING, "true") != "false",
    )


def _parse_bytes(text: str) -> int | None:
    """A size such as `10gb`, in bytes; None for a share, and for `-1`, which means none."""
    found = _SIZE.fullmatch(text.strip())
    return int(float(found[1]) * 1024 ** _POWERS.index(found[2][0].lower())) if found else None


def _parse_ratio(text: str) -> float:
    """`85%` and `0.85` are the same."""
    number = float(text.strip().removesuffix("%"))
    return number / 100 if text.strip().endswith("%") else number


def flatten_settings(config: Mapping[str, Any], prefix: str = "") -> dict[str, Any]:
    """Settings by their full names: {"a": {"b": 1}} and {"a.b": 1} mean the same."""
    lines: dict[str, Any] = {}
    for name, value in config.items():
        if isinstance(value, Mapping):
            lines |= flatten_settings(value, f"{prefix}{name}.")
        else:
            lines[f"{prefix}{name}"] = value
    return lines

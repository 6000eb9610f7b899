"""Dynamic cluster settings: their names, allocation exclusions and disk watermarks."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterable, Mapping
from fnmatch import fnmatchcase
from typing import Literal

from msgspec import Struct

ALLOCATION_SETTING = "cluster.routing.allocation.enable"
EXCLUDE_SETTING = "cluster.routing.allocation.exclude._name"
AWARENESS_SETTING = "cluster.routing.allocation.awareness.attributes"
MINIMUM_MASTERS_SETTING = "discovery.zen.minimum_master_nodes"
LIFECYCLE_PAUSED_SETTING = "cluster.metadata.triad.lifecycle-paused"
"""Set in a copy whose lifecycle policies do not run. Its value has the settings that resume them, as JSON."""
EXCLUSION_MARKER = "triad.dev"
"""A fake node name in the exclusion list. The names after it belong to the operator, so no other state is needed."""
DISK_SETTINGS_PREFIX = "cluster.routing.allocation.disk"
DISK_THRESHOLD_SETTING = f"{DISK_SETTINGS_PREFIX}.threshold_enabled"
WatermarkLevel = Literal["low", "high", "flood_stage"]
DEFAULT_WATERMARKS: dict[WatermarkLevel, str] = {"low": "85%", "high": "90%", "flood_stage": "95%"}
_SIZE = re.compile(r"(\d+(?:\.\d+)?)(b|kb?|mb?|gb?|tb?|pb?)", re.IGNORECASE)
_POWERS = "bkmgtp"


class Exclusions(Struct, frozen=True):
    """The two parts of `cluster.routing.allocation.exclude._name`."""

    manual: tuple[str, ...] = ()
    """Names, or patterns such as `search-es-data-*`."""
    managed: frozenset[str] = frozenset()

    def is_manual(self, node: str) -> bool:
        """Whether a manual exclusion matches the node."""
        return any(fnmatchcase(node, name) for name in self.manual)

    def with_drained(self, nodes: Iterable[str]) -> str | None:
        """Return the setting's value with these nodes as the operator's part, or None if no node is excluded."""
        managed = sorted(nodes)
        manual = [name for name in self.manual if name not in managed]
        return ",".join([*manual, EXCLUSION_MARKER, *managed] if managed else manual) or None


def parse_exclusions(setting: str) -> Exclusions:
    """Split the setting's value at the marker."""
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
    """A disk watermark, in the notation of Elasticsearch's settings."""

    limit: str = "85%"
    """The maximum share in use (`85%`, `0.85`), or the minimum free space (`10gb`)."""
    headroom: str = ""
    """From 8.5 on, the cap on the free space that a percentage requires."""
    enabled: bool = True

    def free_bytes(self, used: int, total: int) -> int:
        """Return how many more bytes fit on a disk before it reaches the watermark."""
        free = total - used
        if not self.enabled:
            return max(0, free)
        kept_free = _parse_bytes(self.limit)
        if kept_free is None:
            kept_free = int(total * (1 - _parse_ratio(self.limit)))
            most = _parse_bytes(self.headroom)
            kept_free = kept_free if most is None else min(kept_free, most)
        return max(0, free - kept_free)

    def size_for(self, used: int) -> int:
        """Return the size of the smallest disk on which this many bytes stay below the watermark."""
        sizes = range(used, 1 << 62)
        return used + bisect_left(sizes, True, key=lambda total: self.free_bytes(used, total) > 0)


def watermark_setting(level: WatermarkLevel) -> str:
    """Return the name of a watermark setting, which is also the prefix of its headroom setting."""
    return f"{DISK_SETTINGS_PREFIX}.watermark.{level}"


def parse_watermark(settings: dict[str, str], level: WatermarkLevel = "low") -> Watermark:
    """Read a watermark from flattened settings that include the defaults."""
    name = watermark_setting(level)
    return Watermark(
        limit=settings.get(name, DEFAULT_WATERMARKS[level]),
        headroom=settings.get(f"{name}.max_headroom", ""),
        enabled=settings.get(DISK_THRESHOLD_SETTING, "true") != "false",
    )


def _parse_bytes(text: str) -> int | None:
    """Parse a size such as `10gb`. Return None for a ratio and for `-1`, which means unset."""
    found = _SIZE.fullmatch(text.strip())
    return int(float(found[1]) * 1024 ** _POWERS.index(found[2][0].lower())) if found else None


def _parse_ratio(text: str) -> float:
    number = float(text.strip().removesuffix("%"))
    return number / 100 if text.strip().endswith("%") else number


def flatten_settings(config: Mapping[str, object], prefix: str = "") -> dict[str, object]:
    """Flatten nested settings: {"a": {"b": 1}} becomes {"a.b": 1}."""
    lines: dict[str, object] = {}
    for name, value in config.items():
        if isinstance(value, Mapping):
            lines |= flatten_settings(value, f"{prefix}{name}.")
        else:
            lines[f"{prefix}{name}"] = value
    return lines

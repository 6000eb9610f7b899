"""The object keys of snapshots in each key style."""

from __future__ import annotations

import re
from datetime import UTC, datetime

from etcd_operator.backup.result import KeyStyle


def snapshot_key(style: KeyStyle, prefix: str, moment: float, revision: int, version: str, schedule: str = "") -> str:
    """Return the key of a snapshot that starts now.

    The revision is a lower bound, because writes continue. The schedule name separates runs that start in one second.
    """
    time = datetime.fromtimestamp(moment, UTC)
    match style:
        case "plain":
            suffix = f"-{schedule}" if schedule else ""
            return f"{prefix}/{time:%Y%m%dT%H%M%SZ}-{revision}{suffix}.db"
        case "backup":
            return f"{prefix}_v{revision}_{time:%Y-%m-%d-%H:%M:%S}"
        case "once":
            return prefix
        case "2017":
            return f"{prefix}/{version}_{revision:016x}_etcd.backup"


def listing_prefix(style: KeyStyle, prefix: str) -> str:
    """Return the prefix that all keys of a series share."""
    match style:
        case "plain" | "2017":
            return f"{prefix}/"
        case "backup":
            return f"{prefix}_v"
        case "once":
            return prefix


def is_scheduled_key(prefix: str, schedule: str, key: str) -> bool:
    """Whether `snapshot_key` generated the key for this schedule in the `plain` style."""
    pattern = rf"{re.escape(prefix)}/\d{{8}}T\d{{6}}Z-\d+-{re.escape(schedule)}(\.[0-9a-f]+)?\.db(\.age)?"
    return bool(schedule) and re.fullmatch(pattern, key) is not None


_SERIES_SUFFIX = re.compile(r"\d+_[\d:-]+")


def belongs_to_series(style: KeyStyle, prefix: str, key: str) -> bool:
    """Whether a listed key is part of the series, and not of another one whose path has the same beginning."""
    rest = key.removeprefix(listing_prefix(style, prefix))
    if style == "backup":
        return _SERIES_SUFFIX.fullmatch(rest) is not None
    return not rest if style == "once" else "/" not in rest

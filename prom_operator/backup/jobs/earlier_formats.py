"""Reads the record of a volume from its data directory, where releases up to 0.3.0 kept it."""

from __future__ import annotations

from pathlib import Path

import msgspec

from prom_operator.backup.jobs.coverage import History

_ID_FILE = "triad-volume-id"
_HISTORY_FILE = "triad-coverage.json"


def id_on_volume(data: Path) -> str:
    """Return the volume's ID, or an empty string if it has none."""
    try:
        return (data / _ID_FILE).read_bytes().decode().strip()
    except FileNotFoundError:
        return ""


def history_on_volume(data: Path) -> History:
    """Return the volume's history, or an empty one if it is missing or damaged."""
    try:
        return msgspec.json.decode((data / _HISTORY_FILE).read_bytes(), type=History)
    except FileNotFoundError, msgspec.MsgspecError:
        return History()

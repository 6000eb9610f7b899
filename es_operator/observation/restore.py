"""The snapshot location that a restore Job reads from, and the result that it reports."""

from __future__ import annotations

from msgspec import Struct

from common.snapshot.api import Destination
from common.snapshot.result import BaseResult


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """The result of one restore. `key` is the name of the selected snapshot."""

    key: str = ""
    indices: int = 0
    safety_snapshot: str = ""
    """The snapshot of what the restore overwrote."""
    unprotected: bool = False
    """Whether it may have overwritten data without taking a safety snapshot."""


class SnapshotLocation(Struct, frozen=True, kw_only=True):
    """The location of the snapshots to restore from."""

    destination: Destination
    base_path: str = ""
    below: str = ""
    """If the exact path is unknown, the prefix under which to find the newest repository."""
    key: str = ""
    earlier_paths: bool = False
    """`base_path` ends in the resource's UID, so the same cluster may have snapshots under earlier ones."""

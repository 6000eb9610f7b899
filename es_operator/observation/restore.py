"""The snapshot location that a restore Job reads from, and the result that it reports."""

from __future__ import annotations

from msgspec import Struct

from common.snapshot.api import Destination
from common.snapshot.result import BaseResult


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """One restore."""

    key: str = ""
    """The snapshot that was chosen."""
    indices: int = 0
    safety_snapshot: str = ""
    """The snapshot of what the restore overwrote."""
    unprotected: bool = False
    """It may have overwritten data, and took no safety snapshot."""


class SnapshotLocation(Struct, frozen=True, kw_only=True):
    """Where the snapshots are."""

    destination: Destination
    base_path: str = ""
    below: str = ""
    """The newest repository below this path, where it is not known exactly."""
    key: str = ""
    earlier_paths: bool = False
    """`base_path` ends in the resource's UID, so the same cluster may have snapshots under earlier ones."""

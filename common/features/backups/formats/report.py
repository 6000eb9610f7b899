"""What the `backups` Job reports after a verification, a copy or a download. Pure."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from common.features.backups.api import BackupLocation
from common.features.backups.formats.result import BaseResult

PROGRAM = "backups"
CHECK_ACTION = "check"
SNAPSHOT_MISSING = "SnapshotMissing"
RETIRE_ACTION = "retire"
EXPIRE_RETIRED_ACTION = "expire-retired"
CHECKS_SKIPPED = "ChecksSkipped"
DOWNLOAD_PORT = 8471
FRAME_HEADER_BYTES = 4
"""A download is a series of frames, each with its length first. An empty one ends it."""


class Check(Struct, frozen=True):
    """The result for one snapshot, timeline or repository."""

    name: str
    result: Literal["OK", "Failed", "Skipped"]
    message: str = ""


class Report(Struct, frozen=True, rename="camel", kw_only=True):
    """The result of the Job."""

    checks: tuple[Check, ...] = ()
    copied: int = 0
    """The number of objects that were written."""
    present: int = 0
    """The number of objects that an earlier run had copied."""
    size: int = 0
    """The bytes that were copied or sent."""
    sha256: str = ""
    """The digest of a download."""


class CopyResult(BaseResult, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The termination message of a scheduled copy."""

    newest: str = ""
    """The time of the newest snapshot in the copy; empty if there is none yet."""
    warning: str = ""
    """What was skipped, or why retention kept an expired snapshot. It starts with a reason."""


class LocationsResult(BaseResult, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The termination message of a Job that applies the retention of a former location, or reads their records."""

    locations: tuple[BackupLocation, ...] = ()

    remaining: int | None = None
    """The number of snapshots that are left."""
    oldest_time: str = ""
    warning: str = ""
    """Why expired snapshots were kept."""

    @property
    def is_empty(self) -> bool:
        """Whether the Job has found nothing to restore or to delete."""
        return self.remaining == 0 and not self.warning

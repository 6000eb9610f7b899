"""The spec and status types of continuous backup."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Annotated

from msgspec import Struct

from common.sdk import TimeSpan, doc
from common.sdk.backups import ScheduleWithDrill


class EtcdSchedule(ScheduleWithDrill, rename="camel", frozen=True, kw_only=True):
    """A schedule of snapshots, with optional restore drills and continuous backup."""

    continuous: Annotated[
        bool, doc("Also stream every revision to the destination, for point-in-time recovery. Defaults to false.")
    ] = False


def streaming_schedules(schedules: Iterable[EtcdSchedule]) -> list[EtcdSchedule]:
    """Return the schedules that need a streamer."""
    return [schedule for schedule in schedules if schedule.continuous and not schedule.suspend]


class BackupGap(Struct, rename="camel", frozen=True, kw_only=True):
    """The last time that the stream skipped revisions, because they were compacted or it was too far behind."""

    time: Annotated[str, doc("Time at which the gap was detected (RFC 3339).")] = ""
    message: Annotated[str, doc("Which revisions cannot be restored.")] = ""


class ContinuousBackupStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The newest recoverable window of a continuous backup, as its streamer last reported it."""

    schedule: Annotated[str, doc("Name of the schedule.")]
    timeline: Annotated[str, doc("Timeline of the window. A restore starts a new one.")] = ""
    first_revision: Annotated[int, doc("Oldest revision that can be restored.")] = 0
    first_time: Annotated[str, doc("Earliest time that can be restored (RFC 3339).")] = ""
    last_revision: Annotated[int, doc("Newest stored revision. It is updated about twice a minute.")] = 0
    last_time: Annotated[
        str, doc("End of the window when lastRevision was reported (RFC 3339). It stands still while nothing changes.")
    ] = ""
    lag_seconds: Annotated[
        int | None,
        doc(
            "How far the backup is behind, rounded down: 0 means less than 10. Absent if the streamer does not report."
        ),
    ] = None
    last_gap: BackupGap | None = None
    earlier_windows: Annotated[
        list[TimeSpan] | None, doc("The last windows that a gap or a restore has ended, oldest first.")
    ] = None

"""When a Job has to confirm that the newest snapshot of a schedule is still there, and can be read. Pure.

Otherwise only the next scheduled run would notice a deleted bucket or revoked credentials.
"""

from collections.abc import Sequence
from zlib import crc32

from common.control.key import Key
from common.features.backups.api import ScheduleStatus
from common.features.backups.workloads.jobs import job_name
from common.text import epoch
from common.workload.manifests import json_digest

INTERVAL_SECONDS = 7500
"""A schedule that runs every two hours needs no check."""
SPREAD_SECONDS = 1800
"""Clusters with the same schedule do not all start a Job at once."""
MAX_UNREAD_SECONDS = 3 * 3600
"""The two above, and time for the operator's next resync and for the Job."""


def check_job_name(key: Key, status: ScheduleStatus) -> str:
    """Return the name of the next check. It changes once the status has a later read."""
    purpose = [key.kind, status.name, status.location, status.read_time]
    return job_name(key.name, f"check-{json_digest(purpose)[:8]}")


def decisive(statuses: Sequence[ScheduleStatus]) -> list[ScheduleStatus]:
    """Return the schedules to check. A newer, whole snapshot in the same location stands in for the older ones."""

    def replaces(newer: ScheduleStatus, older: ScheduleStatus) -> bool:
        is_beside = (newer.location, newer.shard) == (older.location, older.shard)
        return is_beside and newer.newest_time > older.newest_time and not (newer.omits or newer.lacks)

    stored = [one for one in statuses if one.read_time]
    return [one for one in stored if one.unreadable or not any(replaces(other, one) for other in stored)]


def is_check_due(key: Key, status: ScheduleStatus, now: float) -> bool:
    """Whether no Job has read the snapshot for too long."""
    return now >= epoch(status.read_time) + INTERVAL_SECONDS + crc32(str(key).encode()) % SPREAD_SECONDS

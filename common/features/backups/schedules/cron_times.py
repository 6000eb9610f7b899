"""When a CronJob was changed and has run, and by when it must succeed again. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache

from msgspec import Struct

from common.json_types import JsonDict
from common.kube.objects import CronJob, RawObject
from common.text import epoch
from common.workload.payload import decode_spec
from common.workload.schedule import every_seconds, next_due

MAX_RUN_SECONDS = 6 * 3600.0
"""A run has until the next one is due, but at most this long."""


class CronTimes(Struct, frozen=True, kw_only=True):
    """What the API server has recorded of a CronJob. Times are seconds since the epoch, or 0 for never."""

    changed: float = 0.0
    """When the operator created, edited, suspended or resumed it."""
    scheduled: float = 0.0
    succeeded: float = 0.0
    running: bool = False
    suspended: bool = False

    @property
    def failed(self) -> bool:
        """Whether the last run has ended without success."""
        return not self.running and self.scheduled > self.succeeded


def cron_times(cron_job: RawObject) -> CronTimes:
    """Return the times of a CronJob. An operator that caches them without their status has none."""
    if not isinstance(cron_job, CronJob):
        return CronTimes()
    # Patches do not count: they write the status, and make the controller retry a Job that was rejected.
    writes = (entry.time for entry in cron_job.metadata.managed_fields if entry.operation == "Apply")
    return CronTimes(
        changed=epoch(max(writes, default=cron_job.metadata.creation_timestamp)),
        scheduled=epoch(cron_job.status.last_schedule_time),
        succeeded=epoch(cron_job.status.last_successful_time),
        running=bool(cron_job.status.active),
        suspended=bool(decode_spec(cron_job, JsonDict).get("suspend")),
    )


def last_common_success(cron_jobs: Sequence[CronTimes]) -> float:
    """Where each replica has a CronJob, one can succeed by leaving the snapshot to another, so all must have."""
    return min((cron_job.succeeded for cron_job in cron_jobs), default=0.0)


def success_deadline(schedule: str, time_zone: str | None, cron_jobs: Sequence[CronTimes], succeeded: float) -> float:
    """Return when a valid schedule becomes overdue. Without a CronJob or a success, it already is.

    Runs that were due before the CronJob was resumed or edited count only if they were started.
    """
    changed = min((cron_job.changed for cron_job in cron_jobs), default=0.0)
    due = next_run(schedule, time_zone, max(changed, succeeded))
    unfinished = (cron_job.scheduled for cron_job in cron_jobs if cron_job.scheduled > succeeded)
    due = min((due, *unfinished))
    return min(next_run(schedule, time_zone, due), due + MAX_RUN_SECONDS)


@lru_cache(maxsize=4096)
def next_run(schedule: str, time_zone: str | None, after: float) -> float:
    """Return when a valid schedule is next due."""
    period = every_seconds(schedule)
    return next_due(schedule, after, time_zone) if period is None else after + period

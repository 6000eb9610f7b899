"""Applies the CronJobs of a cluster's outgoing locations. Pure."""

from collections.abc import Iterator
from typing import Any

from common.control.plan import Apply, Step
from common.features.backups.api import SnapshotSchedule
from common.features.backups.driver import Backups
from common.features.backups.locations.outgoing import as_outgoing, outgoing_schedule
from common.features.backups.schedules.observed_locations import FormerLocation
from common.features.backups.workloads.jobs import build_cron_job
from common.workload.schedule import schedule_error


def outgoing_cron_job_names(backups: Backups[Any, Any]) -> set[str]:
    """Return the CronJobs that are still needed."""
    return {backups.cron_job_name(backups.name_prefix, one.alias) for one in backups.snapshots.locations.outgoing}


def outgoing_steps(backups: Backups[Any, Any], *, suspend: bool) -> Iterator[Step]:
    """Apply these before the CronJobs of the spec, so that a failure leaves one that writes to the former location."""
    for location in backups.snapshots.locations.outgoing:
        schedule = outgoing_schedule(location, type(location.successors[0]))
        if not _is_valid(schedule) or _is_still_written(backups, location):
            continue
        if (job := backups.snapshot_job(schedule)) is not None:
            cron_job = build_cron_job(
                backups.cron_job_name(backups.name_prefix, location.alias),
                as_outgoing(job, location),
                schedule.schedule,
                suspend=suspend or schedule.suspend,
                time_zone=schedule.time_zone,
            )
            why = f"Backing up to {location.status.url} until schedule {location.successors[0].name} has a snapshot"
            yield Step(Apply(cron_job), why)


def _is_valid(schedule: SnapshotSchedule) -> bool:
    return not schedule_error(schedule.schedule, schedule.time_zone)


def _is_still_written(backups: Backups[Any, Any], location: FormerLocation) -> bool:
    """Whether the schedule's own CronJob stays as it was, because the edit cannot be applied to it yet."""
    successor = location.successors[0]
    existing = {cron_job.schedule for cron_job in backups.snapshots.schedules}
    if location.alias in existing or successor.name != location.schedule.name or successor.name not in existing:
        return False
    return not _is_valid(successor) or backups.snapshot_job(successor) is None

"""Keeps a schedule writing to its former location until the new one holds a backup. Pure.

Otherwise a mistyped bucket would end all backups.
"""

from msgspec.structs import replace

from common.features.backups.api import Retention, SnapshotSchedule
from common.features.backups.location_records import schedule_as
from common.features.backups.schedules.observation import SCHEDULE_LABEL
from common.features.backups.schedules.observed_locations import FormerLocation
from common.features.backups.workloads.jobs import JobTemplate


def outgoing_schedule[S: SnapshotSchedule](location: FormerLocation, type_: type[S]) -> S:
    """Return the schedule that an outgoing location still runs. It deletes nothing."""
    schedule = schedule_as(location.status, type_)
    is_suspended = schedule.suspend or all(one.suspend for one in location.successors)
    return replace(schedule, suspend=is_suspended, retention=Retention(), copy=None)


def as_outgoing(job: JobTemplate, location: FormerLocation) -> JobTemplate:
    """Relabel the Job of an outgoing location, so that its results do not count for the schedule in the spec."""
    return replace(job, labels={**job.labels, SCHEDULE_LABEL: job.labels[SCHEDULE_LABEL] + location.suffix})

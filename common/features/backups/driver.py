"""What the backups of a cluster need to know about its application. Pure."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from msgspec import Struct

from common.control.key import Key
from common.control.plan import Condition, SpecFinding, Step
from common.features.backups.api import ScheduleWithDrill, SnapshotSchedule
from common.features.backups.locations.jobs import AdaptJob
from common.features.backups.recovery.search import BackupSearch, Origin, SearchDriver
from common.features.backups.schedules.observation import ObservedDrills, ObservedSnapshots, SnapshotEntry
from common.features.backups.workloads.jobs import JobTemplate, cron_job_name


class Backups[S: SnapshotSchedule, T: SnapshotEntry](Struct, frozen=True, kw_only=True):
    """The backups of one observed cluster. What needs a valid spec is a function."""

    key: Key
    now: float
    schedules: Sequence[S]
    snapshots: ObservedSnapshots[T]
    drills: ObservedDrills = ObservedDrills()
    name_prefix: str
    cron_job_name: Callable[[str, str], str] = cron_job_name
    """Names the CronJob of a snapshot schedule, given `name_prefix` and the schedule's name."""
    snapshot_job: Callable[[S], JobTemplate | None]
    drill_step: Callable[[S, bool], Step | None] = lambda schedule, suspend: None
    """These two get only valid schedules. None leaves the CronJob as it is."""
    location_job: AdaptJob = lambda schedule, job: job
    """Completes a Job that reads the location of a schedule, or applies the retention of a former one."""
    accepts_jobs: Callable[[], bool] = lambda: True
    """Whether any CronJob may be written."""
    is_interrupted: bool = False
    """Whether all schedules and their copies are suspended, although the gate admits a snapshot."""
    suspends: Callable[[S], bool] = lambda schedule: False
    """Whether this schedule alone is suspended."""
    is_standby: bool = False
    problem: Callable[[], Condition | None] = lambda: None
    """Returns what the application's own checks find wrong with the schedules of a spec that is not rejected."""
    risks: Callable[[], Sequence[SpecFinding]] = tuple
    volume_sharers: Callable[[SnapshotSchedule], str] = lambda schedule: ""
    """Names the pods that mount a schedule's PVC at the same time, if any do."""
    omits: Callable[[S], str] = lambda schedule: ""
    """Describes the data that a schedule does not ask for."""
    describe: Callable[[T], str]
    """Describes a snapshot for an event."""
    has_typed_status: bool = False
    """Whether the application fills in the status fields itself, because a typed status cannot be combined."""
    application: SearchDriver
    origin: Callable[[], Origin]
    search: Callable[[Origin], BackupSearch]
    """Returns the search for earlier backups, with the ancestry of the cluster's data."""

    @property
    def drillable_schedules(self) -> Sequence[ScheduleWithDrill]:
        """The schedules, if the application has drills."""
        return [schedule for schedule in self.schedules if isinstance(schedule, ScheduleWithDrill)]

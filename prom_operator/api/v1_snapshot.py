"""The `data.triad.dev/v1` PrometheusSnapshot.

It is a separate kind so that it also works when prometheus-operator owns the monitoring.coreos.com CRDs.
"""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.sdk import (
    Column,
    CopySchedule,
    Destination,
    JobSettings,
    Readiness,
    Resource,
    Retention,
    SnapshotSchedule,
    doc,
)
from common.sdk.backups import (
    MESSAGE_COLUMN,
    PHASE_COLUMN,
    BackupLocations,
    BaseRunStatus,
    CopyStatuses,
    DrillStatus,
    LastSnapshotTime,
    ScheduleStatuses,
    SnapshotTime,
    StatusBucket,
    run_kind,
)
from common.sdk.resources import CronSchedule, ObjectName, StatusMessage, TimeZone, keyed


class PrometheusSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshots to take. Without a schedule, one snapshot is taken and later edits have no effect."""

    prometheus_name: Annotated[ObjectName, doc("Name of the Prometheus in the same namespace.")]
    destination: Destination
    schedule: Annotated[CronSchedule | None, doc("Cron expression, @daily or @every 6h. Omit it to run once.")] = None
    suspend: Annotated[bool, doc("Stop taking snapshots on the schedule.")] = False
    retention: Retention = Retention()
    time_zone: TimeZone = None
    jobs: JobSettings = JobSettings()
    copy: CopySchedule | None = None
    format: Annotated[
        Literal["Archive", "Incremental"],
        doc("Archive, the default, stores each snapshot as one tar file. Incremental uploads each block only once."),
    ] = "Archive"
    drill: Annotated[
        CronSchedule | None,
        doc("Schedule, such as @weekly, for drills that restore each shard to a temporary server and query it."),
    ] = None

    @property
    def cluster_name(self) -> str:
        """The name by which the core finds the snapshots of a cluster."""
        return self.prometheus_name

    def as_schedules(self, name: str) -> list[SnapshotSchedule]:
        """Return the schedule as the other applications list theirs, given the name of the resource."""
        if self.schedule is None:
            return []
        schedule = SnapshotSchedule(
            name=name,
            schedule=self.schedule,
            suspend=self.suspend,
            destination=self.destination,
            retention=self.retention,
            time_zone=self.time_zone,
            copy=self.copy,
        )
        return [schedule]


class ClassSchedule(SnapshotSchedule, rename="camel", frozen=True, kw_only=True):
    """A schedule in the defaults of a PrometheusClass. Each server gets a PrometheusSnapshot with these fields."""

    jobs: JobSettings = JobSettings()
    format: Literal["Archive", "Incremental"] = "Archive"
    drill: CronSchedule | None = None


ClassSchedules = Annotated[list[ClassSchedule], keyed("name"), Meta(max_length=16)]


class SnapshotInfo(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot of one shard."""

    key: Annotated[str, doc("Object key of the snapshot. Deleting this resource does not delete the object.")]
    shard: Annotated[int, doc("Index of the shard, starting at 0.")] = 0
    time: SnapshotTime = ""
    size: Annotated[int, doc("Size of the snapshot in bytes.")] = 0
    samples_from: Annotated[str, doc("Time of the first sample.")] = ""
    samples_until: Annotated[str, doc("Time of the last sample.")] = ""
    version: Annotated[str, doc("Prometheus version that the snapshot was taken from.")] = ""

    @property
    def schedule(self) -> str:
        """The name of the shard's schedule."""
        return shard_name(self.shard)


def shard_name(shard: int) -> str:
    """Return the name of a shard in object keys, Job names and labels."""
    return f"shard-{shard}"


class ShardDrill(DrillStatus, rename="camel", frozen=True, kw_only=True):
    """Result of the last restore drill of one shard."""

    shard: Annotated[int, doc("Index of the shard, starting at 0.")] = 0


class PrometheusSnapshotStatus(BaseRunStatus, rename="camel", frozen=True):
    """Observed state of the snapshots."""

    phase: Annotated[str, doc("Current phase: Pending, Scheduled, Running, Succeeded or Failed.")] = ""
    message: StatusMessage = ""
    bucket: StatusBucket = ""
    snapshots: Annotated[list[SnapshotInfo], doc("Stored snapshots, newest first.")] = []  # noqa: RUF012
    last_snapshot_time: LastSnapshotTime = ""
    backup_schedules: ScheduleStatuses = []  # noqa: RUF012
    backup_locations: BackupLocations = []  # noqa: RUF012
    drill: DrillStatus | None = None
    shard_drills: Annotated[list[ShardDrill], doc("The last restore drill of each shard.")] = []  # noqa: RUF012
    copies: CopyStatuses = []  # noqa: RUF012


KIND = run_kind(
    "snapshot",
    Resource("data.triad.dev", "v1", "PrometheusSnapshot", "prometheussnapshots"),
    PrometheusSnapshotSpec,
    PrometheusSnapshotStatus,
    columns=(
        Column("Schedule", ".spec.schedule"),
        PHASE_COLUMN,
        Column("Last", ".status.lastSnapshotTime"),
        MESSAGE_COLUMN,
    ),
    doc="On-demand or scheduled snapshots of a Prometheus.",
    revision=9,
    short_names=("promsnap",),
    target="prometheus",
    readiness=Readiness(
        stalled=frozenset({"NameTooLong", "InvalidSchedule"}),
        conditions=("Possible",),
        scheduled=lambda status: status.get("phase") == "Scheduled",
    ),
)

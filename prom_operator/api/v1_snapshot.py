"""The `data.triad.dev/v1` PrometheusSnapshot.

It is a separate kind so that it also works when prometheus-operator owns the monitoring.coreos.com CRDs.
"""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.resources.fields import CompletionTime, ObjectName, StartTime, StatusMessage
from common.resources.kind import AGE
from common.sdk import Column, Conditions, Destination, Kind, ObservedGeneration, OneShot, Readiness, Resource, doc
from common.snapshot.api import CronSchedule, LastSnapshotTime, Retention, SnapshotTime, StatusBucket, TimeZone
from common.snapshot.job_settings import JOB_RESOURCES, JobSettings


class PrometheusSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshots to take. Without a schedule, one snapshot is taken and later edits have no effect."""

    prometheus_name: Annotated[ObjectName, doc("Name of the Prometheus in the same namespace.")]
    destination: Destination
    schedule: Annotated[CronSchedule | None, doc("Cron expression, @daily or @every 6h. Omit it to run once.")] = None
    suspend: Annotated[bool, doc("Stop taking snapshots on the schedule.")] = False
    retention: Retention = Retention()
    time_zone: TimeZone = None
    jobs: JobSettings = JobSettings()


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


class PrometheusSnapshotStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the snapshots."""

    phase: Annotated[str, doc("Current phase: Pending, Scheduled, Running, Succeeded or Failed.")] = ""
    message: StatusMessage = ""
    bucket: StatusBucket = ""
    snapshots: Annotated[list[SnapshotInfo], doc("Stored snapshots, newest first.")] = []
    last_snapshot_time: LastSnapshotTime = ""
    start_time: StartTime = ""
    completion_time: CompletionTime = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0


KIND = Kind(
    resource=Resource("data.triad.dev", "v1", "PrometheusSnapshot", "prometheussnapshots"),
    spec=PrometheusSnapshotSpec,
    status=PrometheusSnapshotStatus,
    singular="prometheussnapshot",
    short_names=("promsnap",),
    categories=("triad",),
    columns=(
        Column("Prometheus", ".spec.prometheusName"),
        Column("Schedule", ".spec.schedule"),
        Column("Phase", ".status.phase"),
        Column("Last", ".status.lastSnapshotTime"),
        Column("Message", ".status.message", priority=1),
        AGE,
    ),
    family="snapshot",
    container_resources=JOB_RESOURCES,
    one_shot=OneShot(),
    doc="On-demand or scheduled snapshots of a Prometheus to S3.",
    revision=5,
    readiness=Readiness(
        stalled=frozenset({"NameTooLong", "InvalidSchedule"}),
        conditions=("Possible",),
        scheduled=lambda status: status.get("phase") == "Scheduled",
    ),
)

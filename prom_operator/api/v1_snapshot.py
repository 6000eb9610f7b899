"""`data.triad.dev/v1` PrometheusSnapshot: one snapshot of a Prometheus, or one at each time of a schedule.

A type of its own, since those of monitoring.coreos.com may be somebody else's: it works beside prometheus-operator too.
"""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.kube.resource import Resource
from common.resources.fields import Conditions, ObjectName, doc
from common.resources.kind import AGE, Column, Kind, OneShot
from common.snapshot.api import CronSchedule, Destination, Retention


class PrometheusSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshots that are wanted. Without a schedule one is taken, once; a later change takes no other."""

    prometheus_name: Annotated[ObjectName, doc("Name of the Prometheus, in the same namespace.")]
    destination: Annotated[Destination, doc("Where they go.")]
    schedule: Annotated[CronSchedule | None, doc("When: cron, @hourly, @daily, or @every 6h. Once if not set.")] = None
    suspend: Annotated[bool, doc("Take none for the time being.")] = False
    retention: Annotated[Retention, doc("How many of a schedule are kept; all, if nothing is said.")] = Retention()


class SnapshotInfo(Struct, rename="camel", frozen=True, kw_only=True):
    """One shard's snapshot in the bucket."""

    key: Annotated[str, doc("The object's key. The object stays when this resource is deleted.")]
    shard: int = 0
    time: Annotated[str, doc("When it was taken.")] = ""
    size: Annotated[int, doc("Bytes.")] = 0
    samples_from: Annotated[str, doc("Time of the first sample.")] = ""
    samples_until: Annotated[str, doc("Time of the last sample.")] = ""
    version: Annotated[str, doc("Version of Prometheus that it was taken from.")] = ""

    @property
    def schedule(self) -> str:
        """Each shard has a schedule of its own."""
        return shard_name(self.shard)


def shard_name(shard: int) -> str:
    """What a shard is called in keys, and in the names and labels of Jobs."""
    return f"shard-{shard}"


class PrometheusSnapshotStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """What became of it."""

    phase: Annotated[str, doc("In one word: Pending, Running, Succeeded, Failed; Scheduled where it goes on.")] = ""
    message: Annotated[str, doc("Why it is pending or has failed.")] = ""
    bucket: str = ""
    snapshots: Annotated[list[SnapshotInfo], doc("Those that are there, newest first.")] = []
    last_snapshot_time: str = ""
    start_time: str = ""
    completion_time: str = ""
    conditions: Conditions = []
    observed_generation: int = 0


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
    one_shot=OneShot(),
    doc="Snapshots of a Prometheus in S3.",
)

"""The observed state of a PrometheusSnapshot."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.sdk import Gate, JsonMapping, ObjectMeta, ObservedRun, ObservedSnapshots, Operation, OperationType
from common.sdk.backups import ObservedDrills, OnDemandObservation
from common.sdk.forecast import InertCall
from common.sdk.recovery import Ancestry
from common.sdk.resources import label_keys
from common.sdk.volumes import grown_volume_bytes
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec, SnapshotInfo
from prom_operator.prometheus.replica import Replica

SOURCE_LABEL = label_keys.SOURCE
"""The replica that a Job reads, such as `shard-0-replica-1`."""
SERVER_UID_LABEL = label_keys.PROMETHEUS_UID
ROLE_LABEL = label_keys.SNAPSHOT_ROLE
FALLBACK = "fallback"
FOLLOW_UP = "follow-up"

SnapshotRun = ObservedRun[SnapshotInfo]

Snapshots = ObservedSnapshots[SnapshotInfo]


class SnapshotSource(Struct, frozen=True, kw_only=True):
    """The replica to take a snapshot of, and the metadata of its Prometheus."""

    meta: ObjectMeta
    replica: Replica
    volume_uid: str = ""
    """The UID of the replica's PVC."""
    volume_created: float | None = None
    """When that PVC was created, in seconds since the epoch."""
    volume_bytes: int = 0
    volume_terminating: bool = False
    image: str
    interruption: Operation | None = None
    """What has stopped the pod, or is about to."""
    down: bool = False
    """It is not worth waiting for, if another replica runs."""
    has_node: bool = False
    others: tuple[SnapshotSource, ...] = ()
    """The other replicas of the shard. Set only in the chosen one."""

    @property
    def grown_bytes(self) -> int:
        """The size of the largest volume among this one and the `others`, or 0 if none has outgrown the spec."""
        return grown_volume_bytes(self.replica.volume_bytes, (source.volume_bytes for source in (self, *self.others)))

    @property
    def mountable(self) -> bool:
        """Whether a Job can expect to get its volume."""
        return self.interruption is None and not self.volume_terminating


class JobSource(Struct, frozen=True, kw_only=True):
    """The replica that a Job or CronJob reads."""

    shard: int
    """-1 if it is unknown."""
    replica: int
    created: float
    """When the Job was created, in seconds since the epoch."""
    server_uid: str = ""
    """The Prometheus under whose name it stores the snapshot; empty if unknown."""
    fallback: bool = False
    """It takes a snapshot only if the chosen replica is down or has less history."""
    follow_up: bool = False
    fuller: int | None = None
    """The replica that it has referred to, instead of taking a snapshot."""


class SnapshotObservation(OnDemandObservation, frozen=True, kw_only=True):
    """The observed state of a PrometheusSnapshot."""

    spec: PrometheusSnapshotSpec
    prometheus: PrometheusSpec | None = None
    """None if the Prometheus is missing or invalid."""
    sources: tuple[SnapshotSource, ...] = ()
    """One per shard; empty if a Job cannot mount the volumes."""
    snapshots: Snapshots = Snapshots()
    """Its runs are those that count."""
    all_runs: tuple[SnapshotRun, ...] = ()
    jobs: Mapping[str, JobSource] = {}
    """By name, for all runs."""
    cron_jobs: Mapping[str, JobSource] = {}
    deployed: bool = False
    """Whether the Prometheus has a StatefulSet, which it gets only after its initial restore."""
    shard_count: int = 1
    """Includes the retained shards, which are not backed up but were not deleted either."""
    containers: Mapping[int, JsonMapping] = {}
    """The server's container in the StatefulSet of each shard."""
    ancestry: Ancestry | None = None
    drills: Mapping[int, ObservedDrills] = {}
    """By shard."""
    missing_secret: str = ""
    gate: Gate = Gate()
    edit_waits: bool = False
    """The Prometheus reports that an edit waits for another operation."""
    not_ready: tuple[str, ...] = ()
    """Source pods that are not ready, are about to restart, or still listen only on localhost."""

    @property
    def hibernated(self) -> bool:
        """Whether hibernation has stopped the Prometheus."""
        return self.gate.find(OperationType.HIBERNATE) is not None


class DiscardJob(InertCall, frozen=True):
    """Delete a snapshot Job that has nothing to report, or whose replica is down or gone."""

    name: str
    uid: str

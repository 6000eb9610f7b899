"""The observed state of a PrometheusSnapshot."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import Gate, ObjectMeta, ObservedRun, ObservedSnapshots, Operation, OperationType
from common.snapshot.observation import OnDemandObservation
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec, SnapshotInfo
from prom_operator.controllers.prometheus.objects.replica import Replica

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
    image: str
    interruption: Operation | None = None
    """What has stopped the pod, or is about to."""


class SnapshotObservation(OnDemandObservation, frozen=True, kw_only=True):
    """The observed state of a PrometheusSnapshot."""

    spec: PrometheusSnapshotSpec
    prometheus: PrometheusSpec | None = None
    """None if the Prometheus is missing or invalid."""
    sources: tuple[SnapshotSource, ...] = ()
    """One per shard; empty if a Job cannot mount the volumes."""
    snapshots: Snapshots = Snapshots()
    missing_secret: str = ""
    gate: Gate = Gate()
    edit_waits: bool = False
    """The Prometheus reports that an edit waits for another operation."""
    not_ready: tuple[str, ...] = ()
    """Source pods that are not ready, are about to restart, or lack the admin API."""

    @property
    def hibernated(self) -> bool:
        """Whether hibernation has stopped the Prometheus."""
        return self.gate.find(OperationType.HIBERNATE) is not None

"""The observed state of a PrometheusSnapshot."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import ObjectMeta
from common.snapshot.observation import ObservedRun, ObservedSnapshots, OnDemandObservation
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
    image: str


class SnapshotObservation(OnDemandObservation, frozen=True, kw_only=True):
    """The observed state of a PrometheusSnapshot."""

    spec: PrometheusSnapshotSpec
    prometheus: PrometheusSpec | None = None
    """None if the Prometheus is missing or invalid."""
    sources: tuple[SnapshotSource, ...] = ()
    """One per shard; empty if a Job cannot mount the volumes."""
    snapshots: Snapshots = Snapshots()
    missing_secret: str = ""
    hibernated: bool = False
    """Hibernation has stopped the Prometheus."""
    not_ready: tuple[str, ...] = ()
    """Source pods that are not ready, or have not yet restarted with the admin API enabled."""

    @property
    def suspended(self) -> bool:
        """Whether the schedule starts no Jobs."""
        return self.spec.suspend or self.hibernated

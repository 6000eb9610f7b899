"""The observed state of a PrometheusSnapshot."""

from __future__ import annotations

from msgspec import Struct

from common.kube.objects import ObjectMeta
from common.snapshot.observation import ObservedRun, ObservedSnapshots, OnDemandObservation
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec, SnapshotInfo
from prom_operator.controllers.snapshot.replica import Replica

SnapshotRun = ObservedRun[SnapshotInfo]

Snapshots = ObservedSnapshots[SnapshotInfo]


class SnapshotSource(Struct, frozen=True, kw_only=True):
    """The Prometheus that is snapshotted."""

    meta: ObjectMeta
    replica: Replica
    volume_uid: str = ""
    """UID of the replica's claim."""
    image: str


class SnapshotObservation(OnDemandObservation, frozen=True, kw_only=True):
    """A PrometheusSnapshot at one moment."""

    spec: PrometheusSnapshotSpec
    prometheus: PrometheusSpec | None = None
    """None where there is none of that name, or where it cannot be read."""
    sources: tuple[SnapshotSource, ...] = ()
    """One for each shard, where its data can be reached."""
    snapshots: Snapshots = Snapshots()
    secret_missing: bool = False
    not_ready: tuple[str, ...] = ()
    """Pods that would be asked and cannot answer yet, or not with the admin API that was just turned on."""

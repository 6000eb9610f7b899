"""The observed state of a PrometheusRestore, and its calls."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.sdk import Destination, Gate, JsonMapping, Manifest, ObjectMeta, ObservedJob
from common.sdk.backups import NewCopy, OnDemandObservation
from common.sdk.forecast import InertCall
from common.sdk.recovery import BackupSearch
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.api.v1_restore import PrometheusRestoreSpec
from prom_operator.backup.job_results import RestoreResult
from prom_operator.prometheus.replica import Replica

MAX_VOLUMES = 1000


class SnapshotLocation(Struct, frozen=True, kw_only=True):
    """The location of the snapshots, and which of them to restore."""

    destination: Destination
    prefix: str
    keys: Mapping[int, str] = {}
    """The keys of an on-demand snapshot, by shard. If empty, the newest snapshot is used."""
    schedule: str = ""
    """Restricts the selection to this schedule."""
    owner_uid: str = ""
    """The Prometheus whose snapshots are preferred, if several have written to the prefix."""


RestoreRun = ObservedJob[RestoreResult]


class RestoreObservation(OnDemandObservation, frozen=True, kw_only=True):
    """The observed state of a PrometheusRestore."""

    spec: PrometheusRestoreSpec
    created_by: str | None = None
    """The UID of the restore that created the target Prometheus; empty if none did, None if it does not exist."""
    initial: bool = False
    """Whether the target Prometheus created this restore and waits for it. Its spec is then the template."""
    copy: ObjectMeta | None = None
    """The target, if it is the copy of a rehearsal."""
    new_copy: NewCopy | None = None
    """Set if the Prometheus that this restore has yet to create is a copy."""
    template: PrometheusSpec | str = ""
    """The decoded template, or the validation error."""
    location: SnapshotLocation | str = ""
    """The location, or why it cannot be resolved."""
    missing_secret: str = ""
    replicas: tuple[Replica, ...] = ()
    """The replicas of all shards; empty if their volumes cannot be restored."""
    claims: frozenset[str] = frozenset()
    """The names of the PVCs that exist."""
    containers: Mapping[int, JsonMapping] = {}
    """For a backfill, the server's container in the StatefulSet of each shard."""
    runs: tuple[RestoreRun, ...] = ()
    image: str = ""
    assignment: Mapping[str, object] = {}
    """The metadata that assigns the new Prometheus to the operator instance of the restore."""
    gate: Gate = Gate()
    """The operations of the target, which include other restores to its name."""
    own_history: BackupSearch = BackupSearch()
    """The search of the schedules of a Prometheus that this restore creates."""

    @property
    def is_backfill(self) -> bool:
        """Whether it adds samples to the running server that has created it."""
        return self.initial and self.spec.is_backfill


class CreateClaim(InertCall, frozen=True):
    """Create a PVC unless it exists. The Job checks that the volume is empty."""

    claim: Manifest

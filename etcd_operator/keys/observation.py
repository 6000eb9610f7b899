"""An EtcdRestore of selected keys."""

from __future__ import annotations

from common.sdk import Gate, Operation, OperationType
from common.sdk.backups import OnDemandObservation
from etcd_operator.api.v1_keys import KeyRestore
from etcd_operator.backup.objects import SnapshotSource
from etcd_operator.restore.observation import ObservedRestoreJob, RestoreRequest


class KeyRestoreObservation(OnDemandObservation, frozen=True, kw_only=True):
    """The resource, its cluster and its Job."""

    keys: KeyRestore
    request: RestoreRequest
    cluster: SnapshotSource | None = None
    """None if it does not exist or is invalid."""
    obstacle: str = ""
    """Why the Job cannot be created now, apart from the cluster's other operations."""
    gate: Gate = Gate()
    run: ObservedRestoreJob | None = None


def key_restore_operation(id_: str, name: str, *, started: bool) -> Operation:
    """Return the operation of the EtcdRestore with this ID and name."""
    return Operation(OperationType.KEY_RESTORE, f"restore {name}", started, identity=id_)

"""The `data.triad.dev/v1` EtcdSnapshot."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.sdk import (
    Column,
    Label,
    Resource,
    doc,
)
from common.sdk.backups import (
    KEY_COLUMN,
    PHASE_COLUMN,
    SIZE_COLUMN,
    BaseRunStatus,
    SnapshotDestination,
    SnapshotPhase,
    StatusBucket,
    run_kind,
)
from common.sdk.resources import StatusMessage


class EtcdSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to take. It is taken once; later edits have no effect."""

    cluster_name: Annotated[Label, doc("Name of the etcd cluster in the same namespace.")]
    destination: SnapshotDestination = None


class EtcdSnapshotStatus(BaseRunStatus, rename="camel", frozen=True):
    """Observed state of the snapshot."""

    phase: SnapshotPhase = ""
    message: StatusMessage = ""
    bucket: StatusBucket = ""
    key: Annotated[str, doc("Object key of the snapshot. Deleting this resource does not delete the object.")] = ""
    revision: Annotated[int, doc("etcd revision of the snapshot.")] = 0
    size: Annotated[int, doc("Size of the snapshot in bytes.")] = 0
    version: Annotated[str, doc("etcd version that the snapshot was taken from.")] = ""
    hash: Annotated[str, doc("SHA-256 checksum of the object.")] = ""


KIND = run_kind(
    "snapshot",
    Resource("data.triad.dev", "v1", "EtcdSnapshot", "etcdsnapshots"),
    EtcdSnapshotSpec,
    EtcdSnapshotStatus,
    columns=(PHASE_COLUMN, Column("Revision", ".status.revision", "integer"), SIZE_COLUMN, KEY_COLUMN),
    doc="An on-demand snapshot of an etcd cluster.",
    revision=5,
)

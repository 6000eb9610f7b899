"""The `data.triad.dev/v1` EtcdRestore."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.sdk import Column, Conditions, Label, ObservedGeneration, Resource, doc
from common.sdk.backups import KEY_COLUMN, MESSAGE_COLUMN, PHASE_COLUMN, CopyOf, run_kind
from common.sdk.resources import CompletionTime, StartTime
from etcd_operator.api.v1 import EtcdClusterSpec, RestoreFrom


class EtcdRestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The data to restore and the target cluster. The restore runs once; later edits have no effect."""

    cluster_name: Annotated[Label, doc("Name of the target cluster in the same namespace. Its data is replaced.")]
    source: Annotated[
        RestoreFrom,
        doc("Snapshot or point in time to restore. Defaults to the most recent data in the cluster's backups."),
    ] = RestoreFrom()
    template: Annotated[EtcdClusterSpec | None, doc("Spec of the cluster to create if it does not exist.")] = None
    copy_of: CopyOf = None

    def __post_init__(self) -> None:
        if self.template is not None and self.template.import_from is not None:
            raise ValueError("template.importFrom cannot be used, because the restore provides the data; remove it")


class EtcdRestoreStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the restore."""

    phase: Annotated[str, doc("Current phase: Pending, Verifying, Stopping, Restoring, Succeeded or Failed.")] = ""
    message: Annotated[str, doc("What the restore is waiting for, why it failed, or what was lost.")] = ""
    key: Annotated[str, doc("Object key of the selected snapshot.")] = ""
    revision: Annotated[int, doc("etcd revision of the restored data.")] = 0
    revision_before: Annotated[int, doc("Revision of the cluster when it was stopped, or 0 if it was unreachable.")] = 0
    revision_after: Annotated[int, doc("Revision at which the cluster resumed.")] = 0
    safety_snapshot_key: Annotated[
        str, doc("Key of the snapshot taken beforehand. Restore it to undo this restore.")
    ] = ""
    start_time: StartTime = ""
    completion_time: CompletionTime = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0
    timeline: Annotated[str, doc("Timeline of the continuous backup that is replayed on top of the snapshot.")] = ""
    revision_time: Annotated[str, doc("Time when the continuous backup recorded the restored revision (RFC 3339).")] = (
        ""
    )


KIND = run_kind(
    "restore",
    Resource("data.triad.dev", "v1", "EtcdRestore", "etcdrestores"),
    EtcdRestoreSpec,
    EtcdRestoreStatus,
    columns=(PHASE_COLUMN, Column("Revision", ".status.revision", "integer"), KEY_COLUMN, MESSAGE_COLUMN),
    doc="A one-time restore of an etcd cluster from a snapshot or a continuous backup.",
    revision=12,
)

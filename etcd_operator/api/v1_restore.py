"""The `data.triad.dev/v1` EtcdRestore."""

from __future__ import annotations

from typing import Annotated, ClassVar

from msgspec import Struct, field

from common.sdk import Column, Conditions, Label, ObservedGeneration, Resource, doc
from common.sdk.backups import KEY_COLUMN, MESSAGE_COLUMN, PHASE_COLUMN, CopyOf, run_kind
from common.sdk.resources import CompletionTime, StartTime, rule
from etcd_operator.api.v1 import EtcdClusterSpec, RestoreFrom
from etcd_operator.api.v1_keys import KeyGroup, KeyRestore


class EtcdRestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The data to restore and the target cluster. The restore runs once; later edits have no effect."""

    replaced_cluster: Annotated[
        Label | None, doc("Name of the target cluster in the same namespace. All of its data is replaced.")
    ] = field(name="clusterName", default=None)
    keys: Annotated[
        KeyRestore | None,
        doc("Restores selected keys into a cluster that keeps running. Set it instead of clusterName."),
        rule("self == oldSelf", "keys cannot be changed. Create another EtcdRestore instead."),
    ] = None
    source: Annotated[
        RestoreFrom,
        doc("Snapshot or point in time to restore. Defaults to the most recent data in the cluster's backups."),
    ] = RestoreFrom()
    template: Annotated[EtcdClusterSpec | None, doc("Spec of the cluster to create if it does not exist.")] = None
    copy_of: CopyOf = None

    exactly_one_of: ClassVar[tuple[str, ...]] = ("clusterName", "keys")

    def __post_init__(self) -> None:
        if (self.replaced_cluster is None) == (self.keys is None):
            raise ValueError("set either clusterName to replace all data, or keys with keys.clusterName")
        if self.keys is not None:
            self._check_key_restore(self.keys)
        if self.template is not None and self.template.import_from is not None:
            raise ValueError("template.importFrom cannot be used, because the restore provides the data; remove it")

    def _check_key_restore(self, keys: KeyRestore) -> None:
        source = self.source
        if self.template is not None or self.copy_of is not None or source.bump_revision is not None:
            raise ValueError("keys are restored into a running cluster; remove template, copyOf and bumpRevision")
        if source.names_nothing:
            raise ValueError("keys needs a source from before the accident; set source.toRevision, toTime or key")
        if keys.undo and (source.key is None or source.point_in_time):
            raise ValueError("keys.undo needs source.key; set it to the status.undoKey of the restore to revert")

    @property
    def cluster_name(self) -> str:
        """The name of the target cluster."""
        return self.keys.cluster_name if self.keys is not None else self.replaced_cluster or ""


class EtcdRestoreStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the restore."""

    phase: Annotated[str, doc("Current phase: Pending, Verifying, Stopping, Restoring, Succeeded or Failed.")] = ""
    message: Annotated[str, doc("What the restore is waiting for, why it failed, or what was lost.")] = ""
    key: Annotated[str, doc("Object key of the selected snapshot.")] = ""
    revision: Annotated[int, doc("etcd revision of the restored data.")] = 0
    revision_before: Annotated[int, doc("Revision of the cluster before the restore, or 0 if it was unreachable.")] = 0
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
    keys: Annotated[list[KeyGroup], doc("For a restore of keys, their number by outcome.")] = []
    undo_key: Annotated[str, doc("For a restore of keys, the object with its changes. See spec.keys.undo.")] = ""


KIND = run_kind(
    "restore",
    Resource("data.triad.dev", "v1", "EtcdRestore", "etcdrestores"),
    EtcdRestoreSpec,
    EtcdRestoreStatus,
    columns=(PHASE_COLUMN, Column("Revision", ".status.revision", "integer"), KEY_COLUMN, MESSAGE_COLUMN),
    doc="A one-time restore of an etcd cluster, or of selected keys, from a snapshot or a continuous backup.",
    revision=14,
    target_path=".spec..clusterName",
)

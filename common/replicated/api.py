"""The resource types of a replicated application: the cluster, its snapshots and its restores."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from typing import Annotated, ClassVar, Literal

from msgspec import Meta, Struct, defstruct, field

from common.control.admission import OperationStatuses
from common.control.spec.accepted_spec import LastAcceptedSpec
from common.control.verdict import RESIZED_IN_PLACE
from common.features.backups import api as snapshot
from common.features.backups.api import Destination, SnapshotSchedule
from common.features.backups.job_settings import JOB_RESOURCES, JobSettings
from common.features.backups.one_time.kinds import (
    KEY_COLUMN,
    PHASE_COLUMN,
    BaseRunStatus,
    CopyOf,
    SnapshotDestination,
    run_kind,
)
from common.features.classes.api import class_kind
from common.features.rehearsal.api import RehearsalOptions, rehearsal_kind
from common.features.rehearsal.upgrade.api import RehearsalSettings
from common.features.resize.decision import RESIZE_BLOCKED_REASONS
from common.features.volumes.rules import VOLUMES_BLOCKED_REASONS
from common.keys.declaration import MetadataKey
from common.kube.resource import Resource
from common.operations.api import Hibernated, MaintenanceWindows, MaxSize
from common.replicated.copy_spec import isolate_copy
from common.resources import fields
from common.resources.class_record import ClassName, RecordedClass
from common.resources.class_support import ClassSupport
from common.resources.fields import Embedded, Image, Label, Quantity, Resources, Text, doc, keyed
from common.resources.kind import AGE_COLUMN, SIZE_PATH, Column, Kind, Readiness, Scale
from common.workload.client_service import ClientService
from common.workload.common_metadata import CommonMetadata
from common.workload.objectives import RecoveryObjectives
from common.workload.restore_from import (
    BranchChoice,
    CloneSource,
    EmptyStart,
    PredecessorName,
    RefreshSchedule,
    RequestId,
    check_restore_from,
)
from common.workload.volume_spec import VolumeSettings

MAX_SIZE = 9
_STALLED = frozenset(
    {
        "LeaderMustChange",
        "RestoreFailed",
        *VOLUMES_BLOCKED_REASONS,
        "UnmanagedPVC",
        "VolumesLost",
        "BackupsDiverged",
        "EarlierBackupsExist",
    }
)


class Storage(VolumeSettings, frozen=True, kw_only=True):
    """The volume of each member."""

    size: Annotated[
        Quantity, doc("Requested size. Raising it expands the volumes, and lowering it replaces them.", defaulted=True)
    ] = "1Gi"
    max_size: MaxSize = None


class RestoreSource(Struct, rename="camel", frozen=True, kw_only=True):
    """A stored snapshot."""

    destination: Annotated[Destination | None, doc("Where the snapshot is.")] = None
    key: Annotated[Text, doc("Key of the snapshot. Defaults to the newest one under the destination's prefix.")] = ""
    optional: snapshot.OptionalRestore = False
    empty: EmptyStart = None
    id: RequestId = None
    branch: BranchChoice = None
    predecessor: PredecessorName = None
    clone: CloneSource = None
    schedule: RefreshSchedule = None
    time_zone: fields.TimeZone = None

    def __post_init__(self) -> None:
        check_restore_from(self)
        if self.destination is None and not (self.optional or self.empty or self.predecessor or self.clone):
            raise ValueError("destination is required, such as {bucket: backups}")


class ClusterSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The fields that every replicated application has. Subclass it to add your own."""

    class_name: ClassName = None
    size: Annotated[int, Meta(ge=1, le=MAX_SIZE), doc("Number of members.", defaulted=True)] = 1
    version: Annotated[str, fields.matching(r"\w[\w.-]{0,63}", "an image tag such as 1.2"), doc("Version to run.")]
    image: Annotated[Image | None, doc("Image without a tag. Defaults to the application's.")] = None
    storage: Storage = Storage()
    resources: Resources = Resources()
    pod_template: Annotated[Embedded, doc("Strategic merge patch for the pod template of the members.")] = {}
    snapshots: Annotated[
        list[SnapshotSchedule], doc("Schedules of snapshots."), keyed("name"), Meta(max_length=16)
    ] = []
    restore_from: Annotated[
        RestoreSource | None, doc("What a cluster without PVCs starts from. A source applies only once.")
    ] = None
    jobs: JobSettings = JobSettings()
    service: ClientService = ClientService()
    common_metadata: CommonMetadata | None = None
    maintenance_windows: MaintenanceWindows = []
    hibernated: Hibernated = False
    paused: Annotated[bool, doc("Stop changing the cluster. The status is still updated.")] = False
    rehearsal: RehearsalSettings | None = None
    recovery_objectives: RecoveryObjectives | None = None
    rebalancing: ClassVar[str] = "Report"


class SnapshotInfo(Struct, rename="camel", frozen=True, kw_only=True):
    """A complete snapshot."""

    key: Annotated[str, doc("Object key of the snapshot.")]
    schedule: snapshot.ScheduleName = ""
    time: snapshot.SnapshotTime
    size: Annotated[int, doc("Size of the snapshot in bytes.")]


class ClusterStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The status fields that the core fills in. Subclass it to add your own."""

    size: Annotated[int, doc("Number of members.")] = 0
    ready_members: Annotated[int, doc("Number of healthy members.")] = 0
    leader: Annotated[str, doc("Name of the pod that the Service selects, if the application has a leader.")] = ""
    selector: Annotated[str, doc("Label selector of the member pods, for the scale subresource.")] = ""
    snapshots: Annotated[list[SnapshotInfo], doc("Most recent snapshots, newest first.")] = []
    last_snapshot_time: snapshot.LastSnapshotTime = ""
    restored_from: Annotated[SnapshotInfo | None, doc("Snapshot that the cluster was created from.")] = None
    backup_schedules: snapshot.ScheduleStatuses = []
    backup_locations: snapshot.BackupLocations = []
    copies: snapshot.CopyStatuses = []
    certificates_expire: fields.CertificatesExpire = ""
    operations: OperationStatuses = []
    class_: RecordedClass | None = field(default=None, name="class")
    last_accepted_spec: LastAcceptedSpec = ""
    conditions: fields.Conditions = []
    observed_generation: fields.ObservedGeneration = 0


class SnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to take. It is taken once; later edits have no effect."""

    cluster_name: Annotated[Label, doc("Name of the cluster in the same namespace.")]
    destination: SnapshotDestination = None


class RestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to restore, and the cluster to create from it."""

    cluster_name: Annotated[Label, doc("Name of the new cluster in the same namespace.")]
    source: RestoreSource
    template: ClusterSpec
    copy_of: CopyOf = None

    def __post_init__(self) -> None:
        if self.source.destination is None:
            name = next(one for one in ("optional", "empty", "predecessor", "clone") if getattr(self.source, one))
            raise ValueError(f"source.{name} applies only to a cluster's restoreFrom; set source.destination instead")


class RehearsalSpec(RehearsalOptions, rename="camel", frozen=True, kw_only=True):
    """The cluster to copy, and the edit to try on the copy."""

    cluster_name: Annotated[Label, doc("Name of the cluster in the same namespace. It is not changed.")]
    template: ClusterSpec


class RunStatus(BaseRunStatus, rename="camel", frozen=True):
    """Observed state of the snapshot or restore."""

    phase: Annotated[str, doc("Pending, Running, Succeeded or Failed.")] = ""
    message: fields.StatusMessage = ""
    bucket: snapshot.StatusBucket = ""
    key: Annotated[str, doc("Object key of the snapshot.")] = ""
    size: Annotated[int, doc("Size of the snapshot in bytes.")] = 0


def cluster_kind[SpecT: ClusterSpec](
    resource: Resource,
    spec: type[SpecT],
    status: type[ClusterStatus],
    *columns: Column,
    revision: int = 1,
    stalled: Iterable[str] = (),
    metadata_keys: Iterable[MetadataKey] = (),
) -> Kind[SpecT]:
    """Declare the kind of a replicated application. Increase `revision` whenever its fields change.

    `stalled` lists the reasons of its rules that require manual action.
    """
    return Kind(
        resource,
        spec,
        status,
        resource.kind.lower(),
        columns=(
            Column("Size", SIZE_PATH, "integer"),
            Column("Ready", ".status.readyMembers", "integer"),
            *columns,
            AGE_COLUMN,
        ),
        scale=Scale(selector_path=".status.selector"),
        doc=spec.__doc__ or "",
        revision=revision,
        accepted_spec="status",
        live_status=("size", "readyMembers", "leader", "operations"),
        readiness=Readiness(_STALLED.union(RESIZE_BLOCKED_REASONS, stalled), conditions=(RESIZED_IN_PLACE,)),
        container_resources={"StatefulSet": "spec.resources", **JOB_RESOURCES},
        operations="spec",
        metadata_keys=tuple(metadata_keys),
        isolate_copy=partial(isolate_copy, spec, ClusterSpec),
        classes=ClassSupport(unstored_defaults=("size", "storage.size")),
    )


def run_kinds(cluster: Kind[ClusterSpec]) -> tuple[Kind[SnapshotSpec], Kind[RestoreSpec]]:
    """Return the snapshot and restore kinds of a cluster kind: FooSnapshot and FooRestore for FooCluster."""
    restore = _with_template(RestoreSpec, cluster, "Spec of the cluster to create.")

    def kind(family: Literal["snapshot", "restore"], spec: type) -> Kind:
        resource = _run_resource(cluster, family)
        text = f"A one-time {family} of a {cluster.resource.kind}."
        declared: Kind = run_kind(
            family, resource, spec, RunStatus, columns=(PHASE_COLUMN, KEY_COLUMN), doc=text, revision=cluster.revision
        )
        return replace(declared, categories=())

    return kind("snapshot", SnapshotSpec), kind("restore", restore)


def rehearsal_kind_of(cluster: Kind[ClusterSpec]) -> Kind:
    """Return the rehearsal kind of a cluster kind: FooRehearsal for FooCluster."""
    spec = _with_template(RehearsalSpec, cluster, "The whole spec of the cluster after the edit.")
    text = f"A one-time test of an edit on a disposable copy of a {cluster.resource.kind}."
    declared: Kind = rehearsal_kind(_run_resource(cluster, "rehearsal"), spec, text, revision=cluster.revision)
    return replace(declared, categories=())


def class_kind_of(cluster: Kind[ClusterSpec]) -> Kind:
    """Return the class kind of a cluster kind: FooClass for FooCluster."""
    resource = _run_resource(cluster, "class")
    resource = Resource(resource.group, resource.version, resource.kind, f"{resource.kind.lower()}es", namespaced=False)
    return class_kind(resource, cluster, revision=cluster.revision)


def _run_resource(cluster: Kind[ClusterSpec], family: str) -> Resource:
    name = cluster.resource.kind.removesuffix("Cluster") + family.title()
    return Resource(cluster.resource.group, cluster.resource.version, name, f"{name.lower()}s")


def _with_template(spec: type[Struct], cluster: Kind[ClusterSpec], description: str) -> type:
    template = ("template", Annotated[cluster.spec, doc(description)])
    return defstruct(spec.__name__, [template], bases=(spec,), kw_only=True, namespace={"__doc__": spec.__doc__})

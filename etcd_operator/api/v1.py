"""The `data.triad.dev/v1` EtcdCluster, which is the hub type."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from msgspec import Meta, Struct, field

from common.sdk import (
    ClassSupport,
    ClientService,
    Column,
    CommonMetadata,
    Conditions,
    Destination,
    Embedded,
    JobSettings,
    JsonDict,
    Kind,
    ObservedGeneration,
    OperationStatuses,
    Quantity,
    RecordedClass,
    RecoveryObjectives,
    RehearsalSettings,
    Resource,
    Resources,
    Scale,
    VolumeSettings,
    doc,
    matching,
)
from common.sdk.backups import (
    JOB_RESOURCES,
    BackupLocations,
    BranchChoice,
    CloneSource,
    CopyStatuses,
    DrillStatus,
    EmptyStart,
    LastSnapshotTime,
    OptionalRestore,
    PredecessorName,
    RefreshSchedule,
    RequestId,
    ScheduleName,
    ScheduleStatuses,
    SnapshotTime,
    check_restore_from,
)
from common.sdk.classes import SIZE_PATH, ClassName, value_at_path
from common.sdk.control import LastAcceptedSpec
from common.sdk.operations import Hibernated, MaintenanceWindows, MaxSize, Rebalancing
from common.sdk.resources import (
    AGE_COLUMN,
    SUBDOMAIN_PATTERN,
    CertificatesExpire,
    CronSchedule,
    GoDuration,
    Image,
    ObjectName,
    Timestamp,
    TimeZone,
    check_pvc_spec,
    keyed,
)
from common.sdk.volumes import new_pvc_spec
from etcd_operator.api.copy_spec import isolate_copy
from etcd_operator.api.readiness import CLUSTER_READINESS
from etcd_operator.api.v1_import import ImportFrom, ImportStatus
from etcd_operator.api.v1_security import TLS, Auth
from etcd_operator.api.v1_standby import Standby, StandbyStatus
from etcd_operator.api.v1_stream import ContinuousBackupStatus, EtcdSchedule
from etcd_operator.api.versions import VERSION_PATTERN

DEFAULT_REPOSITORY = "quay.io/coreos/etcd"
Version = Annotated[str, matching(VERSION_PATTERN, "a version such as 3.6.16"), Meta(max_length=64)]
ClusterDomain = Annotated[str, Meta(pattern=SUBDOMAIN_PATTERN, max_length=120)]
Size = Annotated[int, Meta(ge=1, le=7)]
COLUMNS = (
    Column("Size", SIZE_PATH, "integer", "Desired number of members."),
    Column("Ready", ".status.readyMembers", "integer", "Number of responding members."),
    Column("Version", ".status.currentVersion", description="Lowest etcd version among the members."),
    Column("Phase", ".status.phase"),
    Column("Available", '.status.conditions[?(@.type=="Available")].status'),
    Column("Reason", '.status.conditions[?(@.type=="Progressing")].reason', priority=1),
    AGE_COLUMN,
)


class Storage(VolumeSettings, frozen=True, kw_only=True):
    """Storage for each member's data."""

    size: Annotated[Quantity, doc("Volume size per member. A smaller one replaces the volumes.", defaulted=True)] = (
        "8Gi"
    )
    ephemeral: Annotated[
        bool, doc("Use an emptyDir instead of a PVC. Losing a majority of the pods at once then loses the data.")
    ] = False
    claim_spec: Annotated[Embedded | None, doc("Complete PVC spec, in place of size and the class.")] = None
    when_deleted: Annotated[
        Literal["Retain", "Delete"],
        doc(
            "Whether to keep the PVCs when the resource is deleted. A new resource of the same name reuses retained "
            "PVCs.",
            defaulted=True,
        ),
    ] = "Retain"
    max_size: MaxSize = None

    def __post_init__(self) -> None:
        check_pvc_spec(self.claim_spec, "claimSpec")
        if self.max_size is not None and self.ephemeral:
            raise ValueError("maxSize requires PVCs; remove it, or remove ephemeral")


def pvc_spec(storage: Storage) -> JsonDict:
    """Return the PVC spec for one member."""
    if storage.claim_spec is None:
        return new_pvc_spec(storage)
    return {"accessModes": ["ReadWriteOnce"], **storage.claim_spec}


def _volumes(spec: EtcdClusterSpec) -> dict[str, str | int]:
    storage = spec.storage
    path = "spec.storage.size" if storage.claim_spec is None else "spec.storage.claimSpec.resources.requests.storage"
    return {} if storage.ephemeral else {path: value_at_path(pvc_spec(storage), "resources.requests.storage") or 0}


class EtcdOptions(Struct, rename="camel", frozen=True):
    """etcd server settings. Unless a default is stated, etcd's own default applies."""

    quota_backend: Annotated[
        Quantity | None,
        doc("Maximum database size, such as 4Gi. Defaults to 2Gi, or to what fits small or growing volumes."),
    ] = None
    auto_compaction_mode: Annotated[
        Literal["periodic", "revision"],
        doc("Whether autoCompactionRetention is a duration (periodic, the default) or a number of revisions."),
    ] = "periodic"
    auto_compaction_retention: Annotated[
        str,
        doc("History to keep, as a duration or a number of revisions. 0 disables compaction. Defaults to 1h."),
        matching(r"[0-9]{1,9}(ms|s|m|h|d|w)?", "a duration such as 1h or 7d, or a number of revisions such as 10000"),
        Meta(max_length=11),
    ] = "1h"
    heartbeat_interval: Annotated[GoDuration | None, doc("Interval between leader heartbeats, such as 100ms.")] = None
    election_timeout: Annotated[GoDuration | None, doc("Leader election timeout, such as 1s.")] = None
    snapshot_count: Annotated[Annotated[int, Meta(ge=1)] | None, doc("Committed entries per Raft snapshot.")] = None
    max_request: Annotated[Quantity | None, doc("Maximum size of a client request, such as 2Mi.")] = None
    log_level: Annotated[Literal["debug", "info", "warn", "error"] | None, doc("Log level of etcd.")] = None
    corruption_check: Annotated[
        bool, doc("Check a member's data against its peers at startup (etcd 3.4 and later). Defaults to true.")
    ] = True


class Recovery(Struct, rename="camel", frozen=True, kw_only=True):
    """Automatic recovery from failures that can lose writes."""

    quorum_loss: Annotated[
        Literal["Report", "Rebuild"],
        doc(
            "Action when a majority of members has lost its data. Report (the default) waits for manual action. "
            "Rebuild recovers from the best survivor or a continuous backup, whichever has the higher revision, or "
            "else from the latest snapshot, and reports the loss."
        ),
    ] = "Report"


class Defragmentation(Struct, rename="camel", frozen=True, kw_only=True):
    """Defragmentation reclaims the space that compaction freed. A member does not respond while it runs."""

    mode: Annotated[
        Literal["WhenItPays", "Schedule", "Never"],
        doc("When to defragment. WhenItPays (the default) runs once a member reaches both minFree thresholds."),
    ] = "WhenItPays"
    schedule: Annotated[CronSchedule | None, doc("Cron schedule for mode Schedule, such as @weekly.")] = None
    min_free_percent: Annotated[
        int, doc("Minimum free percentage of the database. Defaults to 50."), Meta(ge=10, le=90)
    ] = 50
    min_free_mebibytes: Annotated[
        int, doc("Minimum free space in the database, in MiB. Defaults to 100."), Meta(ge=1)
    ] = 100


class Maintenance(Struct, rename="camel", frozen=True, kw_only=True):
    """Automatic defragmentation and alarm handling."""

    defragmentation: Defragmentation = Defragmentation()
    heal_no_space: Annotated[
        bool, doc("On a NOSPACE alarm, compact, defragment each member and clear the alarm. Defaults to true.")
    ] = True


class SnapshotTaken(Struct, rename="camel", frozen=True, kw_only=True):
    """A stored snapshot."""

    key: Annotated[str, doc("Object key of the snapshot.")]
    schedule: ScheduleName = ""
    time: SnapshotTime = ""
    revision: Annotated[int, doc("etcd revision of the snapshot.")] = 0
    size: Annotated[int, doc("Size of the snapshot in bytes.")] = 0
    version: Annotated[str, doc("etcd version that the snapshot was taken from.")] = ""
    hash: Annotated[str, doc("SHA-256 checksum of the object.")] = ""
    verified: Annotated[bool, doc("Whether the checksum was verified when the snapshot was written.")] = False


class RecoveryStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The last restore from a snapshot or rebuild after quorum loss."""

    time: Annotated[str, doc("Time of the recovery (RFC 3339).")] = ""
    source: Annotated[str, doc("Name of the surviving pod, or key of the snapshot, that provided the data.")] = ""
    revision_before: Annotated[int, doc("Highest known revision before the recovery.")] = 0
    revision_after: Annotated[int, doc("Revision at which the cluster resumed.")] = 0
    message: Annotated[str, doc("What was restored from when, and what was lost.")] = ""


class RestoreFrom(Struct, rename="camel", frozen=True, kw_only=True):
    """Selects a snapshot or a point in a continuous backup. The default is the most recent data that is stored."""

    snapshot_name: Annotated[ObjectName | None, doc("Name of an EtcdSnapshot in the same namespace.")] = None
    destination: Annotated[
        Destination | None, doc("Location to search, with the source cluster's prefix. Defaults to the cluster's own.")
    ] = None
    key: Annotated[
        Annotated[str, Meta(min_length=1, max_length=1024)] | None,
        doc("Object key of the snapshot, from which toRevision replays."),
    ] = None
    before: Annotated[
        Timestamp | None, doc("Use the last snapshot before this time, such as 2026-01-31T12:00:00Z.")
    ] = None
    before_revision: Annotated[
        Annotated[int, Meta(ge=1)] | None, doc("Use the last snapshot at or below this revision.")
    ] = None
    bump_revision: Annotated[
        Annotated[int, Meta(ge=0)] | None,
        doc(
            "Amount to add to the revision, so that watchers never see it decrease. If the etcd version supports it, "
            "defaults to 1000000000, or to a multiple of that to exceed the revisions after an earlier restore."
        ),
    ] = None
    to_revision: Annotated[
        Annotated[int, Meta(ge=1, le=2**63 - 1)] | None,
        doc("Replay the continuous backup up to and including this revision."),
    ] = None
    to_time: Annotated[
        Timestamp | None, doc("Replay the continuous backup up to this time, such as 2026-01-31T12:00:00.250+01:00.")
    ] = None
    to_latest: Annotated[
        bool, doc("Replay the continuous backup to its end, and fail if it is missing or damaged.")
    ] = False
    timeline: Annotated[
        Annotated[
            str,
            matching(r"[A-Za-z0-9][A-Za-z0-9._-]{0,63}", "a timeline such as 2-9f2c1a"),
            Meta(max_length=64),
        ]
        | None,
        doc("Timeline of the continuous backup to replay. Needed only if several contain the revision or time."),
    ] = None

    def __post_init__(self) -> None:
        targets = {"toRevision": self.to_revision, "toTime": self.to_time, "toLatest": self.to_latest}
        snapshots = {
            "snapshotName": self.snapshot_name,
            "key": None if self.to_revision else self.key,
            "before": self.before,
            "beforeRevision": self.before_revision,
        }
        given = [name for name, value in (targets | snapshots).items() if value]
        if self.point_in_time and len(given) > 1:
            raise ValueError(f"{given[0]} cannot be combined with {given[1]}; remove one of them")
        if self.timeline is not None and not self.point_in_time:
            raise ValueError("timeline requires toRevision, toTime or toLatest; set one of them, or remove timeline")
        if self.to_time is not None:
            try:
                datetime.fromisoformat(self.to_time)
            except ValueError:
                raise ValueError("toTime is not a valid time; use one such as 2026-01-31T12:00:00Z") from None

    @property
    def point_in_time(self) -> bool:
        """Whether the data comes from a continuous backup, and not only from a snapshot."""
        return bool(self.to_revision or self.to_time or self.to_latest)

    @property
    def names_nothing(self) -> bool:
        """Whether it asks for the most recent data in any of the cluster's destinations."""
        named = (self.snapshot_name, self.destination, self.key, self.before, self.before_revision)
        return not any(named) and not self.point_in_time


class InitialRestore(RestoreFrom, rename="camel", frozen=True, kw_only=True):
    """Selects the data of a new cluster."""

    optional: OptionalRestore = False
    empty: EmptyStart = None
    id: RequestId = None
    branch: BranchChoice = None
    predecessor: PredecessorName = None
    clone: CloneSource = None
    schedule: RefreshSchedule = None
    time_zone: TimeZone = None
    ignore_promotion: Annotated[
        Timestamp | None,
        doc("The time of a standby's promotion despite which a recovery restores the cluster's backups."),
    ] = None

    def __post_init__(self) -> None:
        super().__post_init__()
        check_restore_from(self, with_optional=("bumpRevision", "toLatest"))


class EtcdClusterSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """Desired state of the etcd cluster."""

    class_name: ClassName = None
    size: Annotated[Size, doc("Number of members. An odd number is recommended.", defaulted=True)] = 3
    version: Annotated[Version, doc("etcd version, such as 3.6.16. A leading v is optional.")]
    repository: Annotated[Image, doc("Image repository. The tag is v<version>.", defaulted=True)] = DEFAULT_REPOSITORY
    image: Annotated[Image | None, doc("Full image reference. Overrides repository and the tag.")] = None
    paused: Annotated[bool, doc("Pause reconciliation: the operator creates, changes and repairs nothing.")] = False
    storage: Storage = Storage()
    etcd: EtcdOptions = EtcdOptions()
    resources: Annotated[Resources, doc("Compute resources of the etcd container.")] = Resources()
    pod_template: Annotated[
        Embedded, doc("Pod template merged over the generated one. The container is named etcd.")
    ] = {}
    cluster_domain: Annotated[
        ClusterDomain | None,
        doc("DNS domain of the Kubernetes cluster, such as cluster.local. If unset, the DNS search path is used."),
    ] = None
    tls: TLS = TLS()
    auth: Annotated[Auth | None, doc("Users and roles. If unset, any client that can connect has full access.")] = None
    snapshots: Annotated[list[EtcdSchedule], doc("Schedules of snapshots."), keyed("name"), Meta(max_length=16)] = []
    restore_from: Annotated[InitialRestore | None, doc("What a new cluster starts from. A source applies once.")] = None
    recovery: Recovery = Recovery()
    maintenance: Maintenance = Maintenance()
    jobs: JobSettings = JobSettings()
    service: ClientService = ClientService()
    import_from: ImportFrom | None = None
    maintenance_windows: MaintenanceWindows = []
    hibernated: Hibernated = False
    rebalancing: Rebalancing = "Report"
    standby: Standby | None = None
    common_metadata: CommonMetadata | None = None
    rehearsal: RehearsalSettings | None = None
    recovery_objectives: RecoveryObjectives | None = None


class EtcdMember(Struct, rename="camel", frozen=True):
    """A member of the etcd cluster."""

    name: Annotated[str, doc("Name of the member's pod, or its URL if it has no pod.")]
    id: Annotated[str, doc("Member ID in hexadecimal, as etcdctl prints it.")]
    role: Annotated[str, doc("Role of the member: Leader, Follower, Learner or Unreachable.")]
    version: Annotated[str, doc("etcd version that the member runs.")] = ""
    db_size: Annotated[int, doc("Approximate size of the database in bytes.")] = 0
    db_size_in_use: Annotated[int, doc("Approximate number of database bytes in use.")] = 0


class EtcdClusterStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the etcd cluster."""

    phase: Annotated[str, doc("Phase of the cluster: Creating, Running, Paused, Hibernated, Standby or Failed.")] = ""
    size: Annotated[int, doc("Number of voting members.")] = 0
    ready_members: Annotated[int, doc("Number of responding members.")] = 0
    members: Annotated[list[EtcdMember], doc("Members of the cluster, including learners.")] = []
    current_version: Annotated[str, doc("Lowest etcd version among the members.")] = ""
    target_version: Annotated[str, doc("Version that an upgrade or downgrade is moving to. Otherwise empty.")] = ""
    cluster_version: Annotated[str, doc("Cluster-wide protocol version that the members have agreed on.")] = ""
    cluster_id: Annotated[str, doc("Cluster ID in hexadecimal.")] = ""
    alarms: Annotated[list[str], doc("Active etcd alarms: NOSPACE or CORRUPT.")] = []
    snapshots: Annotated[list[SnapshotTaken], doc("Most recent snapshots, newest first.")] = []
    last_snapshot_time: LastSnapshotTime = ""
    backup_schedules: ScheduleStatuses = []
    backup_locations: BackupLocations = []
    copies: CopyStatuses = []
    drill: DrillStatus | None = None
    recovery: RecoveryStatus | None = None
    certificates_expire: CertificatesExpire = ""
    service_name: Annotated[str, doc("Name of the client Service.")] = ""
    client_port: Annotated[int, doc("Port of the client Service.")] = 0
    selector: Annotated[str, doc("Label selector of the member pods, for the scale subresource.")] = ""
    class_: RecordedClass | None = field(default=None, name="class")
    last_accepted_spec: LastAcceptedSpec = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0
    import_: ImportStatus | None = field(default=None, name="import")
    continuous_backup: Annotated[
        list[ContinuousBackupStatus], doc("Recoverable window and lag of each schedule with continuous backup.")
    ] = []
    standby: StandbyStatus | None = None
    operations: OperationStatuses = []


KIND = Kind(
    resource=Resource("data.triad.dev", "v1", "EtcdCluster", "etcdclusters"),
    spec=EtcdClusterSpec,
    status=EtcdClusterStatus,
    singular="etcdcluster",
    short_names=("etcd",),
    categories=("triad",),
    columns=COLUMNS,
    scale=Scale(".spec.size", ".status.size", ".status.selector"),
    doc="An etcd cluster.",
    revision=18,
    operations="spec",
    isolate_copy=isolate_copy,
    container_resources={"StatefulSet": "spec.resources", "Deployment": JOB_RESOURCES["Job"], **JOB_RESOURCES},
    accepted_spec="status",
    live_status=("phase", "size", "readyMembers", "members", "alarms", "operations"),
    readiness=CLUSTER_READINESS,
    classes=ClassSupport(
        image_fields=("image",),
        volumes=_volumes,
        unstored_defaults=("size", "repository", "storage.size", "storage.whenDeleted"),
        excluded_by={
            "image": ("version", "repository"),
            "restoreFrom": ("importFrom", "standby"),
            "storage.claimSpec": ("storage.size", "storage.storageClassName", "storage.ephemeral"),
            "storage.maxSize": ("storage.ephemeral",),
            "tls.issuerRef": ("tls", "clusterDomain"),  # the policy certificates guards the names along with it
        },
        adoption_fields=("importFrom",),
    ),
)

"""`data.triad.dev/v1` EtcdCluster: the hub type, which every older one is converted to."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.control.accepted_spec import LastAcceptedSpec
from common.kube.resource import Resource
from common.resources.fields import (
    SUBDOMAIN_PATTERN,
    Conditions,
    Embedded,
    GoDuration,
    Image,
    ObjectName,
    Quantity,
    Resources,
    check_pvc_spec,
    doc,
    keyed,
    matching,
)  # fmt: skip
from common.resources.kind import AGE, Column, Kind, Scale
from common.snapshot.api import CronSchedule, Destination, DrillStatus, ScheduleWithDrill
from etcd_operator.api.v1_security import TLS, Auth

DEFAULT_REPOSITORY = "quay.io/coreos/etcd"
VERSION_PATTERN = r"v?[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}(-[0-9A-Za-z.-]{1,40})?"
Version = Annotated[str, matching(VERSION_PATTERN), Meta(max_length=64)]
ClusterDomain = Annotated[str, Meta(pattern=SUBDOMAIN_PATTERN, max_length=120)]
Size = Annotated[int, Meta(ge=1, le=7)]
TIME_PATTERN = r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})"
COLUMNS = (
    Column("Size", ".spec.size", "integer", "Members wanted"),
    Column("Ready", ".status.readyMembers", "integer", "Members that answer"),
    Column("Version", ".status.currentVersion", description="Lowest version of the members"),
    Column("Phase", ".status.phase"),
    Column("Available", '.status.conditions[?(@.type=="Available")].status'),
    Column("Reason", '.status.conditions[?(@.type=="Progressing")].reason', priority=1),
    AGE,
)


class Storage(Struct, rename="camel", frozen=True):
    """Where each member keeps its data."""

    size: Annotated[Quantity, doc("Size of each member's volume. It may grow, never shrink.", defaulted=True)] = "8Gi"
    storage_class_name: Annotated[
        ObjectName | None, doc("Class of the volumes; the cluster's default class if not set.")
    ] = None
    ephemeral: Annotated[
        bool,
        doc("Keep the data in an emptyDir. A member then loses its data with its pod, and all data is lost when a "
            "majority of the pods goes at once."),
    ] = False  # fmt: skip
    claim_spec: Annotated[
        Embedded | None, doc("A whole claim spec, for what the other fields cannot say. It wins over them.")
    ] = None
    when_deleted: Annotated[
        Literal["Retain", "Delete"],
        doc("What becomes of the volumes when the resource is deleted. With Retain, a resource of the same name finds "
            "its data again.", defaulted=True),
    ] = "Retain"  # fmt: skip

    def __post_init__(self) -> None:
        check_pvc_spec(self.claim_spec, "claimSpec")


class EtcdOptions(Struct, rename="camel", frozen=True):
    """Settings of etcd itself; what is not set is left to etcd, but for compaction."""

    quota_backend: Annotated[Quantity | None, doc("Size that the database may grow to; etcd's default is 2Gi.")] = None
    auto_compaction_mode: Annotated[
        Literal["periodic", "revision"], doc("Whether autoCompactionRetention is a time or a number of revisions.")
    ] = "periodic"
    auto_compaction_retention: Annotated[
        str, doc("History that is kept: a duration, or a number of revisions; 0 turns compaction off."),
        matching(r"[0-9]{1,9}(ms|s|m|h)?"),
    ] = "1h"  # fmt: skip
    heartbeat_interval: Annotated[GoDuration | None, doc("Time between the leader's heartbeats.")] = None
    election_timeout: Annotated[GoDuration | None, doc("Time without heartbeats until followers elect anew.")] = None
    snapshot_count: Annotated[Annotated[int, Meta(ge=1)] | None, doc("Committed entries between raft snapshots.")] = (
        None
    )
    max_request: Annotated[Quantity | None, doc("Largest request that is accepted.")] = None
    log_level: Annotated[Literal["debug", "info", "warn", "error"] | None, doc("How much etcd logs.")] = None
    corruption_check: Annotated[
        bool, doc("Compare with the other members before a started member serves (3.4 and later).")
    ] = True


class Recovery(Struct, rename="camel", frozen=True, kw_only=True):
    """What the operator may do by itself when it cannot be done without forgetting writes."""

    quorum_loss: Annotated[
        Literal["Report", "Rebuild"],
        doc(
            "When the data of a majority is gone for good: Report it and wait for a person, or Rebuild the cluster "
            "from the survivor with the highest revision, else from the last snapshot. What was lost is reported."
        ),
    ] = "Report"


class Defragmentation(Struct, rename="camel", frozen=True, kw_only=True):
    """Giving space back that compaction freed. A member does not answer while it runs."""

    mode: Annotated[
        Literal["WhenItPays", "Schedule", "Never"],
        doc("WhenItPays: as soon as a member could give back as much as the two limits say."),
    ] = "WhenItPays"
    schedule: Annotated[CronSchedule | None, doc("When, for mode Schedule.")] = None
    min_free_percent: Annotated[int, doc("Least part of the database that is free."), Meta(ge=10, le=90)] = 50
    min_free_mebibytes: Annotated[int, doc("Least amount that is free."), Meta(ge=1)] = 100


class Maintenance(Struct, rename="camel", frozen=True, kw_only=True):
    """Space that is given back, and alarms that are cleared."""

    defragmentation: Annotated[Defragmentation, doc("Giving space back that compaction freed.")] = Defragmentation()
    heal_no_space: Annotated[
        bool, doc("On the alarm NOSPACE: compact, defragment member by member, then clear it.")
    ] = True


class SnapshotTaken(Struct, rename="camel", frozen=True, kw_only=True):
    """One snapshot in the bucket."""

    key: Annotated[str, doc("The object's key in its bucket.")]
    schedule: Annotated[str, doc("The schedule that it belongs to; empty for one by hand.")] = ""
    time: Annotated[str, doc("When it was taken.")] = ""
    revision: int = 0
    size: Annotated[int, doc("Bytes.")] = 0
    version: Annotated[str, doc("Version of etcd that it was taken from.")] = ""
    hash: Annotated[str, doc("SHA-256 of the object.")] = ""
    verified: Annotated[bool, doc("Its checksum was right when it was written.")] = False


class RecoveryStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """A cluster that was put back."""

    time: str = ""
    source: Annotated[str, doc("The survivor's pod, or the snapshot's key.")] = ""
    revision_before: Annotated[int, doc("Highest revision that was known before.")] = 0
    revision_after: Annotated[int, doc("Revision that the cluster went on from.")] = 0


class RestoreFrom(Struct, rename="camel", frozen=True, kw_only=True):
    """A snapshot: a named one, or the newest that fits."""

    snapshot_name: Annotated[ObjectName | None, doc("An EtcdSnapshot of this namespace.")] = None
    destination: Annotated[
        Destination | None, doc("Where to look, with the prefix of the cluster that was snapshotted.")
    ] = None
    key: Annotated[
        Annotated[str, Meta(min_length=1, max_length=1024)] | None,
        doc("This very object of the bucket; the newest good one under the prefix if not set."),
    ] = None
    before: Annotated[
        Annotated[str, matching(TIME_PATTERN)] | None, doc("The last one that was taken before this time (RFC 3339).")
    ] = None
    before_revision: Annotated[
        Annotated[int, Meta(ge=1)] | None, doc("The last one whose revision is no higher than this.")
    ] = None
    bump_revision: Annotated[
        Annotated[int, Meta(ge=0)] | None,
        doc("By how much revisions go up, so that watchers never see them go back; 1000000000 if not set, where the "
            "version can do that."),
    ] = None  # fmt: skip


class EtcdClusterSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The cluster that is wanted."""

    size: Annotated[Size, doc("Number of members; odd, or failures are tolerated no better than with one less.",
                              defaulted=True)] = 3  # fmt: skip
    version: Annotated[Version, doc("Version of etcd, such as 3.6.16; with or without a leading v.")]
    repository: Annotated[Image, doc("Where the image is pulled from; its tag is v<version>.", defaulted=True)] = (
        DEFAULT_REPOSITORY
    )
    image: Annotated[Image | None, doc("The whole image, where repository and version do not name it.")] = None
    paused: Annotated[bool, doc("Leave the cluster alone: nothing is created, changed or healed.")] = False
    storage: Annotated[Storage, doc("Where each member keeps its data.")] = Storage()
    etcd: Annotated[EtcdOptions, doc("Settings of etcd itself.")] = EtcdOptions()
    resources: Annotated[Resources, doc("Resources of each member's container.")] = Resources()
    pod_template: Annotated[
        Embedded, doc("A pod template (metadata and spec) merged over the members' pods; the container is named etcd.")
    ] = {}
    cluster_domain: Annotated[
        ClusterDomain | None,
        doc("Suffix of DNS names, such as cluster.local; the pods' search path completes them if not set."),
    ] = None
    tls: Annotated[TLS, doc("Encryption between members and with clients.")] = TLS()
    auth: Annotated[Auth | None, doc("Users and roles; without it everybody who can connect may do everything.")] = None
    snapshots: Annotated[
        list[ScheduleWithDrill], doc("Snapshots to S3 at set times."), keyed("name"), Meta(max_length=16)
    ] = []
    restore_from: Annotated[
        RestoreFrom | None, doc("The snapshot that a new cluster starts from. It counts at the first start only.")
    ] = None
    recovery: Annotated[Recovery, doc("What the operator may do by itself when a majority lost its data.")] = Recovery()
    maintenance: Annotated[Maintenance, doc("Space that is given back, and alarms that are cleared.")] = Maintenance()


class EtcdMember(Struct, rename="camel", frozen=True):
    """One member as its cluster lists it."""

    name: str
    id: Annotated[str, doc("Its ID in hexadecimal, as etcdctl prints it.")]
    role: Annotated[str, doc("Leader, Follower, Learner or Unreachable.")]
    version: str = ""
    db_size: Annotated[int, doc("Bytes of its database.")] = 0
    db_size_in_use: Annotated[int, doc("Bytes of that which hold something.")] = 0


class EtcdClusterStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The cluster as it is."""

    phase: Annotated[str, doc("In one word: Pending, Creating, Running, Paused, Failed.")] = ""
    size: Annotated[int, doc("Voting members.")] = 0
    ready_members: Annotated[int, doc("Members that answer.")] = 0
    members: list[EtcdMember] = []
    current_version: str = ""
    target_version: str = ""
    cluster_version: Annotated[str, doc("The minor that all members speak with each other.")] = ""
    cluster_id: Annotated[str, doc("The cluster's ID in hexadecimal.")] = ""
    alarms: Annotated[list[str], doc("Alarms that members raised: NOSPACE, CORRUPT.")] = []
    snapshots: Annotated[list[SnapshotTaken], doc("The newest snapshots, newest first.")] = []
    last_snapshot_time: Annotated[str, doc("When the last good snapshot was taken.")] = ""
    drill: Annotated[DrillStatus | None, doc("The last restore drill.")] = None
    recovery: Annotated[
        RecoveryStatus | None, doc("The last time a lost quorum was rebuilt or a snapshot restored.")
    ] = None
    certificates_expire: Annotated[str, doc("When the first of the certificates expires.")] = ""
    service_name: Annotated[str, doc("Service for clients.")] = ""
    client_port: int = 0
    selector: Annotated[str, doc("Label selector of the members' pods.")] = ""
    last_accepted_spec: LastAcceptedSpec = ""
    conditions: Conditions = []
    observed_generation: int = 0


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
    revision=2,
    accepted_spec="status",
    live_status=("phase", "size", "readyMembers", "members", "alarms"),
)

"""The `data.triad.dev/v1` ElasticsearchCluster, which is the hub type."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct, field

from common.sdk import (
    ClassSupport,
    Column,
    CommonMetadata,
    Conditions,
    CustomResource,
    Embedded,
    JobSettings,
    Kind,
    ObservedGeneration,
    OperationStatuses,
    Quantity,
    RecordedClass,
    RecoveryObjectives,
    RehearsalSettings,
    Resource,
    Resources,
    ValidationRule,
    VolumeSettings,
    doc,
    matching,
)
from common.sdk.backups import (
    JOB_RESOURCES,
    BackupLocations,
    CopyStatuses,
    DrillStatus,
    LastSnapshotTime,
    ScheduleStatuses,
)
from common.sdk.classes import ClassName
from common.sdk.control import LastAcceptedSpec
from common.sdk.operations import Hibernated, MaintenanceWindows, Rebalancing
from common.sdk.resources import AGE_COLUMN, CertificatesExpire, Image, ObjectName, Text, keyed
from es_operator.api.auxiliary import DisruptionBudget, Exporter, HttpService, Kibana, KibanaStatus
from es_operator.api.copy_spec import isolate_copy
from es_operator.api.distribution import DistributionName
from es_operator.api.node_attributes import NodeAttribute
from es_operator.api.readiness import CLUSTER_READINESS
from es_operator.api.security import TLS, Auth, NetworkPolicy
from es_operator.api.snapshots import IndexSchedule, InitialRestoreStatus, RestoreFrom, SnapshotSummary, omitted_indices
from es_operator.api.takeover import ClusterName, ExtraService, StatefulSetOptions, Takeover

Role = Literal[
    "master", "data", "data_content", "data_hot", "data_warm", "data_cold", "data_frozen", "ingest", "ml",
    "remote_cluster_client", "transform", "voting_only",
]  # fmt: skip
ALL_ROLES: tuple[Role, ...] = ("master", "data", "ingest")

PullPolicy = Literal["Always", "IfNotPresent", "Never"]
SetName = Annotated[str, matching("[a-z0-9]([-a-z0-9]*[a-z0-9])?", "a name such as data-hot"), Meta(max_length=30)]
Plugin = Annotated[
    str,
    matching(r"[A-Za-z0-9][-A-Za-z0-9._:/%+=?&~\[\]]*", "a name such as analysis-icu, or a URL"),
    Meta(max_length=500),
]
Zone = Annotated[
    str, matching("[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?", "a zone such as eu-west-1a"), Meta(max_length=63)
]
Heap = Annotated[str, matching("[1-9][0-9]*[kKmMgG]", "a heap size such as 512m or 2g"), Meta(max_length=20)]


class DefaultRoles(list[Role]):
    """The roles of a node set that names none. Its nodes choose the others, which depend on version and modules."""

    def __init__(self) -> None:
        super().__init__(ALL_ROLES)


class Storage(VolumeSettings, frozen=True, kw_only=True):
    """Persistent volume of each master or data node."""

    size: Annotated[Quantity, doc("Volume size. A smaller one moves the data. Defaults to 10Gi.")] = "10Gi"
    max_size: Annotated[
        Quantity | None, doc("Limit for automatic expansion, which grows a nearly full volume by 50%. Off if unset.")
    ] = None
    when_scaled_down: Annotated[
        Literal["Delete", "Retain"], doc("Whether to delete a node's PVC after it is drained. Defaults to Delete.")
    ] = "Delete"
    when_deleted: Annotated[
        Literal["Delete", "Retain"], doc("Whether to delete the PVCs with the cluster. Defaults to Retain.")
    ] = "Retain"


class NodeSet(Struct, rename="camel", kw_only=True):
    """A group of nodes with the same roles and configuration."""

    name: Annotated[SetName, doc("Unique name of the node set, used in the names of its StatefulSets.")]
    count: Annotated[int, doc("Total number of nodes across all zones. Defaults to 1."), Meta(ge=0, le=1000)] = 1
    roles: Annotated[
        list[Role],
        doc("Node roles. If unset, the distribution's default roles. An empty list gives coordinating-only nodes."),
        Meta(max_length=12),
    ] = field(default_factory=DefaultRoles)
    zones: Annotated[
        list[Zone],
        doc("Zones to spread the nodes and shard copies across, with one StatefulSet per zone."),
        Meta(max_length=30),
    ] = []
    zone_placement: Annotated[
        Literal["Required", "Preferred"],
        doc(
            "Whether a pod must (Required, the default) or should run on a Kubernetes node whose "
            "topology.kubernetes.io/zone label matches its zone."
        ),
    ] = "Required"
    node_attributes: Annotated[
        list[NodeAttribute],
        doc("Attributes from the labels of each pod's Kubernetes node. Shard copies are spread across one named zone."),
        keyed("name"),
        Meta(max_length=8),
    ] = []
    config: Annotated[Embedded, doc("elasticsearch.yml settings for this node set. They override spec.config.")] = {}
    heap: Annotated[
        Heap | None,
        doc("JVM heap size, such as 2g. If unset, it is derived from the memory limit (half of it before 7.11)."),
    ] = None
    java_options: Annotated[Text, doc("Additional JVM options, passed in ES_JAVA_OPTS.")] = ""
    resources: Annotated[
        Resources,
        doc("Compute resources of each node. In a new cluster without heap, the memory limit defaults to 2Gi."),
    ] = field(default_factory=Resources)
    storage: Storage = field(default_factory=Storage)
    pod_template: Annotated[
        Embedded, doc("Strategic merge patch for the pod template. The container is named elasticsearch.")
    ] = {}
    stateful_set: StatefulSetOptions | None = None

    @property
    def master(self) -> bool:
        """Whether the nodes are master-eligible."""
        return "master" in self.roles

    @property
    def data(self) -> bool:
        """Whether its nodes hold shards."""
        return any(role.startswith("data") for role in self.roles)


class ElasticsearchClusterSpec(Struct, rename="camel", kw_only=True):
    """Desired state of the Elasticsearch cluster."""

    class_name: ClassName = None
    distribution: Annotated[DistributionName, doc("Defaults to elasticsearch. Immutable.")] = "elasticsearch"
    version: Annotated[str, doc("Version of the distribution, such as 8.19.0."), Meta(max_length=64)]
    image: Annotated[Image | None, doc("Container image. Defaults to the distribution's official image.")] = None
    image_pull_policy: Annotated[PullPolicy | None, doc("Pull policy of the image.")] = None
    image_pull_secrets: Annotated[list[ObjectName], doc("Names of image pull Secrets."), Meta(max_length=20)] = []
    node_sets: Annotated[
        list[NodeSet],
        doc("Groups of nodes. At least one node must have the master role."),
        keyed("name"),
        Meta(min_length=1, max_length=50),
    ]
    config: Annotated[Embedded, doc("elasticsearch.yml settings for all nodes.")] = {}
    secure_settings: Annotated[
        list[ObjectName],
        doc("Secrets whose keys are added to the keystore. Changing one triggers a rolling restart."),
        Meta(max_length=20),
    ] = []
    plugins: Annotated[
        list[Plugin], doc("Names or URLs of plugins to install at every pod start."), Meta(max_length=30)
    ] = []
    max_unavailable: Annotated[
        int,
        doc(
            "Maximum number of nodes to restart at once. Defaults to 1. Master nodes, and nodes that hold copies of "
            "the same shard, restart one at a time."
        ),
        Meta(ge=1, le=100),
    ] = 1
    allow_mmap: Annotated[
        bool, doc("Memory-map index files. Requires vm.max_map_count of 262144 (1048576 from 8.16) on every host.")
    ] = False
    service: HttpService = field(default_factory=HttpService)
    common_metadata: CommonMetadata | None = None
    service_account_name: Annotated[ObjectName | None, doc("ServiceAccount of the pods.")] = None
    tls: TLS = field(default_factory=TLS)
    auth: Annotated[Auth | None, doc("Users and roles in addition to the elastic user. Requires TLS.")] = None
    network_policy: Annotated[NetworkPolicy | None, doc("Allowed clients. If unset, access is unrestricted.")] = None
    snapshots: Annotated[list[IndexSchedule], doc("Schedules of snapshots."), keyed("name"), Meta(max_length=16)] = []
    restore_from: Annotated[RestoreFrom | None, doc("What a new cluster starts from. A source applies once.")] = None
    paused: Annotated[bool, doc("Pause reconciliation: the operator creates, changes and repairs nothing.")] = False
    jobs: JobSettings = JobSettings()
    pod_disruption_budget: DisruptionBudget = DisruptionBudget()
    kibana: Annotated[Kibana | None, doc("Run Kibana, or OpenSearch Dashboards, next to the cluster.")] = None
    restarted_at: Annotated[
        str, doc("Any change triggers a rolling restart of all nodes. `triad restart` sets it."), Meta(max_length=64)
    ] = ""
    exporter: Annotated[Exporter | None, doc("Run elasticsearch_exporter for the metrics of the nodes.")] = None
    failure_detection: Annotated[
        Literal["Default", "Fast"],
        doc("Fast shortens the outage after a machine fails, but also drops a node that pauses for a few seconds."),
    ] = "Default"
    cluster_name: Annotated[ClusterName | None, doc("The cluster.name. Defaults to the resource's. Immutable.")] = None
    extra_services: Annotated[
        list[ExtraService], doc("More Services that select the nodes."), keyed("name"), Meta(max_length=64)
    ] = []
    takeover: Takeover | None = None
    maintenance_windows: MaintenanceWindows = []
    hibernated: Hibernated = False
    rebalancing: Rebalancing = "Report"
    rehearsal: RehearsalSettings | None = None
    recovery_objectives: RecoveryObjectives | None = None


NewestVersion = Annotated[
    str, doc("Highest version that a node has started on. Set while some nodes run a lower one, or none responds.")
]


class NodeSetStatus(Struct, rename="camel", kw_only=True):
    """Node counts of one StatefulSet."""

    name: Annotated[str, doc("Name of the StatefulSet.")]
    nodes: Annotated[int, doc("Desired number of nodes.")] = 0
    ready: Annotated[int, doc("Number of ready pods.")] = 0


class PendingNode(Struct, rename="camel", kw_only=True):
    """A node that is waiting to be restarted or removed."""

    name: Annotated[str, doc("Name of the node.")]
    change: Annotated[str, doc("Pending change: Restart, Upgrade or Removal.")] = ""
    held_by: Annotated[str, doc("Reason that blocks the change, such as OneAtATime. Empty if the node is next.")] = ""


class ElasticsearchClusterStatus(Struct, rename="camel", kw_only=True):
    """Observed state of the Elasticsearch cluster."""

    observed_generation: ObservedGeneration = 0
    phase: Annotated[
        str, doc("Phase: Creating, WaitingForNodes, Running, Draining, Rolling, Paused, Hibernated or Refused.")
    ] = ""
    health: Annotated[str, doc("Cluster health: green, yellow or red, or unknown if the cluster is unreachable.")] = ""
    version: Annotated[str, doc("Lowest version among the running nodes.")] = ""
    cluster_uuid: Annotated[str, doc("UUID of the Elasticsearch cluster.")] = field(default="", name="clusterUUID")
    certificates_expire: CertificatesExpire = ""
    nodes: Annotated[int, doc("Number of nodes that have joined.")] = 0
    ready: Annotated[str, doc("Ready pods out of desired nodes, such as 2/3.")] = ""
    node_sets: Annotated[list[NodeSetStatus], doc("Node counts per StatefulSet.")] = []
    snapshots: Annotated[list[SnapshotSummary], doc("Most recent successful snapshots.")] = []
    last_snapshot_time: LastSnapshotTime = ""
    backup_schedules: ScheduleStatuses = []
    backup_locations: BackupLocations = []
    copies: CopyStatuses = []
    drill: DrillStatus | None = None
    pending_nodes: Annotated[list[PendingNode], doc("The next 50 nodes to be restarted or removed, in order.")] = []
    class_: RecordedClass | None = field(default=None, name="class")
    last_accepted_spec: LastAcceptedSpec = ""
    conditions: Conditions = []
    newest_version: NewestVersion = ""
    kibana: KibanaStatus | None = None
    operations: OperationStatuses = []
    initial_restore: InitialRestoreStatus | None = None


def hub_of(resource: CustomResource[ElasticsearchClusterSpec]) -> ElasticsearchClusterSpec:
    """Return the spec, which is already the hub type."""
    return resource.spec


RESOURCE = Resource("data.triad.dev", "v1", "ElasticsearchCluster", "elasticsearchclusters")
KIND = Kind(
    resource=RESOURCE,
    spec=ElasticsearchClusterSpec,
    status=ElasticsearchClusterStatus,
    singular="elasticsearchcluster",
    short_names=("es", "escluster"),
    categories=("triad",),
    columns=(
        Column("Health", ".status.health"),
        Column("Nodes", ".status.nodes", "integer", "Nodes that have joined."),
        Column("Ready", ".status.ready", "string", "Ready pods out of desired nodes."),
        Column("Version", ".status.version"),
        Column("Phase", ".status.phase"),
        Column("Last Snapshot", ".status.lastSnapshotTime", "date", "Last successful snapshot.", priority=1),
        AGE_COLUMN,
    ),
    to_hub=hub_of,
    doc="An Elasticsearch cluster.",
    revision=24,
    operations="spec",
    isolate_copy=isolate_copy,
    classes=ClassSupport(
        size=lambda spec: ("spec.nodeSets", sum(node_set.count for node_set in spec.node_sets)),
        image_fields=("image",),
        omits=omitted_indices,
        volumes=lambda spec: {
            f"spec.nodeSets[{one.name}].storage.size": one.storage.size
            for one in spec.node_sets
            if one.master or one.data
        },
        merged_lists=("nodeSets",),
        excluded_by={"image": ("version", "distribution"), "restoreFrom": ("takeover",)},
        adoption_fields=("takeover",),
    ),
    container_resources={
        "StatefulSet": "spec.nodeSets[].resources",
        "Deployment": "spec.kibana.resources or spec.exporter.resources",
        **JOB_RESOURCES,
    },
    accepted_spec="status",
    live_status=("phase", "health", "nodes", "ready", "nodeSets", "pendingNodes", "kibana", "operations"),
    spec_rules=(
        ValidationRule(
            "!has(self.nodeSets) || "
            "self.nodeSets.exists(s, (!has(s.roles) || 'master' in s.roles) && (!has(s.count) || s.count > 0))",
            "at least one node must have the master role",
        ),
        ValidationRule(
            "(has(self.distribution) ? self.distribution : 'elasticsearch')"
            " == (has(oldSelf.distribution) ? oldSelf.distribution : 'elasticsearch')",
            "distribution is immutable; restore a snapshot into a new cluster instead",
        ),
    ),
    readiness=CLUSTER_READINESS,
)

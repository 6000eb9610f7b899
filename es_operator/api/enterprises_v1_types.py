"""The spec and status of the enterprises.upmc.com/v1 ElasticsearchCluster."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct, field

from common.sdk import Conditions, Embedded, ObservedGeneration, doc, matching
from common.sdk.backups import ENDPOINT_PATTERN, LastSnapshotTime
from common.sdk.control import LastAcceptedSpec
from common.sdk.resources import CertificatesExpire, EmbeddedList, Text
from es_operator.api.snapshots import SnapshotSummary

Amount = Annotated[
    int | Annotated[str, Meta(max_length=64)], Meta(extra_json_schema={"x-kubernetes-int-or-string": True})
]
"""A quantity, or the empty string that Go clients send for an unset field."""

Count = Annotated[int, Meta(ge=0, le=1000)]


class PullSecret(Struct):
    """Reference to an image pull Secret."""

    name: Annotated[str, doc("Name of the Secret.")] = ""


class Authentication(Struct):
    """Ignored. Snapshot Jobs log in as the operator's own user."""

    username: Annotated[str, doc("User name.")] = ""
    password: Annotated[str, doc("Password, stored in plain text.")] = ""


class RepositoryAuthentication(Struct, rename="kebab"):
    """S3 credentials. Anyone who can read the resource can read them."""

    access_key: Annotated[str, doc("S3 access key, stored in plain text.")] = ""
    secret_key: Annotated[str, doc("S3 secret key, stored in plain text.")] = ""


class Snapshot(Struct, rename="kebab", kw_only=True):
    """Scheduled snapshots."""

    scheduler_enabled: Annotated[bool, doc("Enable scheduled snapshots.")] = False
    type: Annotated[str, doc("Repository type. Only s3, the default, is supported.")] = "s3"
    bucket_name: Annotated[str, doc("Name of the bucket, also used as the repository name.")] = ""
    cron_schedule: Annotated[str, doc("Cron expression or interval, such as @every 2m. Defaults to @daily.")] = ""
    authentication: Authentication = field(default_factory=Authentication)
    image: Annotated[str, doc("Ignored. Snapshot Jobs use the operator's image.")] = ""
    repo_region: Annotated[str, doc("Region of the bucket.")] = ""
    repo_endpoint: Annotated[
        str,
        doc("URL of an S3-compatible server, such as http://minio:9000. Defaults to AWS."),
        matching(f"({ENDPOINT_PATTERN})?", "a URL such as http://minio:9000"),
    ] = ""
    repo_authentication: RepositoryAuthentication = field(default_factory=RepositoryAuthentication)


class Storage(Struct, rename="kebab", kw_only=True):
    """Volume provisioning. If unset, the default StorageClass is used."""

    type: Annotated[str, doc("The type parameter of the per-zone StorageClasses, such as gp2.")] = ""
    storage_class_provisioner: Annotated[
        str, doc("If set, a StorageClass with this provisioner is created per zone.")
    ] = ""
    storage_class: Annotated[str, doc("Name of an existing StorageClass, for zones without one of their name.")] = ""
    volume_reclaim_policy: Annotated[str, doc("Reclaim policy of the per-zone StorageClasses.")] = ""
    encrypted: Annotated[
        str, doc("The encrypted parameter of the per-zone StorageClasses. Defaults to true for EBS.")
    ] = ""


class MemoryAndCpu(Struct):
    """Amounts of memory and CPU."""

    memory: Annotated[Amount, doc("Amount of memory, such as 2Gi.")] = ""
    cpu: Annotated[Amount, doc("Amount of CPU, such as 500m.")] = ""


class Resources(Struct):
    """Compute resources of each node."""

    requests: Annotated[MemoryAndCpu, doc("Resource requests.")] = field(default_factory=MemoryAndCpu)
    limits: Annotated[MemoryAndCpu, doc("Resource limits.")] = field(default_factory=MemoryAndCpu)


class Scaling(Struct, rename="kebab"):
    """Overrides of the JVM options and resources for data nodes."""

    java_options: Annotated[Text, doc("JVM options of the data nodes.")] = ""
    resources: Resources = field(default_factory=Resources)


class Instrumentation(Struct, rename="kebab"):
    """Export of metrics to StatsD. Requires an image with a StatsD plugin."""

    statsd_host: Annotated[str, doc("Host of the StatsD server.")] = ""


class Kibana(Struct, kw_only=True):
    """A Kibana instance for the cluster."""

    image: Annotated[str, doc("Kibana image. Kibana is only deployed if this is set.")] = ""
    image_pull_policy: Annotated[str, doc("Image pull policy.")] = field(default="", name="image-pull-policy")
    service_account_name: Annotated[str, doc("ServiceAccount name.")] = field(default="", name="serviceAccountName")


class Cerebro(Struct, kw_only=True):
    """A Cerebro instance for the cluster."""

    image: Annotated[str, doc("Cerebro image. Cerebro is only deployed if this is set.")] = ""
    image_pull_policy: Annotated[str, doc("Image pull policy.")] = field(default="", name="image-pull-policy")
    configuration: Annotated[str, doc("Name of a ConfigMap with the Cerebro configuration.")] = ""
    service_account_name: Annotated[str, doc("ServiceAccount name.")] = field(default="", name="serviceAccountName")


class ClusterSpec(Struct, rename="kebab", kw_only=True):
    """Desired state of the Elasticsearch cluster."""

    client_node_replicas: Annotated[Count, doc("Number of coordinating-only nodes, run as a Deployment.")] = 0
    master_node_replicas: Annotated[Count, doc("Number of master-eligible nodes.")] = 0
    data_node_replicas: Annotated[Count, doc("Number of data nodes.")] = 0
    zones: Annotated[list[str], doc("Zones to spread master and data nodes across."), Meta(max_length=30)] = []
    data_volume_size: Annotated[Amount, doc("Volume size of each data node. Defaults to 10Gi.")] = ""
    master_volume_size: Annotated[Amount, doc("Volume size of each master node. Defaults to data-volume-size.")] = ""
    elastic_search_image: Annotated[str, doc("Elasticsearch image. Its tag is the version."), Meta(max_length=512)] = ""
    image_pull_policy: Annotated[str, doc("Image pull policy: Always, IfNotPresent or Never.")] = ""
    image_pull_secrets: Annotated[list[PullSecret], doc("Image pull Secrets.")] = []
    java_options: Annotated[Text, doc("JVM options for all nodes.")] = ""
    client_java_options: Annotated[Text, doc("Replaces java-options on client nodes.")] = ""
    data_java_options: Annotated[Text, doc("Replaces java-options on data nodes.")] = ""
    master_java_options: Annotated[Text, doc("Replaces java-options on master nodes.")] = ""
    snapshot: Snapshot = field(default_factory=Snapshot)
    scaling: Scaling | None = None
    storage: Storage = field(default_factory=Storage)
    resources: Resources = field(default_factory=Resources)
    instrumentation: Instrumentation = field(default_factory=Instrumentation)
    network_host: Annotated[str, doc("Value of the network.host setting.")] = ""
    node_port: Annotated[int, doc("Node port of the client Service."), Meta(ge=0, le=65535)] = field(
        default=0, name="nodePort"
    )
    node_selector: Annotated[dict[str, str], doc("Node selector of master and data pods.")] = field(
        default_factory=dict, name="nodeSelector"
    )
    tolerations: Annotated[EmbeddedList, doc("Tolerations of master and data pods.")] = []
    affinity: Annotated[Embedded, doc("Affinity of client pods.")] = {}
    annotations: Annotated[dict[str, str], doc("Annotations of the pods.")] = {}
    kibana: Kibana | None = None
    cerebro: Cerebro | None = None
    keep_secrets_on_delete: Annotated[
        bool | None, doc("Keep the certificates and passwords when the cluster is deleted. Defaults to true.")
    ] = None
    use_ssl: Annotated[bool | None, doc("Enable TLS. If unset, new clusters use it where supported.")] = None
    service_account_name: Annotated[str, doc("ServiceAccount name.")] = field(default="", name="serviceAccountName")


class ClusterStatus(Struct, kw_only=True):
    """Observed state of the Elasticsearch cluster."""

    state: Annotated[str, doc("One of Creating, WaitingForNodes, Running, Draining, Rolling, Paused or Refused.")] = ""
    message: Annotated[str, doc("Human-readable details of the state.")] = ""
    health: Annotated[str, doc("Cluster health: green, yellow, red or unknown.")] = ""
    nodes: Annotated[int, doc("Number of nodes that have joined.")] = 0
    ready: Annotated[str, doc("Ready pods out of desired nodes, such as 2/3.")] = ""
    conditions: Conditions = field(default_factory=list)
    observed_generation: ObservedGeneration = field(default=0, name="observedGeneration")
    certificates_expire: CertificatesExpire = field(default="", name="certificatesExpire")
    cluster_uuid: Annotated[str, doc("UUID of the Elasticsearch cluster.")] = field(default="", name="clusterUUID")
    snapshots: Annotated[list[SnapshotSummary], doc("Most recent successful snapshots.")] = []
    last_snapshot_time: LastSnapshotTime = field(default="", name="lastSnapshotTime")
    last_accepted_spec: LastAcceptedSpec = field(default="", name="lastAcceptedSpec")
    newest_version: Annotated[str, doc("Highest version that a node has started on.")] = field(
        default="", name="newestVersion"
    )

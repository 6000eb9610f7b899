"""The enterprises.upmc.com/v1 ElasticsearchCluster kind and its conversion to the hub type.

The original CRD had no schema, so unknown fields are preserved and every field has a default. The version comes from
the image tag. `Scheduler` and the top-level `type` are internals of the original operator and are ignored.
"""

from __future__ import annotations

from common.sdk import Column, CustomResource, Destination, Kind, LegacyAPI, Resource
from common.sdk import Resources as ContainerResources
from common.sdk.backups import without_empty
from common.sdk.resources import AGE_COLUMN
from es_operator.api.auxiliary import HttpService
from es_operator.api.enterprises_v1_storage import ignored_storage_fields
from es_operator.api.enterprises_v1_types import (
    Authentication,
    Cerebro,
    ClusterSpec,
    ClusterStatus,
    Kibana,
    MemoryAndCpu,
    Resources,
)
from es_operator.api.readiness import CLUSTER_READINESS
from es_operator.api.security import TLS
from es_operator.api.snapshots import IndexSchedule
from es_operator.api.v1 import ElasticsearchClusterSpec, NodeSet, PullPolicy
from es_operator.api.v1 import Storage as HubStorage
from es_operator.api.versions import image_tag

SCHEDULE_NAME = "snapshot"
DEFAULT_SCHEDULE = "@daily"
DEFAULT_IMAGE = "docker.elastic.co/elasticsearch/elasticsearch:6.8.23"
"""The original default was 6.1, and 6.8 is the newest version that can start on its data."""
DEFAULT_SIZE = "10Gi"
CLIENT = "client"
MASTER = "master"
DATA = "data"
_PULL_POLICIES: dict[str, PullPolicy] = {"Always": "Always", "IfNotPresent": "IfNotPresent", "Never": "Never"}
_WITHOUT_ROLLOUT = frozenset(
    {f"{role}-node-replicas" for role in (CLIENT, MASTER, DATA)}
    | {"data-volume-size", "master-volume-size", "snapshot", "kibana", "cerebro", "nodePort", "keep-secrets-on-delete"}
)


def snapshot_schedules(name: str, legacy: ClusterSpec) -> list[IndexSchedule]:
    """Return the snapshot schedule, if enabled. Inline S3 keys are replaced by a reference to a generated Secret."""
    if not snapshots_enabled(legacy):
        return []
    spec = legacy.snapshot
    destination = Destination(
        bucket=spec.bucket_name,
        region=spec.repo_region or None,
        endpoint=spec.repo_endpoint or None,
        path_style=bool(spec.repo_endpoint) or None,  # most S3-compatible servers require path-style URLs
        secret_name=s3_secret_name(name) if has_s3_keys(legacy) else None,
    )
    return [IndexSchedule(name=SCHEDULE_NAME, schedule=spec.cron_schedule or DEFAULT_SCHEDULE, destination=destination)]


def snapshots_enabled(legacy: ClusterSpec) -> bool:
    """Whether snapshots are enabled, with a supported type and a bucket."""
    return (
        legacy.snapshot.scheduler_enabled and legacy.snapshot.type in ("", "s3") and bool(legacy.snapshot.bucket_name)
    )


def has_s3_keys(legacy: ClusterSpec) -> bool:
    """Whether the spec has inline S3 keys. Without them, the nodes' own identity is used."""
    keys = legacy.snapshot.repo_authentication
    return bool(keys.access_key and keys.secret_key)


def s3_secret_name(cluster: str) -> str:
    """Return the name of the Secret that the inline S3 keys are copied to."""
    return f"elastic-{cluster}-snapshot"


def hub_of(resource: CustomResource[ClusterSpec]) -> ElasticsearchClusterSpec:
    """Convert the three legacy roles to a v1 spec with node sets."""
    legacy = resource.spec
    image = legacy.elastic_search_image or DEFAULT_IMAGE
    return ElasticsearchClusterSpec(
        version=image_tag(image),
        image=image,
        image_pull_policy=_PULL_POLICIES.get(legacy.image_pull_policy),
        image_pull_secrets=[s.name for s in legacy.image_pull_secrets if s.name],
        node_sets=[
            _master_node_set(legacy),
            _data_node_set(legacy, resource.corrections_deferred),
            _client_node_set(legacy),
        ],
        config={"network.host": legacy.network_host} if legacy.network_host else {},
        service=HttpService(type="NodePort" if legacy.node_port else "ClusterIP", node_port=legacy.node_port),
        service_account_name=legacy.service_account_name or None,
        tls=TLS(mode="Off" if legacy.use_ssl is False else None),
        snapshots=snapshot_schedules(resource.metadata.name, legacy),
    )


def _master_node_set(legacy: ClusterSpec) -> NodeSet:
    return NodeSet(
        name=MASTER,
        count=legacy.master_node_replicas,
        roles=["master"],
        zones=legacy.zones,
        zone_placement="Preferred",
        java_options=legacy.master_java_options or legacy.java_options,
        resources=_resources(legacy.resources),
        storage=_storage(legacy, legacy.master_volume_size or legacy.data_volume_size),
        pod_template=_scheduled_pod_template(legacy),
    )


def _data_node_set(legacy: ClusterSpec, corrections_deferred: bool) -> NodeSet:
    resources = legacy.resources
    if legacy.scaling is not None and (legacy.scaling.resources != Resources() or corrections_deferred):
        resources = legacy.scaling.resources
    return NodeSet(
        name=DATA,
        count=legacy.data_node_replicas,
        roles=["data", "ingest"],
        zones=legacy.zones,
        zone_placement="Preferred",
        java_options=(legacy.scaling and legacy.scaling.java_options)
        or legacy.data_java_options
        or legacy.java_options,
        resources=_resources(resources),
        storage=_storage(legacy, legacy.data_volume_size),
        pod_template=_scheduled_pod_template(legacy),
    )


def _client_node_set(legacy: ClusterSpec) -> NodeSet:
    return NodeSet(
        name=CLIENT,
        count=legacy.client_node_replicas,
        roles=[],
        java_options=legacy.client_java_options or legacy.java_options,
        resources=_resources(legacy.resources),
        pod_template=_pod_template(legacy, {"affinity": legacy.affinity} if legacy.affinity else {}),
    )


def _scheduled_pod_template(legacy: ClusterSpec) -> dict[str, object]:
    placement: dict[str, object] = {"nodeSelector": legacy.node_selector, "tolerations": legacy.tolerations}
    return _pod_template(legacy, without_empty(placement))


def _pod_template(legacy: ClusterSpec, spec: dict[str, object]) -> dict[str, object]:
    template: dict[str, object] = {"spec": spec} if spec else {}
    if legacy.annotations:
        template["metadata"] = {"annotations": legacy.annotations}
    if legacy.instrumentation.statsd_host:
        variable = {"name": "STATSD_HOST", "value": legacy.instrumentation.statsd_host}
        template["spec"] = {**spec, "containers": [{"name": "elasticsearch", "env": [variable]}]}
    return template


def _storage(legacy: ClusterSpec, size: int | str) -> HubStorage:
    return HubStorage(size=size or DEFAULT_SIZE, storage_class_name=legacy.storage.storage_class or None)


def _resources(legacy: Resources) -> ContainerResources:
    return ContainerResources(requests=_quantities(legacy.requests), limits=_quantities(legacy.limits))


def _quantities(amounts: MemoryAndCpu) -> dict[str, int | str]:
    given = {"memory": amounts.memory, "cpu": amounts.cpu}
    return {name: amount for name, amount in given.items() if amount != ""}


def ignored_fields(legacy: ClusterSpec) -> tuple[str, ...]:
    """Return the fields that are set but have no effect."""
    snapshot = legacy.snapshot
    keys = snapshot.repo_authentication
    ignored = {
        "snapshot.scheduler-enabled (it requires type s3 and a bucket-name)": snapshot.scheduler_enabled
        and not snapshots_enabled(legacy),
        "snapshot.image (Jobs use the operator's image)": snapshot.scheduler_enabled and bool(snapshot.image),
        "snapshot.authentication (Jobs log in as the operator)": snapshot.scheduler_enabled
        and snapshot.authentication != Authentication(),
        "snapshot.repo-authentication (it requires both keys)": bool(keys.access_key) != bool(keys.secret_key),
        **ignored_storage_fields(legacy),
        "instrumentation.statsd-host (the official images have no StatsD plugin)": (
            bool(legacy.instrumentation.statsd_host) and _is_official_image(legacy.elastic_search_image)
        ),
        "kibana (image is not set)": legacy.kibana is not None
        and not legacy.kibana.image
        and legacy.kibana != Kibana(),
        "cerebro (image is not set)": legacy.cerebro is not None
        and not legacy.cerebro.image
        and legacy.cerebro != Cerebro(),
        "image-pull-policy": bool(legacy.image_pull_policy) and legacy.image_pull_policy not in _PULL_POLICIES,
    }
    return tuple(name for name, given in ignored.items() if given)


def _is_official_image(image: str) -> bool:
    return not image or image.startswith(("docker.elastic.co/", "elasticsearch:"))


def plaintext_credential_fields(legacy: ClusterSpec) -> tuple[str, ...]:
    """Return the fields that expose a credential to anyone who can read the resource."""
    credentials = {
        "snapshot.authentication.password": legacy.snapshot.authentication.password,
        "snapshot.repo-authentication.access-key": legacy.snapshot.repo_authentication.access_key,
        "snapshot.repo-authentication.secret-key": legacy.snapshot.repo_authentication.secret_key,
    }
    return tuple(name for name, value in credentials.items() if value)


KIND = Kind(
    resource=Resource("enterprises.upmc.com", "v1", "ElasticsearchCluster", "elasticsearchclusters"),
    spec=ClusterSpec,
    status=ClusterStatus,
    singular="elasticsearchcluster",
    # Not in the category triad: the view role may not list this kind, so `kubectl get triad` would fail for it.
    columns=(
        Column("State", ".status.state"),
        Column("Health", ".status.health"),
        Column("Nodes", ".status.nodes", "integer", "Nodes that have joined."),
        Column("Ready", ".status.ready", "string", "Ready pods out of desired nodes."),
        Column("Message", ".status.message", priority=1),
        AGE_COLUMN,
    ),
    to_hub=hub_of,
    preserve_unknown=True,
    legacy=LegacyAPI(
        internal=frozenset({"spec.Scheduler"}),
        guarded=frozenset({"spec.zones", "spec.storage", "spec.storage.storage-class-provisioner"}),
        without_rollout=_WITHOUT_ROLLOUT,
    ),
    doc="An Elasticsearch cluster with client, master and data nodes, in the legacy API.",
    revision=9,
    container_resources={"StatefulSet": "spec.resources"},
    accepted_spec="status",
    live_status=("state", "message", "health", "nodes", "ready"),
    readiness=CLUSTER_READINESS,
)

"""The enterprises.upmc.com/v1 ElasticsearchCluster kind and its conversion to the hub type.

It never had a schema: nothing was ever refused, so unknown fields stay and missing ones have a default. Three roles
over zones; the image's tag is the only version. `Scheduler` and the top-level `type` are internals of that operator
which leaked into the objects: they stay in the object and mean nothing.
"""

from __future__ import annotations

from typing import Any

from common.kube.resource import Resource
from common.resources import fields
from common.resources.kind import AGE, Column, CustomResource, Kind
from common.snapshot.api import Destination
from es_operator.api.enterprises_v1_types import ClusterSpec, ClusterStatus, MemoryAndCpu, Resources
from es_operator.api.security import TLS
from es_operator.api.snapshots import IndexSchedule
from es_operator.api.v1 import ElasticsearchClusterSpec, HttpService, NodeSet, PullPolicy
from es_operator.api.v1 import Storage as HubStorage
from es_operator.api.versions import image_tag

SCHEDULE_NAME = "snapshot"
DEFAULT_SCHEDULE = "@daily"
"""Where none is given."""
DEFAULT_IMAGE = "docker.elastic.co/elasticsearch/elasticsearch:6.8.23"
"""For resources that name none: their volumes hold what 6.1 wrote, which 6.8 reads and anything newer does not."""
DEFAULT_SIZE = "10Gi"
CLIENT, MASTER, DATA = "client", "master", "data"
_PULL_POLICIES: dict[str, PullPolicy] = {"Always": "Always", "IfNotPresent": "IfNotPresent", "Never": "Never"}


def snapshot_schedules(name: str, legacy: ClusterSpec) -> list[IndexSchedule]:
    """None unless it is switched on; the keys are those of a Secret that the operator makes of them."""
    if not snapshots_enabled(legacy):
        return []
    spec = legacy.snapshot
    place = Destination(
        bucket=spec.bucket_name,
        region=spec.repo_region or None,
        endpoint=spec.repo_endpoint or None,
        path_style=bool(spec.repo_endpoint),  # few stores but AWS's have a name for each bucket
        secret_name=s3_secret_name(name) if has_s3_keys(legacy) else None,
    )
    return [IndexSchedule(name=SCHEDULE_NAME, schedule=spec.cron_schedule or DEFAULT_SCHEDULE, destination=place)]


def snapshots_enabled(legacy: ClusterSpec) -> bool:
    """Whether snapshots are asked for, and of a sort that is taken."""
    return (
        legacy.snapshot.scheduler_enabled and legacy.snapshot.type in ("", "s3") and bool(legacy.snapshot.bucket_name)
    )


def has_s3_keys(legacy: ClusterSpec) -> bool:
    """Without keys the nodes' own identity is used, as then."""
    keys = legacy.snapshot.repo_authentication
    return bool(keys.access_key and keys.secret_key)


def s3_secret_name(cluster: str) -> str:
    """The Secret that takes the keys out of the resource."""
    return f"elastic-{cluster}-snapshot"


def hub_of(resource: CustomResource) -> ElasticsearchClusterSpec:
    """The same wish as node sets."""
    legacy: ClusterSpec = resource.spec
    image = legacy.elastic_search_image or DEFAULT_IMAGE
    return ElasticsearchClusterSpec(
        version=image_tag(image),
        image=image,
        image_pull_policy=_PULL_POLICIES.get(legacy.image_pull_policy),
        image_pull_secrets=[s.name for s in legacy.image_pull_secrets if s.name],
        node_sets=[_master_node_set(legacy), _data_node_set(legacy), _client_node_set(legacy)],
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


def _data_node_set(legacy: ClusterSpec) -> NodeSet:
    return NodeSet(
        name=DATA,
        count=legacy.data_node_replicas,
        roles=["data", "ingest"],
        zones=legacy.zones,
        zone_placement="Preferred",
        java_options=(legacy.scaling and legacy.scaling.java_options)
        or legacy.data_java_options
        or legacy.java_options,
        resources=_resources(legacy.scaling.resources if legacy.scaling else legacy.resources),
        storage=_storage(legacy, legacy.data_volume_size),
        pod_template=_scheduled_pod_template(legacy),
    )


def _client_node_set(legacy: ClusterSpec) -> NodeSet:
    spec: dict[str, Any] = {"affinity": legacy.affinity} if legacy.affinity else {}
    return NodeSet(
        name=CLIENT,
        count=legacy.client_node_replicas,
        roles=[],
        java_options=legacy.client_java_options or legacy.java_options,
        resources=_resources(legacy.resources),
        pod_template=_pod_template(legacy, spec),
    )


def _scheduled_pod_template(legacy: ClusterSpec) -> dict[str, Any]:
    spec: dict[str, Any] = {}
    if legacy.node_selector:
        spec["nodeSelector"] = legacy.node_selector
    if legacy.tolerations:
        spec["tolerations"] = legacy.tolerations
    return _pod_template(legacy, spec)


def _pod_template(legacy: ClusterSpec, spec: dict[str, Any]) -> dict[str, Any]:
    template: dict[str, Any] = {"spec": spec} if spec else {}
    if legacy.annotations:
        template["metadata"] = {"annotations": legacy.annotations}
    if legacy.instrumentation.statsd_host:
        variable = {"name": "STATSD_HOST", "value": legacy.instrumentation.statsd_host}
        template["spec"] = {**spec, "containers": [{"name": "elasticsearch", "env": [variable]}]}
    return template


def _storage(legacy: ClusterSpec, size: int | str) -> HubStorage:
    return HubStorage(size=size or DEFAULT_SIZE, storage_class_name=legacy.storage.storage_class or None)


def _resources(legacy: Resources) -> fields.Resources:
    return fields.Resources(requests=_quantities(legacy.requests), limits=_quantities(legacy.limits))


def _quantities(amounts: MemoryAndCpu) -> dict[str, int | str]:
    given = {"memory": amounts.memory, "cpu": amounts.cpu}
    return {name: amount for name, amount in given.items() if amount != ""}


def ignored_fields(legacy: ClusterSpec) -> tuple[str, ...]:
    """Fields that are set and that this release does nothing about, by the names that users know."""
    set_here = {
        "snapshot.scheduler-enabled": legacy.snapshot.scheduler_enabled and not snapshots_enabled(legacy),
        "instrumentation.statsd-host (Elasticsearch's own images have nothing that would read it)": (
            bool(legacy.instrumentation.statsd_host) and _is_official_image(legacy.elastic_search_image)
        ),
        "kibana (without an image there is none)": legacy.kibana is not None and not legacy.kibana.image,
        "cerebro (without an image there is none)": legacy.cerebro is not None and not legacy.cerebro.image,
        "image-pull-policy": bool(legacy.image_pull_policy) and legacy.image_pull_policy not in _PULL_POLICIES,
    }
    return tuple(name for name, given in set_here.items() if given)


def _is_official_image(image: str) -> bool:
    return not image or image.startswith(("docker.elastic.co/", "elasticsearch:"))


def plaintext_credential_fields(legacy: ClusterSpec) -> tuple[str, ...]:
    """Fields that hold a credential in plain text: whoever may read the resource can read it."""
    held = {
        "snapshot.authentication.password": legacy.snapshot.authentication.password,
        "snapshot.repo-authentication.access-key": legacy.snapshot.repo_authentication.access_key,
        "snapshot.repo-authentication.secret-key": legacy.snapshot.repo_authentication.secret_key,
    }
    return tuple(name for name, value in held.items() if value)


KIND = Kind(
    resource=Resource("enterprises.upmc.com", "v1", "ElasticsearchCluster", "elasticsearchclusters"),
    spec=ClusterSpec,
    status=ClusterStatus,
    singular="elasticsearchcluster",
    columns=(
        Column("State", ".status.state"),
        Column("Health", ".status.health"),
        Column("Nodes", ".status.nodes", "integer", "Nodes that have joined."),
        Column("Ready", ".status.ready", "string", "Ready pods of wanted nodes."),
        Column("Message", ".status.message", priority=1),
        AGE,
    ),
    to_hub=hub_of,
    preserve_unknown=True,
    doc="An Elasticsearch cluster by three roles, as of 2017.",
    revision=4,
    accepted_spec="status",
    live_status=("state", "message", "health", "nodes", "ready"),
)

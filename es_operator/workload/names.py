"""Labels, annotations and object names, and the layout of a cluster for each resource type."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from typing import Literal

from common.sdk import CustomResource, Key
from common.sdk.resources import es_keys, label_keys
from common.sdk.workload import standard_labels
from es_operator.api import enterprises_v1
from es_operator.api.auxiliary import Exporter, Kibana
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.enterprises_v1 import CLIENT
from es_operator.api.enterprises_v1_types import ClusterSpec
from es_operator.api.v1 import ElasticsearchClusterSpec, NodeSet
from es_operator.workload.layout import Companion, Layout, NodeGroup, SecretNames

OPERATOR = "es-operator"
APPLICATION = "elasticsearch"
GROUP_LABEL = label_keys.GROUP
MASTER_LABEL = label_keys.MASTER_ELIGIBLE
SERVING_LABEL = label_keys.SERVES_CLIENTS
AUXILIARY_LABEL = label_keys.BESIDE
"""Marks optional objects, which are deleted when the spec no longer requests them."""
CONTAINER = "elasticsearch"
# As in the official images: user elasticsearch, group root.
RUN_AS_USER = 1000
RUN_AS_GROUP = 0
FILES_ANNOTATION = es_keys.FILES
"""Records on a pod which certificates and users its kubelet was last prompted to sync."""
ADOPTED_ANNOTATION = es_keys.ADOPTED
"""Annotation of a pod that the source of a takeover created."""
DRAINED_ANNOTATION = es_keys.DRAINED
"""Annotation of a PVC whose node held no shard when it was removed. The value is the PVC's own UID."""
CLUSTER_RECORD_ANNOTATION = es_keys.CLUSTER_RECORD
"""Annotation of PVCs: the cluster UUID, the newest version that has run and its image, separated by spaces."""
_INVALID_NAME_CHARACTERS = re.compile(r"[^a-z0-9]+")


def layout_of(key: Key, resource: CustomResource, hub: ElasticsearchClusterSpec) -> Layout:
    """Return the layout for the resource's API group."""
    if resource.kind.key == enterprises_v1.KIND.key:
        return _legacy_layout(key.name, resource.spec, hub)
    return _v1_layout(key.name, hub)


def cluster_labels(key: Key, layout: Layout) -> dict[str, str]:
    """The labels of every object of a cluster."""
    return {**standard_labels(OPERATOR, APPLICATION, key.kind, key.name), **layout.user_labels}


def settings_file(group: str, config: str) -> str:
    """Return the ConfigMap key of a group's elasticsearch.yml, which contains the hash of its settings.

    Each edit creates a new file, so a node that crashes before its turn restarts with its old settings. Otherwise, an
    error in spec.config or a setting of the next version would break any node that happened to restart.
    """
    return f"{group}-{config}.yml"


def distribute(count: int, parts: int) -> list[int]:
    """Split `count` evenly: 4 over 3 parts is 2, 1, 1."""
    share, remainder = divmod(count, parts)
    return [share + 1 if i < remainder else share for i in range(parts)]


def _v1_layout(name: str, hub: ElasticsearchClusterSpec) -> Layout:
    groups: list[NodeGroup] = []
    for node_set in hub.node_sets:
        base = (node_set.stateful_set and node_set.stateful_set.name) or f"{name}-es-{node_set.name}"
        groups += _groups_by_zone(base, node_set, list(node_set.zones), node_set.storage.storage_class_name)
    kibana = _v1_companion(name, "kibana", hub.kibana)
    exporter = _v1_companion(name, "exporter", hub.exporter)
    return Layout(
        groups=tuple(groups),
        http_service=f"{name}-es",
        discovery_service=f"{name}-es-discovery",
        config_map=f"{name}-es-config",
        keystore=f"{name}-es-keystore",
        budget=f"{name}-es",
        secrets=SecretNames(
            ca=f"{name}-es-ca",
            transport=f"{name}-es-transport-tls",
            http=f"{name}-es-http-tls",
            users=f"{name}-es-users",
            operator_user=f"{name}-es-operator-user",
            elastic_user=f"{name}-es-elastic-user",
            kibana_user=f"{name}-es-kibana-user" if kibana else "",
            kibana_keys=kibana_keys_secret(name) if kibana and hub.distribution == "elasticsearch" else "",
            exporter_user=f"{name}-es-exporter-user" if exporter else "",
            admin=f"{name}-es-admin-tls" if hub.distribution == "opensearch" else "",
        ),
        companions=(*kibana, *exporter),
        auxiliary_services=(
            *(companion.name for companion in kibana),
            *(service.name for service in hub.extra_services),
        ),
        keep_secrets=any(node_set.storage.when_deleted == "Retain" for node_set in hub.node_sets),
        claim="data",
        data_path=f"{DISTRIBUTIONS[hub.distribution].home}/data",
        user_labels={},
    )


def _v1_companion(name: str, kind: Literal["kibana", "exporter"], spec: Kibana | Exporter | None) -> list[Companion]:
    return [] if spec is None else [Companion(kind=kind, name=f"{name}-es-{kind}", image=spec.image or "")]


def _legacy_layout(name: str, legacy: ClusterSpec, hub: ElasticsearchClusterSpec) -> Layout:
    """Use the legacy names: es-data-<cluster>-<zone>, or the StorageClass or `default` in place of the zone."""
    groups: list[NodeGroup] = []
    own_class = legacy.storage.storage_class or None
    zone_classes = bool(legacy.storage.storage_class_provisioner and legacy.zones and own_class is None)
    for node_set in hub.node_sets:
        base = f"es-{node_set.name}-{name}"
        if node_set.name == CLIENT:
            groups.append(NodeGroup(base, node_set, None, node_set.count, "Deployment"))
        elif node_set.zones:
            groups += _groups_by_zone(base, node_set, list(node_set.zones), own_class, zone_classes=zone_classes)
        else:
            suffix = _sanitize(own_class or "default")
            groups.append(NodeGroup(f"{base}-{suffix}", node_set, None, node_set.count, storage_class=own_class))
    return Layout(
        groups=tuple(groups),
        http_service=f"elasticsearch-{name}",
        discovery_service=f"elasticsearch-discovery-{name}",
        data_service=f"es-data-svc-{name}",
        config_map=f"es-config-{name}",
        keystore=f"es-keystore-{name}",
        budget=f"elasticsearch-{name}",
        secrets=SecretNames(
            ca=f"es-ca-{name}",
            transport=f"es-transport-certs-{name}",
            http=f"es-http-certs-{name}",
            users=f"es-users-{name}",
            operator_user=f"es-operator-user-{name}",
            elastic_user=f"es-elastic-user-{name}",
            kibana_user=f"es-kibana-user-{name}",
            legacy_certificates=f"es-certs-{name}",
        ),
        companions=tuple(_companions(name, legacy)),
        auxiliary_services=(f"kibana-{name}", f"cerebro-{name}"),
        keep_secrets=legacy.keep_secrets_on_delete is not False,
        claim="es-data",
        data_path="/data",
        legacy_data_path="/data/data",
        user_labels={"component": f"elasticsearch-{name}", "cluster": name},
        role_label=True,
        zone_classes=zone_classes,
    )


def _companions(name: str, legacy: ClusterSpec) -> Iterator[Companion]:
    kibana = legacy.kibana
    cerebro = legacy.cerebro
    if kibana is not None and kibana.image:
        yield Companion(
            kind="kibana",
            name=f"kibana-{name}",
            image=kibana.image,
            pull_policy=kibana.image_pull_policy,
            service_account=kibana.service_account_name,
        )
    if cerebro is not None and cerebro.image:
        yield Companion(
            kind="cerebro",
            name=f"cerebro-{name}",
            image=cerebro.image,
            pull_policy=cerebro.image_pull_policy,
            service_account=cerebro.service_account_name,
            configuration=cerebro.configuration,
        )


def _groups_by_zone(
    base: str, node_set: NodeSet, zones: list[str], storage_class: str | None, *, zone_classes: bool = False
) -> list[NodeGroup]:
    if not zones:
        return [NodeGroup(base, node_set, None, node_set.count, storage_class=storage_class)]
    return [
        NodeGroup(
            f"{base}-{_sanitize(zone)}", node_set, zone, count,
            storage_class=_sanitize(zone) if zone_classes else storage_class,
        )
        for zone, count in zip(zones, distribute(node_set.count, len(zones)), strict=True)
    ]  # fmt: skip


def _sanitize(text: str) -> str:
    """Make text valid in an object name. Zones are label values, which allow capitals, dots and underscores."""
    return _INVALID_NAME_CHARACTERS.sub("-", text.lower()).strip("-")


def duplicate_group_name(layout: Layout) -> str | None:
    """Return a name that two groups would share, as with the zones `a.b` and `a-b`."""
    name, times = Counter(g.name for g in layout.groups).most_common(1)[0] if layout.groups else ("", 0)
    return name if times > 1 else None


def kibana_keys_secret(cluster: str) -> str:
    """Return the name of the Secret with the encryption keys of a cluster's Kibana."""
    return f"{cluster}-es-kibana-keys"

"""Builds elasticsearch.yml and the JVM options. A setting that one version needs can stop another from starting."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence

import msgspec

from common.sdk.kube import to_bytes
from es_operator.api.v1 import DefaultRoles, NodeSet
from es_operator.api.versions import Version
from es_operator.auth.security_plugin import plugin_defaults, plugin_settings
from es_operator.cluster.observation import Observation
from es_operator.node_attributes.objects import attribute_settings
from es_operator.repositories.objects import with_repository_paths
from es_operator.settings.observation import AWARENESS_SETTING, flatten_settings
from es_operator.tls.objects import tls_settings
from es_operator.upgrade.deferred_settings import effective_settings
from es_operator.workload.layout import NodeGroup

MAX_HEAP_BYTES = 31 * 1024**3  # above about 32 GiB, the JVM cannot use compressed pointers
NODE_ATTRIBUTE = "k8s_node"
"""The node attribute that holds the name of the pod's Kubernetes node."""
HTTP_TLS_SETTING = "xpack.security.http.ssl.enabled"
FAST_CHECK = {"interval": "500ms", "timeout": "1500ms"}  # the third failed check in a row drops the node
RESERVED_SETTINGS = (
    "cluster.name", "cluster.initial_master_nodes", "cluster.initial_cluster_manager_nodes",
    "node.name", "node.roles", "node.master", "node.data",
    "node.ingest", "node.attr.zone", "node.store.allow_mmap", "path.data", "http.port", "network.publish_host",
    "discovery.type", "discovery.seed_hosts", "discovery.seed_providers", "discovery.zen.hosts_provider",
    "discovery.zen.ping.unicast.hosts", "discovery.zen.minimum_master_nodes", "xpack.security.enabled",
)  # fmt: skip
"""Settings that the operator derives from other fields."""


def node_settings(
    observed: Observation, group: NodeGroup, version: Version, *, old_defaults: bool = False
) -> dict[str, object]:
    """Return a group's settings, except for `bootstrap_settings`, whose changes must not restart nodes."""
    zoned = all(g.has_zone for g in observed.layout.groups if g.node_set.data)  # awareness skips nodes without one
    settings: dict[str, object] = {
        "cluster.name": observed.cluster_name,
        "node.name": "${POD_NAME}",
        "network.host": "0.0.0.0",  # noqa: S104 - inside the pod
        "network.publish_host": "${POD_IP}",
        "http.port": 9200,
        "path.data": observed.layout.data_path,
        **role_settings(version, group.node_set),
        **discovery_settings(version, f"{observed.layout.discovery_service}.{observed.key.namespace}.svc"),
        **mmap_settings(version, observed.hub.allow_mmap),
        **cluster_security_settings(observed, version),
        **plugin_defaults(observed),
        **(failure_detection_settings(version) if observed.hub.failure_detection == "Fast" else {}),
    }
    if not old_defaults:
        settings[f"node.attr.{NODE_ATTRIBUTE}"] = "${K8S_NODE_NAME}"
    if group.zone:
        settings["node.attr.zone"] = group.zone
    settings |= attribute_settings(group.node_set)
    if zoned:
        settings[AWARENESS_SETTING] = "zone"
    settings |= flatten_settings(observed.hub.config) | flatten_settings(group.node_set.config)
    desired = with_repository_paths(settings, observed)
    return effective_settings(observed, group, version, desired, RESERVED_SETTINGS)


def uniform_settings(observed: Observation, version: Version) -> dict[str, object]:
    """Return the reserved settings that have one value on all nodes."""
    return {
        "cluster.name": observed.cluster_name,
        "http.port": 9200,
        "node.store.allow_mmap": observed.hub.allow_mmap,
        **cluster_security_settings(observed, version),
    }


def bootstrap_settings(
    observed: Observation, group: NodeGroup, version: Version, initial_masters: Sequence[str]
) -> dict[str, object]:
    """Return the settings that depend on the cluster's size or age, and matter only when a node starts."""
    if not group.node_set.master:
        return {}
    if not version.has_voting_configuration:
        return {"discovery.zen.minimum_master_nodes": quorum(len(observed.layout.masters))}
    name = "cluster_manager" if version.uses_cluster_manager else "master"
    return {f"cluster.initial_{name}_nodes": list(initial_masters)} if initial_masters else {}


def quorum(masters: int) -> int:
    """Return the smallest majority of the master-eligible nodes."""
    return masters // 2 + 1


def role_settings(version: Version, node_set: NodeSet) -> dict[str, object]:
    """Return the role settings. `node.roles` replaces node.master and the like in 7.9, and 8.0 rejects those."""
    if version.has_node_roles and isinstance(node_set.roles, DefaultRoles):
        return {}
    if version.uses_cluster_manager:
        return {"node.roles": ["cluster_manager" if role == "master" else role for role in node_set.roles]}
    if version.has_node_roles:
        return {"node.roles": list(node_set.roles)}
    return {f"node.{role}": role in node_set.roles for role in ("master", "data", "ingest")}


def discovery_settings(version: Version, host: str) -> dict[str, object]:
    """Point discovery at the headless Service, so that scaling changes no setting. 8.0 rejects discovery.zen.*."""
    name = "discovery.seed_hosts" if version.has_voting_configuration else "discovery.zen.ping.unicast.hosts"
    return {name: [host]}


def mmap_settings(version: Version, allowed: bool) -> dict[str, object]:
    """Disable mmap unless it is allowed, because raising vm.max_map_count requires a privileged container.

    With mmap, the bootstrap check requires 262144, or 1048576 from 8.16 on.
    """
    if allowed:
        return {}
    return {"node.store.allow_mmap": False} if version.api >= Version(6, 7, 0) else {"index.store.type": "niofs"}


def security_settings(version: Version, *, secured: bool) -> dict[str, object]:
    """Return the security settings. Security defaults to on from 8.0; older and OSS images may reject the setting."""
    if secured:
        return plugin_settings(version) if version.is_opensearch else tls_settings(version)
    return {"xpack.security.enabled": False} if version.has_security_by_default else {}


def cluster_security_settings(observed: Observation, version: Version) -> dict[str, object]:
    """Return the security settings of the cluster's TLS mode."""
    settings = security_settings(version, secured=observed.tls.config.secured)
    return {**settings, HTTP_TLS_SETTING: False} if observed.tls.config.plain_http else settings


def failure_detection_settings(version: Version) -> dict[str, object]:
    """Drop a silent node after 6 s instead of 33 s, and wait 10 s instead of 30 s for another to acknowledge that.

    Source: Elasticsearch, "Discovery and cluster formation settings", expert settings.
    """
    if not version.has_voting_configuration:
        zen = {"discovery.zen.fd.ping_timeout": "2s", "discovery.zen.publish_timeout": "10s"}
        return {**zen, "transport.tcp.connect_timeout": "3s"}
    checks = (f"cluster.fault_detection.{role}_check" for role in ("leader", "follower"))
    settings = {f"{check}.{name}": value for check in checks for name, value in FAST_CHECK.items()}
    return {**settings, "cluster.publish.timeout": "10s", "transport.connect_timeout": "3s"}


def java_options(version: Version, node_set: NodeSet) -> str:
    """Return ES_JAVA_OPTS. Before 7.11, the heap is not sized automatically, so use half of the memory limit."""
    heap = node_set.heap
    if heap is None and not version.has_automatic_heap_sizing and "-Xmx" not in node_set.java_options:
        limit = node_set.resources.limits.get("memory")
        heap = f"{min(to_bytes(limit) // 2, MAX_HEAP_BYTES) // 1024**2}m" if limit is not None else None
    sized = f"-Xms{heap} -Xmx{heap} " if heap else ""
    return f"{sized}{node_set.java_options}".strip()


def is_reserved_setting(setting: str) -> bool:
    """Whether the operator manages this setting."""
    return setting in RESERVED_SETTINGS


def render_settings(settings: Mapping[str, object]) -> str:
    """Render elasticsearch.yml. Values are encoded as JSON, which is valid YAML and escapes user input."""
    return "".join(f"{name}: {msgspec.json.encode(value).decode()}\n" for name, value in settings.items())


def settings_hash(settings: Mapping[str, object]) -> str:
    """A short hash of the rendered settings, which names their file in the ConfigMap."""
    return hashlib.sha256(render_settings(settings).encode()).hexdigest()[:16]

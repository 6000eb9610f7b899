"""elasticsearch.yml and the JVM's options, by version. What one version needs stops the boot of another."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from typing import Any

import msgspec

from common.kube.quantity import to_bytes
from es_operator.api.v1 import NodeSet
from es_operator.api.versions import Version
from es_operator.objects.tls import tls_settings
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import NodeGroup
from es_operator.observation.settings import AWARENESS_SETTING, flatten_settings

MAX_HEAP_BYTES = 31 * 1024**3  # bytes; above about 32 GiB the JVM gives up compressed pointers
NODE_ATTRIBUTE = "k8s_node"
"""The node attribute that holds the name of the pod's Kubernetes node."""
RESERVED_SETTINGS = (
    "cluster.name", "cluster.initial_master_nodes", "cluster.initial_cluster_manager_nodes",
    "node.name", "node.roles", "node.master", "node.data",
    "node.ingest", "node.attr.zone", "node.store.allow_mmap", "path.data", "http.port", "network.publish_host",
    "discovery.", "xpack.security.enabled",
)  # fmt: skip
"""Settings that follow from other fields; those that end in a dot stand for all below."""


def node_settings(
    observed: Observation, group: NodeGroup, version: Version, *, old_defaults: bool = False
) -> dict[str, Any]:
    """All lines of elasticsearch.yml for one group that stay the same while the cluster lives.

    What changes with its size or its age is in `bootstrap_settings`: it must not make nodes restart.
    """
    zoned = all(g.zone for g in observed.layout.groups if g.node_set.data)  # a node without a zone would get no shard
    settings: dict[str, Any] = {
        "cluster.name": observed.key.name,
        "node.name": "${POD_NAME}",
        "network.host": "0.0.0.0",  # noqa: S104 - inside the pod
        "network.publish_host": "${POD_IP}",
        "http.port": 9200,
        "path.data": observed.layout.data_path,
        **role_settings(version, group.node_set),
        **discovery_settings(version, f"{observed.layout.discovery_service}.{observed.key.namespace}.svc"),
        **mmap_settings(version, observed.hub.allow_mmap),
        **security_settings(version, secured=observed.tls.config.secured),
    }
    if not old_defaults:
        settings[f"node.attr.{NODE_ATTRIBUTE}"] = "${K8S_NODE_NAME}"
    if group.zone:
        settings["node.attr.zone"] = group.zone
    if zoned:
        settings[AWARENESS_SETTING] = "zone"
    return {**settings, **flatten_settings(observed.hub.config), **flatten_settings(group.node_set.config)}


def bootstrap_settings(
    observed: Observation, group: NodeGroup, version: Version, initial_masters: Sequence[str]
) -> dict[str, Any]:
    """Lines that matter to a node that starts now, and never to one that runs."""
    if not group.node_set.master:
        return {}
    if not version.has_voting_configuration:
        return {"discovery.zen.minimum_master_nodes": quorum(len(observed.layout.masters))}
    name = "cluster_manager" if version.uses_cluster_manager else "master"
    return {f"cluster.initial_{name}_nodes": list(initial_masters)} if initial_masters else {}


def quorum(masters: int) -> int:
    """The least number of masters that is a majority."""
    return masters // 2 + 1


def role_settings(version: Version, node_set: NodeSet) -> dict[str, Any]:
    """`node.roles` from 7.9 on, where node.master and the like are deprecated; from 8.0 on those stop the boot."""
    if version.uses_cluster_manager:
        return {"node.roles": ["cluster_manager" if role == "master" else role for role in node_set.roles]}
    if version.has_node_roles:
        return {"node.roles": list(node_set.roles)}
    return {f"node.{role}": role in node_set.roles for role in ("master", "data", "ingest")}


def discovery_settings(version: Version, host: str) -> dict[str, Any]:
    """Where a node finds others: all addresses of the discovery Service, read anew at each attempt.

    So nodes come and go without a setting being changed. From 8.0 on any discovery.zen.* setting stops the boot.
    """
    name = "discovery.seed_hosts" if version.has_voting_configuration else "discovery.zen.ping.unicast.hosts"
    return {name: [host]}


def mmap_settings(version: Version, allowed: bool) -> dict[str, Any]:
    """Without mmap no machine needs its vm.max_map_count raised, which takes a privileged container.

    The bootstrap check asks for 262144, from 8.16 on for 1048576, and is left out when mmap is.
    """
    if allowed:
        return {}
    return {"node.store.allow_mmap": False} if version.api >= Version(6, 7, 0) else {"index.store.type": "niofs"}


def security_settings(version: Version, *, secured: bool) -> dict[str, Any]:
    """TLS and passwords: on by default from 8.0 on; images before, and all OSS ones, may not know the setting."""
    if secured:
        return tls_settings(version)
    return {"xpack.security.enabled": False} if version.has_security_by_default else {}


def java_options(version: Version, node_set: NodeSet) -> str:
    """ES_JAVA_OPTS. Before 7.11 the JVM took 1 GiB whatever the limit was: half of the limit is the usual advice."""
    heap = node_set.heap
    if heap is None and not version.has_automatic_heap_sizing and "-Xmx" not in node_set.java_options:
        limit = node_set.resources.limits.get("memory")
        heap = f"{min(to_bytes(limit) // 2, MAX_HEAP_BYTES) // 1024**2}m" if limit is not None else None
    sized = f"-Xms{heap} -Xmx{heap} " if heap else ""
    return f"{sized}{node_set.java_options}".strip()


def is_reserved_setting(setting: str) -> bool:
    """Whether a setting is the operator's to make."""
    return any(setting == name or (name.endswith(".") and setting.startswith(name)) for name in RESERVED_SETTINGS)


def render_settings(settings: Mapping[str, Any]) -> str:
    """elasticsearch.yml; JSON values are YAML, so nothing that a user writes can break out of its line."""
    return "".join(f"{name}: {msgspec.json.encode(value).decode()}\n" for name, value in settings.items())


def settings_hash(settings: Mapping[str, Any]) -> str:
    """A short hash of the rendered settings, which names their file in the ConfigMap."""
    return hashlib.sha256(render_settings(settings).encode()).hexdigest()[:16]

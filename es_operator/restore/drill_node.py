"""Makes the temporary node of a drill like the cluster's data nodes in everything that opening an index may need.

An analyzer can read a synonyms file, and a mapping can need a plugin's settings. The node takes nothing that would
connect it to the cluster, or let it write where the cluster does.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Sequence

from common.sdk import JsonMapping
from common.sdk.workload import as_mapping, as_mappings, merge_pod_template
from es_operator.api.distribution import DISABLE_SECURITY_PLUGIN, DISTRIBUTIONS
from es_operator.api.v1 import NodeSet
from es_operator.api.versions import Version
from es_operator.cluster.observation import Observation
from es_operator.repositories.objects import with_repository_paths
from es_operator.settings.objects import is_reserved_setting, mmap_settings, security_settings
from es_operator.settings.observation import flatten_settings
from es_operator.workload.names import CONTAINER

DATA_VOLUME = "data"
MAX_SHARDS = 1_000_000
OLDEST_WITH_SHARD_LIMIT = Version(6, 5, 0)
CLUSTER_ONLY_SETTINGS = (
    "cluster.max_shards_per_node", "cluster.routing.", "cluster.remote.", "cluster.remote_store.", "search.remote.",
    "discovery.", "gateway.", "http.", "network.", "transport.", "remote_cluster.", "remote_cluster_server.", "path.",
    "node.attr.remote_store.", "node.search.cache.", "xpack.searchable.snapshot.", "xpack.license.",
    "xpack.monitoring.collection.", "xpack.security.", "plugins.security.", "opendistro_security.",
)  # fmt: skip
"""Prefixes of the settings for networks, security, shard placement, shared storage and caches."""
_NODE_FIELDS = ("image", "imagePullPolicy", "command", "args", "envFrom", "resources")
_PER_POD_SOURCES = frozenset({"configMap", "secret", "projected", "downwardAPI", "emptyDir", "ephemeral", "image"})


def drill_settings(observed: Observation, node_set: NodeSet, version: Version) -> dict[str, object]:
    """Return the settings of an isolated node. Disk thresholds are off, as nothing is written after the restore."""
    configured = flatten_settings(observed.hub.config) | flatten_settings(node_set.config)
    return {
        **{name: value for name, value in configured.items() if _is_inherited(name)},
        "cluster.name": "drill",
        "node.name": "drill",
        "network.host": "127.0.0.1",
        "discovery.type": "single-node",
        "path.data": observed.layout.data_path,
        "cluster.routing.allocation.disk.threshold_enabled": False,
        **({"cluster.max_shards_per_node": MAX_SHARDS} if version.api >= OLDEST_WITH_SHARD_LIMIT else {}),
        **mmap_settings(version, observed.hub.allow_mmap),
        **security_settings(version, secured=False),
        **with_repository_paths({}, observed),
    }


def _is_inherited(setting: str) -> bool:
    return not is_reserved_setting(setting) and not setting.startswith(CLUSTER_ONLY_SETTINGS)


def with_pod_templates(pod: JsonMapping, observed: Observation, node_sets: Sequence[NodeSet]) -> dict[str, object]:
    """Add the volumes and init containers of these node sets, and the environment and image of the first one."""
    own = {DATA_VOLUME, *(volume["name"] for volume in pod["spec"]["volumes"])}
    merged = dict(pod)
    for node_set in reversed(node_sets):  # so that the first one wins
        patch = _patch(node_set.pod_template.get("spec"), observed, own, whole=node_set is node_sets[0])
        merged = merge_pod_template(merged, {"spec": patch})
    in_order = sorted(merged["spec"]["initContainers"], key=lambda container: container["name"] == CONTAINER)
    return {**merged, "spec": {**merged["spec"], "initContainers": in_order}}


def _patch(spec: object, observed: Observation, own_volumes: set[str], *, whole: bool) -> dict[str, object]:
    distribution = DISTRIBUTIONS[observed.hub.distribution]
    layout = observed.layout
    home = distribution.home
    node = next((container for container in _items(spec, "containers") if container["name"] == CONTAINER), {})
    taken = (f"{home}/config", f"{home}/config/{distribution.program}.yml")
    mounts = [
        mount
        for mount in _items(node, "volumeMounts")
        if _path(mount) not in taken and not _is_below(mount, layout.data_path)
    ]
    needed = _mounted_below(mounts, f"{home}/config", f"{home}/plugins")
    volumes = [
        _volume(volume, needed, _mounted_below(mounts, home))
        for volume in _items(spec, "volumes")
        if volume["name"] not in (*own_volumes, *map(layout.claim_of, layout.groups), "config")
    ]
    names = {name: name for name in (*own_volumes, *(volume["name"] for volume in volumes))}
    names[layout.claim] = DATA_VOLUME
    shared = {volume["name"] for volume in volumes if not _is_per_pod(volume)}

    def remounted(found: Iterable[JsonMapping]) -> list[JsonMapping]:
        return [
            {**mount, "name": names[mount["name"]], **({"readOnly": True} if mount["name"] in shared else {})}
            for mount in found
            if mount["name"] in names
        ]

    before = [
        {**container, "volumeMounts": remounted(_items(container, "volumeMounts"))}
        for container in _items(spec, "initContainers")
        # A sidecar is needed only if it provides files.
        if container.get("restartPolicy") != "Always" or needed & {m["name"] for m in _items(container, "volumeMounts")}
    ]
    sidecar = {"name": CONTAINER, "volumeMounts": remounted(mounts), **(_process(node) if whole else {})}
    return {"volumes": volumes, "initContainers": [*before, sidecar]}


def _process(node: JsonMapping) -> JsonMapping:
    variables = [variable for variable in _items(node, "env") if _is_inherited(setting_name(variable["name"]))]
    return {"env": variables, **{name: node[name] for name in _NODE_FIELDS if name in node}}


def setting_name(variable: str) -> str:
    """Return the setting that the official images derive from an environment variable."""
    if variable == DISABLE_SECURITY_PLUGIN:
        return "plugins.security.disabled"
    if variable.startswith("ES_SETTING_"):
        return variable.removeprefix("ES_SETTING_").lower().replace("_", ".").replace("..", "_")
    return variable


def _volume(volume: JsonMapping, needed: set[str], in_home: set[str]) -> JsonMapping:
    """Replace storage that the cluster may write to, such as a PVC for logs, with an empty directory."""
    provides_files = bool(volume.keys() & {"csi", "hostPath"}) and volume["name"] not in in_home
    if _is_per_pod(volume) or volume["name"] in needed or provides_files:
        return volume
    return {"name": volume["name"], "emptyDir": {}}


def _is_per_pod(volume: JsonMapping) -> bool:
    return volume.keys() - {"name"} <= _PER_POD_SOURCES


def _mounted_below(mounts: Iterable[JsonMapping], *folders: str) -> set[str]:
    return {mount["name"] for mount in mounts if any(_is_below(mount, folder) for folder in folders)}


def _is_below(mount: JsonMapping, folder: str) -> bool:
    return f"{_path(mount)}/".startswith(f"{folder}/")


def _path(mount: JsonMapping) -> str:
    return posixpath.normpath(str(mount.get("mountPath")))


def _items(parent: object, field: str) -> list[JsonMapping]:
    """Return the named items of a list in a podTemplate, which may contain anything."""
    return [
        i for i in as_mappings(as_mapping(parent).get(field)) if isinstance(i.get("name"), str) and "$patch" not in i
    ]

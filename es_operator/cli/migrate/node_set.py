"""Converts one StatefulSet of a source into a node set."""

from __future__ import annotations

import re
from collections.abc import Iterator

from common.cli.api import Object
from common.kube.quantity import to_bytes
from common.sdk import PVC
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.versions import Version, parse_version
from es_operator.cli.migrate.source import Context, SourceNodes, is_settings_file, is_true
from es_operator.objects.names import CONTAINER
from es_operator.objects.settings import is_reserved_setting

_POD_FIELDS = (
    "affinity", "dnsConfig", "hostAliases", "imagePullSecrets", "nodeSelector", "priorityClassName", "runtimeClassName",
    "serviceAccountName", "tolerations", "topologySpreadConstraints",
)  # fmt: skip
_STALE_LABELS = re.compile(r"helm\.sh/chart|app\.kubernetes\.io/(managed-by|version)|.*elastic\.co/(version|.*-hash)")
_STALE_ANNOTATIONS = re.compile(r".*checksum.*|.*elastic\.co/.*|kubectl\.kubernetes\.io/restartedAt")
_REPLACED_SETTINGS = re.compile(
    r"(discovery|network)\..*|path\.logs|transport\.port|http\.publish_host|xpack\.security\.(http|transport)\.ssl\..*"
    r"|xpack\.security\.authc\.(reserved_realm\.enabled|realms\.(file|native)\..*)"
    r"|node\.(ml|transform|voting_only|remote_cluster_client)"
)
_PLUGIN_INSTALL = re.compile(r"elasticsearch-plugin +install((?: +[^\s;&|]+)+)")
_RAISE_MAP_COUNT = "f=/proc/sys/vm/max_map_count; test $(cat $f) -ge 262144 || echo 262144 >$f"
_HOME = DISTRIBUTIONS["elasticsearch"].home


def node_set(context: Context, nodes: SourceNodes, image: str) -> Object:
    """Return the node set that keeps the names, the volumes and the pod settings of the StatefulSet."""
    spec, name = nodes.stateful_set["spec"], nodes.stateful_set["metadata"]["name"]
    claims, roles = spec.get("volumeClaimTemplates") or [], _roles(nodes)
    identity = {"name": name, "serviceName": nodes.service_name or spec.get("serviceName")}
    identity |= {"claimName": claims[0]["metadata"]["name"]} if claims else {"ephemeral": True}
    if len(claims) > 1 or (not claims and (roles is None or any(r == "master" or r.startswith("data") for r in roles))):
        context.block(f"StatefulSet {name} does not have exactly one PVC for each pod. Restore a snapshot instead.")
    for setting, port in (("http.port", "9200"), ("transport.port", "9300")):
        if str(nodes.settings.get(setting, port)) != port:
            context.block(f"{setting} is {nodes.settings[setting]}, but the operator's nodes use {port}.")
    kept = (s for s in nodes.settings if s == "node.attr.zone" or not is_reserved_setting(s))
    data_volumes = {claim["metadata"]["name"] for claim in claims} or {"data"}
    converted = without_empty({
        "config": {setting: nodes.settings[setting] for setting in kept if not _REPLACED_SETTINGS.fullmatch(setting)},
        "heap": nodes.heap,
        "javaOptions": nodes.variables.get("ES_JAVA_OPTS"),
        "resources": nodes.container.get("resources"),
        "storage": _storage(context, nodes, claims[0]) if claims else None,
        "statefulSet": identity,
        "podTemplate": _pod_template(context, nodes, data_volumes, image),
    })  # fmt: skip
    return {
        "name": nodes.name,
        "count": spec.get("replicas", 1),
        **({} if roles is None else {"roles": roles}),
        **converted,
    }


def without_empty(fields: Object) -> Object:
    """Return the fields that have a value."""
    return {name: value for name, value in fields.items() if value not in (None, "", [], {})}


def _roles(nodes: SourceNodes) -> list[str] | None:
    """Return None for the default roles. Before node.roles, each role was a setting, and most defaulted to true."""
    settings = nodes.settings
    if "node.roles" in settings:
        listed = settings["node.roles"]
        return list(listed) if isinstance(listed, list) else re.findall(r"\w+", str(listed))
    names = ["master", "data", "ingest"]
    if (parse_version(nodes.version) or Version(8, 0, 0)).has_node_roles:
        names += ["ml", "remote_cluster_client", "transform"]
    defaults = {"transform": settings.get("node.data", True)}
    roles = [role for role in names if is_true(settings.get(f"node.{role}", defaults.get(role, True)))]
    roles += ["voting_only"] if is_true(settings.get("node.voting_only")) else []
    return None if roles == names else roles


def _storage(context: Context, nodes: SourceNodes, claim: Object) -> Object:
    """PVCs that were expanded are larger than their template."""
    prefix = f"{claim['metadata']['name']}-{nodes.stateful_set['metadata']['name']}"
    pvcs = [
        pvc for pvc in context.api.list_(PVC, context.namespace) if pvc["metadata"]["name"].rpartition("-")[0] == prefix
    ]
    size = min((pvc["spec"]["resources"]["requests"]["storage"] for pvc in pvcs or [claim]), key=to_bytes)
    return without_empty({"size": size, "storageClassName": claim["spec"].get("storageClassName")})


def _pod_template(context: Context, nodes: SourceNodes, data_volumes: set[str], image: str) -> Object:
    """The labels stay, so that Services, NetworkPolicies and monitors select the new pods as they did the old ones."""
    pod, metadata = nodes.pod, nodes.stateful_set["spec"]["template"]["metadata"]
    others = [
        c for c in pod["containers"] if c["name"] != nodes.container["name"] and not nodes.is_own_container(c["name"])
    ]
    containers = [_node_container(context, nodes, data_volumes), *(_without_own(nodes, c) for c in others)]
    init_containers = list(_init_containers(nodes, image))
    mounted = {mount["name"] for c in (*containers, *init_containers) for mount in c.get("volumeMounts", ())}
    volumes = [volume for volume in pod.get("volumes", ()) if volume["name"] in mounted - data_volumes]
    for name in sorted({v["name"] for v in volumes} & {"settings", "config", "keystore", "plugins"}):
        context.block(f"The operator has its own volume named {name}. Rename the one in podTemplate.")
    # The files on the volume belong to this user and group.
    security = {**pod.get("securityContext", {}), **nodes.container.get("securityContext", {})}
    spec = {
        **{name: pod.get(name) for name in _POD_FIELDS},
        "securityContext": {name: security[name] for name in ("runAsUser", "fsGroup") if security.get(name)},
        "initContainers": init_containers,
        "containers": [container for container in containers if len(container) > 1],
        "volumes": volumes,
    }
    annotations = {k: v for k, v in (metadata.get("annotations") or {}).items() if not _STALE_ANNOTATIONS.fullmatch(k)}
    labels = {name: value for name, value in nodes.labels.items() if not _STALE_LABELS.fullmatch(name)}
    return without_empty(
        {"metadata": without_empty({"labels": labels, "annotations": annotations}), "spec": without_empty(spec)}
    )


def _node_container(context: Context, nodes: SourceNodes, data_volumes: set[str]) -> Object:
    container = _without_own(nodes, nodes.container)
    for field in (name for name in ("command", "args") if container.get(name)):
        context.block(
            f"The container of node set {nodes.name} has its own {field}. Add it to podTemplate if it is needed."
        )
    if container.get("lifecycle", {}).get("postStart"):
        context.lose(f"The postStart hook of node set {nodes.name}. An ElasticsearchConfig can create templates.")
    for variable in nodes.container.get("env", ()):
        if "." in variable["name"] and "valueFrom" in variable and variable["name"] != "node.name":
            context.block(f"The setting {variable['name']} is a variable. Rename it, and use ${{NAME}} in config.")
    mounts = [
        {**mount, "mountPath": mount["mountPath"].replace("/opt/bitnami/elasticsearch", _HOME)}
        for mount in container.get("volumeMounts", ())
        if mount["name"] not in data_volumes and not is_settings_file(mount)
    ]
    return without_empty({
        "name": CONTAINER,
        "env": [v for v in container.get("env", ()) if v["name"] != "ES_JAVA_OPTS" or "valueFrom" in v],
        "envFrom": container.get("envFrom"),
        "ports": [port for port in container.get("ports", ()) if port.get("name") not in ("http", "transport")],
        "volumeMounts": mounts,
    })  # fmt: skip


def _init_containers(nodes: SourceNodes, image: str) -> Iterator[Object]:
    """One that installs plugins becomes spec.plugins. Bitnami's image for sysctl is no longer published."""
    for container in (c for c in nodes.pod.get("initContainers", ()) if not nodes.is_own_container(c["name"])):
        script = " ".join((*container.get("command", ()), *container.get("args", ())))
        if installs := _PLUGIN_INSTALL.findall(script):
            nodes.plugins += [word for words in installs for word in words.split() if not word.startswith("-")]
        elif nodes.origin.tool == "Bitnami" and container["name"] == "sysctl":
            yield {**_without_own(nodes, container), "image": image, "command": ["sh", "-ec", _RAISE_MAP_COUNT]}
        else:
            yield _without_own(nodes, container)


def _without_own(nodes: SourceNodes, container: Object) -> Object:
    """Remove the tool's variables and mounts, and the fields that the API server has defaulted."""
    mounts = container.get("volumeMounts", ())
    return without_empty({
        **{name: value for name, value in container.items() if not name.startswith("terminationMessage")},
        "env": [variable for variable in container.get("env", ()) if not nodes.is_own_variable(variable["name"])],
        "volumeMounts": [mount for mount in mounts if not nodes.is_own_volume(mount["name"])],
    })  # fmt: skip

"""Reads what Bitnami's chart puts in variables and files. Source: its templates, versions 19 to 22."""

from __future__ import annotations

import re

from common.sdk.workload import APPLICATION_LABEL
from es_operator.cli.migrate.generated import drop_container, drop_mounts, drop_probes, drop_volume
from es_operator.cli.migrate.ledger import ANY
from es_operator.cli.migrate.plugins import is_installable
from es_operator.cli.migrate.security import read_password, secret_key_at
from es_operator.cli.migrate.settings import VERIFICATION_SETTING, read_settings_file
from es_operator.cli.migrate.source import HOME, Context, SourceNodes, is_below, is_true, official_image
from es_operator.workload.names import APPLICATION

_HOME = "/opt/bitnami/elasticsearch"
_PREFIX = "ELASTICSEARCH_"
_SETTINGS = {
    "CLUSTER_NAME": "cluster.name",
    "HTTP_PORT_NUMBER": "http.port",
    "TRANSPORT_PORT_NUMBER": "transport.port",
    "FS_SNAPSHOT_REPO_PATH": "path.repo",
}
_DISCOVERY_VARIABLES = ("CLUSTER_MASTER_HOSTS", "TOTAL_NODES", "MINIMUM_MASTER_NODES")
_HEALTH_CHECK = {"command": ["/opt/bitnami/scripts/elasticsearch/healthcheck.sh"]}
_PROBE = {"exec": _HEALTH_CHECK, "tcpSocket": {"port": "rest-api"}, "timeoutSeconds": 5, "failureThreshold": 5}
_PROBES = {
    "livenessProbe": {**_PROBE, "initialDelaySeconds": 180},
    "readinessProbe": {**_PROBE, "initialDelaySeconds": 90},
}
_IMAGE_FOLDERS = (*(f"{_HOME}/{name}" for name in ("config", "tmp", "plugins")), "/bitnami/elasticsearch")
_RAISE_LIMITS = (
    "raise() { test $(cat /proc/sys/$1) -ge $2 || echo $2 >/proc/sys/$1; }; "
    "raise vm/max_map_count 262144; raise fs/file-max 65536"
)


def read(context: Context, sets: list[SourceNodes]) -> None:
    """Complete the node sets."""
    for nodes in sets:
        nodes.name = nodes.labels["app.kubernetes.io/component"]
        _read_variables(context, nodes)
        _read_plugins(context, nodes)
        for file in ("elasticsearch.yml", "my_elasticsearch.yml"):
            read_settings_file(context, nodes, f"{_HOME}/config/{file}")
        _read_security(context, nodes)
        drop_probes(context, nodes, _PROBES)
        _replace_init_containers(context, nodes)
        _move_mounts(context, nodes)
        for name in [variable["name"] for variable in nodes.container["env"] if is_image_variable(variable["name"])]:
            nodes.take_variable(name)
            context.block(
                f"Only Bitnami's image reads the variable {name}. Put its effect in config or secureSettings."
            )
    if (chart := sets[0].labels.get(APPLICATION_LABEL)) != APPLICATION:
        context.block(
            f"Because of an alias or nameOverride, the source selects its pods by {APPLICATION_LABEL}={chart}. "
            "The operator needs that label for itself, and a selector cannot change. Restore a snapshot instead."
        )
    _share_host_names(context, sets)
    context.lose(
        "Bitnami's image, its bundled plugins and its scripts. The nodes run Elastic's image of the same version."
    )


def is_image_variable(name: str) -> bool:
    """Whether Bitnami's image turns this variable into a setting."""
    return name.startswith(_PREFIX)


def _take(nodes: SourceNodes, name: str, default: str = "") -> str:
    return nodes.take_literal(_PREFIX + name, default)


def _read_variables(context: Context, nodes: SourceNodes) -> None:
    for name, setting in _SETTINGS.items():
        if value := _take(nodes, name):
            nodes.settings[setting] = value
    roles = _take(nodes, "NODE_ROLES", _take(nodes, "NODE_TYPE").replace("coordinating", ""))
    if is_true(_take(nodes, "IS_DEDICATED_NODE")):
        nodes.settings["node.roles"] = roles
    nodes.fields["heap"] = _take(nodes, "HEAP_SIZE")
    for name in _DISCOVERY_VARIABLES:
        _take(nodes, name)
    for name in ("CLUSTER_HOSTS", "ADVERTISED_HOSTNAME"):
        if any(host and f".{context.namespace}.svc." not in host for host in _take(nodes, name).split(",")):
            context.lose(f"The hosts outside the namespace in the variable {_PREFIX}{name}.")
    if is_true(nodes.take_literal("BITNAMI_DEBUG")):
        context.lose("The variable BITNAMI_DEBUG.")


def _read_plugins(context: Context, nodes: SourceNodes) -> None:
    plugins = re.findall(r"[^,;\s]+", _take(nodes, "PLUGINS"))
    nodes.plugins += filter(is_installable, plugins)
    if nodes.plugins != plugins:
        context.block(
            f"{_PREFIX}PLUGINS has an entry that is no name or public URL. Set spec.image to one that has it."
        )


def _read_security(context: Context, nodes: SourceNodes) -> None:
    nodes.secured = is_true(_take(nodes, "ENABLE_SECURITY"))
    nodes.https = is_true(_take(nodes, "ENABLE_REST_TLS", "true")) and nodes.secured
    read_password(context, nodes, f"{_PREFIX}PASSWORD")
    if is_true(_take(nodes, "TLS_USE_PEM")):
        nodes.http_secret = secret_key_at(context, nodes, f"{_HOME}/config/certs/tls.crt").get("name", "")
        nodes.transport_secret = nodes.http_secret
    if (mode := _take(nodes, "TLS_VERIFICATION_MODE", "full")) != "full":
        nodes.settings[VERIFICATION_SETTING] = mode
    elif nodes.secured:
        context.lose("The verification of host names between nodes. They verify each other's CA.")
    if is_true(_take(nodes, "ENABLE_FIPS_MODE")):
        context.block(f"{_PREFIX}ENABLE_FIPS_MODE: the operator's keystore and password hashes do not meet FIPS 140.")
    drop_volume(context, nodes, "elasticsearch-certificates", [f"{_HOME}/config/certs"])
    drop_volume(context, nodes, "elasticsearch-secrets", [f"{_HOME}/secrets"])


def _replace_init_containers(context: Context, nodes: SourceNodes) -> None:
    """Bitnami's image for these is no longer published."""
    drop_container(context, nodes, "copy-default-plugins", {"command": ANY, "args": ANY})
    for container in nodes.pod["initContainers"]:
        script = str(container.get("command"))
        if container["name"] == "sysctl" and re.findall(r"DESIRED=\W*(\d+)", script) == ["262144", "65536"]:
            container |= {"image": official_image(nodes.version), "command": ["sh", "-ec", _RAISE_LIMITS]}
        elif container["name"] == "volume-permissions" and "bitnami" in container["image"]:
            container["image"] = official_image(nodes.version)


def _move_mounts(context: Context, nodes: SourceNodes) -> None:
    """Move the node's files to where Elastic's image has them."""
    node = nodes.container
    replaced = [m for m in node["volumeMounts"] if m["name"] == "empty-dir" and m["mountPath"] in _IMAGE_FOLDERS]
    folders = {None, *(mount.get("subPath") for mount in replaced)}
    for container in nodes.others:
        if any(m["name"] == "empty-dir" and m.get("subPath") in folders for m in container["volumeMounts"]):
            context.block(
                f"Container {container['name']} shares a directory of Bitnami's image in the volume empty-dir. In "
                "podTemplate, mount the operator's volume settings or plugins instead."
            )
    drop_mounts(context, nodes, node, replaced.__contains__)
    for mount in node["volumeMounts"]:
        path = mount["mountPath"]
        if is_below(path, "/docker-entrypoint-initdb.d") or is_below(path, "/bitnami/elasticsearch/plugins"):
            context.block(f"Only Bitnami's image uses {path}. Replace it with an init container or spec.plugins.")
        mount["mountPath"] = path.replace(_HOME, HOME)
    if not any(mount["mountPath"] == f"{HOME}/logs" for mount in node["volumeMounts"]):
        # Bitnami's user cannot write to that directory of Elastic's image.
        node["volumeMounts"].append({"name": "node-logs", "mountPath": f"{HOME}/logs"})
        nodes.pod["volumes"].append({"name": "node-logs", "emptyDir": {}})
    nodes.gone |= {"/opt/bitnami", "/bitnami/elasticsearch"}


def _share_host_names(context: Context, sets: list[SourceNodes]) -> None:
    """Bitnami's nodes verify host names, and each role has its own certificate.

    The new pods all use that of the first node set, so they all get a name that it covers. The kubelet puts that name
    in the pod's hosts file, and other nodes connect to the address that the node resolves it to.
    """
    first = sets[0]
    host = first.variables.get("ELASTICSEARCH_ADVERTISED_HOSTNAME", "").replace("$(MY_POD_NAME)", "${POD_NAME}")
    if first.secured and host and first.variables.get("ELASTICSEARCH_TLS_VERIFICATION_MODE", "full") == "full":
        for nodes in sets:
            nodes.service_name = first.stateful_set["spec"]["serviceName"]
            nodes.settings["transport.publish_host"] = host
        if len(sets) > 1:
            context.lose(f"The DNS names of single pods, except for those of node set {first.name}.")

"""Reads what Elastic's and Bitnami's charts put in variables and files. Source: their templates."""

from __future__ import annotations

import posixpath
import re

from common.cli.api import Object
from es_operator.api.versions import image_tag, parse_version
from es_operator.cli.migrate.source import Context, SourceNodes, is_true

_CONFIG = "/usr/share/elasticsearch/config"
_BITNAMI_CERTIFICATES = "/opt/bitnami/elasticsearch/config/certs/tls.crt"
_BITNAMI_VARIABLES = {
    "CLUSTER_NAME", "CLUSTER_HOSTS", "CLUSTER_MASTER_HOSTS", "TOTAL_NODES", "MINIMUM_MASTER_NODES",
    "IS_DEDICATED_NODE", "NODE_ROLES", "NODE_TYPE", "TRANSPORT_PORT_NUMBER", "HTTP_PORT_NUMBER", "HEAP_SIZE", "PLUGINS",
    "FS_SNAPSHOT_REPO_PATH", "ENABLE_SECURITY", "PASSWORD", "ENABLE_FIPS_MODE", "TLS_VERIFICATION_MODE",
    "ENABLE_REST_TLS", "TLS_USE_PEM", "ADVERTISED_HOSTNAME",
}  # fmt: skip
"""Without the prefix ELASTICSEARCH_, the variables that are converted or that the operator replaces."""


def read(context: Context, sets: list[SourceNodes]) -> Object:
    """Complete the node sets. The charts add no field to the spec."""
    for nodes in sets:
        nodes.settings = nodes.mounted_settings(context)
        nodes.version = str(parse_version(image_tag(nodes.container["image"])) or "")
        if nodes.origin.tool == "Elastic":
            _read_elastic(context, nodes)
        else:
            _read_bitnami(context, nodes)
    if sets[0].origin.tool == "Bitnami":
        _share_host_names(context, sets)
    if sets[0].secured:
        context.lose("Built-in users other than elastic, such as kibana_system. List those in use in spec.auth.users.")
    context.result.steps.append(
        "Suspend any Argo CD application or Flux HelmRelease for it, and never run `helm uninstall`."
    )
    return {}


def _read_elastic(context: Context, nodes: SourceNodes) -> None:
    nodes.settings |= {name: value for name, value in nodes.variables.items() if "." in name}
    settings, name = nodes.settings, nodes.stateful_set["metadata"]["name"]
    nodes.name = name.removeprefix(f"{settings.setdefault('cluster.name', 'elasticsearch')}-")[-30:].strip("-")
    nodes.image, nodes.password = nodes.container["image"], nodes.secret_key("ELASTIC_PASSWORD")
    nodes.secured = is_true(settings.get("xpack.security.transport.ssl.enabled"))
    nodes.https = is_true(settings.get("xpack.security.http.ssl.enabled"))
    nodes.http_secret, nodes.transport_secret = (
        _secret_at(nodes, posixpath.join(_CONFIG, str(settings.get(f"xpack.security.{part}.ssl.certificate", "-"))))
        for part in ("http", "transport")
    )
    if nodes.secured and settings.get("xpack.security.transport.ssl.verification_mode", "full") == "full":
        context.block(
            "The nodes verify each other's host names. Set the transport verification_mode to certificate first."
        )
    for volume in (v for v in nodes.pod.get("volumes", ()) if v["name"].startswith("keystore-")):
        nodes.secure_settings.append(secret := volume["secret"]["secretName"])
        if volume["secret"].get("items"):
            context.block(f"Secure settings: all keys of Secret {secret} would be added, by their names.")
    nodes.is_own_variable = lambda variable: "." in variable or variable == "ELASTIC_PASSWORD"
    nodes.is_own_container = "keystore".__eq__
    nodes.is_own_volume = lambda volume: volume.startswith("keystore") or volume == "elasticsearch-certs"


def _read_bitnami(context: Context, nodes: SourceNodes) -> None:
    values = {name.removeprefix("ELASTICSEARCH_"): value for name, value in nodes.variables.items()}
    nodes.name = nodes.labels["app.kubernetes.io/component"]
    nodes.settings["cluster.name"] = values.get("CLUSTER_NAME") or "elasticsearch"
    nodes.settings["http.port"] = values.get("HTTP_PORT_NUMBER", 9200)
    nodes.settings["transport.port"] = values.get("TRANSPORT_PORT_NUMBER", 9300)
    if is_true(values.get("IS_DEDICATED_NODE")):
        legacy = values.get("NODE_TYPE", "").replace("coordinating", "")
        nodes.settings["node.roles"] = values.get("NODE_ROLES", legacy)
    if values.get("FS_SNAPSHOT_REPO_PATH"):
        nodes.settings["path.repo"] = values["FS_SNAPSHOT_REPO_PATH"]
    nodes.heap, nodes.plugins = values.get("HEAP_SIZE", ""), re.findall(r"[^,;\s]+", values.get("PLUGINS", ""))
    nodes.secured = is_true(values.get("ENABLE_SECURITY"))
    nodes.https, nodes.password = (
        is_true(values.get("ENABLE_REST_TLS", True)),
        nodes.secret_key("ELASTICSEARCH_PASSWORD"),
    )
    nodes.http_secret = nodes.transport_secret = _secret_at(nodes, _BITNAMI_CERTIFICATES)
    for name in (v["name"] for v in nodes.container.get("env", ()) if v["name"].startswith("ELASTICSEARCH_")):
        if name.removeprefix("ELASTICSEARCH_") not in _BITNAMI_VARIABLES:
            context.block(
                f"Only Bitnami's image reads the variable {name}. Put its effect in config or secureSettings."
            )
    context.lose(
        "Bitnami's image, its bundled plugins and its scripts. The nodes run Elastic's image of the same version."
    )
    nodes.is_own_variable = lambda variable: variable.startswith(("ELASTICSEARCH_", "BITNAMI_", "MY_POD_NAME"))
    nodes.is_own_container = ("volume-permissions", "copy-default-plugins").__contains__
    nodes.is_own_volume = lambda volume: (
        volume in ("empty-dir", "elasticsearch-certificates") or "init-scripts" in volume
    )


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


def _secret_at(nodes: SourceNodes, path: str) -> str:
    return str(nodes.volume_at(path).get("secret", {}).get("secretName", ""))

"""Reads a source's elasticsearch.yml, and decides for each setting whether the operator's nodes can have it."""

from __future__ import annotations

import posixpath
import re

import yaml

from common.sdk.cli import Object
from es_operator.api.versions import Version, parse_version
from es_operator.cli.migrate.generated import drop_mounts
from es_operator.cli.migrate.ledger import matches
from es_operator.cli.migrate.source import CONFIG, HOME, Context, SourceNodes, is_true
from es_operator.settings.objects import HTTP_TLS_SETTING, is_reserved_setting
from es_operator.settings.observation import flatten_settings
from es_operator.tls.objects import tls_settings

VERIFICATION_SETTING = "xpack.security.transport.ssl.verification_mode"
_NEWEST_SYNTAX = Version(8, 0, 0)
_SAME_EFFECT = {
    "node.name": "${POD_NAME}",
    "network.host": re.compile(r"0|0\.0\.0\.0"),
    "network.publish_host": re.compile(r"\[?\$\{POD_IP}]?"),
    "http.port": "9200",
    "transport.port": "9300",
    "path.data": re.compile(rf"({HOME}|/bitnami/elasticsearch)/data/?"),
    "path.logs": f"{HOME}/logs",
    "cluster.initial_master_nodes": re.compile(".*"),  # a cluster that has formed ignores it
}
_REMEDIES = {
    r"(http|transport|transport\.tcp)\.port": "The operator's nodes use 9200 and 9300. Move the source to those first.",
    r"path\.data": "The data must be at the root of the PVC. If it is not, restore a snapshot instead.",
    r"xpack\.security\.http\.ssl\.client_authentication": (
        "The operator's nodes do not ask for client certificates. Give the clients passwords or API keys, and turn it "
        "off in the source first."
    ),
    re.escape(VERIFICATION_SETTING): "Set it to certificate in the source first.",
    r"xpack\.security\.(http|transport)\.ssl\.((key|trust)store\..*|key|key_passphrase|certificate(_authorities)?)": (
        "The operator reads tls.crt, an unencrypted tls.key and all CAs (ca.crt) from one Secret. Put them there in "
        "PEM format, and name it in the manifest."
    ),
    r"xpack\.security\.authc\.realms\.(file\.(?!file1\.)|native\.(?!native1\.)|(file|native)\..*\.enabled).*": (
        "The operator enables the realms file1 and native1, and a node can have only one of each type. Use those in "
        "the source first."
    ),
}
"""The settings that cannot be carried over, unless they have the operator's value."""
_SECRET_SETTING = re.compile(r".*[._](password|passphrase|secret|secret_key|access_key|api_key|token|Authorization)")
_CLIENT_NEEDS = {
    "xpack.security.http.ssl.supported_protocols": (r"TLSv1\.[23]", "TLSv1.2 or TLSv1.3"),
    "xpack.security.http.ssl.cipher_suites": (
        r"TLS_(AES|CHACHA20|ECDHE_\w+_WITH_(AES|CHACHA20))_\w+_SHA(256|384)",
        "a TLS 1.3 or ECDHE suite with SHA-2",
    ),
}
"""What Python's default TLS context can negotiate."""


def parse_settings(context: Context, text: str | bytes | None, where: str) -> dict[str, object]:
    """Return the flattened settings of a file. None stands for one that does not exist."""
    try:
        parsed = None if text is None else yaml.safe_load(text) or {}
    except yaml.YAMLError:
        parsed = None
    if not isinstance(parsed, dict):
        context.block(f"{where} is not YAML that can be read. Add its settings to config.")
        return {}
    return flatten_settings(parsed)


def read_settings_file(context: Context, nodes: SourceNodes, path: str) -> None:
    """Move the ConfigMap key that is mounted at this path to the settings."""
    if not any(mount["mountPath"] == path for mount in nodes.container["volumeMounts"]):
        return
    volume, key = nodes.file_at(path)
    name = volume.get("configMap", {}).get("name", "")
    nodes.settings |= parse_settings(context, context.config_map(name).get(key) if name else None, path)
    context.converted.add(("ConfigMap", name))
    drop_mounts(context, nodes, nodes.container, lambda mount: mount["mountPath"] == path)


def setting_of(variable: str) -> str | None:
    """Return the setting that Elastic's image derives from a variable."""
    if variable.startswith("ES_SETTING_"):
        return variable.removeprefix("ES_SETTING_").lower().replace("_", ".").replace("..", "_")
    return variable if re.match(r"[a-z0-9_]+\.[a-z0-9_]+", variable) else None


def read_setting_variables(nodes: SourceNodes) -> None:
    """Move the variables that are settings to the settings. One with `valueFrom` stays, under another name."""
    for name in nodes.variables:
        if (setting := setting_of(name)) is None:
            continue
        variable = nodes.take_variable(name)
        if variable.get("valueFrom", {}).get("fieldRef", {}).get("fieldPath") == "metadata.name":
            nodes.settings[setting] = "${POD_NAME}"
        elif "valueFrom" in variable:
            renamed = "SETTING_" + re.sub(r"\W", "_", setting).upper()
            nodes.container["env"].append({**variable, "name": renamed})
            nodes.settings[setting] = f"${{{renamed}}}"
        elif variable.get("value"):  # the image skips an empty one
            nodes.settings[setting] = re.sub(r"\$\((\w+)\)", r"${\1}", variable["value"])


def discard_settings(nodes: SourceNodes, known: Object) -> None:
    """Remove the settings that have these values."""
    for name in nodes.settings.keys() & known.keys():
        expected = known[name] if isinstance(known[name], re.Pattern) else as_text(known[name])
        if matches(as_text(nodes.settings[name]), expected):
            del nodes.settings[name]


def as_text(value: object) -> str:
    """Return one spelling for the values that Elasticsearch treats alike. Paths become relative to config/."""
    if isinstance(value, list):
        return ",".join(map(as_text, value))
    return str(value).lower() if isinstance(value, bool) else str(value).removeprefix(f"{CONFIG}/")


def config_path(value: object) -> str:
    """Return the absolute path of a setting that names a file."""
    return posixpath.join(CONFIG, as_text(value))


def take_roles(nodes: SourceNodes) -> list[str] | None:
    """Return None for the default roles. Before node.roles, each role was a setting, and most defaulted to true."""
    settings = nodes.settings
    if "node.roles" in settings:
        return re.findall(r"\w+", as_text(settings.pop("node.roles") or ""))
    if not (parse_version(nodes.version) or _NEWEST_SYNTAX).has_node_roles:
        return [role for role in ("master", "data", "ingest") if is_true(settings.pop(f"node.{role}", True))]
    names = ["master", "data", "ingest", "ml", "remote_cluster_client", "transform"]
    defaults = {"transform": settings.get("node.data", True), "voting_only": False}
    roles = [r for r in (*names, "voting_only") if is_true(settings.pop(f"node.{r}", defaults.get(r, True)))]
    return None if roles == names else roles


def config(context: Context, nodes: SourceNodes) -> Object:
    """Return the remaining settings that the node set can have, and report the others."""
    own = tls_settings(_NEWEST_SYNTAX) if nodes.secured else {"xpack.security.enabled": False}
    discard_settings(nodes, {**_SAME_EFFECT, **own, HTTP_TLS_SETTING: nodes.https})
    kept = {}
    for name, value in nodes.settings.items():
        if remedy := _remedy(name, as_text(value), own):
            subject = f"{name} is {value}, which" if name.endswith(".port") else name
            context.block(f"The setting {subject} cannot be carried over. {remedy}")
        elif is_reserved_setting(name) and name != "node.attr.zone":
            context.lose(f"The setting {name}. The operator configures discovery and the nodes' addresses.")
        else:
            kept[name] = value
    return kept


def _remedy(name: str, value: str, own: Object) -> str | None:
    if name in _CLIENT_NEEDS:
        pattern, needed = _CLIENT_NEEDS[name]
        return None if re.search(pattern, value) else f"The operator needs {needed}. Allow it in the source first."
    if re.fullmatch(r"(network|http)\.(bind_)?host", name) and re.fullmatch(r"_local_|localhost|127[\d.]+|::1", value):
        return "The operator and the kubelet connect to the pod's address. Listen on it in the source first."
    for pattern, remedy in _REMEDIES.items():
        if re.fullmatch(pattern, name):
            return remedy
    if _SECRET_SETTING.fullmatch(name) and not re.fullmatch(r"\$\{\w+}", value):
        return "Put its value in a Secret, and use spec.secureSettings, or a variable and ${NAME} in config."
    if name == "xpack.security.enabled":
        return "The operator enables passwords only together with transport TLS. Enable both in the source first."
    if name in own or name in ("node.name", HTTP_TLS_SETTING):
        return "The operator sets another value. Remove it from the source first, and check the clients."
    return None

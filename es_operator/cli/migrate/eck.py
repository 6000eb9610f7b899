"""Reads what ECK knows about a cluster. Source: elastic/cloud-on-k8s, pkg/controller/elasticsearch."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import msgspec
import yaml

from common.cli.api import Object
from common.cli.errors import CommandError
from es_operator.api.security import ElasticsearchRole
from es_operator.cli.migrate.source import Context, SourceNodes
from es_operator.objects.auth import parse_users_file
from es_operator.observation.settings import AWARENESS_SETTING, flatten_settings
from es_operator.observation.takeover import ECK_MANAGED_ANNOTATION
from es_operator.observe.takeover import ECK_RESOURCE

_OWN_VARIABLES = (
    "POD_IP", "POD_NAME", "PROBE_PASSWORD_PATH", "PROBE_USERNAME", "READINESS_PROBE_PROTOCOL", "HEADLESS_SERVICE_NAME",
    "NSS_SDB_USE_CACHE",
)  # fmt: skip
_OWN_VOLUMES = ("downward-api", "elasticsearch-logs", "file-settings-volume", "tmp-volume")
_DEFAULTS = {"node.attr.k8s_node_name": "${NODE_NAME}", AWARENESS_SETTING: "k8s_node_name"}
_LOST_FIELDS = {
    "monitoring": "Stack Monitoring stops. Use spec.exporter.",
    "remoteClusters": "The settings stay, but the CAs and API keys of the remote clusters are not mounted.",
    "remoteClusterServer": "The port for remote clusters with API keys is closed.",
    "transport": "The nodes get the operator's transport certificates at the commit.",
    "updateStrategy": "Nodes restart one at a time, unless you set spec.maxUnavailable.",
    "podDisruptionBudget": "The operator's own budget replaces it. See spec.podDisruptionBudget.",
}


def read(context: Context, sets: list[SourceNodes]) -> Object:
    """Complete the node sets, and return the fields of the spec that only ECK has an equivalent for."""
    name = sets[0].origin.name
    resource = context.api.get(ECK_RESOURCE, context.namespace, name)
    if resource is None:
        raise CommandError(f"ECK's resource {name} does not exist, and the settings of the nodes are in it.")
    spec = resource["spec"]
    for nodes in sets:
        _read_nodes(context, nodes, name, spec)
    for field, consequence in _LOST_FIELDS.items():
        if any(flatten_settings(spec[field]).values()) if isinstance(spec.get(field), dict) else spec.get(field):
            context.lose(f"spec.{field}: {consequence}")
    context.lose("What a StackConfigPolicy or ECK's license has set stays in the cluster, but is no longer updated.")
    context.result.steps += _release_steps(
        resource, f"-n {context.namespace} {ECK_RESOURCE.plural}.{ECK_RESOURCE.group} {name}"
    )
    return {"auth": _auth(context, name, spec.get("auth") or {})}


def _read_nodes(context: Context, nodes: SourceNodes, name: str, spec: Object) -> None:
    stateful_set = nodes.stateful_set["metadata"]["name"]
    nodes.name = stateful_set.removeprefix(f"{name}-es-")
    config: Object = next((s.get("config") or {} for s in spec["nodeSets"] if s["name"] == nodes.name), {})
    nodes.settings = {"cluster.name": name, **_DEFAULTS, **flatten_settings(config)}
    nodes.version, nodes.image = spec["version"], nodes.container["image"]
    tls = (spec.get("http") or {}).get("tls") or {}
    own_secret = (tls.get("certificate") or {}).get("secretName")
    nodes.secured, nodes.https = True, bool(own_secret) or not (tls.get("selfSignedCertificate") or {}).get("disabled")
    nodes.password = {"name": f"{name}-es-elastic-user", "key": "elastic"}
    has_leaf = own_secret and "tls.crt" in context.secret(own_secret)  # otherwise it is a CA, with which ECK signs
    nodes.http_secret = str(own_secret) if has_leaf else f"{name}-es-http-certs-internal"
    nodes.transport_secret = f"{stateful_set}-es-transport-certs"
    for entry in spec.get("secureSettings") or ():
        nodes.secure_settings.append(entry["secretName"])
        if entry.get("entries"):
            context.block(f"Secure settings: all keys of Secret {entry['secretName']} would be added, by their names.")
    if nodes.settings.get("xpack.security.transport.ssl.verification_mode") == "full":
        context.block(
            "The nodes verify each other's addresses. Set the transport verification_mode to certificate in ECK."
        )
    nodes.is_own_variable = _OWN_VARIABLES.__contains__
    nodes.is_own_container = lambda container: (
        container.startswith("elastic-internal-") or container in ("metricbeat", "filebeat")
    )
    nodes.is_own_volume = lambda volume: volume.startswith("elastic-internal-") or volume in _OWN_VOLUMES


def _release_steps(resource: Object, target: str) -> Iterator[str]:
    """ECK removes its owner reference from the PVCs only while it still manages the cluster."""
    if resource["spec"].get("volumeClaimDeletePolicy") != "DeleteOnScaledownOnly":
        patch = '{"spec":{"volumeClaimDeletePolicy":"DeleteOnScaledownOnly"}}'
        yield f"kubectl patch {target} --type merge -p '{patch}'"
    if (resource["metadata"].get("annotations") or {}).get(ECK_MANAGED_ANNOTATION) != "false":
        yield f"kubectl annotate {target} {ECK_MANAGED_ANNOTATION}=false"


def _auth(context: Context, name: str, auth: Object) -> Object:
    """Convert the users that have a password in a Secret. Any other in ECK's file realm would be locked out."""
    users = []
    for secret in (entry["secretName"] for entry in auth.get("fileRealm") or ()):
        if {"username", "password"} <= (data := context.secret(secret)).keys():
            roles = [role.strip() for role in data.get("roles", b"").decode().split(",") if role.strip()]
            password = {"name": secret, "key": "password"}
            users.append({"name": data["username"].decode(), "passwordSecret": password, "roles": roles})
    realm = context.secret(f"{name}-es-xpack-file-realm")
    known = {"elastic", *(user["name"] for user in users)}
    for user in parse_users_file(realm.get("users", b"")):
        if user not in known and not user.startswith("elastic-internal"):
            context.block(f"User {user} of the file realm would be locked out. Add it to spec.auth.users.")
    for token in parse_users_file(realm.get("service_tokens", b"")):
        context.block(f"Service token {token} would be rejected. Use spec.kibana, or give its owner a user.")
    files = (context.secret(entry["secretName"]).get("roles.yml", b"") for entry in auth.get("roles") or ())
    return {"users": users, "roles": [role for file in files for role in _roles(context, file)]}


def _roles(context: Context, file: bytes) -> Iterator[Object]:
    for name, body in (yaml.safe_load(file) or {}).items():
        role = {"name": name, **_camel(body or {})}
        try:
            modelled = msgspec.to_builtins(msgspec.convert(role, ElasticsearchRole))
        except msgspec.ValidationError:
            modelled = {}
        if _keys(role) <= _keys(modelled) | {"allowRestrictedIndices"}:
            yield role
        else:  # dropping a field such as `query` would grant more
            context.block(f"Role {name} has fields that spec.auth.roles lacks. Create it with the role API instead.")


def _camel(value: object) -> Any:
    if isinstance(value, list):
        return list(map(_camel, value))
    names = {"run_as": "runAs", "allow_restricted_indices": "allowRestrictedIndices"}
    return {names.get(key, key): _camel(part) for key, part in value.items()} if isinstance(value, dict) else value


def _keys(value: object) -> set[str]:
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return set(value if isinstance(value, dict) else ()).union(*map(_keys, parts))

"""Reads what Elastic's chart puts in variables and files. Source: its templates, versions 7.17 and 8.5."""

from __future__ import annotations

import re

from es_operator.cli.migrate.generated import drop_container, drop_probes, drop_volume
from es_operator.cli.migrate.ledger import ANY, discard
from es_operator.cli.migrate.security import read_password, secret_key_at
from es_operator.cli.migrate.settings import (
    VERIFICATION_SETTING,
    config_path,
    discard_settings,
    read_setting_variables,
    read_settings_file,
)
from es_operator.cli.migrate.source import CONFIG, Context, SourceNodes, is_true
from es_operator.settings.objects import HTTP_TLS_SETTING

_READINESS = {
    "exec": {"command": ["bash", "sh", "-c", re.compile(r".*es_start_file.*", re.DOTALL)]},
    "initialDelaySeconds": 10,
    "successThreshold": 3,
    "timeoutSeconds": 5,
}
_TLS_FILES = {"certificate": "tls.crt", "key": "tls.key", "certificate_authorities": "ca.crt"}


def read(context: Context, sets: list[SourceNodes]) -> None:
    """Complete the node sets."""
    for nodes in sets:
        prefix = f"{nodes.variables.get('cluster.name')}-"
        nodes.name = nodes.stateful_set["metadata"]["name"].removeprefix(prefix)[-30:].strip("-")
        nodes.image = nodes.original["image"]
        discard(nodes.rest, {"metadata": {"labels": {"heritage": ANY}, "annotations": {"esMajorVersion": ANY}}})
        read_settings_file(context, nodes, f"{CONFIG}/elasticsearch.yml")
        read_setting_variables(nodes)
        discard_settings(nodes, {"discovery.seed_hosts": re.compile(r"[\w-]+-headless")})
        drop_probes(context, nodes, {"readinessProbe": _READINESS})
        _read_keystore(context, nodes)
        _read_security(context, nodes)


def _read_keystore(context: Context, nodes: SourceNodes) -> None:
    mounts = [m for found in nodes.pod["initContainers"] if found["name"] == "keystore" for m in found["volumeMounts"]]
    names = [mount["name"] for mount in mounts if "/keystoreSecrets/" in mount["mountPath"]]
    if not names:
        return
    drop_container(context, nodes, "keystore", {"command": ANY})
    for secret in (volume["secret"] for volume in nodes.pod["volumes"] if volume["name"] in names):
        nodes.secure_settings.append(secret["secretName"])
        if secret.get("items"):
            context.block(f"Secure settings: all keys of Secret {secret['secretName']} would be added, by their names.")
    for name in (*names, "source-keystore"):
        drop_volume(context, nodes, name, [f"{CONFIG}/elasticsearch.keystore"])


def _read_security(context: Context, nodes: SourceNodes) -> None:
    nodes.secured = is_true(nodes.settings.get("xpack.security.transport.ssl.enabled"))
    nodes.https = nodes.secured and is_true(nodes.settings.get(HTTP_TLS_SETTING))
    read_password(context, nodes, "ELASTIC_PASSWORD")
    if nodes.secured:
        nodes.settings.setdefault(VERIFICATION_SETTING, "full")
        nodes.http_secret = _take_certificate(context, nodes, "http")
        nodes.transport_secret = _take_certificate(context, nodes, "transport")
    elif not nodes.version.startswith(("6.", "7.")):
        nodes.settings.setdefault("xpack.security.enabled", True)
    if nodes.transport_secret == f"{nodes.stateful_set['metadata']['name']}-certs":
        drop_volume(context, nodes, "elasticsearch-certs", [f"{CONFIG}/certs"])


def _take_certificate(context: Context, nodes: SourceNodes, part: str) -> str:
    """Return the certificate's Secret, and remove the settings that name the files which the operator reads from it."""
    secret = ""
    for suffix, key in _TLS_FILES.items():
        setting = f"xpack.security.{part}.ssl.{suffix}"
        found = secret_key_at(context, nodes, config_path(nodes.settings.get(setting, "-")))
        if suffix == "certificate":
            secret = found.get("name", "")
        if found == {"name": secret, "key": key}:
            del nodes.settings[setting]
    return secret

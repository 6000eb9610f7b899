"""Converts the certificates and the password of a source."""

from __future__ import annotations

from common.certificates.parse import InvalidCertificate, parse_certificate
from common.cli.api import Object
from common.sdk import SECRET, timestamp
from es_operator.cli.migrate.source import Context, SourceNodes, without_empty
from es_operator.objects.tls import certificate_keys


def secret_key_at(context: Context, nodes: SourceNodes, path: str) -> Object:
    """Return the name and key of the Secret that provides a file of the node. It is empty if there is none."""
    volume, file = nodes.file_at(path)
    sources = volume.get("projected", {}).get("sources") or [volume]
    for secret in (source["secret"] for source in reversed(sources) if "secret" in source):
        name = secret.get("secretName") or secret["name"]
        keys = {item["path"]: item["key"] for item in secret.get("items", ())} or {file: file}
        if keys.get(file) in context.secret(name):
            return {"name": name, "key": keys[file]}
    return {}


def read_password(context: Context, nodes: SourceNodes, variable: str) -> None:
    """Find the password of elastic in a variable, or in the file that its _FILE variable names."""
    reference = nodes.take_variable(variable).get("valueFrom", {}).get("secretKeyRef")
    if path := nodes.take_literal(f"{variable}_FILE"):
        reference = secret_key_at(context, nodes, path)
    nodes.password = {"name": reference["name"], "key": reference["key"]} if reference else None
    for container in nodes.others:
        for literal in [found for found in container["env"] if found["name"] == variable and "value" in found]:
            container["env"].remove(literal)
            context.block(f"{variable} of container {container['name']} is not copied. Set it from a Secret.")


def security(context: Context, sets: list[SourceNodes], services: list[Object], auth: Object) -> Object:
    """Return the fields takeover, tls and auth of the spec."""
    first = sets[0]
    if not first.secured:
        return {"takeover": {"commit": False}, "tls": {"mode": "Disabled"}}
    serving = {service.get("nodeSet") for service in services if service["spec"].get("clusterIP") != "None"}
    http = next(
        (nodes for nodes in reversed(sets) if nodes.name in serving and nodes.name != "ingest"), first
    ).http_secret
    tls: Object = {"mode": "Secrets", "httpSecret": http} if first.https else {"mode": "Own", "plainHTTP": True}
    takeover: Object = {"transportSecret": first.transport_secret, "commit": False}
    if _is_renewed(context, first.transport_secret):
        tls |= {"mode": "Secrets", "transportSecret": takeover.pop("transportSecret")}
    for secret in dict.fromkeys((first.transport_secret, *([http] if first.https else []))):
        _check_certificate(context, secret, serves_clients=first.https and secret == http)
    mounted = {secret for nodes in sets for secret in (nodes.http_secret, nodes.transport_secret) if secret}
    context.converted |= {("Secret", secret) for secret in mounted}
    if first.https and (others := sorted({nodes.http_secret for nodes in sets} - {http, ""})):
        context.lose(f"The HTTP certificates in Secret {', '.join(others)}. All nodes serve that of {http}.")
    if first.password is None:
        context.block(
            "The password of elastic is not in a Secret. Put it in one, and set spec.auth.elasticPasswordSecret."
        )
    return {"takeover": takeover, "tls": tls, "auth": without_empty({"elasticPasswordSecret": first.password, **auth})}


def _is_renewed(context: Context, name: str) -> bool:
    secret = context.api.get(SECRET, context.namespace, name) if name else None
    return secret is not None and "cert-manager.io/certificate-name" in (secret["metadata"].get("annotations") or {})


def _check_certificate(context: Context, name: str, *, serves_clients: bool) -> None:
    data = context.secret(name) if name else {}
    keys = certificate_keys(data)
    try:
        expiry = timestamp(parse_certificate(data[keys.certificate] if keys else b"").not_after)
    except InvalidCertificate:
        problem = f"Secret {name} lacks" if name else "No mounted Secret has"
        context.block(f"{problem} tls.crt, tls.key and ca.crt in PEM format. Add them, and name it in the manifest.")
        return
    if serves_clients and not _is_renewed(context, name):
        context.lose(
            f"Renewal of the HTTP certificate in Secret {name}, which expires at {expiry}. Before then, replace it, or "
            "give clients the operator's CA and set spec.tls.mode to Own."
        )

"""Converts the certificates and the password of a source."""

from __future__ import annotations

from common.sdk.cli import Object
from es_operator.cli.migrate.certificates import certificate_fields
from es_operator.cli.migrate.source import Context, SourceNodes, without_empty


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


def security(context: Context, name: str, sets: list[SourceNodes], services: list[Object], auth: Object) -> Object:
    """Return the fields takeover, tls and auth of the spec."""
    first = sets[0]
    if not first.secured:
        return {"takeover": {"commit": False}, "tls": {"mode": "Disabled"}}
    serving = {service.get("nodeSet") for service in services if service["spec"].get("clusterIP") != "None"}
    http = next(
        (nodes for nodes in reversed(sets) if nodes.name in serving and nodes.name != "ingest"), first
    ).http_secret
    certificates = certificate_fields(context, name, first, http)
    mounted = {secret for nodes in sets for secret in (nodes.http_secret, nodes.transport_secret) if secret}
    context.converted |= {("Secret", secret) for secret in mounted}
    if first.https and (others := sorted({nodes.http_secret for nodes in sets} - {http, ""})):
        context.lose(f"The HTTP certificates in Secret {', '.join(others)}. All nodes serve that of {http}.")
    references = [nodes.password for nodes in sets if nodes.password]
    if len({context.secret(found["name"]).get(found["key"]) for found in references}) > 1:
        context.block(
            "The node sets have different passwords for elastic. Set spec.auth.elasticPasswordSecret to the clients'."
        )
    if first.password is None:
        context.block(
            "The password of elastic is not in a Secret. Put it in one, and set spec.auth.elasticPasswordSecret."
        )
    return {**certificates, "auth": without_empty({"elasticPasswordSecret": first.password, **auth})}

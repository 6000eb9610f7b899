"""Checks the source's certificates, and finds the CA's key with which the operator renews the one for HTTP."""

from __future__ import annotations

import time

import msgspec

from common.sdk import SECRET, Secret, timestamp
from common.sdk.certificates import CA_KEY, STANDARD_KEYS, InvalidCertificate, parse_certificate
from common.sdk.cli import Object
from common.sdk.kube import decode_secret
from es_operator.cli.migrate.source import Context, SourceNodes
from es_operator.takeover.observation import ECK_RESOURCE
from es_operator.tls.conditions import manual_renewal_advice
from es_operator.tls.objects import certificate_keys
from es_operator.tls.observation import HTTP, TRANSPORT
from es_operator.tls.observe_renewal import (
    CERT_MANAGER_ANNOTATION,
    ECK_CA_SUFFIX,
    ECK_CERTIFICATE_SUFFIX,
    ECK_PUBLIC_SUFFIX,
    read_issuer,
)
from es_operator.tls.observe_sources import validate_certificate


def certificate_fields(context: Context, name: str, nodes: SourceNodes, http_secret: str) -> Object:
    """Return the fields `takeover` and `tls` of the resource with this name, for a source with transport TLS."""
    tls: Object = {"mode": "Secrets", "httpSecret": http_secret} if nodes.https else {"mode": "Own", "plainHTTP": True}
    takeover: Object = {"transportSecret": nodes.transport_secret, "commit": False}
    transport = _usable_secret(context, nodes.transport_secret, TRANSPORT)
    if transport is not None and CERT_MANAGER_ANNOTATION in transport.metadata.annotations:
        tls |= {"mode": "Secrets", "transportSecret": takeover.pop("transportSecret")}
    if nodes.https and (http := _usable_secret(context, http_secret, HTTP)) is not None:
        advice = manual_renewal_advice(f"{name}-es-ca", provides_transport="transportSecret" in tls)
        if issuer := _find_issuer(context, nodes, http, advice):
            tls["issuerSecret"] = issuer
        elif nodes.origin.tool == "ECK":
            public = nodes.origin.name + ECK_PUBLIC_SUFFIX
            context.lose(f"Updates of Secret {public}. Let clients mount ConfigMap {name}-es-ca-bundle instead.")
    return {"takeover": takeover, "tls": tls}


def _read(context: Context, name: str) -> Secret | None:
    found = context.api.get(SECRET, context.namespace, name) if name else None
    return None if found is None else decode_secret(msgspec.json.encode(found))


def _usable_secret(context: Context, name: str, part: str) -> Secret | None:
    secret = _read(context, name)
    if secret is None:
        problem = f"Secret {name} lacks" if name else "No mounted Secret has"
        context.block(f"{problem} tls.crt, tls.key and ca.crt in PEM format. Add them, and name it in the manifest.")
        return None
    try:
        validate_certificate(secret, time.time(), part)
    except InvalidCertificate as error:
        context.block(f"Secret {name} {error}.")
        return None
    return secret


def _find_issuer(context: Context, nodes: SourceNodes, http: Secret, advice: str) -> str:
    """Return the name of the Secret with the CA's key, or report why there is none."""
    if CERT_MANAGER_ANNOTATION in http.metadata.annotations:
        return ""
    chain = http.data[(certificate_keys(http.data) or STANDARD_KEYS).certificate]
    expiry = timestamp(parse_certificate(chain).not_after)
    lost = f"Renewal of the HTTP certificate in Secret {http.metadata.name}, which expires at {expiry}"
    issuer = http if CA_KEY in http.data else _eck_issuer(context, nodes, http)
    if issuer is None:
        context.lose(f"{lost}: the source has no Secret with its CA's key. {advice}")
        return ""
    try:
        ca = read_issuer(issuer, chain, time.time())
    except InvalidCertificate as error:
        context.lose(f"{lost}. {advice} As spec.tls.issuerSecret, Secret {issuer.metadata.name} {error}.")
        return ""
    if CA_KEY not in issuer.data:
        context.lose(
            f"Copies of ECK's CA certificate expire at {timestamp(ca.not_after)}. The commit renews it in Secret "
            f"{nodes.origin.name}{ECK_PUBLIC_SUFFIX}. After that, copy it again and restart the clients."
        )
    return issuer.metadata.name


def _eck_issuer(context: Context, nodes: SourceNodes, http: Secret) -> Secret | None:
    """ECK signs with the user's CA or its own. One that all its clusters share is not in this namespace."""
    name = nodes.origin.name
    if nodes.origin.tool != "ECK" or http.metadata.name != name + ECK_CERTIFICATE_SUFFIX:
        return None
    field: Object = context.api.get(ECK_RESOURCE, context.namespace, name) or {}
    for key in ("spec", "http", "tls", "certificate"):
        field = field.get(key) or {}
    return _read(context, field.get("secretName") or name + ECK_CA_SUFFIX)

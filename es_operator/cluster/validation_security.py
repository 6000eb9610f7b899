"""Validates spec.tls and spec.auth."""

from __future__ import annotations

import re

from common.sdk import Refused
from common.sdk.resources import SUBDOMAIN_PATTERN, duration_seconds, is_ip_address
from es_operator.api.security_plugin import OLDEST_WITH_HOT_RELOAD, unsupported_auth
from es_operator.auth.objects import companion_users
from es_operator.auth.observation import ELASTIC_USER, EXPORTER_USER, KIBANA_USER, OPERATOR_USER
from es_operator.cluster.observation import Observation
from es_operator.tls.mode import tls_unsupported_reason

MIN_VALIDITY_SECONDS = 3600.0
"""A shorter validity leaves no time to notice that renewal is failing."""


def check_tls_supported(observed: Observation) -> None:
    """Reject TLS and authentication on a version or image that would not start with those settings."""
    requested = (
        observed.hub.tls.mode in ("Own", "Secrets") or observed.hub.auth is not None or observed.hub.tls.plain_http
    )
    why = tls_unsupported_reason(observed.version, observed.hub.image)
    if requested and why and not observed.workloads:
        raise Refused(
            "SecurityNotPossible",
            f"spec.tls and spec.auth: {why}. Use another version, or mode Disabled.",
            field="spec.tls",
        )
    if observed.hub.auth is not None and not observed.tls.config.secured:
        remedy = "restore a snapshot into a new cluster with" if observed.workloads else "set"
        raise Refused.at("AuthNotPossible", "spec.auth", f"authentication requires TLS; {remedy} spec.tls.mode: Own.")


def check_security_plugin(observed: Observation) -> None:
    """Reject what the OpenSearch security plugin cannot honor.

    The operator learns from the transport port that the nodes trust its new CA. Without that, it could lock itself out
    of nodes that load the CA only when it restarts them.
    """
    version = observed.version
    auth = observed.hub.auth
    if version is None or not version.is_opensearch or not observed.tls.config.secured:
        return
    if observed.tls.config.transport and version < OLDEST_WITH_HOT_RELOAD and not observed.workloads:
        message = (
            f"spec.tls.transportSecret requires OpenSearch {OLDEST_WITH_HOT_RELOAD}. Remove it, or use that version."
        )
        raise Refused("SecurityNotPossible", message, field="spec.tls.transportSecret")
    if auth is not None and (problem := next(unsupported_auth(auth), None)):
        raise Refused("AuthNotPossible", problem)


def check_tls_spec(observed: Observation) -> None:
    """Reject a spec.tls that is inconsistent or incomplete."""
    tls = observed.hub.tls
    if tls.mode == "Secrets" and not (tls.http_secret or tls.transport_secret):
        raise Refused.at("InvalidSpec", "spec.tls", "mode Secrets requires httpSecret or transportSecret")
    if tls.mode != "Secrets" and (tls.http_secret or tls.transport_secret):
        raise Refused.at("InvalidSpec", "spec.tls", "httpSecret and transportSecret require mode Secrets")
    if tls.issuer_secret and not tls.http_secret:
        message = "spec.tls.issuerSecret renews the certificate in httpSecret. Remove it, or name the CA in httpSecret."
        raise Refused("InvalidSpec", message, field="spec.tls.issuerSecret")
    if tls.plain_http and (tls.mode == "Off" or tls.http_secret):
        raise Refused(
            "InvalidSpec",
            "spec.tls.plainHTTP conflicts with mode Disabled and with httpSecret. Remove one.",
            field="spec.tls.plainHTTP",
        )
    if tls.plain_http and observed.hub.distribution == "opensearch":
        message = "the operator administers OpenSearch with a client certificate, which needs HTTPS. Remove the field."
        raise Refused.at("SecurityNotPossible", "spec.tls.plainHTTP", message)
    for name in tls.names:
        if not is_ip_address(name) and not re.match(SUBDOMAIN_PATTERN, name.removeprefix("*.")):
            message = f"spec.tls.names: {name[:80]!r} is not a valid DNS name or IP address, such as search.example.com"
            raise Refused("InvalidSpec", message, field="spec.tls.names")
    if (duration_seconds(tls.validity) or 0.0) < MIN_VALIDITY_SECONDS:
        raise Refused.at("InvalidSpec", "spec.tls.validity", f"{tls.validity} is too short. Use at least 1h.")


def check_certificates(observed: Observation) -> None:
    """Reject Secrets that the operator does not own and, for a new cluster, missing or unusable ones.

    Any other cluster runs on the operator's copies, even if its StatefulSets were deleted, and a condition says so.
    """
    if observed.tls.taken:
        message = f"Secret {observed.tls.taken[0]} exists but is not managed by the operator. Delete or rename it."
        raise Refused("SecretTaken", message)
    if observed.tls.problems and not observed.workloads and not observed.tls.has_copies:
        raise Refused.at("CertificateUnusable", "spec.tls", observed.tls.problems[0])


def check_reserved_users(observed: Observation) -> None:
    """Reject users and roles that the operator creates itself."""
    auth = observed.hub.auth
    if auth is None:
        return
    for user in auth.users:
        if user.name in (ELASTIC_USER, OPERATOR_USER, KIBANA_USER, *companion_users(observed.layout)):
            more = " See spec.auth.elasticPasswordSecret." if user.name == ELASTIC_USER else ""
            raise Refused.at("InvalidSpec", "spec.auth.users", f"the name {user.name} is reserved.{more}")
    for role in auth.roles:
        if role.name in (OPERATOR_USER, "superuser", *([EXPORTER_USER] if observed.hub.exporter else [])):
            raise Refused.at("InvalidSpec", "spec.auth.roles", f"the name {role.name} is reserved. Choose another one.")


SECURITY_CHECKS = (check_tls_supported, check_tls_spec, check_reserved_users, check_certificates)

"""Validates spec.tls and spec.auth."""

from __future__ import annotations

import re

from common.certificates.spec import is_ip_address
from common.control.plan import Refused
from common.resources.fields import SUBDOMAIN_PATTERN, duration_seconds
from es_operator.observation.auth import ELASTIC_USER, KIBANA_USER, OPERATOR_USER
from es_operator.observation.cluster import Observation
from es_operator.rules.tls_mode import tls_unsupported_reason

MIN_VALIDITY_SECONDS = 3600.0
"""Seconds. A shorter life leaves no time to notice that renewing fails."""


def check_tls_supported(observed: Observation) -> None:
    """A version or image that has none of it would not start with the settings for it."""
    requested = observed.hub.tls.mode in ("Own", "Secrets") or observed.hub.auth is not None
    why = tls_unsupported_reason(observed.version, observed.hub.image)
    if requested and why and not observed.workloads:
        raise Refused("SecurityNotPossible", f"spec.tls and spec.auth: {why}; ask for another version, or for mode Off")
    if observed.hub.auth is not None and not observed.tls.config.secured:
        raise Refused(
            "AuthNotPossible", "spec.auth: a cluster without TLS asks nobody for a password; see spec.tls.mode"
        )


def check_tls_spec(observed: Observation) -> None:
    """A wish that contradicts itself, or that lacks something."""
    tls = observed.hub.tls
    if tls.mode == "Secrets" and not (tls.http_secret or tls.transport_secret):
        raise Refused("InvalidSpec", "spec.tls: mode Secrets needs httpSecret or transportSecret")
    if tls.mode != "Secrets" and (tls.http_secret or tls.transport_secret):
        raise Refused("InvalidSpec", "spec.tls: httpSecret and transportSecret are for mode Secrets; set it")
    for name in tls.names:
        if not is_ip_address(name) and not re.match(SUBDOMAIN_PATTERN, name.removeprefix("*.")):
            raise Refused(
                "InvalidSpec", f"spec.tls.names: {name[:80]!r} is no name or address that a client connects by"
            )
    if (duration_seconds(tls.validity) or 0.0) < MIN_VALIDITY_SECONDS:
        raise Refused("InvalidSpec", f"spec.tls.validity: {tls.validity} is less than 1h; ask for more")


def check_certificates(observed: Observation) -> None:
    """Secrets that are somebody else's; and for a new cluster, those that are not there or cannot be used.

    A running one keeps the certificate that it has, and a condition says what is wrong with the new one.
    """
    if observed.tls.taken:
        raise Refused(
            "SecretTaken", f"the Secret {observed.tls.taken[0]} is needed and not the operator's: delete or rename it"
        )
    if observed.tls.problems and not observed.workloads:
        raise Refused("CertificateUnusable", f"spec.tls: {observed.tls.problems[0]}")


def check_reserved_users(observed: Observation) -> None:
    """Users and roles that the operator makes itself."""
    auth = observed.hub.auth
    if auth is None:
        return
    for user in auth.users:
        if user.name in (ELASTIC_USER, OPERATOR_USER, KIBANA_USER):
            more = "; see spec.auth.elasticPasswordSecret" if user.name == ELASTIC_USER else ""
            raise Refused("InvalidSpec", f"spec.auth.users: {user.name} is there by itself{more}")
    for role in auth.roles:
        if role.name in (OPERATOR_USER, "superuser"):
            raise Refused("InvalidSpec", f"spec.auth.roles: {role.name} is there by itself; choose another name")


SECURITY_CHECKS = (check_tls_supported, check_tls_spec, check_reserved_users, check_certificates)

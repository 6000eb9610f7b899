"""Finds the certificates that cert-manager issued before the issuer changed its CA. It renews them only when due."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress

from msgspec.structs import replace

from common.sdk import Secret, World
from common.sdk.certificates import (
    CA_BUNDLE,
    CERTIFICATE,
    InvalidCertificate,
    is_issued_by,
    load_certificates,
    parse_certificate,
    untrusted_issuer,
)
from etcd_operator.cluster.observation import Observation
from etcd_operator.users.objects import user_certificate_name


def signed_by_previous_ca(secrets: Collection[Secret]) -> tuple[str, ...]:
    """Return the names of the Secrets whose CA differs from that of the newest one, unless a renewal cannot help."""
    newest = max(secrets, key=_issue_time)
    leaf = load_certificates(newest.data[CERTIFICATE])[0]
    if is_issued_by(leaf, leaf) or not _trusts(newest, newest):
        return ()
    return tuple(one.metadata.name for one in secrets if not (_trusts(newest, one) and _trusts(one, newest)))


async def with_outdated_user_certificates(observed: Observation, world: World) -> Observation:
    """Add the certificates of EtcdUsers that are older than the members' CA, which therefore reject them."""
    tls = observed.tls
    if tls.config.mode != "CertManager" or tls.problems or tls.pending or not observed.auth.accounts.admitted:
        return observed
    server = await world.secret(observed.key.namespace, tls.config.server)
    outdated = []
    for account in observed.auth.accounts.admitted:
        name = user_certificate_name(observed.key.name, account.username)
        secret = await world.secret(observed.key.namespace, name)
        if server is not None and secret is not None and _predates_ca(secret, server):
            outdated.append(name)
    return replace(observed, tls=replace(tls, outdated_for_users=tuple(outdated)))


def _predates_ca(secret: Secret, server: Secret) -> bool:
    """Comparing the bundles first saves a signature check for each user in each reconcile."""
    with suppress(KeyError, InvalidCertificate):  # cert-manager replaces an unusable Secret by itself
        if secret.data[CA_BUNDLE] != server.data[CA_BUNDLE] and _issue_time(secret) <= _issue_time(server):
            return not _trusts(server, secret)
    return False


def _issue_time(secret: Secret) -> float:
    return parse_certificate(secret.data[CERTIFICATE]).not_before


def _trusts(verifier: Secret, presenter: Secret) -> bool:
    return not untrusted_issuer(presenter.data[CERTIFICATE], verifier.data[CA_BUNDLE])

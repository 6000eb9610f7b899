"""Checks that the provided certificates of a cluster are accepted wherever they are presented."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec import Struct

from common.sdk import Secret
from common.sdk.certificates import SecretKeys, Usage, missing_usage, untrusted_issuer
from etcd_operator.tls.keys import CertRole
from etcd_operator.tls.observation import TlsConfig

USAGES: Mapping[CertRole, tuple[Usage, ...]] = {
    "peer": ("server auth", "client auth"),
    "server": ("server auth",),
    "client": ("client auth",),
}


class ProvidedCertificate(Struct, frozen=True):
    """A Secret with a readable certificate, key and CA bundle."""

    secret: Secret
    keys: SecretKeys


def trust_problems(provided: Mapping[CertRole, ProvidedCertificate], config: TlsConfig, size: int) -> Iterator[str]:
    """Yield a message for each certificate that its verifier would reject.

    The operator never sees a failed handshake between members, so only this check can report one.
    """
    for role, verifier_role in _verifiers(config, size):
        own = provided[role]
        verifier = provided[verifier_role]
        chain = own.secret.data[own.keys.certificate]
        name = own.secret.metadata.name
        if issuer := untrusted_issuer(chain, verifier.secret.data[verifier.keys.ca_bundle]):
            remedy = (
                "Set spec.tls.issuerRef to an issuer that signs all certificates with one CA, such as a CA issuer"
                if config.mode == "CertManager"
                else f"Add its CA there, or its intermediate CAs to {own.keys.certificate}"
            )
            yield (
                f"Secret {name}: the {role} certificate does not lead to a CA in {verifier.keys.ca_bundle} of Secret "
                f"{verifier.secret.metadata.name} ({issuer}). {remedy}"
            )
        elif usage := missing_usage(chain, *USAGES[role]):
            yield f"Secret {name}: the {role} certificate lacks the extended key usage {usage!r}; issue it with that"


def _verifiers(config: TlsConfig, size: int) -> Iterator[tuple[CertRole, CertRole]]:
    """Yield each certificate that is presented, with the one whose CA bundle verifies it."""
    if config.server:
        yield "server", "client" if config.client else "server"
    if config.client and config.client_authentication:
        yield "client", "server"
    if config.peer and size > 1:
        yield "peer", "peer"

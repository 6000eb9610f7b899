"""The observed state of a cluster's certificates. It never holds a private key."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import field

from common.sdk.certificates import HandshakeError, ManagedCertificates
from common.sdk.forecast import InertCall
from common.sdk.resources import is_ip_address
from es_operator.cluster.state import TLS_OFF, TlsConfig

# The purposes of certificates: clients, other nodes, and the companions of a legacy cluster.
HTTP = "http"
TRANSPORT = "transport"
LEGACY = "known"
PUBLIC_TRUST_PREFIX = "public-"
"""Marks the `trust` of a certificate whose CAs come from the system's trust store."""


class PublishCertificate(InertCall, frozen=True):
    """Write the HTTP certificate and its CA, without a key, to the Secret in which ECK published them."""

    secret: str


class TlsObservation(ManagedCertificates, frozen=True, kw_only=True):
    """The certificates that pods mount, including the copies of user-provided ones."""

    config: TlsConfig = TLS_OFF
    user_secrets: Mapping[str, str] = field(default_factory=dict)
    """The version of each user-provided Secret, by purpose."""
    http_names: tuple[str, ...] = ()
    """The names in a user-provided HTTP certificate. Read only if a companion has to verify it."""
    problems: tuple[str, ...] = ()
    """Problems with those Secrets that require manual action."""
    untrusting_pods: tuple[str, ...] = ()
    """During a CA rotation, the pods that do not trust the new CA yet or could not be probed."""
    handshake_errors: Mapping[str, HandshakeError] = field(default_factory=dict)
    """The pods with which the operator's TLS handshake failed."""
    service_address: str = ""
    """The IP address of the HTTP Service. Read together with `http_names`."""
    issuer: str = ""
    """The Secret with the CA that renews the provided HTTP certificate; empty until a takeover is committed."""
    unrenewed: bool = False
    """Whether neither the operator nor cert-manager renews the provided HTTP certificate."""
    client_deadline: float = 0.0
    """By when clients must have loaded the renewed certificate of ECK's CA; 0 if none has to."""
    outdated_public_secret: str = ""
    """ECK's Secret for clients, if it lacks the current certificate."""

    @property
    def has_copies(self) -> bool:
        """Whether pods can start without the user's Secrets."""
        sources = {HTTP: self.config.http, TRANSPORT: self.config.transport}
        return all(part in self.leaves for part, source in sources.items() if source)

    @property
    def public_host(self) -> str | None:
        """A DNS name in a publicly trusted HTTP certificate, whose CA alone proves nothing."""
        if HTTP not in self.leaves or not self.leaves[HTTP].trust.startswith(PUBLIC_TRUST_PREFIX):
            return None
        return self.http_host

    @property
    def http_host(self) -> str | None:
        """A DNS name that a user-provided HTTP certificate is valid for."""
        return next((name.replace("*", "any", 1).lower() for name in self.http_names if not is_ip_address(name)), None)


NO_TLS = TlsObservation()

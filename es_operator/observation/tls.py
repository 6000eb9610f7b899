"""The observed state of a cluster's certificates. It never holds a private key."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import field

from common.certificates.handshake_error import HandshakeError
from common.sdk import ObservedCertificates
from es_operator.observation.state import TLS_OFF, TlsConfig

HTTP, TRANSPORT, LEGACY = "http", "transport", "known"
"""The purposes of certificates: clients, other nodes, and the companions of a legacy cluster."""


class TlsObservation(ObservedCertificates, frozen=True, kw_only=True):
    """The certificates that pods mount, including the copies of user-provided ones."""

    config: TlsConfig = TLS_OFF
    user_secrets: Mapping[str, str] = field(default_factory=dict)
    """The version of each user-provided Secret, by purpose."""
    http_names: tuple[str, ...] = ()
    """The names in a user-provided HTTP certificate. Read only if a companion has to verify it."""
    problems: tuple[str, ...] = ()
    """Problems with those Secrets that require manual action."""
    taken: tuple[str, ...] = ()
    """Secrets that have a name the operator needs, but another owner."""
    untrusting_pods: tuple[str, ...] = ()
    """During a CA rotation, the pods that do not trust the new CA yet or could not be probed."""
    handshake_errors: Mapping[str, HandshakeError] = field(default_factory=dict)
    """The pods with which the operator's TLS handshake failed."""


NO_TLS = TlsObservation()

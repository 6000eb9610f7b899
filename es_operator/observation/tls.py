"""The observed state of a cluster's certificates. It never holds a private key."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import field

from common.certificates.observation import ObservedCertificates
from es_operator.observation.state import TLS_OFF, TlsConfig

HTTP, TRANSPORT, LEGACY = "http", "transport", "known"
"""What certificates are for: clients, other nodes, and whatever stands beside a cluster of 2017."""


class TlsObservation(ObservedCertificates, frozen=True, kw_only=True):
    """The certificates of one cluster at one moment. Those from a user's Secrets are copies, which pods mount."""

    config: TlsConfig = TLS_OFF
    user_secrets: Mapping[str, str] = field(default_factory=dict)
    """State of each Secret of the user's that holds a certificate, by what that is for."""
    problems: tuple[str, ...] = ()
    """What a person must mend about them."""
    taken: tuple[str, ...] = ()
    """Secrets of the names that the operator needs, which are somebody else's."""
    untrusting_pods: tuple[str, ...] = ()
    """Pods that do not trust the newest authority yet, or could not be asked; looked at only while one takes over."""


NO_TLS = TlsObservation()

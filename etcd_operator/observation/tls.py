"""A cluster's TLS configuration, its observed certificates and the operator's client credentials.

A cluster keeps what it was made with. A member's peers know it by an URL with its scheme, and trust one authority; both
are the same in all members or they are no cluster. So the terms are written down in an annotation of the StatefulSet,
and whether members speak TLS with each other also on their volumes' claims, which outlive it.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal

import msgspec
from msgspec import Struct, field

from common.certificates.observation import ObservedCertificates
from common.certificates.rules import FIRST_TRUST_REVISION
from common.certificates.secret_keys import STANDARD_KEYS, SecretKeys
from common.workload.manifests import decode_or
from etcd_operator.api.v1_security import TLS
from etcd_operator.observation.tls_keys import CertRole

TlsMode = Literal["Own", "Secrets", "CertManager", "Off"]
TLS_ANNOTATION = "triad.dev/etcd-tls"
"""Annotation of the StatefulSet (the terms) and of the claims (`peers`)."""
PVC_PEER_TLS = "peers"
DEFAULT_TLS_MODE: TlsMode = "Own"


class TlsConfig(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """How a cluster's members speak."""

    mode: TlsMode = "Off"
    peer: str = ""
    """Secret with which members speak to each other; empty where they do so in plain text."""
    server: str = ""
    """Secret with which they speak to clients."""
    client: str = ""
    """Secret with which the operator, and its Jobs, connect."""
    client_authentication: bool = True
    """Clients must show a certificate."""

    @property
    def peer_scheme(self) -> str:
        """Of the URLs that members know each other by."""
        return "https" if self.peer else "http"

    @property
    def client_scheme(self) -> str:
        """Of the URLs that clients connect to."""
        return "https" if self.server else "http"

    @property
    def secrets(self) -> tuple[str, ...]:
        """Names of all of them."""
        return tuple(name for name in (self.peer, self.server, self.client) if name)

    def is_compatible_with(self, other: TlsConfig) -> bool:
        """Members of the one could be restarted as members of the other, one by one."""
        return (self.mode, bool(self.peer), bool(self.server)) == (other.mode, bool(other.peer), bool(other.server))


TLS_OFF = TlsConfig()


def desired_tls_config(name: str, tls: TLS) -> TlsConfig:
    """The terms that a resource asks for; where it leaves them open, those of a new cluster."""
    mode = tls.mode or DEFAULT_TLS_MODE
    if mode == "Off":
        return TLS_OFF
    if mode == "Secrets":
        return TlsConfig(
            mode=mode,
            peer=tls.peer_secret or "",
            server=tls.server_secret or "",
            client=(tls.client_secret or "") if tls.server_secret else "",
            client_authentication=tls.client_authentication,
        )
    return TlsConfig(
        mode=mode,
        peer=f"{name}-peer-tls",
        server=f"{name}-server-tls",
        client=f"{name}-client-tls",
        client_authentication=tls.client_authentication,
    )


def ca_secret_name(name: str) -> str:
    """Name of the Secret with the authority of a cluster in mode Own."""
    return f"{name}-ca"


def effective_tls_config(desired: TlsConfig, deployed: TlsConfig | None, by_tls: bool | None) -> TlsConfig:
    """The terms that hold: those that it was made with, with what can change while it runs.

    Where there is no StatefulSet, `by_tls` says whether members that are there all the same, or were, speak TLS with
    each other; None where there are none. They would find none of the others by another scheme.
    """
    if deployed is not None:
        return desired if desired.is_compatible_with(deployed) else deployed
    if by_tls is False and desired.peer:
        return TLS_OFF
    return desired


def tls_change_blocker(tls: TLS, desired: TlsConfig, effective: TlsConfig) -> str:
    """Why the wish is not what holds; empty where it is, or where the resource leaves it open."""
    if tls.mode is None or desired.is_compatible_with(effective):
        return ""
    was = "without TLS" if effective.mode == "Off" else f"with spec.tls.mode {effective.mode}"
    return f"spec.tls (the cluster was made {was}, and stays so; make a new one and restore a snapshot into it)"


def encode_tls_config(tls_config: TlsConfig) -> str:
    """The terms as an annotation."""
    return msgspec.json.encode(tls_config).decode()


def decode_tls_config(annotation: str) -> TlsConfig:
    """What the annotation says; a StatefulSet without one is from before there was TLS."""
    return decode_or(annotation, TLS_OFF) if annotation else TLS_OFF


class TlsObservation(ObservedCertificates, frozen=True, kw_only=True):
    """The certificates of one cluster at one moment."""

    config: TlsConfig = TLS_OFF
    keys: Mapping[CertRole, SecretKeys] = field(default_factory=dict)
    """Under which keys of their Secrets they stand; the standard ones if not said."""
    problems: tuple[str, ...] = ()
    """What a person must mend about Secrets that are not the operator's to make."""
    pending: tuple[str, ...] = ()
    """Secrets that cert-manager has not made yet."""
    taken: tuple[str, ...] = ()
    """Secrets of the names that it needs, which are somebody else's."""
    deployed_trust: str = ""
    """What the StatefulSet's template says of it; empty before there is one."""
    cert_manager_installed: bool = False
    """The API server serves cert-manager's types."""

    def keys_of(self, role: CertRole) -> SecretKeys:
        """Under which keys of its Secret a part stands."""
        return self.keys.get(role, STANDARD_KEYS)

    @property
    def trust(self) -> str:
        """Which authorities members must trust; changes where they have to be restarted for it."""
        if self.config.mode == "Own":
            return (
                str(self.authority.trust) if self.authority is not None else self.deployed_trust or FIRST_TRUST_REVISION
            )
        return "-".join(leaf.trust for role, leaf in sorted(self.leaves.items()) if role != "client")


NO_CERTIFICATES = TlsObservation()


class Credentials(Struct, frozen=True, kw_only=True):
    """Whom to trust, and who is asking. Its representation shows no key."""

    authorities: bytes
    """Certificates (PEM) of those who may have certified a member."""
    server_name: str
    """A name that every member's certificate carries."""
    certificate: bytes = b""
    """The operator's own (PEM); empty where members ask for none."""
    key: bytes = b""

    def __repr__(self) -> str:
        return f"Credentials({self.server_name})"

"""Desired certificates, key pairs, and the pure rules for names and validity periods."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping

import msgspec
from msgspec import Struct

MAX_COMMON_NAME_LENGTH = 64
"""The limit ub-common-name of RFC 5280."""


class KeyPair(Struct, frozen=True):
    """A certificate and its private key in PEM format. repr() hides both."""

    certificate: bytes
    key: bytes

    def __repr__(self) -> str:
        return "KeyPair(…)"


class Subject(Struct, frozen=True, kw_only=True):
    """The identity and usages of a certificate."""

    common_name: str
    """May be empty if there is an organization."""
    names: tuple[str, ...] = ()
    """Subject alternative names: IP addresses and DNS names, which may start with `*.`."""
    server: bool = False
    client: bool = False
    organization: str = ""

    @property
    def digest(self) -> str:
        """A hash that shows whether a certificate was issued for this subject, without reading its Secret's data."""
        fields = msgspec.structs.asdict(self)
        if not self.organization:
            del fields["organization"]  # stored digests do not cover it
        return hashlib.sha256(msgspec.json.encode(fields)).hexdigest()[:16]


def renewal_time(not_before: float, not_after: float) -> float:
    """Return the Unix timestamp at two thirds of the lifetime, which leaves time to notice a failing renewal."""
    return not_before + (not_after - not_before) * 2 / 3


class DesiredCertificates(Struct, frozen=True, kw_only=True):
    """The certificates that the operator issues for one cluster."""

    ca_secret: str
    """Name of the CA Secret."""
    common_name: str
    """Common name of the CA. It is informational: CAs are identified by key ID."""
    secrets: Mapping[str, str]
    """Secret names, keyed by the certificate's purpose."""
    subjects: Mapping[str, Subject]
    """Subjects, keyed like `secrets`."""
    lifetime_seconds: float
    """Lifetime of a leaf certificate in seconds."""
    client_facing: tuple[str, ...] = ()
    """The purposes of the certificates that clients verify. After a rotation, the previous CA keeps signing them."""
    cross_signer: str = ""
    """Name of a user's Secret with a CA that the client-facing certificates also lead to."""
    reloads_certificates: bool = False
    """Whether it is certain that no pod restarts for a reissued certificate."""


def bundle_config_map_name(ca_secret: str) -> str:
    """Return the name of the ConfigMap with the CAs that clients must trust."""
    return f"{ca_secret}-bundle"


BACKDATE_SECONDS = 300.0  # tolerates clock skew, since peers reject a certificate that is not yet valid


def matches_hostname(name: str, names: tuple[str, ...]) -> bool:
    """Whether a certificate for the given names is valid for `name` (RFC 6125, as in Go and BoringSSL)."""
    rest = name.partition(".")[2]
    return name in names or (bool(rest) and f"*.{rest}" in names)


def dns_names(service: str, namespace: str, domain: str = "cluster.local") -> list[str]:
    """Return the names under which a Service resolves, shortest first."""
    qualified = f"{service}.{namespace}"
    return [service, qualified, f"{qualified}.svc", f"{qualified}.svc.{domain}"]

"""Certificate operations that a plan can contain. Issuer executes them, so a plan never includes a key."""

from __future__ import annotations

from common.certificates.secret_keys import CA_BUNDLE
from common.control.plan import Call


class TlsCall(Call, frozen=True):
    """Base class of the calls that Issuer executes."""


class MakeAuthority(TlsCall, frozen=True):
    """Create the cluster's CA. If it replaces a deleted CA, the certificates that pods already trust stay trusted."""

    secret: str
    trust: int


class RotateAuthority(TlsCall, frozen=True):
    """Add a new CA. Both are trusted, and the previous one keeps issuing until every pod trusts the new one.

    If the previous one has expired, the new CA takes its place at once.
    """

    secret: str
    from_key_id: str
    request: str


class ScheduleOverlap(TlsCall, frozen=True):
    """Record how long the previous CA stays in use, for a rotation that started without that record."""

    secret: str


class CompleteRotation(TlsCall, frozen=True):
    """Record that every pod trusts the newest CA, which then signs the certificates of clients."""

    secret: str
    key_id: str


class DropAuthority(TlsCall, frozen=True):
    """Remove previous CAs from the trust bundle, and delete their keys."""

    secret: str
    keep_key_id: str
    keep_previous: tuple[str, ...] = ()
    """Key IDs of the previous CAs whose overlap continues."""


class Certify(TlsCall, frozen=True):
    """Issue new keys and certificates."""

    secrets: tuple[str, ...]
    parts: tuple[str, ...]
    instead_of: tuple[str, ...]
    """Fingerprints of the certificates to replace; an empty string for one that does not exist yet."""
    by_newest: bool = True
    """Whether the newest CA signs. The previous CA signs until every pod trusts the newest."""
    signer: str = ""
    """Key ID of the CA that signs; empty if the same plan creates the CA."""


class Trust(TlsCall, frozen=True):
    """Update the CA bundle in certificate Secrets without reissuing the certificates."""

    secrets: tuple[str, ...]
    parts: tuple[str, ...]
    trust: int


class PublishAuthority(Call, frozen=True):
    """Copy the CA bundle that clients must trust from a key of a Secret to a ConfigMap."""

    config_map: str
    secret: str
    key: str = CA_BUNDLE

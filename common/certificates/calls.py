"""Certificate operations that a plan can contain. Issuer executes them, so a plan never includes a key."""

from __future__ import annotations

from typing import ClassVar

from common.certificates.secret_keys import CA_BUNDLE
from common.control.plan import Call


class TlsCall(Call, frozen=True):
    """Base class of the calls that Issuer executes."""


class CreateCa(TlsCall, frozen=True):
    """Create the cluster's CA. If it replaces a deleted CA, the certificates that pods already trust stay trusted."""

    printed_name: ClassVar[str] = "MakeAuthority"

    secret: str
    trust: int


class RotateCa(TlsCall, frozen=True):
    """Add a new CA. Both are trusted, and the previous one keeps issuing until every pod trusts the new one.

    If the previous one has expired, the new CA takes its place at once.
    """

    printed_name: ClassVar[str] = "RotateAuthority"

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


class RemovePreviousCas(TlsCall, frozen=True):
    """Remove previous CAs from the trust bundle, and delete their keys."""

    printed_name: ClassVar[str] = "DropAuthority"

    secret: str
    keep_key_id: str
    keep_previous: tuple[str, ...] = ()
    """Key IDs of the previous CAs whose overlap continues."""


class IssueCertificates(TlsCall, frozen=True):
    """Issue new keys and certificates."""

    printed_name: ClassVar[str] = "Certify"

    secrets: tuple[str, ...]
    parts: tuple[str, ...]
    instead_of: tuple[str, ...]
    """Fingerprints of the certificates to replace; an empty string for one that does not exist yet."""
    by_newest: bool = True
    """Whether the newest CA signs. The previous CA signs until every pod trusts the newest."""
    signer: str = ""
    """Key ID of the CA that signs; empty if the same plan creates the CA."""


class UpdateCaBundle(TlsCall, frozen=True):
    """Update the CA bundle in certificate Secrets without reissuing the certificates."""

    printed_name: ClassVar[str] = "Trust"

    secrets: tuple[str, ...]
    parts: tuple[str, ...]
    trust: int


class PublishCaBundle(Call, frozen=True):
    """Copy the CA bundle that clients must trust from a key of a Secret to a ConfigMap."""

    printed_name: ClassVar[str] = "PublishAuthority"

    config_map: str
    secret: str
    key: str = CA_BUNDLE

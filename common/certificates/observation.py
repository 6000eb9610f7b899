"""Observed state of a cluster's CA and certificates. It never contains a private key."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec import Struct, field

EXPIRY_WARNING_SECONDS = 30 * 86400.0
"""Seconds before the end of a certificate of a long life from which on it is news; of a shorter one, a sixth of it."""


class ObservedCA(Struct, frozen=True, kw_only=True):
    """The authority that the operator made for a cluster, from its Secret's annotations."""

    key_id: str
    """Of the newest one, which is to certify."""
    trusted: tuple[str, ...]
    """Key IDs of all that are trusted: two while one takes over from the other."""
    trust: int
    """Goes up whenever `trusted` changes."""
    not_before: float
    not_after: float
    rotation: str = ""
    """The request that the newest one was made for."""


class ObservedCertificate(Struct, frozen=True, kw_only=True):
    """A certificate in a Secret."""

    common_name: str = ""
    names: tuple[str, ...] = ()
    not_before: float = 0.0
    not_after: float = 0.0
    issuer: str = ""
    """Key ID of the authority that certified it."""
    fingerprint: str = ""
    subject: str = ""
    """Digest of the subject that it was made for, where the operator made it."""
    trust: str = ""
    """Which authorities stand beside it: their revision, or a digest of those in a user's Secret."""


class ObservedCertificates(Struct, frozen=True, kw_only=True):
    """The certificates of one cluster at one moment, by what they are for."""

    authority: ObservedCA | None = None
    leaves: Mapping[str, ObservedCertificate] = field(default_factory=dict)
    stale: tuple[str, ...] = ()
    """Pods that still present another certificate than their Secrets hold, or could not be asked; looked at only while
    one authority takes over from another."""

    @property
    def rotating(self) -> bool:
        """One authority takes over from another."""
        return self.authority is not None and len(self.authority.trusted) > 1

    @property
    def expires(self) -> float:
        """When the first of them does, in seconds since the epoch; 0 where none is known."""
        return min((end for _, end in self._validity_periods()), default=0.0)

    def expires_soon(self, now: float) -> bool:
        """One is nearer to its end than any that renews by itself ever comes."""
        return any(
            now >= max(end - EXPIRY_WARNING_SECONDS, end - (end - begin) / 6) for begin, end in self._validity_periods()
        )

    def _validity_periods(self) -> Iterator[tuple[float, float]]:
        periods = [(leaf.not_before, leaf.not_after) for leaf in self.leaves.values()]
        if self.authority is not None:
            periods.append((self.authority.not_before, self.authority.not_after))
        return iter([life for life in periods if life[1]])


class RotationContext(Struct, frozen=True, kw_only=True):
    """How things stand around the certificates of one cluster."""

    now: float
    """Seconds since the epoch."""
    notes: Mapping[str, str]
    """Annotations of the resource, by which a person asks for another authority."""
    all_trust: bool
    """Every node trusts all authorities that are to be trusted now."""
    at_rest: bool
    """Nothing else is under way that a change of authority could disturb."""
    trust_before: str = ""
    """The last known revision of what is trusted, for when the authority was deleted."""


class CertificateInfo(Struct, frozen=True, kw_only=True):
    """What a certificate says."""

    common_name: str
    names: tuple[str, ...]
    not_before: float
    """Seconds since the epoch."""
    not_after: float
    fingerprint: str
    """Of the certificate itself."""
    key_id: str
    """Of its key."""
    issuer_key_id: str
    """Of the key that signed it; empty where it does not say."""
    certifies: bool
    """It is an authority's."""

"""Observed state of a cluster's CA and certificates. It never contains a private key."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from msgspec import Struct, field

EXPIRY_WARNING_SECONDS = 30 * 86400.0
"""How long before expiry to warn. For short-lived certificates, the last sixth of the lifetime applies instead."""


def warning_time(not_before: float, not_after: float) -> float:
    """Return the Unix timestamp from which a certificate counts as about to expire."""
    return not_after - min(EXPIRY_WARNING_SECONDS, (not_after - not_before) / 6)


def expiry_metrics(periods: Iterable[tuple[float, float]]) -> dict[str, float]:
    """Return the gauges of the certificate that is the first to need a warning, given (not_before, not_after) pairs."""
    first = min(periods, key=lambda period: warning_time(*period), default=None)
    if first is None:
        return {}
    return {
        "certificate_expiry_timestamp_seconds": first[1],
        "certificate_warning_timestamp_seconds": warning_time(*first),
    }


class PreviousCA(Struct, frozen=True, kw_only=True, rename="camel"):
    """A CA that was replaced and is still trusted. Its times are 0 if no client depends on it."""

    key_id: str
    serves_until: float = 0.0
    """When the client-facing certificates move on to the next CA."""
    not_after: float = 0.0
    """Its expiry or, if its key is lost, that of its last client-facing certificate."""
    has_key: bool = False


class ObservedCA(Struct, frozen=True, kw_only=True):
    """A CA that the operator manages, as described by the annotations of its Secret."""

    key_id: str
    """Key ID of the newest CA."""
    trusted: tuple[str, ...]
    """Key IDs of all trusted CAs. The oldest is first."""
    trust: int
    """Trust revision, incremented whenever `trusted` changes."""
    not_before: float
    not_after: float
    rotation: str = ""
    """Value of the rotation annotation when the newest CA was created."""
    previous: tuple[PreviousCA, ...] = ()
    """The schedules of the other trusted CAs, oldest first."""
    issuing: str = ""
    """Key ID of the newest CA that every pod is known to trust; empty for the oldest."""
    spent_removal: str = ""
    """A value of the removal annotation that was meant for an earlier rotation."""
    lacks_schedule: bool = False
    """Whether a trusted CA other than the newest is missing from `previous`."""

    def has_expired(self, now: float) -> bool:
        """Whether the newest CA has expired, and with it all certificates."""
        return 0 < self.not_after <= now


class ObservedCertificate(Struct, frozen=True, kw_only=True):
    """A certificate in a Secret."""

    common_name: str = ""
    names: tuple[str, ...] = ()
    not_before: float = 0.0
    not_after: float = 0.0
    issuer: str = ""
    """Key ID of the issuing CA."""
    fingerprint: str = ""
    subject: str = ""
    """Subject.digest of a certificate that the operator issued."""
    trust: str = ""
    """Identifies the Secret's CA bundle: the trust revision, or the bundle's digest for a user-provided Secret."""
    cross_signer: str = ""
    """Identifies the user's CA that the certificate also leads to."""


class ObservedCertificates(Struct, frozen=True, kw_only=True):
    """The CA and the leaf certificates of one cluster. Leaves are keyed by purpose."""

    authority: ObservedCA | None = None
    leaves: Mapping[str, ObservedCertificate] = field(default_factory=dict)
    stale: tuple[str, ...] = ()
    """Pods that serve an outdated certificate or are unreachable. Checked only while a CA is added or removed."""
    removal_due: bool = False
    """Whether a previous CA is due for removal, so that `stale` has to be checked."""
    cross_signer: ObservedCertificate | None = None
    """The user's CA that the client-facing certificates must also lead to, if it is usable."""
    unpublished: bool = False
    """Whether the ConfigMap with the CA bundle is missing or outdated."""

    @property
    def rotating(self) -> bool:
        """Whether the pods are still adopting a new CA. The previous one stays trusted for much longer."""
        ca = self.authority
        return ca is not None and len(ca.trusted) > 1 and ca.issuing != ca.key_id

    @property
    def expires(self) -> float:
        """The earliest expiry as a Unix timestamp, or 0 if none is known."""
        return min((end for _, end in self._validity_periods()), default=0.0)

    @property
    def metrics(self) -> dict[str, float]:
        """The gauges that report an expiring certificate."""
        return expiry_metrics(self._validity_periods())

    def expires_soon(self, now: float) -> bool:
        """Whether a certificate is so close to expiry that automatic renewal should already have replaced it."""
        return any(now >= warning_time(begin, end) for begin, end in self._validity_periods())

    def _validity_periods(self) -> Iterator[tuple[float, float]]:
        certificates = (*self.leaves.values(), self.authority, self.cross_signer)
        return ((c.not_before, c.not_after) for c in certificates if c is not None and c.not_after)


class ManagedCertificates(ObservedCertificates, frozen=True, kw_only=True):
    """The certificates in the Secrets that the operator writes."""

    taken: tuple[str, ...] = ()
    """Secrets that have a name the operator needs but belong to something else."""


class RotationContext(Struct, frozen=True, kw_only=True):
    """The cluster state that certificate rules depend on."""

    now: float
    """Unix timestamp."""
    annotations: Mapping[str, str] = {}
    """Annotations of the custom resource, which can request a CA rotation."""
    all_trust: bool
    """Whether every pod has loaded the current CA bundle."""
    at_rest: bool
    """Whether the cluster has no operation in progress that a CA rotation could disrupt."""
    trust_before: str = ""
    """The last known trust revision, from which counting continues if the CA Secret was deleted."""
    defers_restarts: bool = False
    """Whether adding or removing a CA, which restarts the pods, waits for a maintenance window."""


class CertificateInfo(Struct, frozen=True, kw_only=True):
    """The parsed fields of an X.509 certificate. Times are Unix timestamps."""

    common_name: str
    names: tuple[str, ...]
    not_before: float
    not_after: float
    fingerprint: str
    key_id: str
    issuer_key_id: str
    """The authority key identifier, or an empty string if the extension is missing."""
    is_ca: bool
    """Whether this is a CA certificate."""

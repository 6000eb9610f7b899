"""Certificate operations that a plan can contain. Issuer executes them, so a plan never includes a key."""

from __future__ import annotations

from typing import ClassVar, Protocol

from msgspec.structs import replace

from common.control.prediction import InertCall, PredictedCall, SimulatedCluster
from common.features.certificates import overlap
from common.features.certificates.observation import ObservedCA, ObservedCertificate, ObservedCertificates
from common.features.certificates.secret_keys import CA_BUNDLE

_SIMULATED_CA_SECONDS = 365 * 86400.0


class ClusterWithCertificates(SimulatedCluster, Protocol):
    """A simulated cluster whose rules plan these calls."""

    certificates: ObservedCertificates
    annotations: dict[str, str]
    now: float


class TlsCall(PredictedCall, frozen=True):
    """Base class of the calls that Issuer executes."""


class CreateCa(TlsCall, frozen=True):
    """Create the cluster's CA. If it replaces a deleted CA, the certificates that pods already trust stay trusted."""

    printed_name: ClassVar[str] = "MakeAuthority"

    secret: str
    trust: int

    def predict(self, cluster: ClusterWithCertificates) -> None:
        """The CA exists."""
        _set_ca(cluster, simulated_ca(("first",), self.trust, cluster.now))


class RotateCa(TlsCall, frozen=True):
    """Add a new CA. Both are trusted, and the previous one keeps issuing until every pod trusts the new one.

    If the previous one has expired, the new CA takes its place at once.
    """

    printed_name: ClassVar[str] = "RotateAuthority"

    secret: str
    from_key_id: str
    request: str

    def predict(self, cluster: ClusterWithCertificates) -> None:
        """The new CA is trusted."""
        ca = _ca(cluster)
        now = cluster.now
        key_id = f"after {ca.key_id}"
        cluster.note_step()
        if ca.has_expired(now):
            _set_ca(cluster, simulated_ca((key_id,), ca.trust + 1, now, self.request))
            return
        rotated = replace(
            simulated_ca((*ca.trusted, key_id), ca.trust + 1, now, self.request),
            previous=(*ca.previous, overlap.schedule(ca.key_id, ca.not_before, ca.not_after, now)),
            issuing=ca.key_id,
            spent_removal=overlap.spent_removal(
                cluster.annotations, "" if self.request == ca.rotation else self.request
            ),
        )
        _set_ca(cluster, rotated)


class ScheduleOverlap(TlsCall, frozen=True):
    """Record how long the previous CA stays in use, for a rotation that started without that record."""

    secret: str

    def predict(self, cluster: ClusterWithCertificates) -> None:
        """Each previous CA has a schedule."""
        ca = _ca(cluster)
        previous = tuple(overlap.schedule(key_id, cluster.now, ca.not_after, cluster.now) for key_id in ca.trusted[:-1])
        spent = overlap.spent_removal(cluster.annotations, ca.rotation)
        _set_ca(cluster, replace(ca, previous=previous, spent_removal=spent, lacks_schedule=False))


class CompleteRotation(TlsCall, frozen=True):
    """Record that every pod trusts the newest CA, which then signs the certificates of clients."""

    secret: str
    key_id: str

    def predict(self, cluster: ClusterWithCertificates) -> None:
        """The newest CA issues."""
        _set_ca(cluster, replace(_ca(cluster), issuing=self.key_id))


class RemovePreviousCas(TlsCall, frozen=True):
    """Remove previous CAs from the trust bundle, and delete their keys."""

    printed_name: ClassVar[str] = "DropAuthority"

    secret: str
    keep_key_id: str
    keep_previous: tuple[str, ...] = ()
    """Key IDs of the previous CAs whose overlap continues."""

    def predict(self, cluster: ClusterWithCertificates) -> None:
        """Only the kept CAs are trusted."""
        ca = _ca(cluster)
        previous = tuple(one for one in ca.previous if one.key_id in self.keep_previous)
        _set_ca(cluster, replace(ca, trusted=(*self.keep_previous, ca.key_id), trust=ca.trust + 1, previous=previous))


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

    def predict(self, cluster: ClusterWithCertificates) -> None:
        """The pods serve the new certificates. The signer stands in for the fingerprint of a replaced one."""
        if any(self.instead_of):
            cluster.note_step()
        ca = _ca(cluster)
        signer = self.signer or ca.key_id
        leaves = dict(cluster.certificates.leaves)
        for part, replaced in zip(self.parts, self.instead_of, strict=True):
            leaves[part] = replace(
                leaves.get(part, ObservedCertificate()),
                issuer=signer,
                fingerprint=signer if replaced else "",
                not_before=cluster.now,
                not_after=ca.not_after,
                trust=str(ca.trust),
            )
        cluster.certificates = replace(cluster.certificates, leaves=leaves, stale=())


class UpdateCaBundle(TlsCall, frozen=True):
    """Update the CA bundle in certificate Secrets without reissuing the certificates."""

    printed_name: ClassVar[str] = "Trust"

    secrets: tuple[str, ...]
    parts: tuple[str, ...]
    trust: int

    def predict(self, cluster: ClusterWithCertificates) -> None:
        """The Secrets have the current bundle."""
        leaves = cluster.certificates.leaves
        updated = {part: replace(leaves[part], trust=str(self.trust)) for part in self.parts if part in leaves}
        cluster.certificates = replace(cluster.certificates, leaves={**leaves, **updated})


class PublishCaBundle(InertCall, frozen=True):
    """Copy the CA bundle that clients must trust from a key of a Secret to a ConfigMap."""

    printed_name: ClassVar[str] = "PublishAuthority"

    config_map: str
    secret: str
    key: str = CA_BUNDLE


def simulated_ca(trusted: tuple[str, ...], trust: int, now: float, rotation: str = "") -> ObservedCA:
    """Return a CA that is not due for rotation. The last trusted key ID is its own."""
    not_after = now + _SIMULATED_CA_SECONDS
    return ObservedCA(
        key_id=trusted[-1], trusted=trusted, trust=trust, not_before=now, not_after=not_after, rotation=rotation
    )


def _ca(cluster: ClusterWithCertificates) -> ObservedCA:
    ca = cluster.certificates.authority
    assert ca is not None  # noqa: S101 - the rules plan CreateCa before any other call
    return ca


def _set_ca(cluster: ClusterWithCertificates, ca: ObservedCA) -> None:
    cluster.certificates = replace(cluster.certificates, authority=ca)

"""The effect of certificate calls on the observed certificates. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.certificates import calls, overlap
from common.certificates.secret_annotations import REMOVE_PREVIOUS_CA
from common.sdk import ObservedCA, ObservedCertificate
from etcd_operator.observation.tls import TlsObservation

SECOND_ROLLOUT = (
    f"Every member restarts once more when the previous CA is removed: when it expires, or by {REMOVE_PREVIOUS_CA}."
)
_CA_LIFETIME_SECONDS = 365 * 86400.0


def fresh_ca(trusted: tuple[str, ...], trust: int, now: float, rotation: str = "") -> ObservedCA:
    """Return a CA that is not due for rotation. The last trusted key ID is its own."""
    return ObservedCA(
        key_id=trusted[-1],
        trusted=trusted,
        trust=trust,
        not_before=now,
        not_after=now + _CA_LIFETIME_SECONDS,
        rotation=rotation,
    )


def after_call(
    tls: TlsObservation, call: calls.TlsCall, now: float, annotations: Mapping[str, str] | None = None
) -> TlsObservation:
    """Return the certificates as they are once the call has succeeded and the members serve the result."""
    ca = tls.authority
    match call:
        case calls.CreateCa(trust=trust):
            ca = fresh_ca(("first",), trust, now)
        case calls.RotateCa(request=request) if ca is not None and ca.has_expired(now):
            ca = fresh_ca((f"after {ca.key_id}",), ca.trust + 1, now, request)
        case calls.RotateCa(request=request) if ca is not None:
            ca = replace(
                fresh_ca((*ca.trusted, f"after {ca.key_id}"), ca.trust + 1, now, request),
                previous=(*ca.previous, overlap.schedule(ca.key_id, ca.not_before, ca.not_after, now)),
                issuing=ca.key_id,
                spent_removal=overlap.spent_removal(annotations or {}, "" if request == ca.rotation else request),
            )
        case calls.ScheduleOverlap() if ca is not None:
            previous = tuple(overlap.schedule(key_id, now, ca.not_after, now) for key_id in ca.trusted[:-1])
            spent = overlap.spent_removal(annotations or {}, ca.rotation)
            ca = replace(ca, previous=previous, spent_removal=spent, lacks_schedule=False)
        case calls.CompleteRotation() if ca is not None:
            ca = replace(ca, issuing=ca.key_id)
        case calls.RemovePreviousCas(keep_previous=kept) if ca is not None:
            previous = tuple(one for one in ca.previous if one.key_id in kept)
            ca = replace(ca, trusted=(*kept, ca.key_id), trust=ca.trust + 1, previous=previous)
        case calls.IssueCertificates(parts=parts, signer=signer) if ca is not None:
            issued = ObservedCertificate(issuer=signer or ca.key_id, not_before=now)
            return replace(tls, leaves={**tls.leaves, **dict.fromkeys(parts, issued)}, stale=())
    return replace(tls, authority=ca)

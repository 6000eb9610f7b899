"""The effect of certificate calls on the observed certificates. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.certificates import calls
from common.certificates.secret_annotations import REMOVE_PREVIOUS_CA
from common.sdk import ObservedCA, ObservedCertificate
from etcd_operator.observation.tls import TlsObservation

SECOND_ROLLOUT = (
    f"Every member restarts once more when the previous CA is removed: after 24 hours, or by {REMOVE_PREVIOUS_CA}."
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


def after_call(tls: TlsObservation, call: calls.TlsCall, now: float) -> TlsObservation:
    """Return the certificates as they are once the call has succeeded and the members serve the result."""
    ca = tls.authority
    match call:
        case calls.MakeAuthority(trust=trust):
            ca = fresh_ca(("first",), trust, now)
        case calls.RotateAuthority(request=request) if ca is not None:
            ca = fresh_ca((ca.key_id, f"after {ca.key_id}"), ca.trust + 1, now, request)
        case calls.DropAuthority() if ca is not None:
            ca = replace(ca, trusted=(ca.key_id,), trust=ca.trust + 1)
        case calls.Certify(parts=parts, by_newest=True) if ca is not None:
            issued = ObservedCertificate(issuer=ca.key_id, not_before=now)
            return replace(tls, leaves={**tls.leaves, **dict.fromkeys(parts, issued)}, stale=())
    return replace(tls, authority=ca)

"""Decides how long a previous CA signs the certificates that clients verify, and how long it stays trusted. Pure.

Most clients read their CA bundle once. Every bundle that was ever handed out contains the oldest CA of its time and all
newer ones, so a certificate from the oldest CA that is still valid reaches the most clients.
"""

from __future__ import annotations

from collections.abc import Mapping

from common.features.certificates.observation import ObservedCA, ObservedCertificates, PreviousCA, warning_time
from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA, ROTATE_CA

CA_OVERLAP_SECONDS = 24 * 3600.0
"""How long a previous CA that no client depends on stays trusted after all certificates are reissued."""
REMOVAL_LEAD_SECONDS = 24 * 3600.0
"""How long before its expiry a previous CA is removed. OpenSearch does not load a bundle with an expired CA."""


def schedule(key_id: str, not_before: float, not_after: float, now: float, *, has_key: bool = True) -> PreviousCA:
    """Return the schedule of a CA that is replaced now. If it expires soon, clients get half of the remaining time."""
    serves_until = max(warning_time(not_before, not_after), (now + not_after) / 2)
    return PreviousCA(key_id=key_id, serves_until=float(int(serves_until)), not_after=not_after, has_key=has_key)


def rotation_requested(ca: ObservedCA, annotations: Mapping[str, str]) -> bool:
    """Whether the resource asks for a rotation that has not started."""
    return annotations.get(ROTATE_CA, "") not in ("", ca.rotation)


def replacement_requested(ca: ObservedCA, annotations: Mapping[str, str]) -> bool:
    """Whether the resource asks for a rotation that has not started, and for no overlap after it."""
    return rotation_requested(ca, annotations) and annotations.get(REMOVE_PREVIOUS_CA) == annotations[ROTATE_CA]


def removal_requested(ca: ObservedCA, annotations: Mapping[str, str]) -> bool:
    """Whether the resource asks to remove the CAs that have already been replaced."""
    is_new = annotations.get(REMOVE_PREVIOUS_CA, "") not in ("", ca.spent_removal)
    return bool(ca.previous) and is_new and not replacement_requested(ca, annotations)


def is_revoking(ca: ObservedCA | None, annotations: Mapping[str, str]) -> bool:
    """Whether the resource asks to stop trusting a CA that is still trusted."""
    return ca is not None and (replacement_requested(ca, annotations) or removal_requested(ca, annotations))


def spent_removal(annotations: Mapping[str, str], request: str) -> str:
    """Return the removal request left over from an earlier rotation. `request` is empty for an automatic one."""
    removal = annotations.get(REMOVE_PREVIOUS_CA, "")
    return "" if removal == request else removal


def serving_ca(
    observed: ObservedCertificates, part: str, annotations: Mapping[str, str], now: float
) -> PreviousCA | None:
    """Return the previous CA that a client-facing certificate must come from, or None if it follows the newest."""
    ca = observed.authority
    if ca is None or removal_requested(ca, annotations):
        return None
    leaf = observed.leaves.get(part)
    for previous in ca.previous:
        is_available = previous.has_key or (leaf is not None and leaf.issuer == previous.key_id)
        if is_available and now < previous.serves_until:
            return previous
    return None


def due_for_removal(observed: ObservedCertificates, annotations: Mapping[str, str], now: float) -> tuple[str, ...]:
    """Return the key IDs of the previous CAs whose overlap has ended or was waived."""
    ca = observed.authority
    if ca is None:
        return ()
    waived = removal_requested(ca, annotations)
    return tuple(one.key_id for one in ca.previous if waived or now >= _removal_time(observed, ca, one))


def is_changing(observed: ObservedCertificates, annotations: Mapping[str, str], now: float) -> bool:
    """Whether a CA is being added or removed. The overlap in between is a steady state."""
    return observed.rotating or bool(due_for_removal(observed, annotations, now))


def _removal_time(observed: ObservedCertificates, ca: ObservedCA, previous: PreviousCA) -> float:
    if previous.not_after:
        return max(previous.serves_until, previous.not_after - REMOVAL_LEAD_SECONDS)
    reissued = (leaf for leaf in observed.leaves.values() if leaf.issuer == ca.key_id)
    # A short-lived certificate is renewed before it is a day old.
    ends = (min(leaf.not_before + CA_OVERLAP_SECONDS, (leaf.not_before + leaf.not_after) / 2) for leaf in reissued)
    return max(ends, default=ca.not_before + CA_OVERLAP_SECONDS)

"""What has to be done about a cluster's authority and certificates now. Pure.

Trust comes first and goes last. While one authority takes over from another, nodes trust both before anybody shows a
certificate of the new one, and none is left that shows one of the old one before that is no longer trusted.
"""

from __future__ import annotations

from common.certificates import secret_annotations
from common.certificates.calls import Certify, DropAuthority, MakeAuthority, RotateAuthority, Trust
from common.certificates.observation import ObservedCA, ObservedCertificate, ObservedCertificates, RotationContext
from common.certificates.spec import DesiredCertificates, renewal_time
from common.control.plan import Step

RENEWAL_CHECK_SECONDS = 3600.0
"""Seconds between looks at certificates where nothing else is done for a cluster."""
CA_OVERLAP_SECONDS = 24 * 3600.0
"""Seconds for which the former authority stays trusted after all nodes show certificates of the new one: for clients
that hold copies."""
FIRST_TRUST_REVISION = "1"


def certificate_steps(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> tuple[Step, ...]:
    """All of it, in order."""
    return (*_ca_steps(desired, observed, context), *_leaf_steps(desired, observed, context))


def may_remove_previous_ca(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> bool:
    """Nobody needs the former authority any more: all nodes show certificates of the newest, and clients had time."""
    ca = observed.authority
    if ca is None or not observed.rotating or not context.all_trust or observed.stale:
        return False
    leaves = [observed.leaves.get(part) for part in desired.secrets]
    if any(leaf is None or leaf.issuer != ca.key_id for leaf in leaves):
        return False
    last_issued = max(leaf.not_before for leaf in leaves if leaf is not None)
    return _removal_requested(context, ca) or context.now >= last_issued + CA_OVERLAP_SECONDS


def _ca_steps(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> tuple[Step, ...]:
    secret, present = desired.authority, observed.authority
    if present is None:
        before = context.trust_before
        trust = int(before) + 1 if before.isdecimal() else int(FIRST_TRUST_REVISION)
        return (Step(MakeAuthority(secret, trust), "the cluster needs an authority of its own"),)
    if may_remove_previous_ca(desired, observed, context):
        return (Step(DropAuthority(secret, present.key_id), "nobody shows a certificate of the former authority"),)
    why = "" if observed.rotating or not context.at_rest else _rotation_reason(context, present)
    return (Step(RotateAuthority(secret, present.key_id, _rotation_request(context)), why),) if why else ()


def _rotation_reason(context: RotationContext, present: ObservedCA) -> str:
    if _rotation_request(context) not in ("", present.rotation):
        return f"{secret_annotations.ROTATE_CA} asks for a new authority"
    over = context.now >= renewal_time(present.not_before, present.not_after)
    return "two thirds of the authority's life are over" if over else ""


def _leaf_steps(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> tuple[Step, ...]:
    by_newest = not observed.rotating or context.all_trust
    reasons = {part: _issue_reason(desired, observed, context, part, by_newest) for part in desired.secrets}
    renewed = tuple(part for part, why in reasons.items() if why)
    retrusted = tuple(part for part, why in reasons.items() if not why and _trust_is_outdated(observed, part))
    found = []
    if renewed:
        why = "; ".join(dict.fromkeys(reasons[part] for part in renewed))
        before = tuple(observed.leaves[p].fingerprint if p in observed.leaves else "" for p in renewed)
        found.append(Step(Certify(tuple(desired.secrets[p] for p in renewed), renewed, before, by_newest), why))
    if retrusted and observed.authority is not None:
        call = Trust(tuple(desired.secrets[p] for p in retrusted), retrusted, observed.authority.trust)
        found.append(Step(call, "the authorities that are trusted changed"))
    return tuple(found)


def _issue_reason(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext, part: str, by_newest: bool
) -> str:
    leaf, ca = observed.leaves.get(part), observed.authority
    if leaf is None:
        return "a certificate is not there"
    if ca is None:
        return ""  # what is there stays good until there is one again
    if leaf.subject != desired.subjects[part].digest:
        return "a certificate's names changed"
    if context.now >= renewal_time(leaf.not_before, leaf.not_after) and not _expires_with_ca(leaf, ca):
        return "two thirds of a certificate's life are over"
    return "a certificate is another authority's" if by_newest and leaf.issuer != ca.key_id else ""


def _expires_with_ca(leaf: ObservedCertificate, ca: ObservedCA) -> bool:
    """No certificate outlives its authority: near its end a new one would be no better, and be made again and again."""
    return 0 < ca.not_after <= leaf.not_after


def _trust_is_outdated(observed: ObservedCertificates, part: str) -> bool:
    leaf, ca = observed.leaves.get(part), observed.authority
    return leaf is not None and ca is not None and leaf.trust != str(ca.trust)


def _rotation_request(context: RotationContext) -> str:
    return context.notes.get(secret_annotations.ROTATE_CA, "")


def _removal_requested(context: RotationContext, ca: ObservedCA) -> bool:
    return bool(ca.rotation) and context.notes.get(secret_annotations.REMOVE_PREVIOUS_CA) == ca.rotation

"""Pure rules for issuing and renewing certificates and for rotating a cluster's CA.

During a rotation, every pod trusts both CAs before any pod serves a certificate from the new one. The previous CA is
removed only after no pod serves a certificate from it.
"""

from __future__ import annotations

from common.certificates import secret_annotations
from common.certificates.calls import Certify, DropAuthority, MakeAuthority, RotateAuthority, Trust
from common.certificates.observation import ObservedCA, ObservedCertificate, ObservedCertificates, RotationContext
from common.certificates.spec import DesiredCertificates, renewal_time
from common.control.plan import Step

RENEWAL_CHECK_SECONDS = 3600.0
"""Requeue interval that lets an otherwise idle cluster renew its certificates."""
CA_OVERLAP_SECONDS = 24 * 3600.0
"""How long the previous CA stays trusted after all certificates are reissued, so that clients can
update their copies.
"""
FIRST_TRUST_REVISION = "1"


def certificate_steps(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> tuple[Step, ...]:
    """Return the steps for the CA, followed by those for the leaf certificates."""
    waits = deferred_ca_change(desired, observed, context)
    return (*(() if waits else _ca_steps(desired, observed, context)), *_leaf_steps(desired, observed, context))


def deferred_ca_change(desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext) -> str:
    """Return the part of a CA rotation that is due and waits for the maintenance window, or an empty string."""
    if not context.defers_restarts or observed.authority is None or not _ca_steps(desired, observed, context):
        return ""
    return "removing the previous CA" if observed.rotating else "rotating the CA"


def may_remove_previous_ca(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> bool:
    """Whether all pods serve certificates from the new CA, and the overlap period has ended or was waived."""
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
        return (Step(MakeAuthority(secret, trust), "Creating the cluster's CA"),)
    if may_remove_previous_ca(desired, observed, context):
        return (Step(DropAuthority(secret, present.key_id), "Removing the previous CA, which is no longer in use"),)
    why = "" if observed.rotating or not context.at_rest else _rotation_reason(context, present)
    return (Step(RotateAuthority(secret, present.key_id, _rotation_request(context)), why),) if why else ()


def _rotation_reason(context: RotationContext, present: ObservedCA) -> str:
    if _rotation_request(context) not in ("", present.rotation):
        return f"Rotating the CA as requested by annotation {secret_annotations.ROTATE_CA}"
    due = context.now >= renewal_time(present.not_before, present.not_after)
    return "Rotating the CA after two thirds of its lifetime" if due else ""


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
        found.append(Step(call, "Updating the bundle of trusted CAs"))
    return tuple(found)


def _issue_reason(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext, part: str, by_newest: bool
) -> str:
    leaf, ca = observed.leaves.get(part), observed.authority
    if leaf is None:
        return "Issuing missing certificates"
    if ca is None:
        return ""  # keep the existing certificate until there is a CA again
    if leaf.subject != desired.subjects[part].digest:
        return "Reissuing certificates whose names changed"
    if context.now >= renewal_time(leaf.not_before, leaf.not_after) and not _expires_with_ca(leaf, ca):
        return "Renewing certificates after two thirds of their lifetime"
    return "Reissuing certificates with the current CA" if by_newest and leaf.issuer != ca.key_id else ""


def _expires_with_ca(leaf: ObservedCertificate, ca: ObservedCA) -> bool:
    """Whether renewal is pointless: a certificate cannot outlive its CA, so it would be renewed in a loop."""
    return 0 < ca.not_after <= leaf.not_after


def _trust_is_outdated(observed: ObservedCertificates, part: str) -> bool:
    leaf, ca = observed.leaves.get(part), observed.authority
    return leaf is not None and ca is not None and leaf.trust != str(ca.trust)


def _rotation_request(context: RotationContext) -> str:
    return context.annotations.get(secret_annotations.ROTATE_CA, "")


def _removal_requested(context: RotationContext, ca: ObservedCA) -> bool:
    return bool(ca.rotation) and context.annotations.get(secret_annotations.REMOVE_PREVIOUS_CA) == ca.rotation

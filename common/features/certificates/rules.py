"""Pure rules for issuing and renewing certificates and for rotating a cluster's CA.

During a rotation, every pod trusts both CAs before any pod serves a certificate from the new one. The previous CA is
removed only after no pod serves a certificate from it. `overlap` has the schedule in between.
"""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.control.plan import Step
from common.features.certificates import overlap, secret_annotations
from common.features.certificates.calls import (
    CompleteRotation,
    CreateCa,
    IssueCertificates,
    RemovePreviousCas,
    RotateCa,
    ScheduleOverlap,
    UpdateCaBundle,
)
from common.features.certificates.observation import (
    ObservedCA,
    ObservedCertificate,
    ObservedCertificates,
    RotationContext,
)
from common.features.certificates.spec import DesiredCertificates, renewal_time

FIRST_TRUST_REVISION = "1"
_MISSING = "Issuing missing certificates"


def due_certificate_steps(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> tuple[Step, ...]:
    """Return the steps for the CA, followed by those for the leaf certificates."""
    ca = observed.authority
    if ca is None:
        return _creation_steps(desired, observed, context)
    if ca.lacks_schedule:
        return (Step(ScheduleOverlap(desired.ca_secret), "Recording how long the previous CA stays in use"),)
    if ca.has_expired(context.now):  # no pod is healthy until it is replaced
        request = context.annotations.get(secret_annotations.ROTATE_CA, "")
        why = "Replacing the expired CA. Clients must load the new ca.crt"
        return (Step(RotateCa(desired.ca_secret, ca.key_id, request), why),)
    leaf_steps = _leaf_steps(desired, observed, ca, context)
    if not context.defers_restarts and (change := ca_change(desired, observed, context)):
        return (change, *leaf_steps)
    if observed.rotating and _pods_have_followed(desired, observed, ca, context):
        return (*leaf_steps, Step(CompleteRotation(desired.ca_secret, ca.key_id), "Every pod trusts the new CA"))
    return leaf_steps


def renewal_steps(desired: DesiredCertificates, observed: ObservedCertificates, now: float) -> tuple[Step, ...]:
    """Return only the renewals, which are safe while nothing is known about the pods and the spec is not validated."""
    ca = observed.authority
    if ca is None or ca.lacks_schedule or ca.has_expired(now):
        return ()
    due = {
        part: desired.secrets[part]
        for part, leaf in observed.leaves.items()
        if leaf.subject == desired.subjects[part].digest and now >= renewal_time(leaf.not_before, leaf.not_after)
    }
    context = RotationContext(now=now, all_trust=False, at_rest=False)
    return _leaf_steps(replace(desired, secrets=due), observed, ca, context)


def may_remove_previous_ca(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> bool:
    """Whether the overlap of a previous CA has ended or was waived, and no pod serves a certificate from it."""
    ca = observed.authority
    due = overlap.due_for_removal(observed, context.annotations, context.now)
    if ca is None or not due:
        return False
    # Pods cannot depend on an expired CA, and OpenSearch loads no bundle that has one.
    expired = {one.key_id for one in ca.previous if one.has_key and 0 < one.not_after <= context.now}
    if not expired.issuperset(due) and (not context.all_trust or observed.stale):
        return False
    kept = set(ca.trusted).difference(due)
    return all(part in observed.leaves and observed.leaves[part].issuer in kept for part in desired.secrets)


def rotation_reason(ca: ObservedCA, annotations: Mapping[str, str], now: float) -> str:
    """Return why a new CA is needed, or an empty string."""
    if overlap.rotation_requested(ca, annotations):
        return f"Rotating the CA as requested by annotation {secret_annotations.ROTATE_CA}"
    due = now >= renewal_time(ca.not_before, ca.not_after)
    return "Rotating the CA after two thirds of its lifetime" if due else ""


def _pods_have_followed(
    desired: DesiredCertificates, observed: ObservedCertificates, ca: ObservedCA, context: RotationContext
) -> bool:
    """Whether every pod trusts the newest CA, and serves certificates from the CAs that are meant to sign them."""
    if not context.all_trust or observed.stale:
        return False
    issuers = {part: leaf.issuer for part, leaf in observed.leaves.items()}
    return all(issuers.get(p) == _required_signer(desired, observed, ca, context, p) for p in desired.secrets)


def _creation_steps(
    desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext
) -> tuple[Step, ...]:
    before = context.trust_before
    trust = int(before) + 1 if before.isdecimal() else int(FIRST_TRUST_REVISION)
    create = Step(CreateCa(desired.ca_secret, trust), "Creating the cluster's CA")
    missing = {part: _MISSING for part in desired.secrets if part not in observed.leaves}
    return (create, _issue_step(desired, observed, missing, "")) if missing else (create,)


def ca_change(desired: DesiredCertificates, observed: ObservedCertificates, context: RotationContext) -> Step | None:
    """Return the step that changes the trusted CAs."""
    ca = observed.authority
    if ca is None:
        return None
    due = overlap.due_for_removal(observed, context.annotations, context.now)
    if may_remove_previous_ca(desired, observed, context):
        kept = tuple(previous.key_id for previous in ca.previous if previous.key_id not in due)
        removal = RemovePreviousCas(desired.ca_secret, ca.key_id, kept)
        return Step(removal, "Removing the previous CA, which is no longer in use")
    why = rotation_reason(ca, context.annotations, context.now)
    # A rotation would make the pending removal request count as spent.
    is_removing = overlap.removal_requested(ca, context.annotations)
    if not why or is_removing or observed.rotating or not context.at_rest:
        return None
    request = context.annotations.get(secret_annotations.ROTATE_CA, "")
    return Step(RotateCa(desired.ca_secret, ca.key_id, request), why)


def _leaf_steps(
    desired: DesiredCertificates, observed: ObservedCertificates, ca: ObservedCA, context: RotationContext
) -> tuple[Step, ...]:
    reasons_by_signer: dict[str, dict[str, str]] = {}
    retrusted = []
    for part in desired.secrets:
        required = _required_signer(desired, observed, ca, context, part)
        signer = required or ca.issuing or ca.trusted[0]
        why = _issue_reason(desired, observed, ca, context.now, part, signer)
        if not why and required not in ("", observed.leaves[part].issuer):
            which = "the current CA" if required == ca.key_id else "the oldest CA that clients may depend on"
            why = f"Reissuing certificates with {which}"
        if why:
            reasons_by_signer.setdefault(signer, {})[part] = why
        elif _trust_is_outdated(observed, part):
            retrusted.append(part)
    steps = [_issue_step(desired, observed, reasons, signer) for signer, reasons in reasons_by_signer.items()]
    if retrusted:
        call = UpdateCaBundle(tuple(desired.secrets[part] for part in retrusted), tuple(retrusted), ca.trust)
        steps.append(Step(call, "Updating the bundle of trusted CAs"))
    return tuple(steps)


def _required_signer(
    desired: DesiredCertificates, observed: ObservedCertificates, ca: ObservedCA, context: RotationContext, part: str
) -> str:
    """Return the key ID of the CA that a certificate must come from; empty until the pods trust that CA."""
    serving = overlap.serving_ca(observed, part, context.annotations, context.now)
    if serving is not None and part in desired.client_facing:
        return serving.key_id
    return ca.key_id if context.all_trust or not observed.rotating else ""


def _issue_step(
    desired: DesiredCertificates, observed: ObservedCertificates, reasons: Mapping[str, str], signer: str
) -> Step:
    secrets = tuple(desired.secrets[part] for part in reasons)
    before = tuple(observed.leaves[part].fingerprint if part in observed.leaves else "" for part in reasons)
    by_newest = observed.authority is None or signer == observed.authority.key_id
    return Step(
        IssueCertificates(secrets, tuple(reasons), before, by_newest, signer),
        "; ".join(dict.fromkeys(reasons.values())),
    )


def _issue_reason(
    desired: DesiredCertificates, observed: ObservedCertificates, ca: ObservedCA, now: float, part: str, signer: str
) -> str:
    leaf = observed.leaves.get(part)
    if leaf is None:
        return _MISSING
    if leaf.subject != desired.subjects[part].digest:
        return "Reissuing certificates whose names changed"
    if part in desired.client_facing and _cross_signer_changed(desired, observed, leaf):
        return "Reissuing certificates whose company CA changed"
    # A certificate cannot outlive its CA, so one that expires with it would be renewed in a loop.
    limit = next((one.not_after for one in ca.previous if one.key_id == signer and now < one.not_after), ca.not_after)
    if now >= renewal_time(leaf.not_before, leaf.not_after) and not 0 < limit <= leaf.not_after:
        return "Renewing certificates after two thirds of their lifetime"
    return ""


def _cross_signer_changed(
    desired: DesiredCertificates, observed: ObservedCertificates, leaf: ObservedCertificate
) -> bool:
    """While the user's Secret is unusable, the certificate stays until its renewal."""
    if not desired.cross_signer:
        return bool(leaf.cross_signer)
    return observed.cross_signer is not None and observed.cross_signer.fingerprint != leaf.cross_signer


def _trust_is_outdated(observed: ObservedCertificates, part: str) -> bool:
    leaf = observed.leaves.get(part)
    ca = observed.authority
    return leaf is not None and ca is not None and leaf.trust != str(ca.trust)

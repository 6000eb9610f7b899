"""Decides when a cluster's CA changes, and what the cluster waits for meanwhile. Pure."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from common.control.admission import Exemption, Operation, OperationType
from common.control.outcome import wait
from common.control.plan import Plan, Reason, Step
from common.features.certificates import overlap, rules
from common.features.certificates.calls import PublishCaBundle, RemovePreviousCas
from common.features.certificates.observation import ObservedCertificates, RotationContext
from common.features.certificates.spec import DesiredCertificates
from common.operations.window import Window
from common.text import format_names

RENEWAL_CHECK_SECONDS = 3600.0
"""Requeue interval that lets an otherwise idle cluster renew its certificates."""


class Certificates(Struct, frozen=True, kw_only=True):
    """What an application declares about the certificates of one cluster."""

    desired: DesiredCertificates
    observed: ObservedCertificates
    context: RotationContext
    publication: PublishCaBundle | None
    """None if the application has its own ConfigMap of that name."""
    restarts_pods: bool
    """Whether pods must restart to load a changed CA bundle."""
    window: Window = Window()
    untrusting_pods: Sequence[str] = ()
    """The pods that are known not to trust the new CA."""
    client_deadlines: Sequence[tuple[float, Reason]] = ()
    """By when, and why, clients must have loaded a CA that the operator does not manage."""

    @property
    def may_remove_previous_ca(self) -> bool:
        """Whether a previous CA is due for removal, and no pod needs it."""
        return rules.may_remove_previous_ca(self.desired, self.observed, self.context)


def rotation_operation(certificates: Certificates) -> Operation | None:
    """Return the change of the CA that is due or under way. There is none while both CAs are merely trusted."""
    observed = certificates.observed
    due = overlap.due_for_removal(observed, certificates.context.annotations, certificates.context.now)
    is_reissuing = observed.stale or any(leaf.issuer in due for leaf in observed.leaves.values())
    if is_reissuing or (observed.rotating and not certificates.may_remove_previous_ca):
        return Operation(OperationType.CA_ROTATION, "rotating the CA", started=True)
    return due_change(certificates)


def due_change(certificates: Certificates) -> Operation | None:
    """Return the addition or removal of a CA that is due and has not started."""
    ca = certificates.observed.authority
    context = certificates.context
    change = rules.ca_change(certificates.desired, certificates.observed, replace(context, at_rest=True))
    if ca is None or change is None:
        return None
    exemptions = [] if certificates.restarts_pods else [Exemption.NO_RESTART]
    if not certificates.window.defers(ca.not_after):
        exemptions.append(Exemption.CERTIFICATE_EXPIRES)
    if overlap.is_revoking(ca, context.annotations):
        exemptions.append(Exemption.CA_REVOKED)
    if isinstance(change.action, RemovePreviousCas):
        return Operation(OperationType.CA_ROTATION, "removing the previous CA", exemptions=tuple(exemptions))
    obstacle = "" if context.at_rest else "healthy members with no restart pending"
    return Operation(OperationType.CA_ROTATION, "rotating the CA", obstacle=obstacle, exemptions=tuple(exemptions))


def admitted_certificate_steps(certificates: Certificates, admits: Callable[[Operation], bool]) -> tuple[Step, ...]:
    """Return the steps for the CA and the certificates. Only a change of the CA has to be admitted."""
    change = due_change(certificates)
    context = replace(certificates.context, defers_restarts=change is not None and not admits(change))
    return rules.due_certificate_steps(certificates.desired, certificates.observed, context)


def publish(certificates: Certificates) -> Plan | None:
    """Update the published CA bundle, if it is outdated."""
    call = certificates.publication
    if call is None or not certificates.observed.unpublished:
        return None
    return Plan((Step(call, f"Publishing the CA in ConfigMap {call.config_map}", quiet=True),))


def renew_despite_rejection(certificates: Certificates, due: tuple[Step, ...]) -> Plan:
    """Take the steps that are due while the spec is rejected, or the members would reject each other one day."""
    ca = certificates.observed.authority
    was_rotated = ca is not None and ca.trust > int(rules.FIRST_TRUST_REVISION)
    publication = publish(certificates) if was_rotated else None  # a rotation goes on, and clients must get its CA
    return Plan(due if publication is None else due + publication.steps, requeue_after=RENEWAL_CHECK_SECONDS)


def await_rotation(certificates: Certificates) -> Plan | None:
    """Wait for the members to load the new CA and their new certificates. No watch reports that they have."""
    observed = certificates.observed
    context = certificates.context
    if not overlap.is_changing(observed, context.annotations, context.now):
        return None
    if not context.all_trust:
        members = format_names(certificates.untrusting_pods) or "every member"
        action = "restart and trust" if certificates.restarts_pods else "trust"
        return wait("RotatingAuthority", f"Waiting for {members} to {action} the new CA")
    if observed.stale:
        return wait("RotatingAuthority", f"Waiting for {format_names(observed.stale)} to serve the new certificate")
    return None

"""Declares the certificates of a replicated cluster. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.admission import Operation
from common.control.key import Key
from common.control.plan import Plan, Step
from common.features.certificates import lifecycle, rules
from common.features.certificates.calls import PublishCaBundle
from common.features.certificates.lifecycle import Certificates
from common.features.certificates.observation import RotationContext
from common.features.certificates.spec import bundle_config_map_name
from common.replicated import objects, rollout
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import CORE, ClusterObservation


def without_members(observed: ClusterObservation) -> Certificates:
    """Return the certificates as far as a spec that is not valid shows them. That allows no change of the CA."""
    annotations = observed.resource.metadata.annotations
    return Certificates(
        desired=objects.desired_certificates(observed.key),
        observed=observed.certificates,
        context=RotationContext(now=observed.now, annotations=annotations, all_trust=False, at_rest=False),
        publication=None,
        restarts_pods=not observed.operations.hibernation.stopped,
        window=observed.operations.window,
    )


def with_members(app: ReplicatedApplication, observed: ClusterObservation) -> Certificates:
    """Return the certificates, and whether the members have followed the CA."""
    certificates = without_members(observed)
    ca = observed.certificates.authority
    pods = [member.pod for member in observed.members if member.pod is not None]
    trusts = ca is not None and all(pod.annotations.get(objects.TRUST) == str(ca.trust) for pod in pods)
    at_rest = not pods or not (observed.blocker or rollout.outdated_members(app, observed))
    return replace(certificates, context=replace(certificates.context, all_trust=trusts and at_rest, at_rest=at_rest))


def operation(app: ReplicatedApplication, observed: ClusterObservation) -> Operation | None:
    """Return the change of the CA that is due. The restarts that follow it are a rollout."""
    change = lifecycle.due_change(with_members(app, observed))
    return change and replace(change, identity=CORE)


def steps(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Step, ...]:
    """Return the steps for the CA and the certificates."""
    certificates = with_members(app, observed)
    return lifecycle.admitted_certificate_steps(
        certificates, lambda change: observed.gate.admits(replace(change, identity=CORE))
    )


def renew_despite_invalid_spec(observed: ClusterObservation) -> Plan | None:
    """Renew the certificates, which depend on no field of the spec."""
    certificates = without_members(observed)
    due = rules.renewal_steps(certificates.desired, certificates.observed, observed.now)
    return Plan(due) if due else None


def publication(key: Key) -> PublishCaBundle:
    """Return the call that publishes the cluster's CAs."""
    desired = objects.desired_certificates(key)
    return PublishCaBundle(bundle_config_map_name(desired.ca_secret), desired.secrets["admin"])

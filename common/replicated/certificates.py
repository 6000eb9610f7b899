"""Renews the certificates of a replicated cluster, and rotates its CA. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.certificates.calls import PublishCaBundle
from common.certificates.observation import RotationContext
from common.certificates.report import report_certificates
from common.certificates.rules import certificate_steps, deferred_ca_change, publication_steps
from common.certificates.spec import bundle_config_map_name
from common.control.admission import Exemption, Operation, OperationType
from common.control.key import Key
from common.control.plan import Manifest, Plan, Step
from common.kube.resource import CONFIG_MAP
from common.replicated import objects, rollout
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import CORE, ClusterObservation, core_operation


def _context(app: ReplicatedApplication, observed: ClusterObservation) -> RotationContext:
    ca = observed.certificates.authority
    pods = [member.pod for member in observed.members if member.pod is not None]
    trusts = ca is not None and all(pod.annotations.get(objects.TRUST) == str(ca.trust) for pod in pods)
    at_rest = not pods or not (observed.blocker or rollout.outdated_members(app, observed))
    annotations = observed.resource.metadata.annotations
    return RotationContext(now=observed.now, annotations=annotations, all_trust=trusts and at_rest, at_rest=at_rest)


def operation(app: ReplicatedApplication, observed: ClusterObservation) -> Operation | None:
    """Return the change of the CA that is due. The restarts that follow it are a rollout."""
    context = replace(_context(app, observed), at_rest=True, defers_restarts=True)
    change = deferred_ca_change(objects.desired_certificates(observed.key), observed.certificates, context)
    if not change:
        return None
    exemptions = rollout.certificate_exemptions(observed, observed.certificates.expires)
    if observed.operations.hibernation.stopped:
        exemptions = (Exemption.NO_RESTART,)
    obstacle = "" if _context(app, observed).at_rest else "all members to be healthy and up to date"
    return Operation(OperationType.CA_ROTATION, change, obstacle=obstacle, exemptions=exemptions, identity=CORE)


def steps(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Step, ...]:
    """Return the steps for the CA and the certificates."""
    change = core_operation(observed, OperationType.CA_ROTATION)
    context = replace(_context(app, observed), defers_restarts=change is not None and not observed.gate.admits(change))
    return certificate_steps(objects.desired_certificates(observed.key), observed.certificates, context)


def report(observed: ClusterObservation) -> Plan:
    """Report when the certificates expire, and by when clients must have loaded a new CA."""
    desired = objects.desired_certificates(observed.key)
    annotations = observed.resource.metadata.annotations
    return report_certificates(desired, observed.certificates, annotations, observed.now)


def publication(key: Key) -> PublishCaBundle:
    """Return the call that publishes the cluster's CAs."""
    desired = objects.desired_certificates(key)
    return PublishCaBundle(bundle_config_map_name(desired.authority), desired.secrets["admin"])


def publish_steps(observed: ClusterObservation, extras: Sequence[Manifest]) -> tuple[Step, ...]:
    """Return the step that publishes the CAs, unless the application has its own ConfigMap of that name."""
    call = publication(observed.key)
    if any(extra["kind"] == CONFIG_MAP.kind and extra["metadata"]["name"] == call.config_map for extra in extras):
        return ()
    return publication_steps(call, observed.certificates)

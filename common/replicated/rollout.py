"""The rules that restart the members of a replicated cluster. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from common.control.admission import Exemption, Operation, OperationType
from common.control.outcome import REQUEUE_SOON_SECONDS, proceed, wait
from common.control.plan import Plan
from common.control.reporting.operation_status import is_reported_running
from common.features.certificates import overlap
from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA
from common.features.resize.observation import RECORD
from common.features.resize.rules import with_resize_obstacle
from common.operations.gate import Gate
from common.operations.repair import PodState, repair_reason
from common.replicated import objects, volume_record
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import (
    CORE,
    ClusterObservation,
    Member,
    core_operation,
    delete_pod,
    resizes_of,
    restart,
    when_admitted,
)
from common.text import epoch

MISSING_PVC_SECONDS = 10.0  # a pod can reach the cache before its PVC
TYPES = (OperationType.UPGRADE, OperationType.RESTART)
_HANDOVERS = (OperationType.SCALE_DOWN, OperationType.SWITCHOVER, OperationType.VOLUME_MOVE)


def restart_order(app: ReplicatedApplication, observed: ClusterObservation) -> list[Member]:
    """Return the members with the highest ordinal first, and the leader last."""
    descending = reversed(observed.members)
    return sorted(descending, key=lambda member: app.is_leader(observed, member))


def outdated_members(app: ReplicatedApplication, observed: ClusterObservation) -> list[Member]:
    """Return the members that need a restart, in its order."""
    digest = objects.pod_annotations(app, observed)[objects.DIGEST]
    is_applied = observed.workload is not None and observed.workload.metadata.annotations.get(objects.DIGEST) == digest
    resizing = resizes_of(observed).in_place if is_applied else []
    return [m for m in restart_order(app, observed) if _differs(m, digest) and m.name not in resizing]


def _differs(member: Member, digest: str) -> bool:
    """An unfinished resize may have given a pod other resources than its digest says."""
    pod = member.pod
    return pod is not None and (pod.annotations.get(objects.DIGEST) != digest or RECORD in pod.annotations)


def _is_deployed(app: ReplicatedApplication, observed: ClusterObservation) -> bool:
    """Whether a pod that is deleted now comes back with the desired template."""
    workload = observed.workload
    digest = objects.pod_annotations(app, observed)[objects.DIGEST]
    return workload is not None and workload.is_observed and workload.metadata.annotations.get(objects.DIGEST) == digest


def operation(app: ReplicatedApplication, observed: ClusterObservation, others: Gate) -> Operation | None:
    """Return the upgrade or rolling restart that is requested or under way."""
    outdated = outdated_members(app, observed)
    running = next((type_ for type_ in TYPES if is_reported_running(observed.resource, type_)), None)
    down = [m for m in observed.members if running and m.problem and (m not in outdated or _is_stopping(m))]
    # A handover also takes a member down, and brings it back with the new template.
    yields = any(other.started and other.type in _HANDOVERS for other in others.operations)
    if not outdated:
        if running is None or not down or yields:
            return None
        last = Operation(running, f"a restart of {down[0].name}", started=True, identity=CORE)
        return last if others.admits(last) else None
    version = objects.desired_version(app, observed)
    versions = {member.version for member in observed.members if member.version}
    is_upgrade = bool(versions - {version})
    description = f"a restart of {outdated[0].name}"
    expires = min(float(m.pod.annotations.get(objects.EXPIRES, "inf")) for m in outdated if m.pod)
    rollout = Operation(
        OperationType.UPGRADE if is_upgrade else OperationType.RESTART,
        f"{description} for the upgrade to {version}" if is_upgrade else description,
        started=(bool(down) or len(versions) > 1) and not yields and not observed.operations.hibernation.stopped,
        exemptions=_certificate_exemptions(observed, expires),
        identity=CORE,
    )
    return with_resize_obstacle(rollout, resizes_of(observed))


def expiry_exemptions(observed: ClusterObservation, expires: float) -> tuple[Exemption, ...]:
    """Return the exemption for replacing a certificate that cannot wait for the next window."""
    return () if observed.operations.window.defers(expires) else (Exemption.CERTIFICATE_EXPIRES,)


def _certificate_exemptions(observed: ClusterObservation, expires: float) -> tuple[Exemption, ...]:
    """Return why the members' certificates cannot wait for the next window."""
    exemptions = expiry_exemptions(observed, expires)
    return (*exemptions, Exemption.CA_REVOKED) if _trusts_revoked_ca(observed) else exemptions


def _trusts_revoked_ca(observed: ClusterObservation) -> bool:
    """Members trust a CA that was removed on request until they restart."""
    ca = observed.certificates.authority
    annotations = observed.resource.metadata.annotations
    if ca is None or overlap.is_revoking(ca, annotations):
        return ca is not None
    was_removed = annotations.get(REMOVE_PREVIOUS_CA, "") not in ("", ca.spent_removal)
    loaded = {member.pod.annotations.get(objects.TRUST) for member in observed.members if member.pod is not None}
    return was_removed and bool(loaded - {str(ca.trust)})


def _is_stopping(member: Member) -> bool:
    return member.pod is not None and member.pod.deletion_timestamp is not None


def has_lost_pvc(observed: ClusterObservation, member: Member) -> bool:
    """Whether a pod waits for a PVC that the StatefulSet creates only with the next pod."""
    if member.pod is None or member.pvc is not None or member.has_unmanaged_pvc:
        return False
    return observed.now > epoch(member.pod.creation_timestamp) + MISSING_PVC_SECONDS


def replace_stuck_pod(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Replace a pod that does not work, so that correcting a bad edit ends its rollout."""
    if not observed.blocker or not _is_deployed(app, observed) or any(map(_is_stopping, observed.members)):
        return None
    outdated = outdated_members(app, observed)
    for member in observed.members:
        if member.pod is not None and has_lost_pvc(observed, member):
            return proceed("ReplacingPod", f"Recreating {member.name}, whose PVC is gone", delete_pod(member.pod))
        if member.has_unmanaged_pvc or volume_record.is_given_up(observed, member):
            continue
        if member in outdated and _is_stuck(app, observed, member, outdated):
            return restart(member, "Restarting", f"Restarting {member.name}, which is outdated and not healthy")
    return None


def _is_stuck(
    app: ReplicatedApplication, observed: ClusterObservation, member: Member, outdated: Sequence[Member]
) -> bool:
    """A running member that has not failed yet is restarted only if the template works wherever it was tried."""
    if resizes_of(observed).blocker_of(member.name):
        return False
    if repair_reason(_repair_state(app, observed, member)):
        return True
    if not member.problem or any(other.problem for other in observed.members if other not in outdated):
        return False
    if not member.ready:
        return member is next(other for other in outdated if not other.ready)
    return len(outdated) == 1 and len(observed.members) > 1 and not app.is_leader(observed, member)


def _repair_state(app: ReplicatedApplication, observed: ClusterObservation, member: Member) -> PodState:
    """A ready member without facts may only be out of the operator's reach. `restart` refuses to lose data."""
    if member.facts is None and not member.ready:
        return PodState(failure="it does not run")
    if member.pod is None or not member.problem:
        return PodState()
    if float(member.pod.annotations.get(objects.EXPIRES, "inf")) <= observed.now:
        return PodState(failure="its certificate has expired")
    if member.facts is None:
        return PodState()
    age = observed.now - epoch(member.pod.creation_timestamp)
    outage = observed.operations.outage
    is_needed = app.is_leader(observed, member)
    return PodState(down_seconds=min(age, outage.unavailable_seconds if is_needed else outage.degraded_seconds))


def roll_out(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Restart one outdated member while all are healthy."""
    rolling = core_operation(observed, *TYPES)
    if rolling is None or resizes_of(observed).blocker or not (outdated := outdated_members(app, observed)):
        return None
    return when_admitted(observed, rolling, _restart_next(app, observed, outdated))


def _restart_next(app: ReplicatedApplication, observed: ClusterObservation, outdated: Sequence[Member]) -> Plan:
    member = outdated[0]
    waiting = f"Waiting to restart {member.name}"
    if observed.blocker:
        unhealthy = next((m for m in outdated if m.problem and m.ready and m.pvc and not m.losing_volume), None)
        remedy = f". If the edit repairs {unhealthy.name}, delete that pod" if unhealthy else ""
        return wait("Restarting", f"{waiting}: {observed.blocker}{remedy}", REQUEUE_SOON_SECONDS)
    if not _is_deployed(app, observed):
        return wait("Restarting", f"{waiting}: the StatefulSet is being updated")
    return restart(member, "Restarting", f"Restarting {member.name} with the current pod template")

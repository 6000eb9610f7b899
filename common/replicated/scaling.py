"""The rules that add and remove the members of a replicated cluster. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.outcome import proceed, wait
from common.control.plan import Apply, Plan, Reason
from common.replicated import objects, volume_record
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import (
    CORE,
    REMOVED_PVC,
    ClusterObservation,
    Member,
    core_operation,
    delete_pvc,
    record,
    when_admitted,
)

ANOTHER_LEADER = "another member to become the leader"


def leader_must_change(observed: ClusterObservation, name: str) -> Reason:
    """Return why a member keeps its volume."""
    message = f"{name} is the leader, so its volume cannot be deleted. Make another member the leader"
    if len(observed.members) == 1:
        message += ", after raising spec.size"
    return Reason("LeaderMustChange", message)


def removed_member(observed: ClusterObservation) -> Member | None:
    """Return the member that `scale_down` has removed, while its PVC exists."""
    return next((m for m in observed.removed if m.pvc and m.pvc.uid == observed.state.get(REMOVED_PVC)), None)


def leaving_member(observed: ClusterObservation) -> Member | None:
    """Return the member that is being removed, or is the next to be."""
    is_too_large = len(observed.members) > volume_record.desired_size(observed)
    return removed_member(observed) or (observed.members[-1] if is_too_large else None)


def operation(app: ReplicatedApplication, observed: ClusterObservation) -> Operation | None:
    """Return the change of size that is requested or under way."""
    desired = volume_record.desired_size(observed)
    if len(observed.members) < desired:
        obstacle = "an unmanaged PVC to be labeled or deleted" if observed.unmanaged_pvcs else ""
        return Operation(OperationType.SCALE_UP, f"scaling to {desired} members", obstacle=obstacle, identity=CORE)
    member = leaving_member(observed)
    if member is None:
        return None
    removal = Operation(OperationType.SCALE_DOWN, f"the removal of {member.name}", identity=CORE)
    if app.is_leader(observed, member):
        return replace(removal, obstacle=ANOTHER_LEADER)
    return replace(removal, started=removed_member(observed) is not None)


def scale_up(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Add all new members at once."""
    addition = core_operation(observed, OperationType.SCALE_UP)
    if addition is None or not observed.gate.admits(addition):
        return None
    current = len(observed.members)
    desired = volume_record.desired_size(observed)
    scaled = Apply(objects.stateful_set(app, observed, desired), replicas_seen=current)
    return proceed("ScalingUp", f"Scaling from {current} to {desired} members", scaled)


def scale_down(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Remove the last member while the others are healthy, and then its PVC."""
    removal = core_operation(observed, OperationType.SCALE_DOWN)
    if removal is None or removal.obstacle:
        return None
    return when_admitted(observed, removal, _delete_removed_volume(observed) or _remove_last_member(app, observed))


def _remove_last_member(app: ReplicatedApplication, observed: ClusterObservation) -> Plan:
    *kept, last = observed.members
    if blocker := observed.blocker_without(last):
        return wait("ScalingDown", f"Waiting to remove {last.name}: {blocker}")
    if last.pvc is not None and observed.state.get(REMOVED_PVC) != last.pvc.uid:
        return record(observed, "ScalingDown", f"Removing {last.name}", REMOVED_PVC=last.pvc.uid)
    scaled = Apply(objects.stateful_set(app, observed, len(kept)), replicas_seen=len(kept) + 1)
    return proceed("ScalingDown", f"Removing {last.name}", scaled)


def _delete_removed_volume(observed: ClusterObservation) -> Plan | None:
    """Its data would be too old if the ordinal were used again."""
    member = removed_member(observed)
    if member is None or member.pvc is None:
        return None
    if member.pod is not None or member.losing_volume:
        return wait("ScalingDown", f"Waiting for {member.name} and its PVC to be deleted")
    if observed.blocker:
        return wait("ScalingDown", f"Keeping PVC {member.pvc.name}: {observed.blocker}")
    return proceed("ScalingDown", f"Deleting PVC {member.pvc.name}", delete_pvc(observed, member.pvc))

"""Moves the members to other volumes: an extra member joins, and then each one is rebuilt. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.objects.storage import orphan_stateful_set
from common.control.outcome import proceed, wait
from common.control.plan import Condition, Plan, Reason
from common.features.volumes import moves
from common.features.volumes.moves import MOVING_VOLUMES
from common.replicated import objects, scaling, volume_record, volumes
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import (
    CORE,
    ClusterObservation,
    Member,
    core_operation,
    delete_pod,
    delete_pvc,
    when_admitted,
)
from common.text import format_names


def problem(app: ReplicatedApplication, observed: ClusterObservation) -> Reason | None:
    """Return why the volumes in the spec cannot replace the current ones."""
    return next(iter(volumes.volumes(app, observed).move_problems), None)


def movable_members(app: ReplicatedApplication, observed: ClusterObservation) -> list[Member]:
    """Return the members that can be rebuilt, in order. One that is out of service anyway goes first."""
    members = [member for member in volume_record.members_to_move(observed) if not app.is_leader(observed, member)]
    return sorted(members, key=lambda member: (not member.losing_volume, not member.problem))


def remaining_leader(app: ReplicatedApplication, observed: ClusterObservation) -> Member | None:
    """Return the leader if the move can go on only under another one."""
    member = volume_record.rebuilding_member(observed)
    if member is None and not movable_members(app, observed):
        member = next(iter(volume_record.members_to_move(observed)), None)
    return member if member is not None and app.is_leader(observed, member) else None


def operation(app: ReplicatedApplication, observed: ClusterObservation) -> Operation | None:
    """Return the move that is requested or under way."""
    rebuilding = volume_record.rebuilding_member(observed)
    member = rebuilding or next(iter(movable_members(app, observed) or volume_record.members_to_move(observed)), None)
    if member is None:
        return None
    move = Operation(OperationType.VOLUME_MOVE, f"moving the volume of {member.name}", identity=CORE)
    if rebuilding is None and problem(app, observed) is not None:
        return replace(move, obstacle="a correction of spec.storage")
    if app.is_leader(observed, member):
        return replace(move, obstacle=scaling.ANOTHER_LEADER)
    return replace(move, started=rebuilding is not None)


def update_record(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Record the PVCs that an edit replaces while the claim template still shows the edit, and drop what is done."""
    before = volume_record.recorded(observed)
    keeps_template = observed.workload is not None and problem(app, observed) is not None
    after = before if keeps_template else volume_record.planned(observed)
    if volume_record.rebuilding_member(observed) is None:
        kept = observed.members[: observed.spec.size]
        movable = movable_members(app, observed)
        is_needed = any(member in kept for member in movable)
        # A replacement is recorded before its PVC is deleted, and must survive an interruption between the two.
        pending = [volume_record.Replacement(member.name, member.pvc.uid) for member in movable if member.pvc]
        replacement = before.replacement if before.replacement in pending else None
        after = replace(after, replacement=replacement, extra_member=before.extra_member and is_needed)
    if after == before:
        return None
    return proceed(MOVING_VOLUMES, "Recording which PVCs remain to be replaced", volume_record.store(observed, after))


def update_claim_template(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Recreate the StatefulSet, whose claim template is immutable."""
    if observed.workload is None or objects.template_volume(observed) == objects.desired_volume(observed):
        return None
    if problem(app, observed) is not None:
        return None
    if scaling.removed_member(observed) is not None:
        return None  # a new StatefulSet starts a member on every PVC
    meta = observed.workload.metadata
    successor = objects.stateful_set(app, replace(observed, workload=None), len(observed.members))
    delete = orphan_stateful_set(meta.namespace, meta.name, meta.uid, successor=successor)
    reason = MOVING_VOLUMES if volume_record.recorded(observed).move else "GrowingVolumes"
    return proceed(reason, f"Recreating StatefulSet {meta.name}; its pods keep running", delete)


def replace_unbound_pvc(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Delete a PVC that never got a volume, once the spec has been corrected. It has no data."""
    if objects.template_volume(observed) != objects.desired_volume(observed):
        return None
    unbound = volume_record.planned(observed).unbound
    for member in volume_record.member_group(observed).members:
        if member.pvc is not None and member.pvc.uid in unbound and not member.pvc.terminating:
            return moves.replace_unbound_pvc(observed.key.namespace, member)
    return None


def move_volume(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Rebuild one member on a new volume, while `spec.size` others are healthy and so have all the data."""
    move = core_operation(observed, OperationType.VOLUME_MOVE)
    if move is None or move.obstacle:
        return None
    return when_admitted(observed, move, _next_step(app, observed))


def _next_step(app: ReplicatedApplication, observed: ClusterObservation) -> Plan:
    movable = movable_members(app, observed)
    member = volume_record.rebuilding_member(observed) or movable[0]
    desired = objects.desired_volume(observed)
    message = f"Rebuilding {member.name} on a volume of {desired}"
    if blocker := observed.blocker_without(member):
        return wait(MOVING_VOLUMES, f"Waiting to move the volume of {member.name}: {blocker}")
    if volume_record.is_given_up(observed, member) and member.pod and not member.pod.deletion_timestamp:
        return proceed(MOVING_VOLUMES, message, delete_pod(member.pod))
    if member.pvc is None or member not in movable or volume_record.is_given_up(observed, member):
        return wait(MOVING_VOLUMES, f"{message}: it {member.problem or 'has no PVC yet'}")
    if objects.template_volume(observed) != desired:
        return wait(MOVING_VOLUMES, "Waiting for the StatefulSet to be recreated")
    before = volume_record.recorded(observed)
    if not before.extra_member:
        adding = volume_record.store(observed, replace(before, extra_member=True))
        return proceed(MOVING_VOLUMES, f"Adding a member on a volume of {desired} for the move", adding)
    if len(observed.members) <= observed.spec.size:
        return wait(MOVING_VOLUMES, "Waiting for the extra member to be added")
    started = replace(before, replacement=volume_record.Replacement(member.name, member.pvc.uid))
    recording = () if started == before else (volume_record.store(observed, started),)
    return proceed(MOVING_VOLUMES, message, *recording, delete_pvc(observed, member.pvc))


def unmoved_condition(observed: ClusterObservation) -> Condition | None:
    """Report the PVCs that have another class than the spec, although no edit asks to move them."""
    names = [pvc.name for pvc in moves.unmoved_pvcs(volume_record.member_group(observed)) if pvc.capacity]
    if not names or volume_record.planned(observed).move is not None:
        return None
    message = (
        f"Ignoring spec.storage.storageClassName for PVC {format_names(names)}, which got another class from a policy "
        "or an earlier spec. To move it, remove the field, wait until the cluster is Ready, and set it again"
    )
    return Condition("FieldsNotActedOn", "True", "NotSupportedYet", message)

"""Moves the members to new volumes by replacing one at a time. `scaling` adds the extra member and each replacement."""

from __future__ import annotations

from common.sdk import Plan, proceed, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, join_names
from common.sdk.volumes import MOVING_VOLUMES, active_move, awaits_template, may_replace_pvcs
from etcd_operator.cluster.calls import RemoveMember, VerifyCopies
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.member_changes import (
    remaining_pvcs,
)
from etcd_operator.membership.observation import Member
from etcd_operator.membership.scaling import is_caught_up, transfer_leadership
from etcd_operator.operations.gate import with_admission
from etcd_operator.upgrade.rules import target_release
from etcd_operator.volumes.move_checks import admitted_move, warn_move_blocked
from etcd_operator.volumes.move_observation import desired_move, pvcs_to_replace
from etcd_operator.volumes.pvcs import orphan_delete
from etcd_operator.workload.groups import member_group


def await_move_record(observed: Observation) -> Plan | None:
    """Report a move that only starts with the next reconcile, so that the cluster is not Ready in between."""
    move = desired_move(observed)
    if move is None or (active_move(member_group(observed)) is not None and observed.stateful_set is not None):
        return None
    return wait(MOVING_VOLUMES, f"Starting the move to volumes of {move.target}", REQUEUE_SOON_SECONDS)


def update_pvc_template(observed: Observation) -> Plan | None:
    """Recreate the StatefulSet for the move's target.

    This does not wait for a stable cluster, because a revert must get past a member whose new PVC is never bound.
    """
    group = member_group(observed)
    live = observed.stateful_set
    if live is None or not awaits_template(group) or warn_move_blocked(observed):
        return None
    message = f"Recreating StatefulSet {observed.key.name} for volumes of {group.volume}; its pods keep running"
    if live.terminating or not live.settled or target_release(observed).version != live.version:
        return wait(MOVING_VOLUMES, message, REQUEUE_SOON_SECONDS)
    return proceed(MOVING_VOLUMES, message, orphan_delete(observed, live))


def remove_learner_on_old_volume(observed: Observation) -> Plan | None:
    """Start a learner over if its volume is to be replaced anyway, as after a revert."""
    learner = observed.learner
    group = member_group(observed)
    if learner is None or not may_replace_pvcs(group):
        return None
    if all(pvc.pod != learner.pod for pvc in pvcs_to_replace(observed)):
        return None
    message = f"Removing learner {learner.pod}: its volume is not of {group.volume}"
    return proceed(MOVING_VOLUMES, message, RemoveMember(learner.pod, learner.id))


def replace_volume(observed: Observation) -> Plan | None:
    """Remove the next member that has an old volume, the leader last. Its PVC is deleted before it rejoins."""
    move = desired_move(observed)
    if move is None or (operation := admitted_move(observed)) is None:
        return None
    if target_release(observed).version != observed.deployed_version:
        return None  # this reconcile starts an upgrade
    pods = [pvc.pod for pvc in remaining_pvcs(observed)]
    work = f"{join_names(pods)} to volumes of {move.target}"
    old = [member for member in observed.own_voters if member.pod in pods]
    member = min(old, key=lambda m: (m.leader, m.ordinal), default=None)
    if member is None:
        return None
    if blocker := replacement_blocker(observed, member):
        # A restart may be what fixes a member.
        fixable = any(pod.outdated for pod in observed.pods)
        return None if fixable else wait(MOVING_VOLUMES, f"Waiting to move {work}: {blocker}", REQUEUE_SOON_SECONDS)
    if observed.must_transfer_leadership(member):
        return transfer_leadership(observed, member, MOVING_VOLUMES)
    if observed.has_just_started_voter:
        return wait(MOVING_VOLUMES, "Waiting for the members' connections to stabilize", REQUEUE_SOON_SECONDS)
    message = f"Replacing {member.pod} to move it to a volume of {move.target}"
    plan = proceed(MOVING_VOLUMES, message, VerifyCopies(member.id), RemoveMember(member.pod, member.id))
    return with_admission(observed, operation, plan)


def replacement_blocker(observed: Observation, leaving: Member) -> str:
    """Return why the other members are not a full, healthy cluster on their own, or an empty string."""
    others = [member for member in observed.own_voters if member.id != leaving.id]
    if len(others) < observed.spec.size or observed.learner is not None:
        return "another member must join first"
    if unhealthy := [m.pod for m in observed.own_voters if not (m.alive and is_caught_up(observed, m))]:
        return f"{join_names(unhealthy)} must be healthy first{observed.pod_problems}"
    if unready := [p.name for p in observed.pods if not p.ready and any(m.pod == p.name for m in others)]:
        return f"{join_names(unready)} must be ready first{observed.pod_problems}"
    if terminating := [c.name for c in observed.claims if c.terminating and any(m.pod == c.pod for m in others)]:
        return f"PVC {join_names(terminating)} is being deleted"
    return f"alarm {observed.alarms[0].name} is active" if observed.alarms else ""

"""Adds members as learners, promotes them, and removes surplus members and their PVCs."""

from __future__ import annotations

from common.sdk import Action, Delete, Plan, proceed, timestamp, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, join_names
from common.sdk.volumes import MOVING_VOLUMES
from etcd_operator.api.versions import LEARNERS_SINCE, can_add_member_while_degraded
from etcd_operator.cluster.calls import AddLearner, MoveLeader, PromoteMember, RemoveMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import holds_removed_member_data, save_attempt
from etcd_operator.maintenance.volume_space import is_out_of_space
from etcd_operator.membership.bootstrap import delete_pod
from etcd_operator.membership.evidence import voters_at_risk
from etcd_operator.membership.links import describe_down
from etcd_operator.membership.member_changes import (
    join_operation,
    scale_down_operation,
)
from etcd_operator.membership.observation import Member
from etcd_operator.operations.gate import admits, with_admission
from etcd_operator.volumes.move_checks import desired_size
from etcd_operator.workload.names import peer_url

CATCH_UP_BASE_SECONDS = 900.0
MIN_SYNC_BYTES_PER_SECOND = 2 << 20
"""The slowest transfer rate that `catch_up_timeout` allows for."""
MAX_LAG_ENTRIES = 1000
"""About what a busy cluster writes between two status requests. etcd also requires 90% of the leader's index."""


def start_joining_member(observed: Observation) -> Plan | None:
    """Recreate a pod that started before its member was added, so that it reads the new member list without backoff.

    An initial voter is left alone: it may have data and just not have reported yet. So is an ephemeral pod that is not
    failing: it may be joining right now, and the new member would lose its data with the pod.
    """
    record = observed.record
    if record is None or not record.existing:
        return None
    for member in observed.joining:
        pod = observed.pod(member.pod)
        if pod is None or pod.terminating or member.alive or (observed.ephemeral and not pod.failure_reason):
            continue
        if was_added(observed, member) and not record.may_start_empty(member.pod):
            return proceed("Joining", f"Recreating pod {pod.name} so that it can join", delete_pod(observed, pod))
    return None


def was_added(observed: Observation, member: Member) -> bool:
    """Whether the member was added after bootstrap. Before 3.4 the member list cannot show this, so it is assumed."""
    runs = observed.deployed_version
    return member.learner or (runs is not None and runs < LEARNERS_SINCE)


def promote_learner(observed: Observation) -> Plan | None:
    """Promote the learner once it has caught up, or remove it if it is stuck or no longer needed.

    etcd allows one learner, so a stuck one blocks all other changes (etcd-io/etcd-operator #333). It is retried on a
    cleared volume, with backoff.
    """
    learner = observed.learner
    if learner is None or not learner.pod:
        return None
    if learner.ordinal >= desired_size(observed):
        return proceed("Resizing", f"Removing surplus learner {learner.pod}", RemoveMember(learner.pod, learner.id))
    if is_out_of_space(observed, learner):  # an empty volume of the same size would fill up again
        return wait("Joining", f"Waiting for space on the volume of {learner.pod}")
    if not learner.alive or not learner.started:  # until then, the member list lets its pod start without data
        if learner.unresponsive:
            return _remove_learner_for_retry(observed, learner, f"{learner.pod} did not start{observed.pod_problems}")
        return wait("Joining", f"Waiting for {learner.pod} to start{observed.pod_problems}", REQUEUE_SOON_SECONDS)
    if not is_caught_up(observed, learner):
        if learner.pod_seconds >= catch_up_timeout(observed):
            message = f"Removing learner {learner.pod}: it did not catch up in {learner.pod_seconds:.0f} seconds"
            return _remove_learner_for_retry(observed, learner, message)
        return await_catch_up(learner)
    return proceed("Joining", f"Promoting {learner.pod}: it has caught up", PromoteMember(learner.pod, learner.id))


def await_catch_up(learner: Member) -> Plan:
    """Wait for a learner that responds, but is behind the leader or cut off from it."""
    detail = f": {describe_down([learner])}" if learner.cut_off else ""
    return wait("Joining", f"Waiting for learner {learner.pod} to catch up{detail}", REQUEUE_SOON_SECONDS)


def _remove_learner_for_retry(observed: Observation, learner: Member, message: str) -> Plan:
    return save_attempt(observed, proceed("Joining", message, RemoveMember(learner.pod, learner.id)), learner.pod)


def catch_up_timeout(observed: Observation) -> float:
    """Return the seconds that a learner has to catch up: a base time plus a slow transfer of the database."""
    return CATCH_UP_BASE_SECONDS + max((m.db_size for m in observed.voters), default=0) / MIN_SYNC_BYTES_PER_SECOND


def is_caught_up(observed: Observation, learner: Member) -> bool:
    """Whether the member reaches the leader, and its raft index is close to the leader's."""
    leader = observed.leader
    return leader is not None and not learner.cut_off and leader.raft_index - learner.raft_index <= MAX_LAG_ENTRIES


def add_member(observed: Observation) -> Plan | None:
    """Add the missing member with the lowest ordinal as a learner, on an empty volume.

    A new voter would count toward the quorum before it has any data. Source: etcd, "Learner".
    """
    if observed.protocol.downgrade_to is not None:
        return None  # etcd rejects new members of either version: "incompatible with current running cluster"
    ordinal = _first_vacant_ordinal(observed)
    if ordinal is None or not _may_join(observed):
        return None
    pod = observed.pod_name(ordinal)
    if (preparation := _prepare_pod(observed, pod)) is not None:
        return preparation
    ends = observed.maintenance_state.backoff_until(pod, observed.now, free=1)
    if ends:
        message = f"{pod} was replaced {observed.maintenance_state.tries[pod].count} times{observed.pod_problems}"
        return wait("LearnerStuck", f"{message}; the next attempt is at {timestamp(ends)}")
    first = [*observed.joining, *(m for m in observed.members if m.learner)]
    if first or observed.leader is None:
        return wait(
            "Joining", f"Waiting for {join_names({m.pod or m.url for m in first}) or 'a leader'} before adding {pod}"
        )
    if down := members_blocking_join(observed):
        if any(p.outdated for p in observed.pods if p.name in down):
            return None  # the new template may fix it
        return wait("Joining", f"Cannot add {pod} until {join_names(down)} responds{observed.pod_problems}")
    if ordinal >= observed.spec.size:
        why = f"Adding {pod} for the duration of the volume move, so that there are never fewer copies of the data"
        return proceed(MOVING_VOLUMES, why, AddLearner(pod, peer_url(observed, ordinal)))
    replaced = ordinal < observed.replicas
    why = f"Adding {pod} to replace a removed member" if replaced else f"Scaling up to {observed.spec.size} members"
    return proceed("Replacing" if replaced else "Resizing", why, AddLearner(pod, peer_url(observed, ordinal)))


def _may_join(observed: Observation) -> bool:
    """The members of an import are part of it, and `desired_size` has admitted the extra member of a move."""
    operation = None if observed.importing else join_operation(observed)
    return operation is None or admits(observed, operation)


def _prepare_pod(observed: Observation, pod: str) -> Plan | None:
    """Make sure that a learner starts on an empty volume, from a template that keeps it out of the client Service."""
    pvc = observed.pvc_of(pod)
    running = observed.pod(pod)
    if pvc is not None and pvc.terminating:
        # A PVC stays while a pod uses it, and an interrupted reconcile may have left the pod behind.
        if running is not None and not running.terminating:
            return proceed("Replacing", f"Deleting {pod} to release its old PVC", *_delete_pvc_and_pod(observed, pod))
        return wait("Joining", f"Waiting for the old PVC of {pod} to be deleted", REQUEUE_SOON_SECONDS)
    if running is not None and running.terminating:
        return wait("Joining", f"Waiting for old pod {pod} to terminate{observed.pod_problems}", REQUEUE_SOON_SECONDS)
    if may_hold_stale_data(observed, pod):
        return proceed("Replacing", f"Clearing stale member data from {pod}", *_delete_pvc_and_pod(observed, pod))
    live = observed.stateful_set
    if live is not None and live.guard is None and not live.settled:
        return wait("Joining", "Waiting for the StatefulSet to observe its new template", REQUEUE_SOON_SECONDS)
    if running is not None and running.predates_guard:
        return proceed("Joining", f"Recreating pod {pod} so that it can join", delete_pod(observed, running))
    return None


def _first_vacant_ordinal(observed: Observation) -> int | None:
    return next((i for i in range(desired_size(observed)) if observed.member_of(observed.pod_name(i)) is None), None)


def members_blocking_join(observed: Observation) -> list[str]:
    """Return the members whose absence makes etcd reject any new member ("unhealthy cluster").

    A failing call would also block the steps after it, such as snapshots and PVC expansion. Before 3.5.30 and 3.6.11
    all voters must be up; later releases need a quorum of the enlarged cluster. A ready pod counts as up, because the
    leader may reach it even if the operator cannot. Source: etcd-io/etcd #10738, #16798, #21640.
    """
    ready = {p.name for p in observed.pods if p.ready}
    down = [m.pod for m in observed.voters if m.pod and not m.alive and (m.cut_off or m.pod not in ready)]
    up = len(observed.voters) - len(down)
    version = observed.leader.version if observed.leader is not None else None
    enough = (
        version is not None and can_add_member_while_degraded(version) and up >= (len(observed.voters) + 1) // 2 + 1
    )
    return [] if enough else down


def scale_down(observed: Observation) -> Plan | None:
    """Remove the surplus member with the highest ordinal, after transferring its leadership to avoid an election.

    If a downgrade keeps a desired member from joining, it must finish first, and it needs the existing members.
    """
    surplus = [m for m in observed.voters if m.ordinal >= desired_size(observed)]
    if not surplus or (observed.protocol.downgrade_to is not None and _first_vacant_ordinal(observed) is not None):
        return None
    if len(observed.voters) <= observed.spec.size:
        return None  # it stands in for a desired member that cannot join yet
    operation = scale_down_operation(observed)
    if not admits(observed, operation):
        return None
    member = max(surplus, key=lambda m: m.ordinal)
    if not observed.has_quorum_without(member):
        return wait("QuorumAtRisk", f"Cannot remove {member.pod}: the remaining members have no quorum")
    if endangered := voters_at_risk(observed, member):
        return wait("QuorumAtRisk", f"Cannot remove {member.pod}: the PVC of {join_names(endangered)} is being deleted")
    if observed.must_transfer_leadership(member):
        return transfer_leadership(observed, member, "Resizing")
    if observed.has_just_started_voter:
        return wait("Resizing", "Waiting for the members' connections to stabilize", REQUEUE_SOON_SECONDS)
    message = f"Scaling down to {observed.spec.size} members"
    return with_admission(observed, operation, proceed("Resizing", message, RemoveMember(member.pod, member.id)))


def transfer_leadership(observed: Observation, leader: Member, code: str) -> Plan:
    """Move the leadership to the most up-to-date healthy voter."""
    successor = observed.best_successor(leader)
    if successor is None:
        return wait(code, f"No member can take over leadership from {leader.pod}")
    message = f"Moving leadership from {leader.pod} to {successor.pod}"
    return proceed(code, message, MoveLeader(leader.id, successor.id, successor.pod))


def delete_unused_pvcs(observed: Observation) -> Plan | None:
    """Delete the PVCs of removed members, so that a later member with the same ordinal starts empty."""
    if observed.stateful_set is None:
        return None
    size = desired_size(observed)
    if terminating := [p.name for p in observed.pods if p.ordinal >= size and observed.member_of(p.name) is None]:
        return wait("Resizing", f"Waiting for {join_names(terminating)} to terminate")
    surplus = (c for c in observed.claims if c.ordinal >= max(size, observed.replicas))
    left = [c for c in surplus if not c.terminating and observed.member_of(c.pod) is None]
    if not left or voters_at_risk(observed):
        return None
    actions = (Delete("v1", "PersistentVolumeClaim", observed.key.namespace, c.name, c.uid) for c in left)
    return proceed("Resizing", f"Deleting the PVC of removed member {join_names([c.pod for c in left])}", *actions)


def may_hold_stale_data(observed: Observation, pod: str) -> bool:
    """Whether the pod's volume may hold another member's data. This includes a PVC that is older than the pod."""
    pvc = observed.pvc_of(pod)
    return holds_removed_member_data(observed, pod) or (pvc is not None and pvc.ordinal >= observed.replicas)


def _delete_pvc_and_pod(observed: Observation, pod: str) -> list[Action]:
    """Delete the PVC and then the pod that uses it. The StatefulSet recreates both."""
    actions: list[Action] = []
    pvc = observed.pvc_of(pod)
    running = observed.pod(pod)
    if pvc is not None and not pvc.terminating:
        actions.append(Delete("v1", "PersistentVolumeClaim", observed.key.namespace, pvc.name, pvc.uid))
    if running is not None and not running.terminating:
        actions.append(Delete("v1", "Pod", observed.key.namespace, running.name, running.uid))
    return actions


def must_join_as_voter(observed: Observation) -> bool:
    """Whether a member may run etcd 3.3, which panics when an upgraded leader adds a learner."""
    line = observed.cluster_minor
    return line is not None and line < LEARNERS_SINCE.line

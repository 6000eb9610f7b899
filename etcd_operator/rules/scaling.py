"""Adds members as learners, promotes them, and removes surplus members and their PVCs."""

from __future__ import annotations

from common.control.condition import timestamp
from common.control.outcome import REQUEUE_SOON_SECONDS, join_names, proceed, wait
from common.control.plan import Action, Delete, Plan
from etcd_operator.api.versions import LEARNERS_SINCE, can_add_member_while_degraded
from etcd_operator.objects.names import peer_url
from etcd_operator.observation.calls import AddLearner, MoveLeader, PromoteMember, RemoveMember
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.evidence import voters_at_risk
from etcd_operator.observation.members import Member
from etcd_operator.rules.bootstrap import delete_pod
from etcd_operator.rules.state import holds_removed_member_data, save_state_after

CATCH_UP_BASE_SECONDS = 900.0
MIN_SYNC_BYTES_PER_SECOND = 2 << 20
"""Seconds, and bytes in a second, that a learner is given to catch up; see `patience`."""
MAX_LAG_ENTRIES = 1000
"""Raft entries that a member may lack: what a busy cluster writes between one answer and the next. etcd itself also
refuses to promote a learner that has less than 90 % of the leader's."""


def start_joining_member(observed: Observation) -> Plan | None:
    """A pod that was there before its member was added has read a list without itself, and backs off between tries.

    In this look the list is written anew; a new pod reads it at once. A voter of the first start is left alone: it may
    have its data, and only not have said so yet.
    """
    record = observed.record
    if record is None or not record.existing:
        return None
    for member in observed.joining:
        pod = observed.pod(member.pod)
        if (
            pod is None
            or pod.terminating
            or member.alive
            or record.may_start_empty(member.pod)
            or not was_added(observed, member)
        ):
            continue
        return proceed("Joining", f"{pod.name} may join now", delete_pod(observed, pod))
    return None


def was_added(observed: Observation, member: Member) -> bool:
    """It does not belong to the first start. Before 3.4 that cannot be told from the list."""
    runs = observed.stateful_set.version if observed.stateful_set is not None else None
    return member.learner or (runs is not None and runs < LEARNERS_SINCE)


def promote_learner(observed: Observation) -> Plan | None:
    """Give the learner its vote when it has caught up; take it out when it is not wanted, or never starts.

    etcd allows one learner at a time, so a stuck one would hold up every other change [etcd-io/etcd-operator #333]. One
    whose snapshot never arrives, or whose volume is full, is tried again on a cleared volume after ever longer pauses.
    """
    learner = observed.learner
    if learner is None or not learner.pod:
        return None
    if learner.ordinal >= observed.spec.size:
        return proceed("Resizing", f"{learner.pod} is no longer wanted", RemoveMember(learner.pod, learner.id))
    if not learner.alive:
        if learner.unresponsive:
            return _remove_learner_for_retry(observed, learner, f"{learner.pod} does not start{observed.pod_problems}")
        return wait("Joining", f"{learner.pod} starts as a learner{observed.pod_problems}", REQUEUE_SOON_SECONDS)
    if not is_caught_up(observed, learner):
        if learner.pod_seconds >= catch_up_timeout(observed):
            return _remove_learner_for_retry(
                observed, learner, f"{learner.pod} has not caught up in {learner.pod_seconds:.0f} s"
            )
        return wait("Joining", f"{learner.pod} catches up", REQUEUE_SOON_SECONDS)
    return proceed("Joining", f"{learner.pod} has caught up", PromoteMember(learner.pod, learner.id))


def _remove_learner_for_retry(observed: Observation, learner: Member, message: str) -> Plan:
    plan = proceed("Joining", message, RemoveMember(learner.pod, learner.id))
    return save_state_after(observed, plan, observed.notes.with_attempt(learner.pod, observed.now))


def catch_up_timeout(observed: Observation) -> float:
    """Seconds in which a learner should have caught up: some minutes, and what the database takes on a slow way."""
    return CATCH_UP_BASE_SECONDS + max((m.db_size for m in observed.voters), default=0) / MIN_SYNC_BYTES_PER_SECOND


def is_caught_up(observed: Observation, learner: Member) -> bool:
    """It lacks little of what the leader has."""
    leader = observed.leader
    return leader is not None and leader.raft_index - learner.raft_index <= MAX_LAG_ENTRIES


def add_member(observed: Observation) -> Plan | None:
    """Add the lowest member that is missing, one at a time, as a learner; on a volume that holds nothing.

    Source: etcd, "Learner": a new voter that has no data yet counts for the quorum from its first moment.
    """
    if observed.protocol.downgrade_to is not None:
        return None  # no member of either minor can join: "incompatible with current running cluster"
    ordinal = _first_vacant_ordinal(observed)
    if ordinal is None:
        return None
    pod = observed.pod_name(ordinal)
    pvc, running = observed.pvc_of(pod), observed.pod(pod)
    if pvc is not None and pvc.terminating:
        # A claim stays as long as a pod uses it; the pod may have been left when this was cut off half way.
        if running is not None and not running.terminating:
            return proceed(
                "Replacing", f"{pod} holds on to a volume that is being deleted", *_delete_pvc_and_pod(observed, pod)
            )
        return wait("Joining", f"the old volume of {pod} is being deleted", REQUEUE_SOON_SECONDS)
    if running is not None and running.terminating:
        return wait("Joining", f"the old pod of {pod} ends{observed.pod_problems}", REQUEUE_SOON_SECONDS)
    if may_hold_stale_data(observed, pod):
        return proceed(
            "Replacing", f"{pod} must start without the data of its former member", *_delete_pvc_and_pod(observed, pod)
        )
    ends = observed.notes.backoff_until(pod, observed.now, free=1)
    if ends:
        message = f"{pod} was replaced {observed.notes.tries[pod].count} times{observed.pod_problems}"
        return wait("LearnerStuck", f"{message}; it is tried again at {timestamp(ends)}")
    first = [*observed.joining, *(m for m in observed.members if m.learner)]
    if first or observed.leader is None:
        return wait("Joining", f"{join_names({m.pod or m.url for m in first}) or 'a leader'} must come first")
    if away := members_blocking_join(observed):
        if any(p.outdated for p in observed.pods if p.name in away):
            return None  # its new template may be what brings it back
        return wait("Joining", f"{join_names(away)} must answer before etcd lets {pod} join{observed.pod_problems}")
    replaced = ordinal < _replicas(observed)
    why = f"{pod} takes the place of a lost member" if replaced else f"{observed.spec.size} members are wanted"
    return proceed("Replacing" if replaced else "Resizing", why, AddLearner(pod, peer_url(observed, ordinal)))


def _first_vacant_ordinal(observed: Observation) -> int | None:
    return next((i for i in range(observed.spec.size) if observed.member_of(observed.pod_name(i)) is None), None)


def members_blocking_join(observed: Observation) -> list[str]:
    """Members that are down, and without which etcd takes no other in, not even as a learner ("unhealthy cluster").

    To ask all the same fails at every look, for as long as a node may be away, and takes with it what comes after:
    snapshots, and the larger volume that the member which is down may be waiting for. Until 3.5.30 and 3.6.11 all that
    vote have to be there, from then on as many as decide with one more. One that the kubelet finds ready is only out of
    our reach: the leader may well have it.
    Source: etcd-io/etcd #10738, #16798, #21640.
    """
    ready = {p.name for p in observed.pods if p.ready}
    away = [m.pod for m in observed.voters if m.pod and not m.alive and m.pod not in ready]
    there = len(observed.voters) - len(away)
    requested = observed.leader.version if observed.leader is not None else None
    enough = (
        requested is not None
        and can_add_member_while_degraded(requested)
        and there >= (len(observed.voters) + 1) // 2 + 1
    )
    return [] if enough else away


def scale_down(observed: Observation) -> Plan | None:
    """Take out the member with the highest number; its pod and its volume go when it is out of the list.

    Leadership is moved first, so that clients see no election. One at a time: 5 members become 3 by way of 4.
    Not while a downgrade keeps out a member that is to stay: that has to end first, and needs those that are there.
    """
    surplus = [m for m in observed.voters if m.ordinal >= observed.spec.size]
    if not surplus or (observed.protocol.downgrade_to is not None and _first_vacant_ordinal(observed) is not None):
        return None
    member = max(surplus, key=lambda m: m.ordinal)
    if not observed.has_quorum_without(member):
        return wait("QuorumAtRisk", f"without {member.pod} the members that answer would be no majority")
    if endangered := voters_at_risk(observed, member):
        return wait("QuorumAtRisk", f"Cannot remove {member.pod}: the PVC of {join_names(endangered)} is being deleted")
    if observed.must_transfer_leadership(member):
        return transfer_leadership(observed, member, "Resizing")
    if observed.has_just_started_voter:
        return wait("Resizing", "the members must have been connected for a while", REQUEUE_SOON_SECONDS)
    message = f"{observed.spec.size} members are wanted"
    return proceed("Resizing", message, RemoveMember(member.pod, member.id))


def transfer_leadership(observed: Observation, leader: Member, code: str) -> Plan:
    """Move the leadership to the most up-to-date healthy voter."""
    successor = observed.best_successor(leader)
    if successor is None:
        return wait(code, f"no member can take the leadership over from {leader.pod}")
    return proceed(
        code, f"{leader.pod} hands over to {successor.pod}", MoveLeader(leader.id, successor.id, successor.pod)
    )


def delete_unused_pvcs(observed: Observation) -> Plan | None:
    """Delete the claims of members that were taken out: a later member of that number must start without their data."""
    if observed.stateful_set is None:
        return None
    going = [p.name for p in observed.pods if p.ordinal >= observed.spec.size and observed.member_of(p.name) is None]
    if going:
        return wait("Resizing", f"{join_names(going)} ends")
    left = [
        c
        for c in observed.claims
        if c.ordinal >= max(observed.spec.size, observed.stateful_set.replicas)
        and not c.terminating
        and observed.member_of(c.pod) is None
    ]
    if not left or voters_at_risk(observed):
        return None
    actions = (Delete("v1", "PersistentVolumeClaim", observed.key.namespace, c.name, c.uid) for c in left)
    return proceed("Resizing", f"{join_names([c.pod for c in left])} was taken out", *actions)


def may_hold_stale_data(observed: Observation, pod: str) -> bool:
    """Its volume holds, or may hold, what another member left: a claim from before its pod ever was counts too."""
    pvc = observed.pvc_of(pod)
    return holds_removed_member_data(observed, pod) or (pvc is not None and pvc.ordinal >= _replicas(observed))


def _replicas(observed: Observation) -> int:
    return observed.stateful_set.replicas if observed.stateful_set is not None else 0


def _delete_pvc_and_pod(observed: Observation, pod: str) -> list[Action]:
    """Delete the claim and then the pod that still uses it; the StatefulSet makes both anew."""
    actions: list[Action] = []
    pvc, running = observed.pvc_of(pod), observed.pod(pod)
    if pvc is not None and not pvc.terminating:
        actions.append(Delete("v1", "PersistentVolumeClaim", observed.key.namespace, pvc.name, pvc.uid))
    if running is not None and not running.terminating:
        actions.append(Delete("v1", "Pod", observed.key.namespace, running.name, running.uid))
    return actions

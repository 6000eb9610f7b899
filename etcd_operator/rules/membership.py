"""Members that were lost, members that join, and how many there are to be."""

from __future__ import annotations

from common.control.condition import timestamp
from common.control.plan import Action, Delete, Plan
from etcd_operator.calls import AddLearner, MoveLeader, PromoteMember, RemoveMember
from etcd_operator.evidence import endangered_without
from etcd_operator.membership import dirty
from etcd_operator.objects import peer_url
from etcd_operator.observation import Member, Observation, Volume
from etcd_operator.rules.noting import then
from etcd_operator.rules.outcome import SOON, named, steps, wait
from etcd_operator.versions import LEARNERS, joins_beside_one_that_is_down

CATCHES_UP = 900.0
SLOW = 2 << 20
"""Seconds, and bytes in a second, that a learner is given to catch up; see `patience`."""
PROMOTE_LAG = 1000
"""Raft entries that a member may lack: what a busy cluster writes between one answer and the next. etcd itself also
refuses to promote a learner that has less than 90 % of the leader's."""


def replace_lost_member(seen: Observation) -> Plan | None:
    """A member whose volume is gone can never come back under its old ID: it would have forgotten what it voted for.

    It is taken out of the list first and added again as a learner at a later look: so quorum is counted without it
    meanwhile. Not while the others could not decide without it; then only a person may.
    A member that missed a restore and has not joined the restored cluster is replaced too: it has none of its data.
    Source: etcd, "Runtime reconfiguration: replace a failed machine"; coreos/etcd-operator #1972.
    """
    lost = next((m for m in seen.members if is_lost(m)), None)
    if lost is None:
        return None
    why = f"{lost.pod} lost its volume" + "; its node has gone for good" * (lost.volume is Volume.STRANDED)
    if not lost.learner and not seen.quorum_without(lost):
        return wait("QuorumAtRisk", f"{why}, and the other members cannot decide without it")
    plan = steps("Replacing", why, RemoveMember(lost.pod, lost.id, lost=True))
    return then(seen, plan, seen.notes.tried(lost.pod, seen.now)) if lost.volume is Volume.UNKNOWN else plan


def is_lost(member: Member) -> bool:
    """It does not answer, and its data is gone for good; or etcd reports that it never joined after a restore."""
    if not member.pod or member.alive:
        return False
    if member.volume is Volume.UNKNOWN:
        return not member.started and member.silent_long and not member.learner
    return member.volume in (Volume.GONE, Volume.STRANDED)


def start_joining_member(seen: Observation) -> Plan | None:
    """A pod that was there before its member was added has read a list without itself, and backs off between tries.

    In this look the list is written anew; a new pod reads it at once. A voter of the first start is left alone: it may
    have its data, and only not have said so yet.
    """
    record = seen.record
    if record is None or not record.existing:
        return None
    for member in seen.joining:
        pod = seen.pod(member.pod)
        if pod is None or pod.terminating or member.alive or record.expects(member.pod) or not was_added(seen, member):
            continue
        delete = Delete("v1", "Pod", seen.key.namespace, pod.name, pod.uid, pod.resource_version or None)
        return steps("Joining", f"{pod.name} may join now", delete)
    return None


def was_added(seen: Observation, member: Member) -> bool:
    """It does not belong to the first start. Before 3.4 that cannot be told from the list."""
    runs = seen.stateful_set.version if seen.stateful_set is not None else None
    return member.learner or (runs is not None and runs < LEARNERS)


def finish_learner(seen: Observation) -> Plan | None:
    """Give the learner its vote when it has caught up; take it out when it is not wanted, or never starts.

    etcd allows one learner at a time, so a stuck one would hold up every other change [etcd-io/etcd-operator #333]. One
    whose snapshot never arrives, or whose volume is full, is tried again on a cleared volume after ever longer pauses.
    """
    learner = seen.learner
    if learner is None or not learner.pod:
        return None
    if learner.ordinal >= seen.spec.size:
        return steps("Resizing", f"{learner.pod} is no longer wanted", RemoveMember(learner.pod, learner.id))
    if not learner.alive:
        if learner.silent_long:
            return _try_again(seen, learner, f"{learner.pod} does not start{seen.complaints}")
        return wait("Joining", f"{learner.pod} starts as a learner{seen.complaints}", SOON)
    if not caught_up(seen, learner):
        if learner.pod_seconds >= patience(seen):
            return _try_again(seen, learner, f"{learner.pod} has not caught up in {learner.pod_seconds:.0f} s")
        return wait("Joining", f"{learner.pod} catches up", SOON)
    return steps("Joining", f"{learner.pod} has caught up", PromoteMember(learner.pod, learner.id))


def _try_again(seen: Observation, learner: Member, why: str) -> Plan:
    plan = steps("Joining", why, RemoveMember(learner.pod, learner.id))
    return then(seen, plan, seen.notes.tried(learner.pod, seen.now))


def patience(seen: Observation) -> float:
    """Seconds in which a learner should have caught up: some minutes, and what the database takes on a slow way."""
    return CATCHES_UP + max((m.db_size for m in seen.voters), default=0) / SLOW


def caught_up(seen: Observation, learner: Member) -> bool:
    """It lacks little of what the leader has."""
    leader = seen.leader
    return leader is not None and leader.raft_index - learner.raft_index <= PROMOTE_LAG


def add_member(seen: Observation) -> Plan | None:
    """Add the lowest member that is missing, one at a time, as a learner; on a volume that holds nothing.

    Source: etcd, "Learner": a new voter that has no data yet counts for the quorum from its first moment.
    """
    if seen.protocol.downgrade_to is not None:
        return None  # no member of either minor can join: "incompatible with current running cluster"
    ordinal = _vacant(seen)
    if ordinal is None:
        return None
    pod = seen.pod_name(ordinal)
    claim, running = seen.claim_of(pod), seen.pod(pod)
    if claim is not None and claim.terminating:
        # A claim stays as long as a pod uses it; the pod may have been left when this was cut off half way.
        if running is not None and not running.terminating:
            return steps("Replacing", f"{pod} holds on to a volume that is being deleted", *_clear(seen, pod))
        return wait("Joining", f"the old volume of {pod} is being deleted", SOON)
    if running is not None and running.terminating:
        return wait("Joining", f"the old pod of {pod} ends{seen.complaints}", SOON)
    if unclean(seen, pod):
        return steps("Replacing", f"{pod} must start without the data of its former member", *_clear(seen, pod))
    ends = seen.notes.pause_ends(pod, seen.now, free=1)
    if ends:
        said = f"{pod} was replaced {seen.notes.tries[pod].count} times{seen.complaints}"
        return wait("LearnerStuck", f"{said}; it is tried again at {timestamp(ends)}")
    first = [*seen.joining, *(m for m in seen.members if m.learner)]
    if first or seen.leader is None:
        return wait("Joining", f"{named({m.pod or m.url for m in first}) or 'a leader'} must come first")
    if away := kept_out_by(seen):
        if any(p.outdated for p in seen.pods if p.name in away):
            return None  # its new template may be what brings it back
        return wait("Joining", f"{named(away)} must answer before etcd lets {pod} join{seen.complaints}")
    replaced = ordinal < _pods(seen)
    why = f"{pod} takes the place of a lost member" if replaced else f"{seen.spec.size} members are wanted"
    return steps("Replacing" if replaced else "Resizing", why, AddLearner(pod, peer_url(seen, ordinal)))


def _vacant(seen: Observation) -> int | None:
    return next((i for i in range(seen.spec.size) if seen.member_of(seen.pod_name(i)) is None), None)


def kept_out_by(seen: Observation) -> list[str]:
    """Members that are down, and without which etcd takes no other in, not even as a learner ("unhealthy cluster").

    To ask all the same fails at every look, for as long as a node may be away, and takes with it what comes after:
    snapshots, and the larger volume that the member which is down may be waiting for. Until 3.5.30 and 3.6.11 all that
    vote have to be there, from then on as many as decide with one more. One that the kubelet finds ready is only out of
    our reach: the leader may well have it.
    Source: etcd-io/etcd #10738, #16798, #21640.
    """
    ready = {p.name for p in seen.pods if p.ready}
    away = [m.pod for m in seen.voters if m.pod and not m.alive and m.pod not in ready]
    there = len(seen.voters) - len(away)
    asked = seen.leader.version if seen.leader is not None else None
    enough = asked is not None and joins_beside_one_that_is_down(asked) and there >= (len(seen.voters) + 1) // 2 + 1
    return [] if enough else away


def shrink(seen: Observation) -> Plan | None:
    """Take out the member with the highest number; its pod and its volume go when it is out of the list.

    Leadership is moved first, so that clients see no election. One at a time: 5 members become 3 by way of 4.
    Not while a downgrade keeps out a member that is to stay: that has to end first, and needs those that are there.
    """
    surplus = [m for m in seen.voters if m.ordinal >= seen.spec.size]
    if not surplus or (seen.protocol.downgrade_to is not None and _vacant(seen) is not None):
        return None
    member = max(surplus, key=lambda m: m.ordinal)
    if not seen.quorum_without(member):
        return wait("QuorumAtRisk", f"without {member.pod} the members that answer would be no majority")
    if endangered := endangered_without(seen, member):
        return wait("QuorumAtRisk", f"Cannot remove {member.pod}: the PVC of {named(endangered)} is being deleted")
    if seen.must_hand_over(member):
        return hand_over(seen, member, "Resizing")
    if seen.settling:
        return wait("Resizing", "the members must have been connected for a while", SOON)
    why = f"{seen.spec.size} members are wanted"
    return steps("Resizing", why, RemoveMember(member.pod, member.id))


def hand_over(seen: Observation, leader: Member, code: str) -> Plan:
    """Move the leadership to the most up-to-date healthy voter."""
    successor = seen.best_successor(leader)
    if successor is None:
        return wait(code, f"no member can take the leadership over from {leader.pod}")
    return steps(
        code, f"{leader.pod} hands over to {successor.pod}", MoveLeader(leader.id, successor.id, successor.pod)
    )


def drop_leftovers(seen: Observation) -> Plan | None:
    """Delete the claims of members that were taken out: a later member of that number must start without their data."""
    if seen.stateful_set is None:
        return None
    going = [p.name for p in seen.pods if p.ordinal >= seen.spec.size and seen.member_of(p.name) is None]
    if going:
        return wait("Resizing", f"{named(going)} ends")
    left = [
        c
        for c in seen.claims
        if c.ordinal >= max(seen.spec.size, seen.stateful_set.replicas)
        and not c.terminating
        and seen.member_of(c.pod) is None
    ]
    if not left or endangered_without(seen):
        return None
    actions = (Delete("v1", "PersistentVolumeClaim", seen.key.namespace, c.name, c.uid) for c in left)
    return steps("Resizing", f"{named([c.pod for c in left])} was taken out", *actions)


def unclean(seen: Observation, pod: str) -> bool:
    """Its volume holds, or may hold, what another member left: a claim from before its pod ever was counts too."""
    claim = seen.claim_of(pod)
    return dirty(seen, pod) or (claim is not None and claim.ordinal >= _pods(seen))


def _pods(seen: Observation) -> int:
    return seen.stateful_set.replicas if seen.stateful_set is not None else 0


def _clear(seen: Observation, pod: str) -> list[Action]:
    """Delete the claim and then the pod that still uses it; the StatefulSet makes both anew."""
    actions: list[Action] = []
    claim, running = seen.claim_of(pod), seen.pod(pod)
    if claim is not None and not claim.terminating:
        actions.append(Delete("v1", "PersistentVolumeClaim", seen.key.namespace, claim.name, claim.uid))
    if running is not None and not running.terminating:
        actions.append(Delete("v1", "Pod", seen.key.namespace, running.name, running.uid))
    return actions

"""Adds the new members to the source one at a time, as learners. Source: etcd, "Learner"."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Plan, proceed, timestamp, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, join_names
from etcd_operator.cluster.calls import AddLearner, MoveLeader, RemoveMember, RestartMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import BACKOFF_RESET_SECONDS, Attempts
from etcd_operator.live_import.checks import has_spare_vote, health_problem, link_problem
from etcd_operator.live_import.observation import ImportState
from etcd_operator.live_import.start import blocked
from etcd_operator.membership import remediation, scaling
from etcd_operator.membership.bootstrap import delete_pod
from etcd_operator.membership.observation import Member
from etcd_operator.rollout import restarts

LINK_TIMEOUT_SECONDS = 90.0
"""The pod age by which the peers should have probed each other. DNS may cache a missing name for 30 s."""
FREE_DEPARTURES = 2
MAX_SOURCE_URLS = 64
"""coreos/etcd-operator gives every replacement a new name."""
_PEER_ADVICE = (
    "Check that the names resolve, that no NetworkPolicy blocks port 2380 in either direction (or port 2381 for the "
    "operator), and that each side trusts the other's peer certificate"
)


def repair_members(observed: Observation) -> Plan | None:
    """Replace or restart the new members as in any cluster. An alarm may be about the source, so it is left alone."""
    return (
        (None if observed.alarms else remediation.replace_corrupt_member(observed))
        or remediation.replace_lost_member(observed)
        or restarts.replace_stuck_pods(observed)
        or scaling.start_joining_member(observed)
        or _restart_outdated_member(observed)
    )


def _restart_outdated_member(observed: Observation) -> Plan | None:
    """Apply a corrected spec to the members that it may fix. Healthy voters restart after the import."""
    for member in observed.members:
        pod = observed.pod(member.pod)
        if pod is None or not pod.outdated or pod.terminating:
            continue
        message = f"Restarting {pod.name} to apply the new pod template"
        if member.learner:
            return proceed("Joining", message, delete_pod(observed, pod))
        if not (member.alive or pod.ready or observed.ephemeral) and observed.has_quorum_without(member):
            return proceed("Joining", message, RestartMember(pod.name, pod.uid, member.id))
    return None


def join_members(observed: Observation, state: ImportState) -> Plan | None:
    """Add and promote members. Before the cutover, the first one that would cost the source its majority waits."""
    if state.stage != "Removing" and (problem := health_problem(observed)):
        return blocked(problem)
    learner = observed.learner
    if learner is None or not learner.pod:
        return _add_member(observed, state)
    if not learner.started or learner.ordinal >= observed.spec.size:
        return _with_peer_advice(observed, learner, scaling.promote_learner(observed))
    # It may have been waiting for days, so the age of its pod is no reason to give up on it.
    if not learner.alive:
        waiting = wait("Joining", f"Waiting for {learner.pod} to respond{observed.pod_problems}", REQUEUE_SOON_SECONDS)
        return _with_peer_advice(observed, learner, waiting)
    if problem := link_problem(observed, learner):
        if learner.pod_seconds < LINK_TIMEOUT_SECONDS:
            return wait("Joining", f"Checking the peer connections: {problem} yet", 2 * REQUEUE_SOON_SECONDS)
        return blocked(f"{problem}. {_PEER_ADVICE}")
    if not scaling.is_caught_up(observed, learner):
        return scaling.await_catch_up(learner)
    return scaling.promote_learner(observed) if state.stage != "Joining" or has_spare_vote(observed) else None


def _with_peer_advice(observed: Observation, learner: Member, plan: Plan | None) -> Plan | None:
    """Explain a learner that runs but does not join. etcd's own message names no cause."""
    pod = observed.pod(learner.pod)
    if plan is None or plan.steps or pod is None or not pod.address or learner.pod_seconds < LINK_TIMEOUT_SECONDS:
        return plan
    peers = join_names(m.url for m in observed.source_members)
    return blocked(f"{learner.pod} has not joined {peers}{observed.pod_problems}. {_PEER_ADVICE}")


def _add_member(observed: Observation, state: ImportState) -> Plan | None:
    """Back off if the members keep leaving, because every attempt copies the whole database from the leader."""
    plan = scaling.add_member(observed)
    if plan is None or not plan.steps:
        return plan
    until = Attempts(state.departures, state.last_departure).backoff_until(FREE_DEPARTURES)
    if observed.now < until:
        return blocked(
            f"New members have left the cluster {state.departures} times; the next attempt is at {timestamp(until)}. "
            "If the source removes them, as coreos/etcd-operator and Bitnami's upgrade hook do, stop that first"
        )
    added = next((step.action for step in plan.steps if isinstance(step.action, AddLearner)), None)
    return plan if added is None else proceed("Joining", f"Adding {added.pod} as a learner", added)


def with_member_changes(observed: Observation, state: ImportState) -> ImportState:
    """Record the source's members, and count the new members that have left the member list."""
    if state.stage in ("Joining", "Promoting"):
        known = dict.fromkeys((*state.sources, *(member.url for member in observed.source_members)))
        state = replace(state, sources=tuple(known)[-MAX_SOURCE_URLS:])
    listed = {member.url for member in observed.members}
    recorded = observed.record.own_urls if observed.record is not None else ()
    if not observed.has_quorum or state.stage == "Aborting" or listed.issuperset(recorded):
        return state
    before = state.departures if observed.now - state.last_departure < BACKOFF_RESET_SECONDS else 0
    return replace(state, departures=before + 1, last_departure=observed.now)


def hand_over(observed: Observation, candidates: list[Member], code: str) -> Plan | None:
    """Move the leadership to the most up-to-date of these members, unless one has it or none can take it."""
    leader = observed.leader
    able = [m for m in candidates if m.alive and not m.learner]
    if leader is None or leader in candidates or not able:
        return None
    successor = max(able, key=lambda m: (m.raft_index, m.id))
    message = f"Moving leadership from {leader.label} to {successor.label}"
    return proceed(code, message, MoveLeader(leader.id, successor.id, successor.label))


def remove_own_member(observed: Observation, members: list[Member], code: str) -> Plan:
    """Remove the new member that the quorum needs least."""
    member = max(members, key=lambda m: (m.learner, not m.alive, not m.leader, m.ordinal))
    if observed.must_transfer_leadership(member) or not (member.learner or observed.has_quorum_without(member)):
        down = join_names(m.label for m in observed.voters if not m.alive)
        return wait("QuorumAtRisk", f"Cannot remove {member.pod} until {down or 'another member'} responds")
    return proceed(code, f"Removing {member.pod} from the source", RemoveMember(member.pod, member.id))

"""Replaces corrupt and lost members, and handles members that the operator did not add."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.sdk import Plan, Reason, proceed, timestamp, wait
from etcd_operator.cluster.calls import DisarmAlarm, MoveLeader, RemoveMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import save_attempt, save_state_after
from etcd_operator.maintenance.volume_space import is_out_of_space
from etcd_operator.membership.observation import CORRUPT, NO_MEMBER_ID, DataFault, Member, VolumeState

UNSTARTED_TIMEOUT_SECONDS = 900.0
"""How long an unmanaged member may stay unstarted before it is removed."""


def replace_corrupt_member(observed: Observation) -> Plan | None:
    """Remove one member whose data is corrupt or whose volume is unusable, so that it can rejoin as a learner.

    A CORRUPT alarm blocks all requests, so it is disarmed right after the removal. The healthy members must have a
    quorum on their own. The attempt is recorded so that add_member backs off if the same disk keeps failing. Source:
    etcd, "Data corruption"; etcd-io/etcd-operator #333.
    """
    corrupt = corrupt_members(observed)
    if not corrupt:
        return _disarm_corrupt_alarms(observed)
    member = min(
        (m for m in observed.members if m.id in corrupt), key=lambda m: (not m.learner, m.alive, m.leader, m.id)
    )
    message = f"Replacing {member.pod}: {corrupt[member.id]}"
    if not has_healthy_quorum_without(observed, member):
        message = f"Cannot replace {member.pod} ({corrupt[member.id]}): too few healthy members for a quorum"
        return wait("QuorumAtRisk", message)
    if observed.must_transfer_leadership(member):
        healthy = [m for m in observed.voters if m.alive and m.id not in corrupt]
        successor = max(healthy, key=lambda m: (m.raft_index, -m.ordinal))
        return proceed("Replacing", f"{message}; moving leadership", MoveLeader(member.id, successor.id, successor.pod))
    plan = proceed("Replacing", message, RemoveMember(member.pod, member.id, spoiled=True))
    return save_attempt(observed, plan, member.pod)


def corrupt_members(observed: Observation) -> Mapping[int, str]:
    """Return the reason for each member that must be replaced, by member ID."""
    found = {}
    alarmed = {a.member for a in observed.alarms if a.name == CORRUPT}
    if alarmed:
        diverged = set(observed.diverged_members or ()) or alarmed.difference(observed.majority_members)
        found = {m.id: "its data is inconsistent" for m in observed.members if m.id in diverged and m.pod}
    for member in observed.members:
        pod = observed.pod(member.pod)
        if pod is None or member.alive or pod.terminating:
            continue
        if pod.sign in (DataFault.BROKEN, DataFault.UNUSABLE):
            found[member.id] = pod.sign.value
    return found


def has_healthy_quorum_without(observed: Observation, member: Member) -> bool:
    """Whether the responding voters that are not corrupt have a quorum once this member is removed."""
    if member.learner:
        return True
    corrupt = corrupt_members(observed)
    rest = [m for m in observed.voters if m.id != member.id]
    return sum(m.alive and m.id not in corrupt for m in rest) >= len(rest) // 2 + 1


def _disarm_corrupt_alarms(observed: Observation) -> Plan | None:
    """Disarm CORRUPT alarms that no longer apply: etcd keeps them after the member is removed.

    Before 3.5.5, an alarm can name a healthy member instead of the corrupt one.
    """
    raised = [a for a in observed.alarms if a.name == CORRUPT]
    if not raised:
        return None
    agreed = {NO_MEMBER_ID, *observed.majority_members} if observed.diverged_members == () else set()
    listed = {NO_MEMBER_ID, *(m.id for m in observed.members)}
    settled = [a for a in raised if a.member in agreed or a.member not in listed]
    if settled:
        return proceed(
            "Replacing", "Disarming CORRUPT: the data is consistent again", *(DisarmAlarm(a) for a in settled)
        )
    return wait(
        "CorruptionUnclear",
        "The members' data differs and no majority agrees. Find the correct member (etcdctl endpoint hashkv) or "
        "restore a snapshot",
    )


def replace_lost_member(observed: Observation) -> Plan | None:
    """Remove a member whose data is gone, or that never joined after a restore, so that it can rejoin as a learner.

    It must not restart under its old ID, because it has forgotten its votes. Source: etcd, "Runtime reconfiguration:
    replace a failed machine"; coreos/etcd-operator #1972.
    """
    lost = next((m for m in observed.members if is_lost(m) and not is_out_of_space(observed, m)), None)
    if lost is None:
        return None
    message = f"{lost.pod} lost its volume"
    if lost.volume is VolumeState.STRANDED:
        message += "; its node no longer exists"
    if not lost.learner and not observed.has_quorum_without(lost):
        return wait("QuorumAtRisk", f"{message}. Cannot replace it: the remaining members have no quorum")
    plan = proceed("Replacing", message, RemoveMember(lost.pod, lost.id, lost=True))
    return save_attempt(observed, plan, lost.pod) if lost.volume is VolumeState.UNKNOWN else plan


def is_lost(member: Member) -> bool:
    """Whether the member is down and its data is permanently gone, or it never joined after a restore."""
    if not member.pod or member.alive:
        return False
    if member.volume is VolumeState.UNKNOWN:
        return not member.started and member.unresponsive and not member.learner
    return member.volume in (VolumeState.GONE, VolumeState.STRANDED)


def track_unmanaged_members(observed: Observation) -> Plan | None:
    """Record when each unmanaged member was first observed unstarted, which etcd does not report."""
    state = observed.maintenance_state
    ids = {_hex_id(m) for m in observed.source_members if not m.started}
    if not observed.has_quorum or ids == state.unstarted.keys():
        return None
    unstarted = {id_: state.unstarted.get(id_, observed.now) for id_ in sorted(ids)}
    return save_state_after(observed, Plan(), replace(state, unstarted=unstarted))


def remove_unstarted_unmanaged_member(observed: Observation) -> Plan | None:
    """Remove an unmanaged member that has not started in time: it raises the quorum and blocks other joins.

    It has no data. One that has started may, so it is never removed (compare coreos/etcd-operator #567).
    """
    for member in observed.source_members:
        since = observed.maintenance_state.unstarted.get(_hex_id(member))
        if member.started or since is None or observed.now - since < UNSTARTED_TIMEOUT_SECONDS:
            continue
        if member.learner or observed.has_quorum_without(member):
            message = f"Removing unmanaged member {_hex_id(member)} ({member.url}): it never started"
            return proceed("Replacing", message, RemoveMember(member.url, member.id, unstarted=True))
    return None


def warn_unmanaged_members(observed: Observation) -> Reason | None:
    """Report members that the operator did not add."""
    message = [_describe_unmanaged(observed, m) for m in observed.source_members]
    return Reason("ForeignMember", "; ".join(message)) if message else None


def _describe_unmanaged(observed: Observation, member: Member) -> str:
    who = f"Member {_hex_id(member)} ({member.url}) was not added by the operator"
    if member.started:
        return f"{who} and is not managed; if it is not needed, run etcdctl member remove {_hex_id(member)}"
    since = observed.maintenance_state.unstarted.get(_hex_id(member), observed.now)
    ends = timestamp(since + UNSTARTED_TIMEOUT_SECONDS)
    return f"{who} and has not started, so no other member can join; it will be removed at {ends}"


def _hex_id(member: Member) -> str:
    return f"{member.id:x}"

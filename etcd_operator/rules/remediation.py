"""Replaces corrupt and lost members, and handles members that the operator did not add."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from common.control.condition import timestamp
from common.control.outcome import join_names, proceed, wait
from common.control.plan import Plan, Reason
from etcd_operator.observation.calls import Disarm, MoveLeader, RemoveMember
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import CORRUPT, NO_MEMBER_ID, DataFault, Member, VolumeState
from etcd_operator.rules.state import save_state_after

MIN_VOLUME_TO_DB_RATIO = 2
"""A full volume is worth clearing where it holds this many times the database: what fills it is not data."""
UNSTARTED_TIMEOUT_SECONDS = 900.0
"""Seconds after which a member that somebody added and that never started is believed to be a mistake."""


def replace_corrupt_member(observed: Observation) -> Plan | None:
    """A member whose data is corrupt, or whose volume cannot be used, never gets well by itself.

    While etcd knows of corruption it serves nobody, so the member is taken out first and the alarm cleared right after;
    it comes back later as a learner on a cleared volume. One at a time, never the majority, and only while the others
    that are sound can decide without it: the data that is right must be with them. That it was tried is noted: should
    it happen again to the same pod, add_member waits longer each time, since then it is the disk.
    Source: etcd, "Data corruption": replace the member, then disarm; etcd-io/etcd-operator #333.
    """
    corrupt = corrupt_members(observed)
    if not corrupt:
        return _disarm_corrupt_alarms(observed)
    member = min(
        (m for m in observed.members if m.id in corrupt), key=lambda m: (not m.learner, m.alive, m.leader, m.id)
    )
    message = f"{member.pod}: {corrupt[member.id]}"
    if not has_healthy_quorum_without(observed, member):
        return wait("QuorumAtRisk", f"{message}, and the other members that are sound cannot decide without it")
    if observed.must_transfer_leadership(member):
        healthy = [m for m in observed.voters if m.alive and m.id not in corrupt]
        successor = max(healthy, key=lambda m: (m.raft_index, -m.ordinal))
        return proceed("Replacing", f"{message}; it hands over", MoveLeader(member.id, successor.id, successor.pod))
    plan = proceed("Replacing", message, RemoveMember(member.pod, member.id, spoiled=True))
    return save_state_after(observed, plan, observed.notes.with_attempt(member.pod, observed.now))


def corrupt_members(observed: Observation) -> Mapping[int, str]:
    """Members that are to be replaced, by ID, and why."""
    found = {}
    alarmed = {a.member for a in observed.alarms if a.name == CORRUPT}
    if alarmed:
        diverged = set(observed.outvoted or ()) or alarmed.difference(observed.alike)
        found = {m.id: "its data differs from the others'" for m in observed.members if m.id in diverged and m.pod}
    for member in observed.members:
        pod = observed.pod(member.pod)
        if pod is None or member.alive or pod.terminating:
            continue
        if pod.sign in (DataFault.BROKEN, DataFault.UNUSABLE) or (
            pod.sign is DataFault.FULL and _volume_fits_database(observed, member)
        ):
            found[member.id] = pod.sign.value
    return found


def has_healthy_quorum_without(observed: Observation, member: Member) -> bool:
    """The voters that answer and whose data is right can decide on their own, after this one was taken out."""
    if member.learner:
        return True
    corrupt = corrupt_members(observed)
    rest = [m for m in observed.voters if m.id != member.id]
    return sum(m.alive and m.id not in corrupt for m in rest) >= len(rest) // 2 + 1


def warn_volume_full(observed: Observation) -> Reason | None:
    """Only a larger volume helps where it is the data that fills it."""
    full = [p.name for p in observed.pods if p.sign is DataFault.FULL]
    if not full:
        return None
    return Reason("VolumeFull", f"the volume of {join_names(full)} is full; raise spec.storage.size")


def _volume_fits_database(observed: Observation, member: Member) -> bool:
    pvc = observed.pvc_of(member.pod)
    largest = max((m.db_size for m in observed.members), default=0)
    return pvc is not None and 0 < largest * MIN_VOLUME_TO_DB_RATIO <= pvc.requested


def _disarm_corrupt_alarms(observed: Observation) -> Plan | None:
    """What is left of an alarm when its member has gone. (etcd keeps it, and goes on refusing everything.)

    Before 3.5.5 it may name another member than it means, whose data is right.
    """
    raised = [a for a in observed.alarms if a.name == CORRUPT]
    if not raised:
        return None
    agreed = {NO_MEMBER_ID, *observed.alike} if observed.outvoted == () else set()
    listed = {NO_MEMBER_ID, *(m.id for m in observed.members)}
    settled = [a for a in raised if a.member in agreed or a.member not in listed]
    if settled:
        return proceed("Replacing", "the members' data agree again", *(Disarm(a) for a in settled))
    return wait(
        "CorruptionUnclear",
        "members' data differ and no majority has the same; find the member that is right (etcdctl endpoint hashkv), "
        "or restore a snapshot",
    )


def replace_lost_member(observed: Observation) -> Plan | None:
    """A member whose volume is gone can never come back under its old ID: it would have forgotten what it voted for.

    It is taken out of the list first and added again as a learner at a later look: so quorum is counted without it
    meanwhile. Not while the others could not decide without it; then only a person may.
    A member that missed a restore and has not joined the restored cluster is replaced too: it has none of its data.
    Source: etcd, "Runtime reconfiguration: replace a failed machine"; coreos/etcd-operator #1972.
    """
    lost = next((m for m in observed.members if is_lost(m)), None)
    if lost is None:
        return None
    message = f"{lost.pod} lost its volume" + "; its node has gone for good" * (lost.volume is VolumeState.STRANDED)
    if not lost.learner and not observed.has_quorum_without(lost):
        return wait("QuorumAtRisk", f"{message}, and the other members cannot decide without it")
    plan = proceed("Replacing", message, RemoveMember(lost.pod, lost.id, lost=True))
    return (
        save_state_after(observed, plan, observed.notes.with_attempt(lost.pod, observed.now))
        if lost.volume is VolumeState.UNKNOWN
        else plan
    )


def is_lost(member: Member) -> bool:
    """It does not answer, and its data is gone for good; or etcd reports that it never joined after a restore."""
    if not member.pod or member.alive:
        return False
    if member.volume is VolumeState.UNKNOWN:
        return not member.started and member.unresponsive and not member.learner
    return member.volume in (VolumeState.GONE, VolumeState.STRANDED)


def track_unmanaged_members(observed: Observation) -> Plan | None:
    """Write down since when they have not started: etcd's list does not say."""
    ids = {_hex_id(m) for m in _unmanaged_members(observed) if not m.started}
    known = {i: at for i, at in observed.notes.unstarted.items() if i in ids}
    if not observed.has_quorum or ids == observed.notes.unstarted.keys():
        return None
    state = msgspec.structs.replace(observed.notes, unstarted={**dict.fromkeys(sorted(ids), observed.now), **known})
    return save_state_after(observed, Plan(), state)


def remove_unstarted_unmanaged_member(observed: Observation) -> Plan | None:
    """One that was added and never started raises the quorum and votes for nobody, and no other member can join.

    Data it has none, so it is taken out after a while. One that has started is never touched: it may hold what its
    owner needs, and only a person knows. (coreos/etcd-operator took out every member without a pod of its own at once,
    and stopped at names that were not its own, #567.)
    """
    for member in _unmanaged_members(observed):
        since = observed.notes.unstarted.get(_hex_id(member))
        if member.started or since is None or observed.now - since < UNSTARTED_TIMEOUT_SECONDS:
            continue
        if member.learner or observed.has_quorum_without(member):
            message = f"member {_hex_id(member)} ({member.url}) was added by somebody else and never started"
            return proceed("Replacing", message, RemoveMember(member.url, member.id, unstarted=True))
    return None


def warn_unmanaged_members(observed: Observation) -> Reason | None:
    """Told for as long as they are there."""
    message = [_describe_unmanaged(observed, m) for m in _unmanaged_members(observed)]
    return Reason("ForeignMember", "; ".join(message)) if message else None


def _describe_unmanaged(observed: Observation, member: Member) -> str:
    who = f"member {_hex_id(member)} ({member.url}) was added by somebody else"
    if member.started:
        return f"{who} and is left alone; if it is not wanted, take it out (etcdctl member remove {_hex_id(member)})"
    ends = timestamp(observed.notes.unstarted.get(_hex_id(member), observed.now) + UNSTARTED_TIMEOUT_SECONDS)
    return f"{who} and has not started: no other can join meanwhile; it is taken out at {ends}"


def _unmanaged_members(observed: Observation) -> list[Member]:
    return [m for m in observed.members if not m.pod]


def _hex_id(member: Member) -> str:
    return f"{member.id:x}"

"""What each call rests on, asked of a fresh observation right before it is made. Pure."""

from __future__ import annotations

from common.control.plan import Call
from etcd_operator.calls import (
    AddLearner,
    CancelDowngrade,
    EnableDowngrade,
    MoveLeader,
    PromoteMember,
    RemoveMember,
    RestartMember,
    TurnLog,
)  # fmt: skip
from etcd_operator.care import preconditions as care
from etcd_operator.care.calls import CareCall
from etcd_operator.evidence import endangered_without, holds_last_copy
from etcd_operator.observation import Member, Observation
from etcd_operator.rules.healing import sound_without, spoiled_members
from etcd_operator.rules.membership import caught_up, is_lost, unclean
from etcd_operator.rules.precautions import unwell


def done(call: Call, seen: Observation) -> bool:
    """What the call is to bring about is so already; it may have been made before and cut off."""
    match call:
        case AddLearner(pod=pod):
            return seen.member_of(pod) is not None
        case PromoteMember(id=id_):
            return any(m.id == id_ and not m.learner for m in seen.members)
        case RemoveMember(id=id_):
            return seen.known and _member(seen, id_) is None
        case MoveLeader(to_id=to):
            return seen.leader is not None and seen.leader.id == to
        case RestartMember(pod=pod, uid=uid):
            found = seen.pod(pod)
            return found is None or found.uid != uid
        case TurnLog(until=until):
            return seen.known and all(m.raft_index >= until for m in seen.members)
        case EnableDowngrade(major=major, minor=minor):
            return seen.protocol.downgrade_to == (major, minor) or seen.protocol.line == (major, minor)
        case CancelDowngrade():
            return seen.leader is not None and seen.protocol.downgrade_to is None
        case CareCall():
            return care.done(call, seen)
    raise TypeError(f"etcd has no call {type(call).__name__}")


def unmet(call: Call, seen: Observation) -> str:
    """Why the call cannot be made now; empty where it can."""
    if isinstance(call, CareCall):
        return care.unmet(call, seen)
    if seen.leader is None:
        return "no quorum answers"
    match call:
        case AddLearner(pod=pod):
            return _unmet_by_new(pod, seen)
        case PromoteMember(id=id_, pod=pod):
            member = _member(seen, id_)
            ready = member is not None and member.alive and caught_up(seen, member)
            return "" if ready else f"{pod} has not caught up"
        case RemoveMember(id=id_):
            member = _member(seen, id_)
            return f"there is no member {id_:x}" if member is None else _unmet_by_leaving(call, member, seen)
        case MoveLeader(to_id=to, to_pod=pod):
            member = _member(seen, to)
            return "" if member is not None and member.alive and not member.learner else f"{pod} cannot lead"
        case RestartMember(id=id_):
            member = _member(seen, id_)
            return f"there is no member {id_:x}" if member is None else _unmet_by_restarting(member, seen)
        case EnableDowngrade() | TurnLog():
            return unwell(seen)
        case CancelDowngrade(major=major, minor=minor):
            return "" if seen.protocol.downgrade_to == (major, minor) else "another downgrade is under way"
    raise TypeError(f"etcd has no call {type(call).__name__}")


def _unmet_by_new(pod: str, seen: Observation) -> str:
    if seen.joining or seen.learner is not None:
        return "another member joins"
    claim = seen.claim_of(pod)
    if claim is not None and claim.terminating:
        return f"the volume of {pod} is being deleted"
    return f"the volume of {pod} holds data" if unclean(seen, pod) else ""


def _unmet_by_leaving(call: RemoveMember, member: Member, seen: Observation) -> str:
    if call.unstarted and member.started:
        return f"{member.url} has started"
    if call.lost and member.alive:
        return f"{member.pod} answers again"
    if call.lost and not is_lost(member):
        return f"the volume of {member.pod} is there"
    if call.spoiled and member.id not in spoiled_members(seen):
        return f"{member.pod} is well again"
    if call.spoiled and not sound_without(seen, member):
        return f"without {member.pod} the members that are sound would be no majority"
    if member.learner:
        return ""
    if not (call.lost or call.spoiled or call.unstarted) and endangered_without(seen, member):
        return "the PVCs of the remaining members are being deleted"
    if seen.must_hand_over(member):
        return f"{member.pod} leads"
    return "" if seen.quorum_without(member) else f"without {member.pod} the members that answer would be no majority"


def _unmet_by_restarting(member: Member, seen: Observation) -> str:
    if holds_last_copy(seen, member.pod):
        return f"the PVC of {member.pod} is being deleted"
    if seen.must_hand_over(member):
        return f"{member.pod} leads"
    if not seen.serves_without(member):  # also one that seems down: it may only be out of our reach
        return f"without {member.pod} the members that answer would be no majority"
    if seen.too_old:
        return "the members have agreed on a newer minor than the template's"
    others = [m.pod for m in seen.voters if m is not member and not (m.alive and caught_up(seen, m))]
    pod = seen.pod(member.pod)
    works = member.alive or (pod is not None and pod.ready)
    return f"{', '.join(others)} must be well first" if works and others else ""


def _member(seen: Observation, member_id: int) -> Member | None:
    return next((m for m in seen.members if m.id == member_id), None)

"""The preconditions of each call, checked against a live observation right before it runs."""

from __future__ import annotations

from common.control.plan import Call
from common.control.storage import GrowClaim
from common.kube.errors import Conflict
from common.kube.quantity import to_bytes
from etcd_operator.observation import calls
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.evidence import deletion_releases_data, holds_last_copy, lost_voters, voters_at_risk
from etcd_operator.observation.members import NOSPACE, Member, ObservedPvc
from etcd_operator.rules.remediation import corrupt_members, has_healthy_quorum_without, is_lost
from etcd_operator.rules.restore_progress import members_stopped, rebuild_is_running
from etcd_operator.rules.scaling import is_caught_up, may_hold_stale_data
from etcd_operator.rules.upgrade_checks import health_blocker


def is_done(call: Call, observed: Observation) -> bool:
    """What the call is to bring about is so already; it may have been made before and cut off."""
    match call:
        case calls.AddLearner(pod=pod):
            return observed.member_of(pod) is not None
        case calls.PromoteMember(id=id_):
            return any(m.id == id_ and not m.learner for m in observed.members)
        case calls.RemoveMember(id=id_):
            return observed.has_quorum and _member_by_id(observed, id_) is None
        case calls.MoveLeader(to_id=to):
            return observed.leader is not None and observed.leader.id == to
        case calls.RestartMember(pod=pod, uid=uid):
            found = observed.pod(pod)
            return found is None or found.uid != uid
        case calls.TurnLog(until=until):
            return observed.has_quorum and all(m.raft_index >= until for m in observed.members)
        case calls.EnableDowngrade(major=major, minor=minor):
            return observed.protocol.downgrade_to == (major, minor) or observed.protocol.line == (major, minor)
        case calls.CancelDowngrade():
            return observed.leader is not None and observed.protocol.downgrade_to is None
        case calls.CareCall() | GrowClaim():
            return _is_maintenance_done(call, observed)
    raise TypeError(f"etcd has no call {type(call).__name__}")


def unmet_precondition(call: Call, observed: Observation) -> str:
    """Why the call cannot be made now; empty where it can."""
    if isinstance(call, calls.CareCall | GrowClaim):
        return _maintenance_blocker(call, observed)
    if observed.leader is None:
        return "no quorum answers"
    match call:
        case calls.AddLearner(pod=pod):
            return _add_learner_blocker(pod, observed)
        case calls.PromoteMember(id=id_, pod=pod):
            member = _member_by_id(observed, id_)
            ready = member is not None and member.alive and is_caught_up(observed, member)
            return "" if ready else f"{pod} has not caught up"
        case calls.RemoveMember(id=id_):
            member = _member_by_id(observed, id_)
            return f"there is no member {id_:x}" if member is None else _remove_member_blocker(call, member, observed)
        case calls.MoveLeader(to_id=to, to_pod=pod):
            member = _member_by_id(observed, to)
            return "" if member is not None and member.alive and not member.learner else f"{pod} cannot lead"
        case calls.RestartMember(id=id_):
            member = _member_by_id(observed, id_)
            return f"there is no member {id_:x}" if member is None else _restart_blocker(member, observed)
        case calls.EnableDowngrade() | calls.TurnLog():
            return health_blocker(observed)
        case calls.CancelDowngrade(major=major, minor=minor):
            return "" if observed.protocol.downgrade_to == (major, minor) else "another downgrade is under way"
    raise TypeError(f"etcd has no call {type(call).__name__}")


def _add_learner_blocker(pod: str, observed: Observation) -> str:
    if observed.joining or observed.learner is not None:
        return "another member joins"
    pvc = observed.pvc_of(pod)
    if pvc is not None and pvc.terminating:
        return f"the volume of {pod} is being deleted"
    return f"the volume of {pod} holds data" if may_hold_stale_data(observed, pod) else ""


def _remove_member_blocker(call: calls.RemoveMember, member: Member, observed: Observation) -> str:
    if call.unstarted and member.started:
        return f"{member.url} has started"
    if call.lost and member.alive:
        return f"{member.pod} answers again"
    if call.lost and not is_lost(member):
        return f"the volume of {member.pod} is there"
    if call.spoiled and member.id not in corrupt_members(observed):
        return f"{member.pod} is well again"
    if call.spoiled and not has_healthy_quorum_without(observed, member):
        return f"without {member.pod} the members that are sound would be no majority"
    if member.learner:
        return ""
    if not (call.lost or call.spoiled or call.unstarted) and voters_at_risk(observed, member):
        return "the PVCs of the remaining members are being deleted"
    if observed.must_transfer_leadership(member):
        return f"{member.pod} leads"
    return (
        ""
        if observed.has_quorum_without(member)
        else f"without {member.pod} the members that answer would be no majority"
    )


def _restart_blocker(member: Member, observed: Observation) -> str:
    if holds_last_copy(observed, member.pod):
        return f"the PVC of {member.pod} is being deleted"
    if observed.must_transfer_leadership(member):
        return f"{member.pod} leads"
    if not observed.tolerates_restart_of(member):  # also one that seems down: it may only be out of our reach
        return f"without {member.pod} the members that answer would be no majority"
    if observed.template_too_old:
        return "the members have agreed on a newer minor than the template's"
    others = [m.pod for m in observed.voters if m is not member and not (m.alive and is_caught_up(observed, m))]
    pod = observed.pod(member.pod)
    works = member.alive or (pod is not None and pod.ready)
    return f"{', '.join(others)} must be well first" if works and others else ""


def _member_by_id(observed: Observation, member_id: int) -> Member | None:
    return next((m for m in observed.members if m.id == member_id), None)


def _is_maintenance_done(call: calls.CareCall | GrowClaim, observed: Observation) -> bool:
    """What the call is to bring about is so already."""
    match call:
        case calls.Disarm(alarm=alarm):
            return observed.has_quorum and alarm not in observed.alarms
        case GrowClaim(size=size):
            pvc = _target_pvc(call, observed)
            return pvc is not None and pvc.requested >= to_bytes(size)
    return False


def _maintenance_blocker(call: calls.CareCall | GrowClaim, observed: Observation) -> str:
    """Why the call cannot be made now; empty where it can."""
    if isinstance(call, GrowClaim):
        return _pvc_expansion_blocker(call, observed)
    if isinstance(call, calls.ConfirmNoVolume):
        live_uid = observed.stateful_set.uid if observed.stateful_set is not None else ""
        same = live_uid == call.stateful_set
        return (
            "" if same and observed.never_had_volumes else "a volume came after all, or the StatefulSet is another one"
        )
    if isinstance(call, calls.ConfirmNothingLeft):
        return "" if observed.is_new else "objects of an earlier cluster exist"
    if isinstance(call, calls.ConfirmClaimsStay):
        return next(
            (f"the PVC of {pod} is being deleted" for pod in call.pods if deletion_releases_data(observed, pod)), ""
        )
    if observed.leader is None:
        return "no quorum answers"
    match call:
        case calls.Compact():
            return "" if any(a.name == NOSPACE for a in observed.alarms) else "there is room again"
        case calls.Defragment(pod=pod, id=id_):
            member = next((m for m in observed.members if m.id == id_), None)
            return f"there is no member {id_:x}" if member is None else _defragment_blocker(pod, member, observed)
        case calls.Disarm():
            return ""
    raise TypeError(f"care has no call {type(call).__name__}")


def _pvc_expansion_blocker(call: GrowClaim, observed: Observation) -> str:
    if _target_pvc(call, observed) is None:
        return f"{call.claim} is another one now"
    growing = [c.name for c in observed.claims if c.is_expanding_within(to_bytes(call.size)) and c.uid != call.uid]
    return f"{', '.join(growing)} has yet to show that it can grow" if growing else ""


def _target_pvc(call: GrowClaim, observed: Observation) -> ObservedPvc | None:
    return next((c for c in observed.claims if c.uid == call.uid and not c.terminating), None)


def _defragment_blocker(pod: str, member: Member, observed: Observation) -> str:
    if not member.alive:
        return f"{pod} does not answer"
    if observed.must_transfer_leadership(member) and observed.best_successor(member) is not None:
        return f"{pod} leads"
    full = any(a.name == NOSPACE for a in observed.alarms)
    if not full and not observed.tolerates_restart_of(member):
        return f"without {pod} the members that answer would be no majority"
    return ""


def unmet_restore_precondition(call: calls.RestoreCall, observed: Observation) -> str:
    """Why the step behind it may not be taken now; empty where it may."""
    match call:
        case calls.ConfirmRestore(id=id_):
            return _restore_blocker(observed, id_)
        case calls.ConfirmStopped():
            return "" if members_stopped(observed) and _is_scaled_to_zero(observed) else "pods are still there"
        case calls.ConfirmLoss(lost=lost):
            return _loss_blocker(observed, lost)
        case calls.ConfirmVolume(pod=pod, uid=uid):
            return "" if observed.volume_uid(pod) == uid else f"{pod} has another volume than the one that was chosen"
    raise TypeError(f"there is no look {type(call).__name__}")


def _restore_blocker(observed: Observation, id_: str) -> str:
    known = observed.record.recovery if observed.record is not None else None
    if known is None:
        return ""
    if known.is_finished(id_):
        return "it was done before"
    if known.restoring is not None or rebuild_is_running(observed):
        return "another one is under way"
    return _terminating_pvc_blocker(observed)


def _is_scaled_to_zero(observed: Observation) -> bool:
    return observed.stateful_set is None or observed.stateful_set.replicas == 0


def _loss_blocker(observed: Observation, lost: tuple[str, ...]) -> str:
    if observed.has_quorum:
        return "a quorum answers"
    if observed.denying:
        return "members are there, and do not tell the operator how they are"
    back = [pod for pod in lost if pod not in lost_voters(observed)]
    return f"the volume of {', '.join(back)} is there again" if back else _terminating_pvc_blocker(observed)


def _terminating_pvc_blocker(observed: Observation) -> str:
    return next(
        (f"the PVC of {p.name} is being deleted" for p in observed.pods if deletion_releases_data(observed, p.name)), ""
    )


class PreconditionError(Conflict):
    """What a call rests on is not so (any more). Nothing was done; the next look decides anew."""

    def __init__(self, message: str) -> None:
        super().__init__(409, "Unmet", message)

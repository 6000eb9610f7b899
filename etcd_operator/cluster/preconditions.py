"""The preconditions of each call, checked against a live observation right before it runs."""

from __future__ import annotations

from common.sdk import Call, Conflict
from etcd_operator.cluster import calls
from etcd_operator.cluster.observation import Observation
from etcd_operator.live_import.checks import promotion_blocker, removal_blocker
from etcd_operator.membership.evidence import (
    corrupt_voters,
    deletion_releases_data,
    holds_last_copy,
    lost_voters,
    voters_at_risk,
)
from etcd_operator.membership.observation import NOSPACE, Member
from etcd_operator.membership.remediation import corrupt_members, has_healthy_quorum_without, is_lost
from etcd_operator.membership.scaling import is_caught_up, may_hold_stale_data
from etcd_operator.quorum_loss.lost_record import empty_retained_volumes
from etcd_operator.restore.progress import members_stopped, rebuild_is_running
from etcd_operator.rollout.restarts import is_down
from etcd_operator.upgrade.checks import health_blocker
from etcd_operator.volumes.move import replacement_blocker


def is_done(call: Call, observed: Observation) -> bool:
    """Whether the call has already taken effect, for example in an interrupted reconcile."""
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
        case calls.AdvanceRaftLog(until=until):
            return observed.has_quorum and all(m.raft_index >= until for m in observed.members)
        case calls.EnableDowngrade(major=major, minor=minor):
            return observed.protocol.downgrade_to == (major, minor) or observed.protocol.line == (major, minor)
        case calls.CancelDowngrade():
            return observed.leader is not None and observed.protocol.downgrade_to is None
        case calls.DisarmAlarm(alarm=alarm):
            return observed.has_quorum and alarm not in observed.alarms
        case calls.MaintenanceCall():
            return False
    raise TypeError(f"Unknown call {type(call).__name__}")


CheckedCall = (
    calls.MaintenanceCall
    | calls.AddLearner
    | calls.PromoteMember
    | calls.RemoveMember
    | calls.MoveLeader
    | calls.RestartMember
    | calls.EnableDowngrade
    | calls.CancelDowngrade
    | calls.AdvanceRaftLog
)
"""The calls that `unmet_precondition` judges."""


def unmet_precondition(call: Call, observed: Observation) -> str:
    """Return why the call cannot run now, or "" if it can."""
    if isinstance(call, calls.MaintenanceCall):
        return _maintenance_blocker(call, observed)
    if observed.leader is None:
        return "the cluster has no quorum"
    return import_blocker(call, observed) or _membership_blocker(call, observed)


def _membership_blocker(call: Call, observed: Observation) -> str:
    match call:
        case calls.AddLearner(pod=pod):
            return _add_learner_blocker(pod, observed)
        case calls.PromoteMember(id=id_, pod=pod):
            member = _member_by_id(observed, id_)
            ready = member is not None and member.alive and is_caught_up(observed, member)
            return "" if ready else f"{pod} has not caught up"
        case calls.RemoveMember(id=id_):
            member = _member_by_id(observed, id_)
            return f"member {id_:x} not found" if member is None else _remove_member_blocker(call, member, observed)
        case calls.MoveLeader(to_id=to, to_pod=pod):
            member = _member_by_id(observed, to)
            return "" if member is not None and member.alive and not member.learner else f"{pod} cannot be the leader"
        case calls.RestartMember(id=id_):
            member = _member_by_id(observed, id_)
            return f"member {id_:x} not found" if member is None else _restart_blocker(call, member, observed)
        case calls.EnableDowngrade() | calls.AdvanceRaftLog():
            return health_blocker(observed, allow_outdated=isinstance(call, calls.EnableDowngrade))
        case calls.CancelDowngrade(major=major, minor=minor):
            return "" if observed.protocol.downgrade_to == (major, minor) else "the downgrade target has changed"
    raise TypeError(f"Unknown call {type(call).__name__}")


def _add_learner_blocker(pod: str, observed: Observation) -> str:
    if observed.joining or observed.learner is not None:
        return "another member is joining"
    pvc = observed.pvc_of(pod)
    if pvc is not None and pvc.terminating:
        return f"the PVC of {pod} is being deleted"
    return f"the volume of {pod} may hold stale data" if may_hold_stale_data(observed, pod) else ""


def _remove_member_blocker(call: calls.RemoveMember, member: Member, observed: Observation) -> str:
    if call.unstarted and member.started:
        return f"{member.url} has started"
    if call.down and _runs_again(observed, member):
        return f"{member.pod} is running again"
    if call.lost and member.alive:
        return f"{member.pod} is responding again"
    if call.lost and not is_lost(member):
        return f"the volume of {member.pod} is not lost"
    if call.spoiled and member.id not in corrupt_members(observed):
        return f"{member.pod} is no longer corrupt"
    if call.spoiled and not has_healthy_quorum_without(observed, member):
        return f"the healthy members have no quorum without {member.pod}"
    if member.learner:
        return ""
    if not (call.lost or call.spoiled or call.unstarted) and voters_at_risk(observed, member):
        return "the PVCs of the remaining members are being deleted"
    if observed.must_transfer_leadership(member):
        return f"{call.pod} is the leader"
    return "" if observed.has_quorum_without(member) else f"quorum would be lost without {call.pod}"


def _restart_blocker(call: calls.RestartMember, member: Member, observed: Observation) -> str:
    if call.down and _runs_again(observed, member):
        return f"{member.pod} is running again"
    if holds_last_copy(observed, member.pod):
        return f"the PVC of {member.pod} is being deleted"
    if observed.must_transfer_leadership(member):
        return f"{member.pod} is the leader"
    if not observed.tolerates_restart_of(member):  # even if it seems down: it may only be unreachable from here
        return f"quorum would be lost without {member.pod}"
    if observed.template_too_old:
        return "the cluster version is newer than the version in the pod template"
    others = [m.pod for m in observed.voters if m is not member and not (m.alive and is_caught_up(observed, m))]
    pod = observed.pod(member.pod)
    works = member.alive or (pod is not None and pod.ready)
    return f"{', '.join(others)} must be healthy first" if works and others else ""


def _runs_again(observed: Observation, member: Member) -> bool:
    pod = observed.pod(member.pod)
    return pod is not None and not is_down(observed, pod, member)


def _member_by_id(observed: Observation, member_id: int) -> Member | None:
    return next((m for m in observed.members if m.id == member_id), None)


def _maintenance_blocker(call: calls.MaintenanceCall, observed: Observation) -> str:
    if isinstance(call, calls.ConfirmNoVolume):
        live_uid = observed.stateful_set.uid if observed.stateful_set is not None else ""
        same = live_uid == call.stateful_set
        return "" if same and observed.never_had_volumes else "a volume was bound, or the StatefulSet was replaced"
    if isinstance(call, calls.ConfirmNoEarlierCluster):
        return "" if observed.is_new else "objects of an earlier cluster exist"
    if isinstance(call, calls.ConfirmClaimsNotDeleted):
        return next(
            (f"the PVC of {pod} is being deleted" for pod in call.pods if deletion_releases_data(observed, pod)), ""
        )
    if observed.leader is None:
        return "the cluster has no quorum"
    match call:
        case calls.Compact():
            return "" if any(a.name == NOSPACE for a in observed.alarms) else "the NOSPACE alarm was cleared"
        case calls.Defragment(pod=pod, id=id_):
            member = _member_by_id(observed, id_)
            return f"member {id_:x} not found" if member is None else _defragment_blocker(pod, member, observed)
        case calls.VerifyCopies(id=id_):
            member = _member_by_id(observed, id_)
            return f"member {id_:x} not found" if member is None else replacement_blocker(observed, member)
        case calls.DisarmAlarm():
            return ""
    raise TypeError(f"Unknown maintenance call {type(call).__name__}")


def _defragment_blocker(pod: str, member: Member, observed: Observation) -> str:
    if not member.alive:
        return f"{pod} is not responding"
    if observed.must_transfer_leadership(member) and observed.best_successor(member) is not None:
        return f"{pod} is the leader"
    full = any(a.name == NOSPACE for a in observed.alarms)
    if not full and not observed.tolerates_restart_of(member):
        return f"quorum would be lost without {pod}"
    return ""


def unmet_restore_precondition(call: calls.RestoreCall, observed: Observation) -> str:
    """Return why the restore step that this call guards cannot run now, or "" if it can."""
    match call:
        case calls.ConfirmRestore(id=id_):
            return _restore_blocker(observed, id_)
        case calls.ConfirmStopped():
            return "" if members_stopped(observed) and not observed.replicas else "pods are still running"
        case calls.ConfirmLoss(lost=lost, corrupt=corrupt):
            return _loss_blocker(observed, lost, corrupt)
        case calls.ConfirmEmpty(volumes=volumes):
            return "" if empty_retained_volumes(observed) == volumes else "a retained PVC may have data"
        case calls.ConfirmVolume(pod=pod, uid=uid):
            return "" if observed.volume_uid(pod) == uid else f"the volume of {pod} changed after it was selected"
    raise TypeError(f"Unknown restore call {type(call).__name__}")


def _restore_blocker(observed: Observation, id_: str) -> str:
    known = observed.record.recovery if observed.record is not None else None
    if known is None:
        return ""
    if known.is_finished(id_):
        return "this restore has already finished"
    if known.restoring is not None or rebuild_is_running(observed):
        return "another restore or rebuild is in progress"
    return _terminating_pvc_blocker(observed)


def _loss_blocker(observed: Observation, lost: tuple[str, ...], corrupt: tuple[str, ...]) -> str:
    if observed.has_quorum:
        return "the cluster has a quorum"
    if observed.denying:
        return "members are running but deny the operator access"
    if intact := [pod for pod in corrupt if pod not in corrupt_voters(observed)]:
        return f"the data of {', '.join(intact)} is not corrupt"
    back = [pod for pod in lost if pod not in lost_voters(observed)]
    return f"the volume of {', '.join(back)} is not lost" if back else _terminating_pvc_blocker(observed)


def _terminating_pvc_blocker(observed: Observation) -> str:
    return next(
        (f"the PVC of {p.name} is being deleted" for p in observed.pods if deletion_releases_data(observed, p.name)), ""
    )


class PreconditionError(Conflict):
    """A precondition of a call does not hold. Nothing was changed, and the next reconcile plans again."""

    def __init__(self, message: str) -> None:
        super().__init__(409, "Unmet", message)


def import_blocker(call: Call, observed: Observation) -> str:
    """Return why the live state of the import forbids the call, or "" if it does not."""
    state = observed.import_state
    if state is None or not state.active:
        return ""
    if isinstance(call, calls.AddLearner) and state.stage not in ("Joining", "Promoting", "Removing"):
        return f"the import is {state.stage.lower()}"
    if isinstance(call, calls.PromoteMember | calls.RemoveMember):
        member = _member_by_id(observed, call.id)
        if member is not None and isinstance(call, calls.PromoteMember):
            return promotion_blocker(observed, member)
        if member is not None and not member.pod:
            return removal_blocker(observed, member)
    return ""

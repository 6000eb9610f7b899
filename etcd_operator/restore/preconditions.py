"""What each of the live looks must find. Pure."""

from __future__ import annotations

from etcd_operator.evidence import lost_voters, releases_data
from etcd_operator.observation import Observation
from etcd_operator.restore.calls import ConfirmLoss, ConfirmRestore, ConfirmStopped, ConfirmVolume, RestoreCall
from etcd_operator.restore.course import rebuild_at_work
from etcd_operator.restore.stopping import members_stopped


def objection(call: RestoreCall, seen: Observation) -> str:
    """Why the step behind it may not be taken now; empty where it may."""
    match call:
        case ConfirmRestore(id=id_):
            return _unfit(seen, id_)
        case ConfirmStopped():
            return "" if members_stopped(seen) and _none_wanted(seen) else "pods are still there"
        case ConfirmLoss(lost=lost):
            return _not_lost(seen, lost)
        case ConfirmVolume(pod=pod, uid=uid):
            return "" if seen.volume_uid(pod) == uid else f"{pod} has another volume than the one that was chosen"
    raise TypeError(f"there is no look {type(call).__name__}")


def _unfit(seen: Observation, id_: str) -> str:
    known = seen.record.recovery if seen.record is not None else None
    if known is None:
        return ""
    if known.is_finished(id_):
        return "it was done before"
    if known.restoring is not None or rebuild_at_work(seen):
        return "another one is under way"
    return _releases_claims(seen)


def _none_wanted(seen: Observation) -> bool:
    return seen.stateful_set is None or seen.stateful_set.replicas == 0


def _not_lost(seen: Observation, lost: tuple[str, ...]) -> str:
    if seen.known:
        return "a quorum answers"
    if seen.denying:
        return "members are there, and do not tell the operator how they are"
    back = [pod for pod in lost if pod not in lost_voters(seen)]
    return f"the volume of {', '.join(back)} is there again" if back else _releases_claims(seen)


def _releases_claims(seen: Observation) -> str:
    return next((f"the PVC of {p.name} is being deleted" for p in seen.pods if releases_data(seen, p.name)), "")

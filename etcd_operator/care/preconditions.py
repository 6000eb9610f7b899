"""What each call of care rests on, asked of a fresh observation right before it is made. Pure."""

from __future__ import annotations

from common.workload.quantity import to_bytes
from etcd_operator.care.alarm import NOSPACE
from etcd_operator.care.calls import (
    CareCall,
    Compact,
    ConfirmClaimsStay,
    ConfirmNothingLeft,
    ConfirmNoVolume,
    Defragment,
    Disarm,
    GrowClaim,
)
from etcd_operator.evidence import releases_data
from etcd_operator.observation import ClaimSeen, Member, Observation


def done(call: CareCall, seen: Observation) -> bool:
    """What the call is to bring about is so already."""
    match call:
        case Disarm(alarm=alarm):
            return seen.known and alarm not in seen.alarms
        case GrowClaim(size=size):
            claim = _claim(call, seen)
            return claim is not None and claim.requested >= to_bytes(size)
    return False


def unmet(call: CareCall, seen: Observation) -> str:
    """Why the call cannot be made now; empty where it can."""
    if isinstance(call, GrowClaim):
        return _unmet_by_growing(call, seen)
    if isinstance(call, ConfirmNoVolume):
        made = seen.stateful_set.uid if seen.stateful_set is not None else ""
        same = made == call.stateful_set
        return "" if same and seen.never_stored else "a volume came after all, or the StatefulSet is another one"
    if isinstance(call, ConfirmNothingLeft):
        return "" if seen.untouched else "objects of an earlier cluster exist"
    if isinstance(call, ConfirmClaimsStay):
        return next((f"the PVC of {pod} is being deleted" for pod in call.pods if releases_data(seen, pod)), "")
    if seen.leader is None:
        return "no quorum answers"
    match call:
        case Compact():
            return "" if any(a.name == NOSPACE for a in seen.alarms) else "there is room again"
        case Defragment(pod=pod, id=id_):
            member = next((m for m in seen.members if m.id == id_), None)
            return f"there is no member {id_:x}" if member is None else _unmet_by_defragmenting(pod, member, seen)
        case Disarm():
            return ""
    raise TypeError(f"care has no call {type(call).__name__}")


def _unmet_by_growing(call: GrowClaim, seen: Observation) -> str:
    if _claim(call, seen) is None:
        return f"{call.claim} is another one now"
    growing = [c.name for c in seen.claims if c.grows_to(to_bytes(call.size)) and c.uid != call.uid]
    return f"{', '.join(growing)} has yet to show that it can grow" if growing else ""


def _claim(call: GrowClaim, seen: Observation) -> ClaimSeen | None:
    return next((c for c in seen.claims if c.uid == call.uid and not c.terminating), None)


def _unmet_by_defragmenting(pod: str, member: Member, seen: Observation) -> str:
    if not member.alive:
        return f"{pod} does not answer"
    if seen.must_hand_over(member) and seen.best_successor(member) is not None:
        return f"{pod} leads"
    full = any(a.name == NOSPACE for a in seen.alarms)
    if not full and not seen.serves_without(member):
        return f"without {pod} the members that answer would be no majority"
    return ""

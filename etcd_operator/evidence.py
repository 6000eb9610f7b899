"""What is proven about members' data: which copies are gone, and which would go with their pods.

A new PVC UID proves nothing. Backup tools and administrators recreate PVCs over the same disks.
"""

from __future__ import annotations

from collections.abc import Iterable

from etcd_operator.care.signs import Sign
from etcd_operator.observation import Member, Observation


def volume_is_empty(seen: Observation, pod: str, member_id: int) -> bool:
    """Whether the pod's volume is proven not to hold the data of this member, which has joined before."""
    running = seen.pod(pod)
    if running is not None and running.sign is Sign.EMPTY:
        return True
    held = seen.record.held.get(pod) if seen.record is not None else None
    replaced = held is not None and held.id == member_id and held.volume != seen.volume_uid(pod)
    return replaced and _new_volume_is_empty(seen, pod)


def lost_voters(seen: Observation) -> tuple[str, ...]:
    """Pods of the recorded voters whose volume was replaced by an empty one."""
    return tuple(pod for pod in _replaced_voters(seen) if _new_volume_is_empty(seen, pod))


def unverified_voters(seen: Observation) -> tuple[str, ...]:
    """Pods of the recorded voters whose PVC was replaced, and that have not reported an empty volume."""
    return tuple(pod for pod in _replaced_voters(seen) if not _new_volume_is_empty(seen, pod))


def unexamined_claims(seen: Observation) -> list[str]:
    """PVCs that the record does not know and whose pods have not reported them empty: the record may be outdated."""
    held = seen.record.held if seen.record is not None else {}
    return [c.name for c in seen.claims if c.pod not in held and not c.waits and not _new_volume_is_empty(seen, c.pod)]


def _replaced_voters(seen: Observation) -> list[str]:
    held = seen.record.held if seen.record is not None else {}
    return sorted(pod for pod, one in held.items() if one.voter and one.volume != seen.volume_uid(pod))


def _new_volume_is_empty(seen: Observation, pod: str) -> bool:
    """An emptyDir does not outlive its pod. What a new PVC holds, only etcd can report."""
    if seen.ephemeral:
        return True
    running = seen.pod(pod)
    return running is not None and running.found_no_data and seen.claim_of(pod) is not None


def releases_data(seen: Observation, pod: str) -> bool:
    """Whether deleting the pod lets a PVC go that may hold data."""
    claim = seen.claim_of(pod)
    return claim is not None and claim.terminating and not claim.waits and pod not in lost_voters(seen)


def holds_last_copy(seen: Observation, pod: str) -> bool:
    """Whether deleting the pod would release a terminating PVC that the cluster cannot do without."""
    return releases_data(seen, pod) and not has_durable_quorum(seen, seen.voters)


def has_durable_quorum(seen: Observation, voters: Iterable[Member]) -> bool:
    """Whether a majority of these voters answers and keeps its PVCs. False if the member list is unknown."""
    durable = [member.alive and not releases_data(seen, member.pod) for member in voters]
    return sum(durable) > len(durable) // 2


def endangered_without(seen: Observation, leaving: Member | None = None) -> list[str]:
    """Voters on terminating PVCs, if the voters that remain without `leaving` have no durable quorum."""
    remaining = [member for member in seen.voters if member != leaving]
    if has_durable_quorum(seen, remaining):
        return []
    return [member.pod for member in remaining if releases_data(seen, member.pod)]

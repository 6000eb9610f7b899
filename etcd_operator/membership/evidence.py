"""What is proven about members' data: which copies are gone, and which would go with their pods.

A new PVC UID proves nothing. Backup tools and administrators recreate PVCs over the same disks.
"""

from __future__ import annotations

from collections.abc import Iterable

from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observation import DataFault, Member


def volume_is_empty(observed: Observation, pod: str, member_id: int) -> bool:
    """Whether the pod's volume is proven not to hold the data of this member, which has joined before."""
    running = observed.pod(pod)
    if running is not None and running.sign is DataFault.EMPTY:
        return True
    recorded = observed.recorded_volumes.get(pod)
    replaced = recorded is not None and recorded.id == member_id and recorded.volume != observed.volume_uid(pod)
    return replaced and _new_volume_is_empty(observed, pod)


def lost_voters(observed: Observation) -> tuple[str, ...]:
    """Return the pods of the recorded voters whose volume was replaced by an empty one."""
    return tuple(pod for pod in _replaced_voters(observed) if _new_volume_is_empty(observed, pod))


def corrupt_voters(observed: Observation) -> tuple[str, ...]:
    """Return the pods of the recorded voters that keep exiting because their data is corrupt."""
    voters = {pod for pod, entry in observed.recorded_volumes.items() if entry.voter and not entry.vote_uncertain}
    corrupt = {pod.name for pod in observed.pods if pod.sign is DataFault.BROKEN and not pod.ready}
    return tuple(sorted((voters & corrupt).difference(lost_voters(observed))))


def unverified_voters(observed: Observation) -> tuple[str, ...]:
    """Return the pods of the recorded voters whose PVC was replaced and that have not reported it empty."""
    return tuple(pod for pod in _replaced_voters(observed) if not _new_volume_is_empty(observed, pod))


def unverified_pvcs(observed: Observation) -> list[str]:
    """Return the PVCs that are neither in the record, which may be outdated, nor reported empty by their pods."""
    unrecorded = (pvc for pvc in observed.claims if pvc.pod not in observed.recorded_volumes)
    return [pvc.name for pvc in unrecorded if not pvc.waits and not _new_volume_is_empty(observed, pvc.pod)]


def _replaced_voters(observed: Observation) -> list[str]:
    recorded = observed.recorded_volumes
    return sorted(pod for pod, entry in recorded.items() if entry.voter and entry.volume != observed.volume_uid(pod))


def _new_volume_is_empty(observed: Observation, pod: str) -> bool:
    """Whether a replacement volume is empty. A new emptyDir always is; for a new PVC, only etcd can report it."""
    if observed.ephemeral:
        return True
    running = observed.pod(pod)
    return running is not None and running.found_no_data and observed.pvc_of(pod) is not None


def deletion_releases_data(observed: Observation, pod: str) -> bool:
    """Whether deleting the pod releases a terminating PVC that may hold data."""
    pvc = observed.pvc_of(pod)
    return pvc is not None and pvc.terminating and not pvc.waits and pod not in lost_voters(observed)


def holds_last_copy(observed: Observation, pod: str) -> bool:
    """Whether deleting the pod would release a terminating PVC that the cluster cannot do without."""
    return deletion_releases_data(observed, pod) and not has_durable_quorum(observed, observed.voters)


def has_durable_quorum(observed: Observation, voters: Iterable[Member]) -> bool:
    """Whether a majority of these voters responds and keeps its PVCs. False if the member list is unknown."""
    durable = [member.alive and not deletion_releases_data(observed, member.pod) for member in voters]
    return sum(durable) > len(durable) // 2


def voters_at_risk(observed: Observation, leaving: Member | None = None) -> list[str]:
    """Return the voters on terminating PVCs, if the voters other than `leaving` have no durable quorum."""
    remaining = [member for member in observed.voters if member != leaving]
    if has_durable_quorum(observed, remaining):
        return []
    return [member.pod for member in remaining if deletion_releases_data(observed, member.pod)]

"""Reconstructs a deleted record from the survivors of a quorum loss, so that they can be recovered as usual.

A survivor's member list may be outdated, and without the record nothing shows that. It is therefore used only once
every PVC is accounted for: no other volume can then hold a newer list or newer data.
"""

from __future__ import annotations

from msgspec.structs import replace

from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import ClusterRecord, MemberVolume
from etcd_operator.membership.observation import DataFault
from etcd_operator.quorum_loss.quorum import most_current_survivor

UNKNOWN_VOLUME = "unknown"
"""Matches no PVC's UID, so the member counts as lost exactly while its pod reports an empty volume."""
CREATION_SPREAD_SECONDS = 10.0
"""The StatefulSet creates the PVCs of the initial members together."""


def with_surviving_membership(observed: Observation, record: ClusterRecord) -> ClusterRecord:
    """Fill a placeholder record from the most up-to-date survivor's member list, if the survivors are no quorum."""
    if not record.is_placeholder or record.recovery.in_progress or observed.importing or observed.ephemeral:
        return record
    best = most_current_survivor(observed)
    if best is None or best.id not in best.voters or unaccounted_pods(observed):
        return record
    responding = _responding_members(observed)
    if len(best.voters.intersection(responding.values())) > len(best.voters) // 2:
        return record
    if not all(member.pod for member in best.members) or not all(map(observed.volume_uid, responding)):
        return record
    volumes = {member.pod: MemberVolume(member.id, UNKNOWN_VOLUME, not member.learner) for member in best.members}
    for pod, member_id in _running_learners(observed).items():
        volumes[pod] = MemberVolume(member_id, observed.volume_uid(pod), vote_uncertain=True)
    for pod, member_id in responding.items():
        volumes[pod] = MemberVolume(member_id, observed.volume_uid(pod), member_id in best.voters)
    # List no member under its pod name, so that none can start empty.
    listed = tuple((f"member-{member.id:x}", url) for member in best.members for url in member.urls)
    return replace(record, initial_cluster=listed, cluster_id=observed.cluster_id, volumes=volumes)


def unaccounted_pods(observed: Observation) -> list[str]:
    """Return the pods whose PVC may hold data although no member responds from it."""
    empty = {pod.name for pod in observed.pods if pod.sign is DataFault.EMPTY}
    accounted = empty.union(_responding_members(observed), _running_learners(observed))
    return sorted(pvc.pod for pvc in observed.claims if not pvc.waits and pvc.pod not in accounted)


def empty_retained_volumes(observed: Observation) -> tuple[str, ...]:
    """Return the UIDs of a recreated resource's PVCs if each was never bound or etcd found it empty, and else none.

    A resource that has been available, or was imported from one, may still be waiting for its volumes' contents.
    """
    record = observed.record
    if record is None or not record.is_placeholder or record.recovery.in_progress or observed.was_available:
        return ()
    responds = observed.has_quorum or observed.cluster_id or observed.foreign or observed.denying
    if responds or _responding_members(observed) or unaccounted_pods(observed):
        return ()
    if observed.ephemeral or any(pvc.terminating for pvc in observed.claims):
        return ()
    return tuple(sorted(pvc.uid for pvc in observed.claims))


def first_start_was_interrupted(observed: Observation) -> bool:
    """Whether the resource was recreated when only a minority had started, so that no write was ever acknowledged.

    A member publishes its client URLs through the first quorum. The others could have formed one without the survivors,
    but their original PVCs would then not be empty.
    """
    survivors = observed.restores.survivors
    if observed.was_available or not survivors or unaccounted_pods(observed):
        return False
    if any(not survivor.members or any(member.started for member in survivor.members) for survivor in survivors):
        return False
    created = [pvc.created_at for pvc in observed.claims]
    return bool(created) and max(created) - min(created) <= CREATION_SPREAD_SECONDS


def _running_learners(observed: Observation) -> dict[str, int]:
    """A learner that has received no data never responds. One that was promoted since gets a voter's time to do so."""
    best = most_current_survivor(observed)
    listed = best.members if best is not None else ()
    running = {pod.name for pod in observed.pods if pod.address and not (pod.failure_reason or pod.found_no_data)}
    return {m.pod: m.id for m in listed if m.learner and m.pod in running and observed.volume_uid(m.pod)}


def _responding_members(observed: Observation) -> dict[str, int]:
    return {**observed.restores.learners, **{survivor.pod: survivor.id for survivor in observed.restores.survivors}}

"""Decides from the persisted record whether quorum is permanently lost."""

from __future__ import annotations

from collections.abc import Collection

from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import ClusterRecord, pod_of_url
from etcd_operator.membership.evidence import corrupt_voters, lost_voters
from etcd_operator.membership.observation import DataFault
from etcd_operator.restore.observation import Survivor


def count_lost_voters(observed: Observation, apart: Collection[str] = ()) -> tuple[int, int]:
    """Return how many recorded voters provably lost their data, and the total. The pods in `apart` are not counted."""
    if observed.record is None:
        return 0, 0
    empty = {pod.name for pod in observed.pods if pod.sign is DataFault.EMPTY}
    voters = {pod: recorded for pod, recorded in observed.record.volumes.items() if recorded.voter and pod not in apart}
    lost = voters.keys() & lost_voters(observed)
    # An empty pod that is not known to be a lost voter counts as a non-voter, which errs against declaring a loss.
    kept = voters.keys() - lost - empty
    # A member whose volume was never observed may be a voter that has its data.
    known = observed.record.volumes.keys() | empty
    unrecorded = sum(pod_of_url(url) not in known for url in dict(observed.record.initial_cluster).values())
    return len(lost), len(lost) + len(kept) + unrecorded


def quorum_is_lost(observed: Observation) -> bool:
    """Whether, according to the record, too few voters still have their data to form a quorum.

    If that depends on an unconfirmed promotion or removal, all other voters must respond first: they would have a
    leader if the record were wrong. Members that deny the operator access or fail its TLS handshake may also have a
    quorum.
    """
    if observed.denying or observed.handshake_errors or survivors_have_quorum(observed):
        return False
    return _lacks_majority(*count_lost_voters(observed)) and (
        loss_is_certain(observed) or not unresponsive_voters(observed)
    )


def corruption_prevents_quorum(observed: Observation) -> bool:
    """Whether too few voters remain once the corrupt ones count as lost. An uncertain vote counts as intact."""
    corrupt = corrupt_voters(observed)
    if not corrupt or observed.denying or observed.handshake_errors:
        return False
    lost, _ = count_lost_voters(observed, _uncertain_voters(observed))
    _, voters = count_lost_voters(observed)
    return _lacks_majority(lost + len(corrupt), voters)


def most_current_survivor(observed: Observation) -> Survivor | None:
    """Return the responding voter with the newest member list."""
    return max(observed.restores.survivors, key=lambda survivor: survivor.raft_index, default=None)


def survivors_have_quorum(observed: Observation) -> bool:
    """Whether a majority of the voters in the most up-to-date survivor's member list still have their data.

    The record can lag behind that list, and would then count a member that was removed or has returned as lost.
    """
    best = most_current_survivor(observed)
    if best is None or not best.voters:
        return False
    kept = {*remaining_voters(observed).values(), *(s.id for s in observed.restores.survivors)}
    return len(best.voters & kept) >= len(best.voters) // 2 + 1


def loss_is_certain(observed: Observation) -> bool:
    """Whether quorum is lost even if the uncertain votes are not counted."""
    uncertain = _uncertain_voters(observed)
    return not uncertain or _lacks_majority(*count_lost_voters(observed, uncertain))


def unresponsive_voters(observed: Observation) -> list[str]:
    """Return the voters that may still have their data but do not respond under their member IDs."""
    answering = {s.pod: s.id for s in observed.restores.survivors}
    return sorted(pod for pod, id_ in remaining_voters(observed).items() if answering.get(pod) != id_)


def remaining_voters(observed: Observation) -> dict[str, int]:
    """Return the IDs of the voters that may still have their data, by pod.

    A member that was never reachable has no recorded volume, so its ID comes from the member list.
    """
    record = observed.record or ClusterRecord(())
    unrecorded = {pod: id_ for pod, id_ in record.joined_members().items() if pod not in record.volumes}
    lost = lost_voters(observed)
    kept = {pod: entry for pod, entry in record.volumes.items() if entry.voter and pod not in lost}
    return unrecorded | {pod: entry.id or record.joined_members().get(pod, entry.id) for pod, entry in kept.items()}


def _uncertain_voters(observed: Observation) -> list[str]:
    return [pod for pod, entry in observed.recorded_volumes.items() if entry.vote_uncertain]


def _lacks_majority(lost: int, voters: int) -> bool:
    return voters > 0 and voters - lost < voters // 2 + 1

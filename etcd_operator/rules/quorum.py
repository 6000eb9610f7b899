"""Decides from the persisted record whether quorum is permanently lost."""

from __future__ import annotations

from collections.abc import Collection

from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.evidence import lost_voters
from etcd_operator.observation.members import DataFault
from etcd_operator.observation.state import ClusterRecord, pod_of_url


def count_lost_voters(observed: Observation, apart: Collection[str] = ()) -> tuple[int, int]:
    """While no quorum answers: of how many voters the data is proven to be gone, and of how many there are.

    The pods `apart` are taken to hold none.
    """
    if observed.record is None:
        return 0, 0
    empty = {pod.name for pod in observed.pods if pod.sign is DataFault.EMPTY}
    voters = {pod: recorded for pod, recorded in observed.record.volumes.items() if recorded.voter and pod not in apart}
    lost = voters.keys() & lost_voters(observed)
    # Who finds no data where it should be, or was never seen with any, may have been a voter or not: that it was none
    # is the case in which the others are the likeliest to decide still.
    kept = voters.keys() - lost - empty
    # A member whose volume was never seen may be a voter, and have its data.
    known = observed.record.volumes.keys() | empty
    unseen = sum(pod_of_url(url) not in known for _, url in observed.record.initial_cluster)
    return len(lost), len(lost) + len(kept) + unseen


def quorum_is_lost(observed: Observation) -> bool:
    """By the record so many voters have lost their data that the others cannot decide.

    Where that rests on a vote that was promised, and maybe never given, all others have to answer first: they would
    have a leader if it was not. And whoever answers must see it in the same way: who is there and does not tell the
    operator how it is may well have a quorum.
    """
    if observed.denying or survivors_have_quorum(observed):
        return False
    return _lacks_majority(*count_lost_voters(observed)) and (
        loss_is_certain(observed) or not unresponsive_voters(observed)
    )


def survivors_have_quorum(observed: Observation) -> bool:
    """By the member list that the best survivor has, enough of those that vote still have their data.

    The record may lag behind the list: a member that was taken out, or came back under its ID, before that could be
    written down would be counted among the lost.
    """
    best = max(observed.restores.survivors, key=lambda s: s.raft_index, default=None)
    if best is None or not best.voters:
        return False
    kept = {*remaining_voters(observed).values(), *(s.id for s in observed.restores.survivors)}
    return len(best.voters & kept) >= len(best.voters) // 2 + 1


def loss_is_certain(observed: Observation) -> bool:
    """Also without the votes that were only promised the others could not decide."""
    recorded = observed.record.volumes if observed.record is not None else {}
    promised = [pod for pod, entry in recorded.items() if entry.vote_uncertain]
    return not promised or _lacks_majority(*count_lost_voters(observed, promised))


def unresponsive_voters(observed: Observation) -> list[str]:
    """Voters whose data is not known to be gone, and that do not answer under their IDs."""
    answering = {s.pod: s.id for s in observed.restores.survivors}
    return sorted(pod for pod, id_ in remaining_voters(observed).items() if answering.get(pod) != id_)


def remaining_voters(observed: Observation) -> dict[str, int]:
    """IDs of the voters whose data is not known to be gone, by their pods.

    One that was out of our reach from its first moment was never seen with its volume; the member list tells its ID,
    and who answers under that has the data that goes with it.
    """
    record = observed.record or ClusterRecord(())
    unseen = {pod: id_ for pod, id_ in record.joined_members().items() if pod not in record.volumes}
    lost = lost_voters(observed)
    kept = {pod: entry for pod, entry in record.volumes.items() if entry.voter and pod not in lost}
    return {**unseen, **{pod: entry.id or record.joined_members().get(pod, entry.id) for pod, entry in kept.items()}}


def _lacks_majority(lost: int, voters: int) -> bool:
    return voters > 0 and voters - lost < voters // 2 + 1

"""From what is seen: what to write down of the members, and how many pods there are to be."""

from __future__ import annotations

from collections.abc import Collection, Iterable

import msgspec

from common.control.plan import Manifest
from etcd_operator.care.signs import Sign
from etcd_operator.evidence import lost_voters
from etcd_operator.objects import peer_url
from etcd_operator.observation import MOST_MEMBERS, Member, Observation, Volume
from etcd_operator.old_log import last_v2_entry
from etcd_operator.record import Held, Record, pod_of
from etcd_operator.restore.course import pods_for, progressed
from etcd_operator.versions import Line

NOBODY = 0
"""Stands for the member on a volume that may hold anything: nothing may be started on it."""


def next_record(seen: Observation) -> Record:
    """The record as it should stand after this look."""
    recovery = progressed(seen, doubtful=quorum_is_lost(seen))
    return msgspec.structs.replace(_record(seen), recovery=recovery)


def with_votes(record: Record, pods: Iterable[str]) -> Record:
    """As it should stand before these learners get their votes.

    Were it written down later only, a look that is cut off in between would leave too few voters in it; and a quorum
    that rests on the new one would be taken for lost.
    """
    learners = {pod: record.held[pod] for pod in pods if pod in record.held and not record.held[pod].voter}
    votes = {pod: msgspec.structs.replace(held, voter=True, promised=True) for pod, held in learners.items()}
    return msgspec.structs.replace(record, held={**record.held, **votes})


def with_removals(record: Record, pods: Collection[str]) -> Record:
    """The record before these voters are removed: until the member list is read again, their votes are uncertain."""
    leaving = {pod: msgspec.structs.replace(held, promised=True) for pod, held in record.held.items() if held.voter}
    return msgspec.structs.replace(
        record, held={**record.held, **{pod: leaving[pod] for pod in pods if pod in leaving}}
    )


def _record(seen: Observation) -> Record:
    if seen.known:
        cluster_id = seen.cluster_id or (seen.record.cluster_id if seen.record else 0)
        return Record(_initial(seen), True, cluster_id, _held(seen), _line(seen), v2_log=last_v2_entry(seen))
    if seen.record is not None:
        return msgspec.structs.replace(seen.record, line=seen.told, v2_log=last_v2_entry(seen))
    if seen.untouched:
        return Record(tuple((seen.pod_name(i), peer_url(seen, i)) for i in range(seen.spec.size)))
    # Somebody took the ConfigMap away, or volumes of an earlier cluster wait for their members.
    return Record(tuple((f"unknown-{i}", peer_url(seen, i)) for i in range(_pods_before(seen))), True)


def replicas(seen: Observation) -> int:
    """How many pods the StatefulSet is to have.

    Never a pod less than leads to a member, and one more only when its member was added: the member list leads, the
    pods follow.
    """
    restoring = pods_for(seen)
    if restoring is not None:
        return restoring
    live = seen.stateful_set.replicas if seen.stateful_set is not None else None
    if seen.known:
        needed = max((m.ordinal for m in seen.members), default=-1) + 1
        return max(needed, min(needed if live is None else live, seen.spec.size), 1)
    if live is not None:
        return max(live, *_listed(seen), 0)  # a late cache may show it as it was before the last one was added
    return _pods_before(seen) if seen.bootstrapped else len(next_record(seen).initial)


def replicas_seen(seen: Observation, workload: Manifest) -> int | None:
    """What `replicas` rests on while no member tells the list, to be confirmed live; else None."""
    if workload["kind"] != "StatefulSet" or seen.stateful_set is None or seen.known:
        return None
    return seen.stateful_set.replicas


def dirty(seen: Observation, pod: str) -> bool:
    """The pod's volume holds data of a member that was taken out of the list; nothing may be started on it."""
    held = seen.record.held.get(pod) if seen.record is not None else None
    member = seen.member_of(pod)
    if held is None or (member is not None and member.id == held.id):
        return False
    return held.volume == seen.volume_uid(pod)


def volume_of(
    record: Record | None, pod: str, member_id: int, volume_uid: str, *, started: bool, alive: bool, empty: bool = False
) -> Volume:
    """What became of a member's data. A member that has not joined yet has none to lose.

    But one that a restore was over without may have come up on the data from before, and then never joins.
    Only `empty` proves a loss; see `evidence.volume_is_empty`.
    """
    held = record.held.get(pod) if record is not None else None
    if alive:
        return Volume.THERE
    if not started:
        late = record is not None and pod in record.recovery.leftovers
        return Volume.UNKNOWN if late else Volume.THERE
    if empty:
        return Volume.GONE
    if held is None or held.id != member_id:
        return Volume.UNKNOWN
    return Volume.THERE if held.volume == volume_uid else Volume.REPLACED


def lost_for_good(seen: Observation, apart: Collection[str] = ()) -> tuple[int, int]:
    """While no quorum answers: of how many voters the data is proven to be gone, and of how many there are.

    The pods `apart` are taken to hold none.
    """
    if seen.record is None:
        return 0, 0
    empty = {pod.name for pod in seen.pods if pod.sign is Sign.EMPTY}
    voters = {pod: held for pod, held in seen.record.held.items() if held.voter and pod not in apart}
    lost = voters.keys() & lost_voters(seen)
    # Who finds no data where it should be, or was never seen with any, may have been a voter or not: that it was none
    # is the case in which the others are the likeliest to decide still.
    kept = voters.keys() - lost - empty
    # A member whose volume was never seen may be a voter, and have its data.
    known = seen.record.held.keys() | empty
    unseen = sum(pod_of(url) not in known for _, url in seen.record.initial)
    return len(lost), len(lost) + len(kept) + unseen


def quorum_is_lost(seen: Observation) -> bool:
    """By the record so many voters have lost their data that the others cannot decide.

    Where that rests on a vote that was promised, and maybe never given, all others have to answer first: they would
    have a leader if it was not. And whoever answers must see it in the same way: who is there and does not tell the
    operator how it is may well have a quorum.
    """
    if seen.denying or survivors_may_decide(seen):
        return False
    return _too_few(*lost_for_good(seen)) and (loss_is_certain(seen) or not silent_voters(seen))


def survivors_may_decide(seen: Observation) -> bool:
    """By the member list that the best survivor has, enough of those that vote still have their data.

    The record may lag behind the list: a member that was taken out, or came back under its ID, before that could be
    written down would be counted among the lost.
    """
    best = max(seen.restores.survivors, key=lambda s: s.raft_index, default=None)
    if best is None or not best.voters:
        return False
    kept = {*left_voters(seen).values(), *(s.id for s in seen.restores.survivors)}
    return len(best.voters & kept) >= len(best.voters) // 2 + 1


def loss_is_certain(seen: Observation) -> bool:
    """Also without the votes that were only promised the others could not decide."""
    held = seen.record.held if seen.record is not None else {}
    promised = [pod for pod, one in held.items() if one.promised]
    return not promised or _too_few(*lost_for_good(seen, promised))


def silent_voters(seen: Observation) -> list[str]:
    """Voters whose data is not known to be gone, and that do not answer under their IDs."""
    answering = {s.pod: s.id for s in seen.restores.survivors}
    return sorted(pod for pod, id_ in left_voters(seen).items() if answering.get(pod) != id_)


def left_voters(seen: Observation) -> dict[str, int]:
    """IDs of the voters whose data is not known to be gone, by their pods.

    One that was out of our reach from its first moment was never seen with its volume; the member list tells its ID,
    and who answers under that has the data that goes with it.
    """
    record = seen.record or Record(())
    unseen = {pod: id_ for pod, id_ in record.joined().items() if pod not in record.held}
    lost = lost_voters(seen)
    kept = {pod: one for pod, one in record.held.items() if one.voter and pod not in lost}
    return {**unseen, **{pod: one.id or record.joined().get(pod, one.id) for pod, one in kept.items()}}


def _too_few(lost: int, voters: int) -> bool:
    return voters > 0 and voters - lost < voters // 2 + 1


def _pods_before(seen: Observation) -> int:
    """How many pods the cluster had, by all that is left of it: numbers may be missing in between."""
    if seen.stateful_set is not None:
        return max(1, seen.stateful_set.replicas)
    return max(*(c.ordinal + 1 for c in seen.claims), *(p.ordinal + 1 for p in seen.pods), *_listed(seen), 1, 1)


def _listed(seen: Observation) -> list[int]:
    """How many pods each member needs that is written down."""
    record = seen.record or Record(())
    written = {*record.held, *(pod_of(url) for _, url in record.initial)}
    return [i + 1 for i in range(MOST_MEMBERS) if seen.pod_name(i) in written]


def _initial(seen: Observation) -> tuple[tuple[str, str], ...]:
    """Only who has yet to join stands under its pod's name; see `record`."""
    members = sorted(seen.members, key=lambda m: (m.ordinal, m.id))
    return tuple((m.pod if not m.started and m.pod else f"member-{m.id:x}", m.url) for m in members)


def _line(seen: Observation) -> Line | None:
    if seen.protocol.line is not None:
        return seen.protocol.line
    if all(m.alive for m in seen.members):
        return min((v.line for v in seen.versions()), default=None)
    return seen.record.line if seen.record is not None else None


def _held(seen: Observation) -> dict[str, Held]:
    held = {}
    before = seen.record.held if seen.record is not None else {}
    for pod in {m.pod for m in seen.members if m.pod} | before.keys():
        member = seen.member_of(pod)
        now = _held_by(seen, pod, member, before.get(pod))
        if now is not None:
            held[pod] = now
    return held


def _held_by(seen: Observation, pod: str, member: Member | None, before: Held | None) -> Held | None:
    uid = _bound_to(seen, pod, before)
    if member is not None and member.alive and uid:
        return Held(member.id, uid, not member.learner)
    if before is not None and dirty(seen, pod):
        # Of a member that was taken out, so it counts for no quorum; of one that may hold anything, the list says.
        return msgspec.structs.replace(before, voter=member is not None and not member.learner, promised=False)
    if member is None:
        return None
    if not member.started and uid:
        return Held(member.id, uid, not member.learner)
    if member.volume is Volume.UNKNOWN and member.silent_long and uid:
        return Held(NOBODY, uid, not member.learner)
    if before is None or before.id != member.id:
        return None
    if member.volume is Volume.REPLACED and uid and _is_damaged(seen, pod):
        return Held(member.id, uid, not member.learner)  # so that the new PVC is cleared if the member is replaced
    return msgspec.structs.replace(before, voter=not member.learner, promised=False)


def _is_damaged(seen: Observation, pod: str) -> bool:
    found = seen.pod(pod)
    return found is not None and found.sign not in (Sign.NONE, Sign.EMPTY)


def _bound_to(seen: Observation, pod: str, before: Held | None) -> str:
    """UID of the volume that the pod is seen to use; empty for a claim that goes, where it was not known before.

    A late cache may still show that one while the pod's member has its data on the next claim of that name, and the
    volume would then be counted among the lost.
    """
    uid, claim = seen.volume_uid(pod), seen.claim_of(pod)
    going = claim is not None and claim.terminating and (before is None or before.volume != uid)
    return "" if going else uid

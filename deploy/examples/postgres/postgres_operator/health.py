"""Which member leads, which are healthy, and which could be promoted. Pure.

The state has four keys:
- PRIMARY is the only member that may accept writes.
- PREVIOUS is the member that it takes over from, during a switchover or a failover.
- PROMOTED names the new primary once its promotion may have been requested.
- PVCS lists the UIDs of the PVCs from when the primary last had its volume.
"""

from collections.abc import Mapping

from common.sdk import Member
from postgres_operator.api import Facts, Observation

NOT_REPLAYING = "does not replay the WAL that it receives. Check its log"


def leader(observed: Observation) -> str:
    """The Service stays on the previous primary during a switchover, so that the new one can catch up from it."""
    return observed.state.get("PREVIOUS") or observed.state.get("PRIMARY", "")


def problem(observed: Observation, name: str, facts: Facts) -> str:
    """A replica is healthy only if it replays, and the primary says that it streams."""
    primary = observed.member(observed.state.get("PRIMARY", ""))
    if facts.replay_paused:
        return NOT_REPLAYING
    if name == primary.name:
        return "is not promoted yet" if facts.in_recovery else ""
    if primary.facts is None or name not in primary.facts.replicas:
        return "is not streaming from the primary"
    return NOT_REPLAYING if name in primary.facts.lagging else ""


def writer(observed: Observation) -> Member[Facts]:
    """Return the member that has every commit: the leader, until its successor is about to be promoted."""
    primary = observed.state.get("PRIMARY", "")
    return observed.member(primary if observed.state.get("PROMOTED") == primary else leader(observed))


def new_volumes(observed: Observation) -> set[str]:
    """Return the members whose PVC is not recorded."""
    recorded = observed.state.get("PVCS", "").split()
    return {member.name for member in observed.members if member.pvc and member.pvc.uid not in recorded}


def is_writer_lost(observed: Observation) -> bool:
    """Silence proves nothing. A new PVC does: Kubernetes deletes the old one only when no pod uses it."""
    member = writer(observed)
    new = new_volumes(observed)
    if member.facts or member.ready or member.name not in new:
        return False
    # If all PVCs are new, they may have been restored with their data.
    return any(other.pvc and other.name not in new for other in observed.members)


def witnesses(observed: Observation, name: str) -> dict[str, Facts | None]:
    """Return the answers that a member's promotion depends on. Only the two sides of a handover have to answer."""
    required = {name} if is_writer_lost(observed) else {name, writer(observed).name}
    answering = {member.name for member in observed.members if member.facts}
    return {other: observed.member(other).facts for other in sorted(required | answering)}


def promotion_blocker(name: str, answers: Mapping[str, Facts | None]) -> str:
    """Say why promoting a member could lose a commit of the others. A server that does not answer may still write."""
    own = answers[name]
    for other, facts in answers.items():
        if facts is None or own is None:
            return f"{other if facts is None else name} does not answer"
        if own.replay_paused:
            return f"{name} {NOT_REPLAYING}"
        if other != name and not facts.in_recovery:
            return f"{other} still accepts writes"
        if facts.position > own.position:
            return f"{name} has not received all WAL of {other}"
        if facts.replayed > own.replayed:
            return f"{name} has not replayed all WAL of {other}"
    return ""

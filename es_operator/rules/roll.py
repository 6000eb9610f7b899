"""Restarting nodes in turn so that they take a changed template, without losing a shard on the way."""

from __future__ import annotations

from common.control.plan import Call, Plan, Reason
from es_operator.calls import EnableAllocation, ExcludeFromVoting, Flush, RestartNode
from es_operator.observation import Observation, Pod
from es_operator.rules.outcome import listed, step, wait
from es_operator.rules.restart import holds, in_order
from es_operator.rules.together import along_with

ROLL_LOOK = 2.0  # seconds; a node that has rejoined changes no object
LOOKS = {
    "Recovering": 4.0, "Red": 10.0, "LastShardCopy": 10.0, "SnapshotRuns": 10.0, "NodesMissing": 10.0,
    "ExcludedByHand": 10.0, "PodCannotEnd": 10.0, "PVCTerminating": 10.0,
}  # fmt: skip
"""Seconds until the next look, by what holds the nodes back."""


def roll(seen: Observation) -> Plan | None:
    """Restart the next pod whose template changed, if no rule of restart.py holds it back.

    Allocation is held back to primaries meanwhile (`allow_allocation` puts it back), or Elasticsearch would copy all
    of the node's shards elsewhere the minute it is gone.
    Source: Elasticsearch, "Rolling upgrades"; ECK, upgrade predicates.
    """
    if seen.cluster is None or not seen.outdated:
        return None
    free = next_to_restart(seen)
    if isinstance(free, Reason):
        return wait(free.code, free.message, LOOKS.get(free.code, ROLL_LOOK))
    hold_back = () if seen.cluster.allocation == "primaries" else (EnableAllocation("primaries"),)
    before = (*hold_back, Flush(), *_hand_over(seen, free))
    along = tuple(pod.name for pod in along_with(seen, free.name))
    why = _why(seen, free) + (f", along with {listed(along)}" if along else "")
    return step(*before, RestartNode(free.name, free.uid, along), why=why)


def next_to_restart(seen: Observation) -> Pod | Reason:
    """Of the pods whose template changed, the first that no rule holds back; or what holds back the first of them."""
    held, waiting = holds(seen), in_order(seen)
    return next((pod for pod in waiting if pod.name not in held), None) or held[waiting[0].name]


def _hand_over(seen: Observation, pod: Pod) -> tuple[Call, ...]:
    """Of two masters only one has a vote. Moved to the other first, the cluster goes on while this one is away.

    Both have one where there were three, and the third lost its volume: its vote counts on, and they need each other.
    One that is being taken away is in the cluster for another moment, with or without its pod, and has none to give.
    Nor can a voting-only node take the office over: with no other beside it the cluster has no master for that restart.
    `let_vote_again` ends the exclusion. Source: Elasticsearch, "Voting configurations": even numbers of masters; "Node
    roles": voting-only master-eligible node.
    """
    node = seen.cluster.node(pod.name) if seen.cluster else None
    if seen.cluster is None or node is None or not seen.has_voting_configuration:
        return ()
    votes = seen.cluster.votes
    there = {p.name for p in seen.pods if not p.leaving}
    two = there.intersection(seen.masters_joined).difference(votes.names)
    other_leads = any(n.can_lead for n in seen.cluster.nodes if n.name in two - {pod.name})
    votes_alone = len(two) == 2 and (node.elected or node.node_id in votes.voters)
    return (ExcludeFromVoting(pod.name),) if votes_alone and other_leads else ()


def _why(seen: Observation, pod: Pod) -> str:
    node = seen.cluster.node(pod.name) if seen.cluster else None
    made = seen.workload(pod.group)
    if node is None or made is None or made.version is None or node.version in ("", str(made.version)):
        return f"{pod.name} takes the new template"
    return f"{pod.name} goes from {node.version} to {made.version}"

"""Moves the votes of nodes that lose the master role to the other masters, before those nodes restart."""

from __future__ import annotations

from common.control.outcome import step
from common.control.plan import Plan
from es_operator.observation.calls import ExcludeFromVoting
from es_operator.observation.cluster import Observation
from es_operator.observation.master_handover import voting_former_masters
from es_operator.rules.storage import terminating_pvc_blocker


def hand_over_votes(observed: Observation) -> Plan | None:
    """Exclude one former master from voting, once every master in the spec is running with the role."""
    voting = voting_former_masters(observed)
    if not voting or terminating_pvc_blocker(observed) is not None:
        return None
    ready = {pod.name for pod in observed.pods if pod.ready and not pod.leaving}
    if not ready.intersection(observed.joined, observed.masters_joined).issuperset(observed.layout.masters):
        return None
    return step(ExcludeFromVoting(voting[0]), why=f"Excluding {voting[0]} from voting before it loses the master role")


def is_handing_over(observed: Observation, excluded: list[str]) -> bool:
    """Whether all of these nodes stay without the master role, and one of them may still run with it."""
    former = set(observed.layout.nodes).difference(observed.layout.masters)
    restarted = observed.joined.difference(observed.masters_joined)
    return former.issuperset(excluded) and not restarted.issuperset(excluded)

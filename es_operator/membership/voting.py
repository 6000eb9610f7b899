"""Takes the vote of a master away before its volume is deleted, or before it restarts without the master role."""

from __future__ import annotations

from common.sdk import Plan, format_names, step, wait
from es_operator.api.versions import Version
from es_operator.cluster.calls import ExcludeFromVoting
from es_operator.cluster.elasticsearch import ClusterState
from es_operator.cluster.observation import Observation
from es_operator.membership.master_handover import voting_former_masters
from es_operator.volumes.rules import terminating_pvc_blocker

JOIN_POLL_SECONDS = 6.0  # no watch reports that a master has joined


def is_master_eligible(observed: Observation, name: str) -> bool:
    """Whether a node is or may be master-eligible. For an absent node, its node set decides."""
    node = observed.node(name)
    if node is not None:
        return node.master
    group = observed.layout.group(name.rpartition("-")[0])
    return group is None or group.node_set.master


def release_vote(observed: Observation, name: str) -> Plan | None:
    """Return the next step towards a cluster that does not need the node's vote, or None if it does not."""
    cluster = observed.cluster
    if cluster is None or not is_master_eligible(observed, name):
        return None
    if not set(observed.masters_joined) - {name}:
        return wait("LastMaster", f"Cannot remove {name}: no other master has joined", JOIN_POLL_SECONDS * 5)
    absent = [m for m in observed.missing if m in observed.layout.masters and m != name]
    if absent:
        message = f"Waiting for {format_names(absent)} to join before removing another master"
        return wait("MastersMissing", message, JOIN_POLL_SECONDS)
    node = cluster.node(name)
    votes = observed.has_voting_configuration and cluster.votes.may_vote(name, node.node_id if node else None)
    if votes and (node is not None or _can_exclude_absent_node(observed)):
        return step(ExcludeFromVoting(name), why=f"Excluding {name} from voting before removing it")
    abstains = _extra_voting_exclusion(observed, cluster) if node is None else ""
    if abstains:
        return step(ExcludeFromVoting(abstains), why=f"Excluding {abstains} from voting so that {name} loses its vote")
    return None


def _can_exclude_absent_node(observed: Observation) -> bool:
    """Whether an absent node can be excluded from voting. Before 7.8 the request fails with status 400."""
    return bool(observed.running_versions) and observed.running_versions[0].api >= Version(7, 8, 0)


def _extra_voting_exclusion(observed: Observation, cluster: ClusterState) -> str:
    """Return a master to exclude temporarily, so that an absent master loses its vote.

    An absent master is excluded by name, but its vote is recorded under an ID that cannot be looked up. Elasticsearch
    does not shrink three voters to two, so the vote would outlive the volume and the next failure would cost the
    quorum. `clear_voting_exclusions` ends the exclusion. Source: Elasticsearch, Reconfigurator.
    """
    if cluster.votes.voters <= {n.node_id for n in cluster.nodes}:
        return ""
    voting = [n for n in cluster.nodes if n.master and n.name not in cluster.votes.names]
    for one in sorted(voting, key=lambda n: (n.name not in observed.leaving, n.elected)):
        if any(n.electable for n in voting if n is not one):
            return one.name
    return ""


def hand_over_votes(observed: Observation) -> Plan | None:
    """Exclude one former master from voting, once every master in the spec is running with the role."""
    voting = voting_former_masters(observed)
    if not voting or terminating_pvc_blocker(observed) is not None:
        return None
    ready = {pod.name for pod in observed.pods if pod.ready and not pod.terminating}
    if not ready.intersection(observed.joined, observed.masters_joined).issuperset(observed.layout.masters):
        return None
    return step(ExcludeFromVoting(voting[0]), why=f"Excluding {voting[0]} from voting before it loses the master role")


def is_handing_over(observed: Observation, excluded: list[str]) -> bool:
    """Whether all of these nodes stay without the master role, and one of them may still run with it."""
    former = set(observed.layout.nodes).difference(observed.layout.masters)
    restarted = observed.joined.difference(observed.masters_joined)
    return former.issuperset(excluded) and not restarted.issuperset(excluded)

"""Which nodes are losing the master role, and how long their pod template has to keep it."""

from __future__ import annotations

from msgspec.structs import replace

from es_operator.cluster.observation import Observation
from es_operator.workload.layout import NodeGroup

MAX_HANDOVER_EXCLUSIONS = 8  # Elasticsearch allows ten, and removing a master takes up to two


def voting_former_masters(observed: Observation) -> list[str]:
    """Return the nodes that stay without the master role, but have a vote or can get one.

    If there are too many to exclude at once, the others are returned after the first ones have restarted.
    """
    cluster = observed.cluster
    if cluster is None or not observed.has_voting_configuration:
        return []
    former = set(observed.layout.nodes).difference(observed.layout.masters)
    if len(cluster.votes.excluded) >= MAX_HANDOVER_EXCLUSIONS:
        former.intersection_update(cluster.votes.names)
    masters = (node for node in cluster.nodes if node.master and node.name in former)
    return sorted(node.name for node in masters if cluster.votes.may_vote(node.name, node.node_id))


def nodes_losing_master_role(observed: Observation, group: NodeGroup) -> set[str]:
    """Return the group's nodes that have the role or would start with it, if the spec has removed it."""
    if group.node_set.master:
        return set()
    losing = {pod.name for pod in observed.pods if pod.group == group.name and pod.master}
    existing = observed.workload_for(group)
    if existing is not None and existing.master:
        losing.update(name for name in group.nodes if observed.pod(name) is None)
    return losing


def with_retained_master_role(observed: Observation, group: NodeGroup) -> NodeGroup:
    """Return the group as its pod template needs it, which has the master role for as long as its nodes may vote.

    A pod that is deleted or evicted starts from the current template. If most voters came back without the role, no
    master could be elected. Source: Elasticsearch, "Add and remove nodes", removing master-eligible nodes.
    """
    existing = observed.workload_for(group)
    pods = [pod for pod in observed.pods if pod.group == group.name]
    has_role = existing.master if existing is not None else any(pod.master for pod in pods)
    if group.node_set.master or not has_role or not observed.has_voting_configuration:
        return group
    all_joined = observed.joined.issuperset((*group.nodes, *observed.layout.masters))
    if all_joined and not voting_former_masters(observed) and set(observed.leaving).isdisjoint(p.name for p in pods):
        return group
    return replace(group, node_set=replace(group.node_set, roles=["master", *group.node_set.roles]))

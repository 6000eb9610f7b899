"""Shard allocation awareness by Kubernetes node, so that losing one does not take every copy of a shard."""

from __future__ import annotations

from collections import defaultdict

from common.control.plan import Plan
from es_operator.calls import SetAwareness
from es_operator.observation import AWARENESS, Cluster, Observation
from es_operator.rules.outcome import step
from es_operator.rules.settings import NODE_ATTRIBUTE, flat


def spread_copies(seen: Observation) -> Plan | None:
    """Enable awareness while data pods share a Kubernetes node, and disable it when it could strand a shard.

    Elasticsearch leaves a replica unassigned, or a drain unfinished, rather than break awareness, and it gives no shard
    to a node without the attribute. So this is a dynamic setting and not a line of elasticsearch.yml. It is enabled
    only on green, and enabling it never unassigns a copy, so the two cases do not alternate.
    Source: Elasticsearch, AwarenessAllocationDecider.
    """
    cluster = seen.cluster
    if cluster is None or cluster.health is None:
        return None
    setting = cluster.settings.get(AWARENESS)
    obstacle = _obstacle(seen, cluster)
    if setting == NODE_ATTRIBUTE and obstacle:
        return step(SetAwareness(None), why=f"Disabling shard allocation awareness by Kubernetes node: {obstacle}")
    idle = cluster.health.status == "green" and not (seen.missing or seen.emptied or seen.outdated)
    if setting is None and not obstacle and idle and _share_a_node(seen, cluster):
        why = "Enabling shard allocation awareness by Kubernetes node: some data pods share a node"
        return step(SetAwareness(NODE_ATTRIBUTE), why=why)
    return None


def _obstacle(seen: Observation, cluster: Cluster) -> str:
    """Why awareness must be off; empty if it may be on."""
    holders = [group for group in seen.layout.groups if group.node_set.data]
    configs = (seen.hub.config, *(node_set.config for node_set in seen.hub.node_sets))
    if all(group.zone for group in holders) or any(AWARENESS in flat(config) for config in configs):
        return "the spec defines its own awareness attributes"
    names = {node.name for node in cluster.nodes if node.data} | {name for group in holders for name in group.nodes}
    if any(pod.old_defaults for pod in seen.pods if pod.name in names):
        return "not every data pod has the attribute"
    if cluster.explanation or cluster.exclusions.by_hand:
        return "it could block shards that have to leave a node"
    health = cluster.health
    if health is not None and health.status != "green" and not health.busy and cluster.allocation == "all":
        return "it could be the reason for unassigned shards"
    tiers = _placement(seen, cluster).values()
    used = {machine for tier in tiers for machine in tier}
    if any(len(set(tier)) < min(len(tier), len(used)) for tier in tiers):
        return "a data tier runs on too few Kubernetes nodes"
    return ""


def _placement(seen: Observation, cluster: Cluster) -> dict[str, list[str]]:
    """The Kubernetes node of each data pod that has joined, grouped by the pod's roles."""
    tiers: dict[str, list[str]] = defaultdict(list)
    for node in cluster.nodes:
        pod = seen.pod(node.name)
        if node.data and pod is not None and pod.machine:
            tiers[node.roles].append(pod.machine)
    return tiers


def _share_a_node(seen: Observation, cluster: Cluster) -> bool:
    """Whether awareness makes a difference: it does not with one Kubernetes node in all, or one for each pod."""
    machines = [machine for tier in _placement(seen, cluster).values() for machine in tier]
    return 1 < len(set(machines)) < len(machines)

"""Reconciles dynamic cluster settings: allocation, awareness, exclusions and the master quorum."""

from __future__ import annotations

from collections import defaultdict

from common.sdk import Plan, format_names, step
from common.sdk.rehearsal import is_copy
from es_operator.cluster import calls
from es_operator.cluster.elasticsearch import RESTART_TIMEOUT_SECONDS, ClusterState, ShardCopy
from es_operator.cluster.observation import Observation
from es_operator.membership.drain import nodes_to_drain, terminating_drained_nodes
from es_operator.membership.remediation import ALLOCATION_FAILED
from es_operator.membership.voting import is_handing_over
from es_operator.operations.admission import queued_removals
from es_operator.rollout.restarts import next_to_restart
from es_operator.settings.objects import NODE_ATTRIBUTE, quorum
from es_operator.settings.observation import (
    AWARENESS_SETTING,
    LIFECYCLE_PAUSED_SETTING,
    MINIMUM_MASTERS_SETTING,
    flatten_settings,
)
from es_operator.takeover.verdict import failed_nodes
from es_operator.workload.observation import Pod

ALLOCATION_POLL_SECONDS = 10.0  # no watch reports that a node has rejoined
PRIMARY_RETRY_SECONDS = 600.0  # a retry is cheap, because a primary starts from its own disk
REPLICA_RETRY_SECONDS = 3600.0  # a retry may copy the whole shard five times
RETRY_WINDOW_SECONDS = 90.0  # longer than the health poll interval
ENABLE_ALLOCATION_MESSAGE = "Enabling replica allocation: no node is restarting"


def enable_allocation(observed: Observation) -> Plan | None:
    """Allow replica allocation again after a restart. Left at `primaries`, a later node loss would never heal.

    This depends on the setting, not on a record of the restart, because the operator may have been killed or the
    rollout abandoned. The setting stays if the cluster is green and the next restart is due, or an operator that keeps
    crashing would only ever undo its own first step. Source: opensearch-k8s-operator #400, #524.
    """
    if not _primaries_only(observed) or restarting_nodes(observed) or _next_restart_ready(observed):
        return None
    return step(calls.EnableAllocation(None), why=ENABLE_ALLOCATION_MESSAGE)


def enable_allocation_despite_invalid_spec(observed: Observation) -> Plan | None:
    """Enable allocation although the spec is invalid, which stops the rollout. Return None if it is not limited."""
    if not observed.workloads or (
        observed.cluster is not None and observed.cluster.formed and not _primaries_only(observed)
    ):
        return None
    if not _primaries_only(observed) or restarting_nodes(observed):
        return Plan(requeue_after=ALLOCATION_POLL_SECONDS)
    return step(calls.EnableAllocation(None), why=ENABLE_ALLOCATION_MESSAGE)


def _primaries_only(observed: Observation) -> bool:
    return observed.cluster is not None and observed.cluster.allocation == "primaries"


def restarting_nodes(observed: Observation) -> set[str]:
    """Return the nodes that are away or about to be, and are expected back soon."""
    names = (*observed.missing, *(p.name for p in observed.pods if p.terminating))
    return {name for name in names if _is_restarting(observed, observed.pod(name))} - failed_nodes(observed).keys()


def _next_restart_ready(observed: Observation) -> bool:
    whole = observed.health is not None and observed.health.status == "green"
    return whole and bool(observed.outdated) and not observed.leaving and isinstance(next_to_restart(observed), Pod)


def _is_restarting(observed: Observation, pod: Pod | None) -> bool:
    """Whether a node is expected back soon. There is briefly no pod while one is being replaced."""
    return pod is None or observed.now - max(pod.created, pod.termination_deadline) < RESTART_TIMEOUT_SECONDS


def reconcile_allocation_exclusions(observed: Observation) -> Plan | None:
    """Recompute the list of nodes to drain, so that a reverted edit leaves no exclusion behind.

    Manual exclusions stay: the user may be about to remove that host. Sources: zalando es-operator #128; ECK #1522.
    """
    if observed.cluster is None:
        return None
    desired = tuple(sorted({*nodes_to_drain(observed), *terminating_drained_nodes(observed)}))
    if observed.cluster.excluded == frozenset(desired):
        return None
    why = f"Draining {format_names(desired)}" if desired else "Clearing the exclusions: no node is being drained"
    return step(calls.ExcludeFromAllocation(desired), why=why)


def clear_voting_exclusions(observed: Observation) -> Plan | None:
    """Clear voting exclusions once their nodes are gone or back in the spec. Elasticsearch allows only ten."""
    if observed.cluster is None or not observed.cluster.votes.excluded:
        return None
    if is_handing_over(observed, observed.cluster.votes.names):
        return None
    leaving = set(observed.departing)
    desired = set(observed.layout.nodes)
    for name in observed.cluster.votes.names:
        still_there = name in observed.joined or observed.pod(name) is not None
        if name in leaving or (still_there and name not in desired):
            return None
    why = f"Clearing the voting exclusion of {format_names(observed.cluster.votes.names)}: it is no longer needed"
    return step(calls.ClearVotingExclusions(), why=why)


def clear_read_only_blocks(observed: Observation) -> Plan | None:
    """Remove flood-stage write blocks once the disks have space. Before 7.4 Elasticsearch leaves them in place.

    Source: Elasticsearch, "Disk-based shard allocation settings", flood_stage.
    """
    if observed.cluster is None or not (observed.cluster.full and observed.cluster.has_room_again):
        return None
    why = f"Removing the write block from {format_names(observed.cluster.full)}: the disks have free space again"
    return step(calls.RemoveReadOnlyBlocks(), why=why)


def resume_lifecycle(observed: Observation) -> Plan | None:
    """Start the lifecycle policies of a copy that has become a replacement. Its indices would never roll over."""
    if observed.cluster is None or LIFECYCLE_PAUSED_SETTING not in observed.cluster.settings:
        return None
    if is_copy(observed.meta) or observed.is_restoring:
        return None
    return step(calls.ResumeLifecycle(), why="Starting the lifecycle policies: the cluster is no longer a copy")


def retry_failed_allocations(observed: Observation) -> Plan | None:
    """Retry shard copies that Elasticsearch abandoned after five failed allocations.

    The cause, such as a brief memory shortage, may be long gone, and the loss often goes unnoticed until another copy
    fails. Source: Elasticsearch, "Cluster reroute", retry_failed; index.allocation.max_retries.
    """
    copies = observed.cluster.copies if observed.cluster else None
    has_room_again = observed.reported_full and not (observed.full_disks.exhausted or observed.full_disks.flooded)
    failed = (c for c in copies or () if c.why == ALLOCATION_FAILED)
    given_up = [c for c in failed if has_room_again or _retry_is_due(c, observed.now)]
    if not given_up or _primaries_only(observed):
        return None
    shards = sorted({f"{c.index}[{c.shard}]" for c in given_up})
    return step(calls.RetryAllocation(), why=f"Retrying the failed allocation of {format_names(shards)}")


def _retry_is_due(copy: ShardCopy, now: float) -> bool:
    """Whether a retry is due. It recurs at each interval, even if the last one did not update the failure time."""
    seconds = now - copy.since
    every = PRIMARY_RETRY_SECONDS if copy.primary else REPLICA_RETRY_SECONDS
    return seconds > every and seconds % every < RETRY_WINDOW_SECONDS


def reconcile_minimum_masters(observed: Observation) -> Plan | None:
    """Before 7.0, keep `minimum_master_nodes` at a majority of the masters that may exist, to prevent split brain.

    It is raised before masters are added, and lowered after they are gone or have lost the role. Elasticsearch rejects
    a value above the current number of masters, so `next_replicas` then adds them one by one. When one of two masters
    leaves, it drops to 1 as soon as that node is empty, because it cannot be changed without a master.
    """
    if observed.cluster is None:
        return None
    if observed.has_voting_configuration:
        if MINIMUM_MASTERS_SETTING not in observed.cluster.settings:
            return None
        return step(calls.SetMinimumMasters(None), why="Removing minimum_master_nodes, which is unused from 7.0")
    others = set(observed.masters_joined).difference(observed.layout.masters)
    needed = min(quorum(len(observed.layout.masters) + len(others)), len(observed.masters_joined))
    # While a master is missing none is removed, and a quorum of 1 would let two of them each elect themselves.
    all_there = set(observed.layout.masters).isdisjoint(observed.missing)
    one_goes = needed == 2 == len(observed.masters_joined) and others and all_there and not queued_removals(observed)
    if one_goes and not any(map(observed.cluster.copies_on, others)):
        needed = 1
    if observed.cluster.settings.get(MINIMUM_MASTERS_SETTING) == str(needed):
        return None
    why = f"Setting minimum_master_nodes to {needed} to match the number of masters"
    return step(calls.SetMinimumMasters(needed), why=why)


def reconcile_awareness(observed: Observation) -> Plan | None:
    """Enable awareness while data pods share a Kubernetes node, and disable it when it could strand a shard.

    Elasticsearch leaves a replica unassigned, or a drain unfinished, rather than break awareness, and it gives no shard
    to a node without the attribute. So this is a dynamic setting and not a line of elasticsearch.yml. It is enabled
    only on green, and enabling it never unassigns a copy, so the two cases do not alternate. Source: Elasticsearch,
    AwarenessAllocationDecider.
    """
    cluster = observed.cluster
    if cluster is None or cluster.health is None:
        return None
    setting = cluster.settings.get(AWARENESS_SETTING)
    obstacle = _awareness_blocker(observed, cluster)
    if setting == NODE_ATTRIBUTE and obstacle:
        why = f"Disabling shard allocation awareness by Kubernetes node: {obstacle}"
        return step(calls.SetAwareness(None), why=why)
    idle = cluster.health.status == "green" and not (observed.missing or observed.draining or observed.outdated)
    if setting is None and not obstacle and idle and _pods_share_a_host(observed, cluster):
        why = "Enabling shard allocation awareness by Kubernetes node: some data pods share a node"
        return step(calls.SetAwareness(NODE_ATTRIBUTE), why=why)
    return None


def _awareness_blocker(observed: Observation, cluster: ClusterState) -> str:
    """Return why awareness must be off, or an empty string if it may be on."""
    if observed.taking_over:
        return "the source's pods lack the attribute, and would get no shards if you went back"
    data_groups = [group for group in observed.layout.groups if group.node_set.data]
    configs = (observed.hub.config, *(node_set.config for node_set in observed.hub.node_sets))
    if all(group.has_zone for group in data_groups) or any(
        AWARENESS_SETTING in flatten_settings(config) for config in configs
    ):
        return "the spec defines its own awareness attributes"
    names = {node.name for node in cluster.nodes if node.data} | {name for group in data_groups for name in group.nodes}
    if any(pod.old_defaults for pod in observed.pods if pod.name in names):
        return "not every data pod has the attribute"
    if cluster.explanation or cluster.exclusions.manual:
        return "it could block shards that have to leave a node"
    health = cluster.health
    allocates = cluster.allocation == "all" and not cluster.awaits_restart
    if health is not None and health.status != "green" and not health.busy and allocates:
        return "it could be the reason for unassigned shards"
    tiers = _hosts_by_tier(observed, cluster).values()
    used = {host for tier in tiers for host in tier}
    if any(len(set(tier)) < min(len(tier), len(used)) for tier in tiers):
        return "a data tier runs on too few Kubernetes nodes"
    return ""


def _hosts_by_tier(observed: Observation, cluster: ClusterState) -> dict[str, list[str]]:
    """Return the Kubernetes node of each data pod that has joined, grouped by the pod's roles."""
    tiers: dict[str, list[str]] = defaultdict(list)
    for node in cluster.nodes:
        pod = observed.pod(node.name)
        if node.data and pod is not None and pod.node_name:
            tiers[node.roles].append(pod.node_name)
    return tiers


def _pods_share_a_host(observed: Observation, cluster: ClusterState) -> bool:
    """Whether awareness makes a difference: it does not with one Kubernetes node in all, or one for each pod."""
    hosts = [host for tier in _hosts_by_tier(observed, cluster).values() for host in tier]
    return 1 < len(set(hosts)) < len(hosts)

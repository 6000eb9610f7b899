"""Reconciles dynamic cluster settings: allocation, awareness, exclusions and the master quorum."""

from __future__ import annotations

from collections import defaultdict

from common.control.outcome import format_names, step
from common.control.plan import Plan
from es_operator.objects.settings import NODE_ATTRIBUTE, quorum
from es_operator.observation import calls
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import ClusterState, ShardCopy
from es_operator.observation.settings import AWARENESS_SETTING, MINIMUM_MASTERS_SETTING, flatten_settings
from es_operator.observation.workloads import Pod
from es_operator.rules.drain import nodes_to_drain, terminating_drained_nodes
from es_operator.rules.remediation import ALLOCATION_FAILED
from es_operator.rules.rollout import next_to_restart

RESTART_TIMEOUT_SECONDS = 600.0  # after that replicas are built elsewhere rather than waited for
ALLOCATION_POLL_SECONDS = 10.0  # a node that has rejoined changes no object
PRIMARY_RETRY_SECONDS = 600.0  # seconds since the last failure; a primary starts from its own disk, which costs nothing
REPLICA_RETRY_SECONDS = 3600.0  # one that fails at its end has copied the whole shard, five times in a row
RETRY_WINDOW_SECONDS = 90.0  # a look at the health comes every minute
ENABLE_ALLOCATION_MESSAGE = "no node restarts any more: replicas may be allocated again"


def enable_allocation(observed: Observation) -> Plan | None:
    """While a node restarts, its replicas are not built elsewhere; afterwards they must be allowed to come back.

    Left at `primaries`, a later loss of a node is never mended. So this looks at what is set and not at what was begun:
    the operator may have been killed in between, or the roll was given up. Where no copy is missing and the next node
    restarts at once, it stays: an operator that is killed again and again would else only undo what it had begun.
    Source: opensearch-k8s-operator #400, #524.
    """
    if not _primaries_only(observed) or _any_node_restarting(observed) or _next_restart_ready(observed):
        return None
    return step(calls.EnableAllocation(None), why=ENABLE_ALLOCATION_MESSAGE)


def enable_allocation_despite_invalid_spec(observed: Observation) -> Plan | None:
    """The same for a resource with a mistake in it, of which nothing else is done: a roll does not go on then.

    None where it is known that there is nothing to put back.
    """
    if not observed.workloads or (
        observed.cluster is not None and observed.cluster.formed and not _primaries_only(observed)
    ):
        return None
    if not _primaries_only(observed) or _any_node_restarting(observed):
        return Plan(requeue_after=ALLOCATION_POLL_SECONDS)
    return step(calls.EnableAllocation(None), why=ENABLE_ALLOCATION_MESSAGE)


def _primaries_only(observed: Observation) -> bool:
    return observed.cluster is not None and observed.cluster.allocation == "primaries"


def _any_node_restarting(observed: Observation) -> bool:
    return any(
        _is_restarting(observed, observed.pod(n))
        for n in (*observed.missing, *(p.name for p in observed.pods if p.leaving))
    )


def _next_restart_ready(observed: Observation) -> bool:
    health = observed.cluster.health if observed.cluster else None
    whole = health is not None and health.status == "green"
    return whole and bool(observed.outdated) and not observed.leaving and isinstance(next_to_restart(observed), Pod)


def _is_restarting(observed: Observation, pod: Pod | None) -> bool:
    """Whether a node is expected back soon; between two pods of one name there is a moment without any."""
    return pod is None or observed.now - max(pod.created, pod.ends) < RESTART_TIMEOUT_SECONDS


def reconcile_allocation_exclusions(observed: Observation) -> Plan | None:
    """The list of nodes that shards leave is made anew each time, so that none is left behind by an edit taken back.

    A node that a person excluded stays so: he may be about to take its machine away. Sources: zalando es-operator #128;
    ECK #1522.
    """
    if observed.cluster is None:
        return None
    desired = tuple(sorted({*nodes_to_drain(observed), *terminating_drained_nodes(observed)}))
    if observed.cluster.excluded == frozenset(desired):
        return None
    why = (
        f"{format_names(desired)} shall go: move its shards away"
        if desired
        else "no node shall go: shards may be anywhere"
    )
    return step(calls.ExcludeFromAllocation(desired), why=why)


def clear_voting_exclusions(observed: Observation) -> Plan | None:
    """Exclusions from voting end when the node is gone, or wanted again; only ten can stand at once."""
    if observed.cluster is None or not observed.cluster.votes.excluded:
        return None
    leaving = set(observed.leaving)
    desired = set(observed.layout.nodes)
    for name in observed.cluster.votes.names:
        still_there = name in observed.joined or observed.pod(name) is not None
        if name in leaving or (still_there and name not in desired):
            return None
    why = f"{format_names(observed.cluster.votes.names)} is gone or wanted again: its exclusion from voting ends"
    return step(calls.ClearVotingExclusions(), why=why)


def clear_read_only_blocks(observed: Observation) -> Plan | None:
    """Until 7.4 an index that a full disk made read-only stays so, though its volume has grown since.

    Source: Elasticsearch, "Disk-based shard allocation settings", flood_stage.
    """
    if observed.cluster is None or not (observed.cluster.full and observed.cluster.has_room_again):
        return None
    return step(
        calls.LetWriteAgain(), why=f"the disks have room again: {format_names(observed.cluster.full)} may be written to"
    )


def retry_failed_allocations(observed: Observation) -> Plan | None:
    """A copy that failed to start five times in a row is given up for ever, though what was wrong has long passed.

    Such as memory that was short for a minute. Most often nobody finds out before another copy is lost.
    Source: Elasticsearch, "Cluster reroute": retry_failed; index.allocation.max_retries.
    """
    copies = observed.cluster.copies if observed.cluster else None
    given_up = [c for c in copies or () if c.why == ALLOCATION_FAILED and _retry_is_due(c, observed.now)]
    if not given_up or _primaries_only(observed):
        return None
    shards = sorted({f"{c.index}[{c.shard}]" for c in given_up})
    return step(
        calls.RetryAllocation(), why=f"Elasticsearch has given up a copy of {format_names(shards)}: it is to try again"
    )


def _retry_is_due(copy: ShardCopy, now: float) -> bool:
    """Whether it failed long enough ago to be tried again now, also where Elasticsearch makes nothing of it."""
    seconds, every = now - copy.since, PRIMARY_RETRY_SECONDS if copy.primary else REPLICA_RETRY_SECONDS
    return seconds > every and seconds % every < RETRY_WINDOW_SECONDS


def reconcile_minimum_masters(observed: Observation) -> Plan | None:
    """Before 7.0 a number says how many masters must agree: too low and the cluster can split in two.

    Raised before masters are added, lowered after they are gone, or have restarted into another role: never below the
    majority of those that may exist. Nor can it be more than there are, which Elasticsearch refuses; `next_replicas`
    lets masters come one by one then. Of two masters of which one goes, the other must be able to decide alone before,
    as soon as that one is empty: without a master the number can never be changed.
    """
    if observed.cluster is None:
        return None
    if observed.has_voting_configuration:
        if MINIMUM_MASTERS_SETTING not in observed.cluster.settings:
            return None
        return step(calls.SetMinimumMasters(None), why="the masters keep count themselves from 7.0 on")
    others = set(observed.masters_joined).difference(observed.layout.masters)
    needed = min(quorum(len(observed.layout.masters) + len(others)), len(observed.masters_joined))
    all_there = set(observed.layout.masters).isdisjoint(
        observed.missing
    )  # else none goes, and two could each decide alone
    one_goes = needed == 2 == len(observed.masters_joined) and others and all_there
    if one_goes and not any(map(observed.cluster.copies_on, others)):
        needed = 1
    if observed.cluster.settings.get(MINIMUM_MASTERS_SETTING) == str(needed):
        return None
    return step(calls.SetMinimumMasters(needed), why=f"{needed} masters must agree, a majority of those there may be")


def reconcile_awareness(observed: Observation) -> Plan | None:
    """Enable awareness while data pods share a Kubernetes node, and disable it when it could strand a shard.

    Elasticsearch leaves a replica unassigned, or a drain unfinished, rather than break awareness, and it gives no shard
    to a node without the attribute. So this is a dynamic setting and not a line of elasticsearch.yml. It is enabled
    only on green, and enabling it never unassigns a copy, so the two cases do not alternate.
    Source: Elasticsearch, AwarenessAllocationDecider.
    """
    cluster = observed.cluster
    if cluster is None or cluster.health is None:
        return None
    setting = cluster.settings.get(AWARENESS_SETTING)
    obstacle = _awareness_blocker(observed, cluster)
    if setting == NODE_ATTRIBUTE and obstacle:
        return step(
            calls.SetAwareness(None), why=f"Disabling shard allocation awareness by Kubernetes node: {obstacle}"
        )
    idle = cluster.health.status == "green" and not (observed.missing or observed.draining or observed.outdated)
    if setting is None and not obstacle and idle and _pods_share_a_host(observed, cluster):
        why = "Enabling shard allocation awareness by Kubernetes node: some data pods share a node"
        return step(calls.SetAwareness(NODE_ATTRIBUTE), why=why)
    return None


def _awareness_blocker(observed: Observation, cluster: ClusterState) -> str:
    """Why awareness must be off; empty if it may be on."""
    data_groups = [group for group in observed.layout.groups if group.node_set.data]
    configs = (observed.hub.config, *(node_set.config for node_set in observed.hub.node_sets))
    if all(group.zone for group in data_groups) or any(
        AWARENESS_SETTING in flatten_settings(config) for config in configs
    ):
        return "the spec defines its own awareness attributes"
    names = {node.name for node in cluster.nodes if node.data} | {name for group in data_groups for name in group.nodes}
    if any(pod.old_defaults for pod in observed.pods if pod.name in names):
        return "not every data pod has the attribute"
    if cluster.explanation or cluster.exclusions.manual:
        return "it could block shards that have to leave a node"
    health = cluster.health
    if health is not None and health.status != "green" and not health.busy and cluster.allocation == "all":
        return "it could be the reason for unassigned shards"
    tiers = _hosts_by_tier(observed, cluster).values()
    used = {host for tier in tiers for host in tier}
    if any(len(set(tier)) < min(len(tier), len(used)) for tier in tiers):
        return "a data tier runs on too few Kubernetes nodes"
    return ""


def _hosts_by_tier(observed: Observation, cluster: ClusterState) -> dict[str, list[str]]:
    """The Kubernetes node of each data pod that has joined, grouped by the pod's roles."""
    tiers: dict[str, list[str]] = defaultdict(list)
    for node in cluster.nodes:
        pod = observed.pod(node.name)
        if node.data and pod is not None and pod.machine:
            tiers[node.roles].append(pod.machine)
    return tiers


def _pods_share_a_host(observed: Observation, cluster: ClusterState) -> bool:
    """Whether awareness makes a difference: it does not with one Kubernetes node in all, or one for each pod."""
    hosts = [host for tier in _hosts_by_tier(observed, cluster).values() for host in tier]
    return 1 < len(set(hosts)) < len(hosts)

"""Restarts outdated pods, one at a time or in batches of up to spec.maxUnavailable."""

from __future__ import annotations

from common.sdk import Call, Plan, Reason, format_names, step, wait
from common.sdk.operations import OPERATION_WAITS
from common.sdk.resize import RESIZE_BLOCKED_REASONS
from es_operator.cluster.calls import EnableAllocation, ExcludeFromVoting, Flush, RestartNode
from es_operator.cluster.elasticsearch import ClusterState, Node
from es_operator.cluster.observation import Observation
from es_operator.node_shutdown.readiness import missing_restart_record, restart_not_prepared, restarts_by_record
from es_operator.operations.admission import with_admission
from es_operator.operations.maintenance import is_rolling
from es_operator.rollout.predicates import restart_blockers, restart_order, rollout_operation
from es_operator.upgrade.checks import UPGRADE_WAITS
from es_operator.upgrade.rules import UPGRADE_POLL_SECONDS, prepare_upgrade
from es_operator.workload.observation import Pod

ROLLOUT_POLL_SECONDS = 2.0  # no watch reports that a node has rejoined
POLL_SECONDS_BY_REASON = {
    "Recovering": 4.0, "Red": 10.0, "LastShardCopy": 10.0, "SnapshotRuns": 10.0, "NodesMissing": 10.0,
    "ExcludedByHand": 10.0, "PodCannotEnd": 10.0, "PVCTerminating": 10.0, UPGRADE_WAITS: UPGRADE_POLL_SECONDS,
    OPERATION_WAITS: 10.0, "TakeoverStopped": 10.0, "NodeLabelMissing": 10.0, "NodesUnreadable": 10.0,
    **dict.fromkeys(RESIZE_BLOCKED_REASONS, 10.0),
}  # fmt: skip
"""Requeue delays by the reason that blocks the restart."""


def rolling_restart(observed: Observation) -> Plan | None:
    """Restart the next outdated pod that no predicate blocks.

    Elasticsearch would rebuild the node's shards elsewhere after a minute. A shutdown record delays that; without that
    API, allocation is limited to primaries until `enable_allocation` resets it. Source: Elasticsearch, "Rolling
    upgrades"; ECK, upgrade predicates.
    """
    if observed.cluster is None or not is_rolling(observed):
        return None
    free = next_to_restart(observed)
    if isinstance(free, Reason):
        prepare = prepare_upgrade(observed) if free.code == UPGRADE_WAITS else None
        return prepare or wait(free.code, free.message, POLL_SECONDS_BY_REASON.get(free.code, ROLLOUT_POLL_SECONDS))
    batch = (free, *restart_batch(observed, free.name))
    if records := [call for pod in batch if (call := missing_restart_record(observed, pod)) is not None]:
        return step(*records, why=f"Preparing {format_names([call.pod for call in records])} for a restart")
    if unprepared := next(filter(None, (restart_not_prepared(observed, pod) for pod in batch)), None):
        return wait(unprepared.code, unprepared.message, ROLLOUT_POLL_SECONDS)
    limits = observed.cluster.allocation == "all" and not all(restarts_by_record(observed, pod) for pod in batch)
    before = (*([EnableAllocation("primaries")] if limits else []), Flush(), *_transfer_vote(observed, free))
    along = tuple(pod.name for pod in batch[1:])
    why = _restart_message(observed, free) + (f", together with {format_names(along)}" if along else "")
    restart = step(*before, RestartNode(free.name, free.uid, along), why=why)
    return with_admission(observed, restart, rollout_operation(observed))


def next_to_restart(observed: Observation) -> Pod | Reason:
    """Return the first outdated pod that is not blocked, or else the reason that blocks the first one."""
    blockers = restart_blockers(observed)
    waiting = restart_order(observed)
    return next((pod for pod in waiting if pod.name not in blockers), None) or blockers[waiting[0].name]


def _transfer_vote(observed: Observation, pod: Pod) -> tuple[Call, ...]:
    """With two masters, move the vote to the other one so that the cluster stays available during the restart.

    Normally only one of the two votes. If a third lost its volume, its vote still counts and both are needed. A master
    that is being removed may still be listed but cannot take the vote, and a voting-only node cannot be elected: with
    only such a peer there is no master during the restart. `clear_voting_exclusions` ends the exclusion. Source:
    Elasticsearch, "Voting configurations" (even numbers of masters) and "Node roles" (voting-only nodes).
    """
    node = observed.node(pod.name)
    if observed.cluster is None or node is None or not observed.has_voting_configuration:
        return ()
    votes = observed.cluster.votes
    present = {p.name for p in observed.pods if not p.terminating}
    two = present.intersection(observed.masters_joined).difference(votes.names)
    other_leads = any(n.electable for n in observed.cluster.nodes if n.name in two - {pod.name})
    votes_alone = len(two) == 2 and (node.elected or node.node_id in votes.voters)
    return (ExcludeFromVoting(pod.name),) if votes_alone and other_leads else ()


def _restart_message(observed: Observation, pod: Pod) -> str:
    if pod not in observed.stale_pods:
        return f"Restarting {pod.name} to move it off Kubernetes node {pod.node_name}"
    node = observed.node(pod.name)
    workload = observed.workload(pod.group)
    if node is None or workload is None or workload.version is None or node.version in ("", str(workload.version)):
        return f"Restarting {pod.name} to apply the new pod template"
    return f"Upgrading {pod.name} from {node.version} to {workload.version}"


def restart_batch(observed: Observation, first: str) -> tuple[Pod, ...]:
    """Return the unblocked pods with the same roles that can restart together with `first`.

    Batches need a green cluster with no moving shards, so that every copy's location is known. Masters restart alone,
    nodes that share a shard never restart together, and one node with those roles stays up. Source: ECK, "Update
    strategy", do_not_delete_pods_with_same_shards and do_not_delete_all_members_of_a_tier.
    """
    cluster = observed.cluster
    node = observed.node(first)
    if cluster is None or node is None or node.master:
        return ()
    if any(pod.adopted for pod in observed.pods):
        return ()  # a takeover verifies each node before it restarts the next
    if observed.hub.max_unavailable == 1 or not _is_green_and_idle(cluster):
        return ()
    blockers = restart_blockers(observed)
    peers = _ready_peers(observed, cluster, node)
    room = min(observed.hub.max_unavailable - 1 - (len(observed.pods) - observed.ready), len(peers) - 1)
    away = _shards(cluster, first)
    others = list[Pod]()
    for pod in restart_order(observed):
        its = _shards(cluster, pod.name)
        if len(others) < room and pod.name in peers and pod.name not in blockers and away.isdisjoint(its):
            others.append(pod)
            away |= its
    return tuple(others)


def _is_green_and_idle(cluster: ClusterState) -> bool:
    health = cluster.health
    return cluster.copies is not None and health is not None and health.status == "green" and not health.busy


def _ready_peers(observed: Observation, cluster: ClusterState, node: Node) -> set[str]:
    """Return the other ready nodes with the same roles."""
    ready = {pod.name for pod in observed.pods if pod.ready}
    return {n.name for n in cluster.nodes if n.roles == node.roles and n.name != node.name} & ready


def _shards(cluster: ClusterState, node: str) -> set[tuple[str, str]]:
    return {(copy.index, copy.shard) for copy in cluster.copies_on(node)}

"""Removes nodes: first their shards, then their vote, then the pod, and finally the volume."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import Literal

from common.sdk import Plan, Reason, format_names, step, wait
from es_operator.api.versions import parse_version
from es_operator.cluster.calls import ExcludeFromVoting, LowerReplicas
from es_operator.cluster.elasticsearch import CLOSED, ClusterState
from es_operator.cluster.observation import Observation
from es_operator.membership.remediation import (
    STARTUP_TIMEOUT_SECONDS,
    describe_unassigned_primaries,
    is_stuck_pending,
    not_joined_reason,
    stuck_terminating_reason,
)
from es_operator.membership.voting import is_master_eligible, release_vote
from es_operator.node_shutdown.readiness import SHUTDOWN_STALLED, shutdown_blocker
from es_operator.operations.admission import queued_reason, queued_removals, removal_operation, with_admission
from es_operator.upgrade.rules import target_release
from es_operator.volumes.rules import terminating_pvc_blocker
from es_operator.workload.observation import Workload

DRAIN_POLL_SECONDS = 3.0  # no watch reports shard movement
DRAIN_IMPOSSIBLE = "DrainImpossible"


def nodes_to_drain(observed: Observation) -> tuple[str, ...]:
    """Return the nodes to move shards off now, or none while the remaining nodes cannot take them.

    A drain in progress continues while a target node restarts, or the shards that had moved would move back.
    """
    if observed.cluster is None or not observed.draining:
        return ()
    blocker = drain_blocker(observed)
    if blocker is not None and (
        blocker.code == DRAIN_IMPOSSIBLE or not _available_targets(observed) or not _target_is_restarting(observed)
    ):
        return ()
    admitted = set(observed.draining).difference(queued_removals(observed))
    begun = (n for n in admitted if blocker is None or n in observed.cluster.excluded)
    replacing = {pvc.node for pvc in observed.replacing}  # even an absent one, which may start at any moment
    return tuple(sorted(n for n in begun if n in replacing or _may_hold_shards(observed.cluster, n)))


def terminating_drained_nodes(observed: Observation) -> tuple[str, ...]:
    """Return drained nodes that were removed but are still running, and so must stay excluded.

    The allocator prefers an empty node for a new index, and this node's volume is about to be deleted.
    """
    if observed.cluster is None:
        return ()
    terminating = {p.name for p in observed.pods if p.terminating} | {
        c.node for c in observed.replacing if c.terminating
    }
    kept = {w.node(i) for w in observed.workloads for i in range(w.replicas)} - terminating
    return tuple(n for n in sorted(observed.cluster.excluded - kept) if observed.cluster.node(n) or observed.pod(n))


def _target_is_restarting(observed: Observation) -> bool:
    """Whether a target node left recently. One that stays away is no longer waited for."""
    pods = [observed.pod(name) for name in _pending_targets(observed)]
    return any(
        p is None or observed.now - max(p.created, p.ready_since, p.termination_deadline) < STARTUP_TIMEOUT_SECONDS
        for p in pods
    )


def _may_hold_shards(cluster: ClusterState, name: str) -> bool:
    """Whether a leaving node may hold shards. One that is restarting keeps its current exclusion state."""
    node = cluster.node(name)
    return node.data if node is not None else name in cluster.excluded


def drain_blocker(observed: Observation) -> Reason | None:
    """Return why the remaining nodes cannot take the leaving nodes' shards, or None if they appear able to.

    This is checked up front, because a drain that cannot finish leaves shards in unexpected places. Copies of a shard
    never share a node, and a node above the low watermark takes none. Nodes that have yet to join, such as those of a
    renamed node set, are waited for instead of asking the user to reduce replicas.
    """
    cluster = observed.cluster
    if cluster is None or cluster.copies is None:
        return None
    if (terminating := terminating_pvc_blocker(observed)) is not None:
        return terminating
    closed = sorted(copy.index for copy in cluster.copies if copy.state == CLOSED)
    if closed and any(node is None or node.data for node in map(cluster.node, observed.draining)):
        return Reason(
            DRAIN_IMPOSSIBLE,
            "Elasticsearch does not move indices closed before 7.2, so removing a node could lose "
            f"{format_names(closed)}. Open the indices that you need (from 7.2 you can close them again), and "
            "delete the rest.",
        )
    present = _available_targets(observed)
    pending = _pending_targets(observed)
    if observed.drains_for_move:
        return _await_targets(observed, pending) if pending else None
    shortfall = _replica_shortfall(observed, cluster, len(present) + len(pending))
    if shortfall is not None:
        return Reason(DRAIN_IMPOSSIBLE, shortfall)
    shortfall = _replica_shortfall(observed, cluster, len(present)) or _disk_shortfall(observed, present)
    if shortfall is None:
        return None
    return _await_targets(observed, pending) if pending else Reason(DRAIN_IMPOSSIBLE, shortfall)


def _await_targets(observed: Observation, pending: tuple[str, ...]) -> Reason:
    absent = not_joined_reason(observed, pending)
    return Reason(absent.code, f"{absent.message}; the drain needs it to take shards")


def _pending_targets(observed: Observation) -> tuple[str, ...]:
    """Return the desired data nodes that have not joined."""
    data_groups = (group for group in observed.layout.groups if group.node_set.data)
    absent = (name for group in data_groups for name in group.nodes if name not in observed.joined)
    return tuple(name for name in absent if name not in observed.departing)


def _available_targets(observed: Observation) -> set[str]:
    """Return the nodes that can take shards now."""
    if observed.cluster is None:
        return set()
    excluded = observed.cluster.exclusions.is_manual
    removed = observed.cluster.is_removed_manually
    data = {n.name for n in observed.cluster.nodes if n.data} - set(observed.draining)
    return {name for name in data if not excluded(name) and not removed(name)}


def _replica_shortfall(observed: Observation, cluster: ClusterState, staying: int) -> str | None:
    """Describe an index that would have more copies than there are data nodes, if any."""
    leaving = set(observed.draining)
    placed: dict[tuple[str, str], set[str]] = defaultdict(set)
    for copy in cluster.copies or ():
        if copy.node:
            placed[copy.index, copy.shard].add(copy.node)
    for (index, _), nodes in sorted(placed.items()):
        needed = min(len(nodes), cluster.min_copies.get(index, len(nodes)))
        if nodes & leaving and needed > staying:
            return (
                f"Index {index} has {needed} copies of each shard, but only {staying} data nodes would remain. "
                f"Lower its number_of_replicas to {max(staying - 1, 0)}, or keep more nodes."
            )
    return None


def _disk_shortfall(observed: Observation, staying: set[str]) -> str | None:
    """Describe a lack of disk space before the drain starts. Later, a moving shard would count on both nodes."""
    if observed.cluster is None:
        return None
    disks = observed.cluster.disks
    watermark = observed.cluster.watermark
    going = [d for d in disks if d.node in observed.draining and d.used_by_shards]
    moving = sum(d.used_by_shards for d in going)
    room = sum(watermark.free_bytes(d.used, d.total) for d in disks if d.node in staying)
    if moving <= room or not staying or all(d.node in observed.cluster.excluded for d in going):
        return None
    return (
        f"{moving // 1024**2} MiB must move, but the remaining nodes have only {room // 1024**2} MiB free below "
        "the low watermark. Expand their volumes, delete data, or keep more nodes."
    )


def drain(observed: Observation) -> Plan | None:
    """Remove nodes that are no longer in the spec, as soon as they hold no shards."""
    if observed.cluster is None or not observed.leaving:
        return None
    blocker = drain_blocker(observed)
    if blocker is not None:
        poll_seconds = DRAIN_POLL_SECONDS * (1 if blocker.code == "NodesStart" else 10)  # others can last for days
        return None if drain_needs_restart(observed) else wait(blocker.code, blocker.message, poll_seconds)
    going = [p.name for p in observed.pods if p.terminating]
    if going:
        return await_termination(observed, going)
    if (queued := queued_reason(observed, removal_operation(observed))) is not None:
        return wait(queued.code, queued.message)  # an upgrade must not overtake it, or its nodes could not rejoin
    masters_first = role_pending(observed, "master")
    for workload in observed.workloads:
        names = _removable_nodes(observed, workload)
        waits = names and masters_first and is_master_eligible(observed, names[0])
        if names and not (waits and not _blocks_restarts(observed, workload, names[0])):
            return _remove_nodes(observed, workload, names)
    return None if drain_needs_restart(observed) else await_drain(observed)


def drain_needs_restart(observed: Observation) -> bool:
    """Whether the remaining nodes have to restart before they can take the shards or votes of the leaving ones."""
    if not observed.leaving:
        return False
    if drain_blocker(observed) is not None:
        return role_pending(observed, "data")
    return role_pending(observed, "master") or _drain_needs_upgrade(observed) or _drain_needs_master_restart(observed)


def await_termination(observed: Observation, going: Sequence[str]) -> Plan:
    """Wait for terminating pods, and say what to do if one is stuck."""
    message = f"Waiting for {format_names(going)} to terminate"
    stuck = stuck_terminating_reason(observed) or Reason("WaitingForPodToGo", message)
    return wait(stuck.code, stuck.message, DRAIN_POLL_SECONDS)


def role_pending(observed: Observation, role: Literal["data", "master"]) -> bool:
    """Whether remaining nodes gain the role at their next restart, which must precede removing nodes that have it.

    Otherwise no node could take the shards, or only one master would be left.
    """
    for pod in observed.outdated:
        group = observed.layout.group(pod.group)
        node = observed.node(pod.name)
        if group is not None and node is not None and getattr(group.node_set, role) and not getattr(node, role):
            return True
    return False


def _drain_needs_upgrade(observed: Observation) -> bool:
    """Whether a leaving node already runs a newer version than nodes that must take its shards.

    Shards never move to an older node, so the upgrade goes first. Source: Elasticsearch, NodeVersionAllocationDecider.
    """
    cluster = observed.cluster
    behind = {p.name for p in observed.outdated}
    if cluster is None:
        return False
    holding = [
        parse_version(n.version) for n in cluster.nodes if n.name in observed.leaving and cluster.copies_on(n.name)
    ]
    older = [parse_version(n.version) for n in cluster.nodes if n.data and n.name in behind]
    return any(one and other and one > other for one in holding for other in older)


def _drain_needs_master_restart(observed: Observation) -> bool:
    """Whether the drain is stuck while a master still has to restart to pick up new allocation settings.

    After zones are removed from a node set, the elected master allocates nothing to nodes without a zone until it
    restarts. Upgrades do not count: a leaving node keeps its version and could not rejoin.
    """
    stuck = observed.cluster is not None and bool(observed.cluster.explanation)
    return (
        stuck
        and observed.running_versions == (target_release(observed).version,)
        and any(p.name in observed.masters_joined and p in observed.stale_pods for p in observed.outdated)
    )


def _removable_nodes(observed: Observation, workload: Workload) -> tuple[str, ...]:
    """Return the empty nodes with the highest ordinals that can be removed together.

    Masters are removed one at a time, because each removal changes the quorum.
    """
    free: list[str] = []
    for name in (n for n in observed.leaving if n.rpartition("-")[0] == workload.name):
        if not is_drained(observed, name):
            break
        if is_master_eligible(observed, name):
            return tuple(free) or (name,)
        free.append(name)
    return tuple(free)


def is_drained(observed: Observation, name: str) -> bool:
    """Whether a node is known to hold no shard that the cluster needs, and has handed over its tasks."""
    cluster = observed.cluster
    if cluster is None or cluster.copies is None or cluster.copies_on(name):
        return False
    if cluster.node(name) is None and not will_not_join(observed, name):
        return False
    return not (cluster.may_hold_missing_shard(name) or joined_twice(cluster, name) or shutdown_blocker(observed, name))


def joined_twice(cluster: ClusterState, name: str) -> bool:
    """Whether the master still lists a node's old identity, from before it lost its volume, next to the new one.

    That one of them has no vote or no shard says nothing about the other.
    """
    return sum(node.name == name for node in cluster.nodes) > 1


def will_not_join(observed: Observation, name: str) -> bool:
    """Whether an absent node is not worth waiting for: it cannot start, or never had a pod or a volume."""
    pod = observed.pod(name)
    if pod is None:
        return all(c.waits for c in observed.claims if c.node == name)
    return bool(pod.failure_reason) or is_stuck_pending(observed, pod)


def _blocks_restarts(observed: Observation, workload: Workload, first: str) -> bool:
    """Whether the workload has a leaving node that will never return, and so blocks all restarts until it is removed.

    A running master is removed for that purpose only if a remaining master has joined.
    """
    lost = any(will_not_join(observed, name) for name in observed.leaving if name.rpartition("-")[0] == workload.name)
    return lost and (
        first not in observed.joined or not set(observed.layout.masters).isdisjoint(observed.masters_joined)
    )


def _remove_nodes(observed: Observation, workload: Workload, names: tuple[str, ...]) -> Plan:
    fewer = workload.replicas - len(names)
    deletes_pvcs = workload.deletes_drained_pvcs or observed.drains_for_move
    call = LowerReplicas(workload.name, workload.uid, workload.resource_version, fewer, names, deletes_pvcs)
    remove = step(call, why=f"Removing {format_names(names)}: no shards are left there")
    return release_vote(observed, names[0]) or with_admission(observed, remove, removal_operation(observed))


def await_drain(observed: Observation) -> Plan:
    """Wait for the departing nodes to become empty, and say what keeps them from it."""
    cluster = observed.cluster
    assert cluster is not None  # noqa: S101 - checked by drain
    blocker = {name: len(cluster.copies_on(name)) for name in observed.departing}
    full = [f"{name} ({count} shards)" for name, count in blocker.items() if count]
    shutdowns = [reason for name in observed.departing if (reason := shutdown_blocker(observed, name)) is not None]
    stalled = next((reason for reason in shutdowns if reason.code == SHUTDOWN_STALLED), None)
    if cluster.explanation:
        if elected := _leaving_elected_master(observed, cluster):
            why = f"Excluding {elected} from voting so that another master moves its shards"
            return step(ExcludeFromVoting(elected), why=why)
        message = f"Cannot drain {format_names(full)}: {cluster.explanation}"
        return wait("DrainStuck", f"{message}. {stalled.message}" if stalled else message, DRAIN_POLL_SECONDS * 10)
    if cluster.health is not None and cluster.health.status == "red":
        return wait("Red", f"{describe_unassigned_primaries(observed)}. No node is removed.", DRAIN_POLL_SECONDS * 5)
    if (unprepared := stalled or (shutdowns[0] if shutdowns and not full else None)) is not None:
        return wait(unprepared.code, unprepared.message, DRAIN_POLL_SECONDS)
    return wait("Draining", f"Moving shards off {format_names(full or list(observed.departing))}", DRAIN_POLL_SECONDS)


def _leaving_elected_master(observed: Observation, cluster: ClusterState) -> str:
    """Return the elected master if it is leaving and all remaining masters have joined.

    It never gets new allocation settings. If a node set dropped its zones, it would never allocate to the new nodes.
    """
    if not observed.has_voting_configuration or not observed.joined.issuperset(observed.layout.masters):
        return ""
    return next((n.name for n in cluster.nodes if n.elected and n.name in observed.leaving), "")

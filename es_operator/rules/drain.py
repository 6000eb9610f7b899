"""Taking nodes away: first their shards move, then their vote, then the pod, then the volume."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import Literal

from common.control.outcome import format_names, step, wait
from common.control.plan import Plan, Reason
from es_operator.api.versions import Version, parse_version
from es_operator.observation.calls import ExcludeFromVoting, LowerReplicas
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import CLOSED, ClusterState
from es_operator.observation.workloads import Workload
from es_operator.rules.remediation import (
    STARTUP_TIMEOUT_SECONDS,
    describe_unassigned_primaries,
    not_joined_reason,
    stuck_terminating_reason,
)
from es_operator.rules.storage import terminating_pvc_blocker
from es_operator.rules.upgrade import target_release

DRAIN_POLL_SECONDS = 3.0  # shards that move change no object
DRAIN_IMPOSSIBLE = "DrainImpossible"


def nodes_to_drain(observed: Observation) -> tuple[str, ...]:
    """The nodes whose shards shall move away now; none while the rest cannot take them.

    While one of those that take them restarts it stays as it is: else all that had moved would go back.
    """
    if observed.cluster is None or not observed.draining:
        return ()
    blocker = drain_blocker(observed)
    if blocker is not None and (
        blocker.code == DRAIN_IMPOSSIBLE or not _available_targets(observed) or not _target_is_restarting(observed)
    ):
        return ()
    begun = (n for n in observed.draining if blocker is None or n in observed.cluster.excluded)
    return tuple(sorted(n for n in begun if _may_hold_shards(observed.cluster, n)))


def terminating_drained_nodes(observed: Observation) -> tuple[str, ...]:
    """Drained nodes that were taken away and have not ended yet: they get no shard until they have.

    An empty node is where the allocator puts a new index first, and its volume is about to be deleted.
    """
    if observed.cluster is None:
        return ()
    kept = {w.node(i) for w in observed.workloads for i in range(w.replicas)} - {
        p.name for p in observed.pods if p.leaving
    }
    return tuple(n for n in sorted(observed.cluster.excluded - kept) if observed.cluster.node(n) or observed.pod(n))


def _target_is_restarting(observed: Observation) -> bool:
    """Whether a node that is to take shards left a moment ago. One that stays away leaves its place to the others."""
    pods = [observed.pod(name) for name in _pending_targets(observed)]
    return any(
        p is None or observed.now - max(p.created, p.ready_since, p.ends) < STARTUP_TIMEOUT_SECONDS for p in pods
    )


def _may_hold_shards(cluster: ClusterState, name: str) -> bool:
    """Whether a leaving node may hold shards; one that restarts meanwhile stays on the list that it is on."""
    node = cluster.node(name)
    return node.data if node is not None else name in cluster.excluded


def drain_blocker(observed: Observation) -> Reason | None:
    """Why the nodes that stay cannot take the shards of those that leave; None when they can, as far as can be told.

    Known before anything is moved: two copies of a shard never share a node, and a node above the low watermark takes
    none. A drain that is begun and cannot end leaves shards where nobody expects them.
    Nodes that have yet to come are waited for, as those of a set that was renamed: nobody has to do with fewer replicas
    for their sake.
    """
    cluster = observed.cluster
    if cluster is None or cluster.copies is None:
        return None
    if (terminating := terminating_pvc_blocker(observed)) is not None:
        return terminating
    closed = sorted(copy.index for copy in cluster.copies if copy.state == CLOSED)
    if closed and any(node is None or node.data for node in map(cluster.node, observed.draining)):
        return _impossible(
            f"Elasticsearch moves no index that was closed before 7.2, and {format_names(closed)} could be lost with "
            "a node: open what is needed (from 7.2 on it may be closed again), and delete the rest"
        )
    present, pending = _available_targets(observed), _pending_targets(observed)
    shortfall = _replica_shortfall(observed, cluster, len(present) + len(pending))
    if shortfall is not None:
        return _impossible(shortfall)
    shortfall = _replica_shortfall(observed, cluster, len(present)) or _disk_shortfall(observed, present)
    if shortfall is None:
        return None
    if pending:
        absent = not_joined_reason(observed, pending)
        return Reason(absent.code, f"{absent.message}, and is to take shards of nodes that go")
    return _impossible(shortfall)


def _impossible(why: str) -> Reason:
    return Reason(DRAIN_IMPOSSIBLE, why)


def _pending_targets(observed: Observation) -> tuple[str, ...]:
    """The nodes that are to take shards and have not joined."""
    data_groups = (group for group in observed.layout.groups if group.node_set.data)
    return tuple(name for group in data_groups for name in group.nodes if name not in observed.joined)


def _available_targets(observed: Observation) -> set[str]:
    """The nodes that can take shards now."""
    if observed.cluster is None:
        return set()
    manual = observed.cluster.exclusions.is_manual
    return {n.name for n in observed.cluster.nodes if n.data and not manual(n.name)} - set(observed.draining)


def _replica_shortfall(observed: Observation, cluster: ClusterState, staying: int) -> str | None:
    """Which index would have more copies than there are nodes."""
    leaving = set(observed.draining)
    placed: dict[tuple[str, str], set[str]] = defaultdict(set)
    for copy in cluster.copies or ():
        if copy.node:
            placed[copy.index, copy.shard].add(copy.node)
    for (index, _), nodes in sorted(placed.items()):
        needed = min(len(nodes), cluster.least_copies.get(index, len(nodes)))
        if nodes & leaving and needed > staying:
            return (
                f"index {index} keeps {needed} copies of each shard and only {staying} data nodes would stay: "
                f"lower its number_of_replicas to {max(staying - 1, 0)}, or keep more nodes"
            )
    return None


def _disk_shortfall(observed: Observation, staying: set[str]) -> str | None:
    """Whether there is too little of it to begin with. A shard on its way takes room at both ends: once all is under
    way it would seem to be too little, and Elasticsearch itself says when it is.
    """
    if observed.cluster is None:
        return None
    disks, watermark = observed.cluster.disks, observed.cluster.watermark
    going = [d for d in disks if d.node in observed.draining and d.used_by_shards]
    moving = sum(d.used_by_shards for d in going)
    room = sum(watermark.free_bytes(d.used, d.total) for d in disks if d.node in staying)
    if moving <= room or not staying or all(d.node in observed.cluster.excluded for d in going):
        return None
    return (
        f"{moving // 1024**2} MiB would have to move and the nodes that stay have room for {room // 1024**2} MiB below "
        f"the low watermark: grow their volumes, delete data, or keep more nodes"
    )


def drain(observed: Observation) -> Plan | None:
    """Take away what is no longer wanted, as soon as it holds nothing."""
    if observed.cluster is None or not observed.leaving:
        return None
    blocker = drain_blocker(observed)
    if blocker is not None:
        poll_seconds = DRAIN_POLL_SECONDS * (1 if blocker.code == "NodesStart" else 10)  # the others may last for days
        return None if role_pending(observed, "data") else wait(blocker.code, blocker.message, poll_seconds)
    going = [p.name for p in observed.pods if p.leaving]
    if going:
        return await_termination(observed, going)
    masters_first = role_pending(observed, "master")
    for workload in observed.workloads:
        names = _removable_nodes(observed, workload)
        waits = names and masters_first and _is_master_eligible(observed, workload, names[0])
        if names and not (waits and not _blocks_restarts(observed, workload, names[0])):
            return _remove_nodes(observed, workload, names)
    others_first = masters_first or _drain_needs_upgrade(observed) or _drain_needs_master_restart(observed)
    return None if others_first else _await_drain(observed)


def await_termination(observed: Observation, going: Sequence[str]) -> Plan:
    """Wait for pods that were told to end; where one cannot, say what to do."""
    stuck = stuck_terminating_reason(observed) or Reason(
        "WaitingForPodToGo", f"{format_names(going)} is on its way out"
    )
    return wait(stuck.code, stuck.message, DRAIN_POLL_SECONDS)


def role_pending(observed: Observation, role: Literal["data", "master"]) -> bool:
    """Whether nodes that stay take on a role at their next restart: that comes first, and then go those that have it.

    Else no node was left that could take the shards, and of the masters only the last one.
    """
    for pod in observed.outdated:
        group, node = observed.layout.group(pod.group), observed.cluster.node(pod.name) if observed.cluster else None
        if group is not None and node is not None and getattr(group.node_set, role) and not getattr(node, role):
            return True
    return False


def _drain_needs_upgrade(observed: Observation) -> bool:
    """Whether a leaving node has the new version already, and nodes that are to take its shards have not.

    Elasticsearch moves no shard from a newer node to an older one: the drain waits for the upgrade, not the upgrade for
    the drain. Source: Elasticsearch, NodeVersionAllocationDecider.
    """
    cluster, behind = observed.cluster, {p.name for p in observed.outdated}
    if cluster is None:
        return False
    holding = [
        parse_version(n.version) for n in cluster.nodes if n.name in observed.leaving and cluster.copies_on(n.name)
    ]
    older = [parse_version(n.version) for n in cluster.nodes if n.data and n.name in behind]
    return any(one and other and one > other for one in holding for other in older)


def _drain_needs_master_restart(observed: Observation) -> bool:
    """Whether a drain is stuck while a master has yet to restart for other settings, by which shards are placed.

    Where zones were taken out of a node set, the elected master gives no shard to nodes without one until it restarts.
    Another version is no such matter: a node that leaves keeps its own, and would be shut out.
    """
    stuck = observed.cluster is not None and bool(observed.cluster.explanation)
    return (
        stuck
        and observed.running_versions == (target_release(observed).version,)
        and any(p.name in observed.masters_joined for p in observed.outdated)
    )


def _removable_nodes(observed: Observation, workload: Workload) -> tuple[str, ...]:
    """The highest nodes of a workload that hold no shard, those of them together that may go together.

    Masters one at a time, and only while all others are there: each that goes changes who must agree.
    """
    cluster = observed.cluster
    if cluster is None or cluster.copies is None:
        return ()
    free: list[str] = []
    for name in (n for n in observed.leaving if n.rpartition("-")[0] == workload.name):
        node = cluster.node(name)
        if cluster.copies_on(name) or (node is None and not _will_not_join(observed, name)):
            break
        if cluster.may_hold_missing_shard(name) or joined_twice(cluster, name):
            break
        if _is_master_eligible(observed, workload, name):
            return tuple(free) or (name,)
        free.append(name)
    return tuple(free)


def joined_twice(cluster: ClusterState, name: str) -> bool:
    """Whether a node is there beside what it was before it lost its volume, which the master has yet to miss.

    What is said of the one may be wrong of the other: that it has no vote, or no shard.
    """
    return sum(node.name == name for node in cluster.nodes) > 1


def _will_not_join(observed: Observation, name: str) -> bool:
    """Whether a node that is not there need not be waited for: it cannot start, or never had a pod, nor a volume."""
    pod = observed.pod(name)
    return bool(pod.trouble) if pod is not None else all(c.waits for c in observed.claims if c.node == name)


def _blocks_restarts(observed: Observation, workload: Workload, first: str) -> bool:
    """Whether a node that will never be back goes now, or only after this one: nobody restarts while it is missing.

    No master that runs goes for that unless one that stays is there.
    """
    lost = any(_will_not_join(observed, name) for name in observed.leaving if name.rpartition("-")[0] == workload.name)
    return lost and (
        first not in observed.joined or not set(observed.layout.masters).isdisjoint(observed.masters_joined)
    )


def _is_master_eligible(observed: Observation, workload: Workload, name: str) -> bool:
    """Whether a node is master-eligible, or may be: of one that is not there only its node set can tell."""
    node = observed.cluster.node(name) if observed.cluster else None
    if node is not None:
        return node.master
    group = observed.layout.group(workload.name)
    return group is None or group.node_set.master


def _remove_nodes(observed: Observation, workload: Workload, names: tuple[str, ...]) -> Plan:
    cluster = observed.cluster
    assert cluster is not None  # noqa: S101 - drain looked
    first = names[0]
    if _is_master_eligible(observed, workload, first):
        if not set(observed.masters_joined) - {first}:
            return wait("LastMaster", f"no master but {first} has joined: it cannot go", DRAIN_POLL_SECONDS * 10)
        absent = [m for m in observed.missing if m in observed.layout.masters]
        if absent:
            return wait(
                "MastersMissing", f"{format_names(absent)} has not joined: no other master goes", DRAIN_POLL_SECONDS * 2
            )
        node = cluster.node(first)
        votes = observed.has_voting_configuration and cluster.votes.may_vote(first, node.node_id if node else None)
        if votes and (node is not None or _can_exclude_absent_node(observed)):
            return step(ExcludeFromVoting(first), why=f"{first} shall go: the other masters decide without it")
        abstains = _extra_voting_exclusion(observed, cluster) if node is None else ""
        if abstains:
            return step(ExcludeFromVoting(abstains), why=f"{first} shall go, and has a vote until one more has none")
    fewer = workload.replicas - len(names)
    call = LowerReplicas(workload.name, workload.uid, workload.resource_version, fewer, names, workload.volumes_go)
    return step(call, why=f"{format_names(names)} holds no shard: take it away")


def _can_exclude_absent_node(observed: Observation) -> bool:
    """Whether a node can be excluded that is not there. Before 7.8 the answer is that no node has its name: 400."""
    return bool(observed.running_versions) and observed.running_versions[0].api >= Version(7, 8, 0)


def _extra_voting_exclusion(observed: Observation, cluster: ClusterState) -> str:
    """Who gives up his vote for a while, so that one who is not there loses his.

    An absent master is excluded by his name, and his vote is written down by an ID that nobody can tell. Of three it
    stays, since Elasticsearch makes no two voters of them: his volume went, and with the next master to stop nobody
    could decide any more. `clear_voting_exclusions` ends it. Source: Elasticsearch, Reconfigurator.
    """
    if cluster.votes.voters <= {n.node_id for n in cluster.nodes}:
        return ""
    voting = [n for n in cluster.nodes if n.master and n.name not in cluster.votes.names]
    for one in sorted(voting, key=lambda n: (n.name not in observed.leaving, n.elected)):
        if any(n.electable for n in voting if n is not one):
            return one.name
    return ""


def _await_drain(observed: Observation) -> Plan:
    cluster = observed.cluster
    assert cluster is not None  # noqa: S101 - drain looked
    blocker = {name: len(cluster.copies_on(name)) for name in observed.leaving}
    full = [f"{name} ({count} shards)" for name, count in blocker.items() if count]
    if cluster.explanation:
        elected = _leaving_elected_master(observed)
        if elected:
            return step(ExcludeFromVoting(elected), why=f"{elected} shall go: a master that stays places its shards")
        return wait(
            "DrainStuck", f"{format_names(full)} cannot be emptied: {cluster.explanation}", DRAIN_POLL_SECONDS * 10
        )
    if cluster.health is not None and cluster.health.status == "red":
        return wait("Red", f"{describe_unassigned_primaries(observed)}: no node is taken away", DRAIN_POLL_SECONDS * 5)
    return wait("Draining", f"shards move away from {format_names(full or list(observed.leaving))}", DRAIN_POLL_SECONDS)


def _leaving_elected_master(observed: Observation) -> str:
    """The elected master, if it is to go and all that stay are there.

    It places shards by settings that it never gets anew. Where a node set gave up its zones, it would leave the new
    nodes, which have none, without any shard for ever.
    """
    if (
        observed.cluster is None
        or not observed.has_voting_configuration
        or not set(observed.layout.masters) <= set(observed.joined)
    ):
        return ""
    return next((n.name for n in observed.cluster.nodes if n.elected and n.name in observed.leaving), "")

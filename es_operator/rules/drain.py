"""Taking nodes away: first their shards move, then their vote, then the pod, then the volume."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import Literal

from common.control.plan import Delete, Plan, Reason
from es_operator.calls import ExcludeFromVoting, LowerReplicas
from es_operator.observation import CLOSED, Cluster, Observation, Workload
from es_operator.rules.claims import claims_in_deletion
from es_operator.rules.heal import PATIENCE, cannot_end, lost_copies, why_absent
from es_operator.rules.outcome import listed, step, wait
from es_operator.rules.upgrade import release
from es_operator.versions import Version, version_of

DRAIN_LOOK = 3.0  # seconds; shards that move change no object
IMPOSSIBLE = "DrainImpossible"


def to_drain(seen: Observation) -> tuple[str, ...]:
    """The nodes whose shards shall move away now; none while the rest cannot take them.

    While one of those that take them restarts it stays as it is: else all that had moved would go back.
    """
    if seen.cluster is None or not seen.emptied:
        return ()
    held = cannot_drain(seen)
    if held is not None and (held.code == IMPOSSIBLE or not _takers(seen) or not _any_restarts(seen)):
        return ()
    begun = (n for n in seen.emptied if held is None or n in seen.cluster.excluded)
    return tuple(sorted(n for n in begun if _drains(seen.cluster, n)))


def still_going(seen: Observation) -> tuple[str, ...]:
    """Drained nodes that were taken away and have not ended yet: they get no shard until they have.

    An empty node is where the allocator puts a new index first, and its volume is about to be deleted.
    """
    if seen.cluster is None:
        return ()
    kept = {w.node(i) for w in seen.workloads for i in range(w.replicas)} - {p.name for p in seen.pods if p.leaving}
    return tuple(n for n in sorted(seen.cluster.excluded - kept) if seen.cluster.node(n) or seen.pod(n))


def _any_restarts(seen: Observation) -> bool:
    """Whether a node that is to take shards left a moment ago. One that stays away leaves its place to the others."""
    pods = [seen.pod(name) for name in _to_come(seen)]
    return any(p is None or seen.now - max(p.created, p.ready_since, p.ends) < PATIENCE for p in pods)


def _drains(cluster: Cluster, name: str) -> bool:
    """Whether a leaving node may hold shards; one that restarts meanwhile stays on the list that it is on."""
    node = cluster.node(name)
    return node.data if node is not None else name in cluster.excluded


def cannot_drain(seen: Observation) -> Reason | None:
    """Why the nodes that stay cannot take the shards of those that leave; None when they can, as far as can be told.

    Known before anything is moved: two copies of a shard never share a node, and a node above the low watermark takes
    none. A drain that is begun and cannot end leaves shards where nobody expects them.
    Nodes that have yet to come are waited for, as those of a set that was renamed: nobody has to do with fewer replicas
    for their sake.
    """
    cluster = seen.cluster
    if cluster is None or cluster.copies is None:
        return None
    if (terminating := claims_in_deletion(seen)) is not None:
        return terminating
    closed = sorted(copy.index for copy in cluster.copies if copy.state == CLOSED)
    if closed and any(node is None or node.data for node in map(cluster.node, seen.emptied)):
        return _impossible(
            f"Elasticsearch moves no index that was closed before 7.2, and {listed(closed)} could be lost with a node: "
            "open what is needed (from 7.2 on it may be closed again), and delete the rest"
        )
    there, to_come = _takers(seen), _to_come(seen)
    crowded = _too_few(seen, cluster, len(there) + len(to_come))
    if crowded is not None:
        return _impossible(crowded)
    crowded = _too_few(seen, cluster, len(there)) or _no_room(seen, there)
    if crowded is None:
        return None
    if to_come:
        absent = why_absent(seen, to_come)
        return Reason(absent.code, f"{absent.message}, and is to take shards of nodes that go")
    return _impossible(crowded)


def _impossible(why: str) -> Reason:
    return Reason(IMPOSSIBLE, why)


def _to_come(seen: Observation) -> tuple[str, ...]:
    """The nodes that are to take shards and have not joined."""
    holders = (group for group in seen.layout.groups if group.node_set.data)
    return tuple(name for group in holders for name in group.nodes if name not in seen.joined)


def _takers(seen: Observation) -> set[str]:
    """The nodes that can take shards now."""
    if seen.cluster is None:
        return set()
    by_hand = seen.cluster.exclusions.is_by_hand
    return {n.name for n in seen.cluster.nodes if n.data and not by_hand(n.name)} - set(seen.emptied)


def _too_few(seen: Observation, cluster: Cluster, staying: int) -> str | None:
    """Which index would have more copies than there are nodes."""
    leaving = set(seen.emptied)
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


def _no_room(seen: Observation, staying: set[str]) -> str | None:
    """Whether there is too little of it to begin with. A shard on its way takes room at both ends: once all is under
    way it would seem to be too little, and Elasticsearch itself says when it is.
    """
    if seen.cluster is None:
        return None
    disks, watermark = seen.cluster.disks, seen.cluster.watermark
    going = [d for d in disks if d.node in seen.emptied and d.used_by_shards]
    moving = sum(d.used_by_shards for d in going)
    room = sum(watermark.room(d.used, d.total) for d in disks if d.node in staying)
    if moving <= room or not staying or all(d.node in seen.cluster.excluded for d in going):
        return None
    return (
        f"{moving // 1024**2} MiB would have to move and the nodes that stay have room for {room // 1024**2} MiB below "
        f"the low watermark: grow their volumes, delete data, or keep more nodes"
    )


def drain(seen: Observation) -> Plan | None:
    """Take away what is no longer wanted, as soon as it holds nothing."""
    if seen.cluster is None or not seen.leaving:
        return None
    held = cannot_drain(seen)
    if held is not None:
        look = DRAIN_LOOK * (1 if held.code == "NodesStart" else 10)  # the others may last for days
        return None if to_become(seen, "data") else wait(held.code, held.message, look)
    going = [p.name for p in seen.pods if p.leaving]
    if going:
        return await_end(seen, going)
    masters_first = to_become(seen, "master")
    for workload in seen.workloads:
        names = _may_go(seen, workload)
        waits = names and masters_first and _votes(seen, workload, names[0])
        if names and not (waits and not _cannot_wait(seen, workload, names[0])):
            return _take_away(seen, workload, names)
    others_first = masters_first or ahead_of_the_rest(seen) or masters_read_first(seen)
    return None if others_first else _still_draining(seen)


def await_end(seen: Observation, going: Sequence[str]) -> Plan:
    """Wait for pods that were told to end; where one cannot, say what to do."""
    stuck = cannot_end(seen) or Reason("WaitingForPodToGo", f"{listed(going)} is on its way out")
    return wait(stuck.code, stuck.message, DRAIN_LOOK)


def to_become(seen: Observation, role: Literal["data", "master"]) -> bool:
    """Whether nodes that stay take on a role at their next restart: that comes first, and then go those that have it.

    Else no node was left that could take the shards, and of the masters only the last one.
    """
    for pod in seen.outdated:
        group, node = seen.layout.group(pod.group), seen.cluster.node(pod.name) if seen.cluster else None
        if group is not None and node is not None and getattr(group.node_set, role) and not getattr(node, role):
            return True
    return False


def ahead_of_the_rest(seen: Observation) -> bool:
    """Whether a leaving node has the new version already, and nodes that are to take its shards have not.

    Elasticsearch moves no shard from a newer node to an older one: the drain waits for the upgrade, not the upgrade for
    the drain. Source: Elasticsearch, NodeVersionAllocationDecider.
    """
    cluster, behind = seen.cluster, {p.name for p in seen.outdated}
    if cluster is None:
        return False
    holding = [version_of(n.version) for n in cluster.nodes if n.name in seen.leaving and cluster.copies_on(n.name)]
    older = [version_of(n.version) for n in cluster.nodes if n.data and n.name in behind]
    return any(one and other and one > other for one in holding for other in older)


def masters_read_first(seen: Observation) -> bool:
    """Whether a drain is stuck while a master has yet to restart for other settings, by which shards are placed.

    Where zones were taken out of a node set, the elected master gives no shard to nodes without one until it restarts.
    Another version is no such matter: a node that leaves keeps its own, and would be shut out.
    """
    stuck = seen.cluster is not None and bool(seen.cluster.explanation)
    return stuck and seen.runs == (release(seen).version,) and any(p.name in seen.masters_joined for p in seen.outdated)


def _may_go(seen: Observation, workload: Workload) -> tuple[str, ...]:
    """The highest nodes of a workload that hold no shard, those of them together that may go together.

    Masters one at a time, and only while all others are there: each that goes changes who must agree.
    """
    cluster = seen.cluster
    if cluster is None or cluster.copies is None:
        return ()
    free: list[str] = []
    for name in (n for n in seen.leaving if n.rpartition("-")[0] == workload.name):
        node = cluster.node(name)
        if cluster.copies_on(name) or (node is None and not _given_up(seen, name)):
            break
        if cluster.may_hold_what_is_missing(name) or joined_twice(cluster, name):
            break
        if _votes(seen, workload, name):
            return tuple(free) or (name,)
        free.append(name)
    return tuple(free)


def joined_twice(cluster: Cluster, name: str) -> bool:
    """Whether a node is there beside what it was before it lost its volume, which the master has yet to miss.

    What is said of the one may be wrong of the other: that it has no vote, or no shard.
    """
    return sum(node.name == name for node in cluster.nodes) > 1


def _given_up(seen: Observation, name: str) -> bool:
    """Whether a node that is not there need not be waited for: it cannot start, or never had a pod, nor a volume."""
    pod = seen.pod(name)
    return bool(pod.trouble) if pod is not None else all(c.waits for c in seen.claims if c.node == name)


def _cannot_wait(seen: Observation, workload: Workload, first: str) -> bool:
    """Whether a node that will never be back goes now, or only after this one: nobody restarts while it is missing.

    No master that runs goes for that unless one that stays is there.
    """
    lost = any(_given_up(seen, name) for name in seen.leaving if name.rpartition("-")[0] == workload.name)
    return lost and (first not in seen.joined or not set(seen.layout.masters).isdisjoint(seen.masters_joined))


def _votes(seen: Observation, workload: Workload, name: str) -> bool:
    """Whether a node is master-eligible, or may be: of one that is not there only its node set can tell."""
    node = seen.cluster.node(name) if seen.cluster else None
    if node is not None:
        return node.master
    group = seen.layout.group(workload.name)
    return group is None or group.node_set.master


def _take_away(seen: Observation, workload: Workload, names: tuple[str, ...]) -> Plan:
    cluster = seen.cluster
    assert cluster is not None  # noqa: S101 - drain looked
    first = names[0]
    if _votes(seen, workload, first):
        if not set(seen.masters_joined) - {first}:
            return wait("LastMaster", f"no master but {first} has joined: it cannot go", DRAIN_LOOK * 10)
        absent = [m for m in seen.missing if m in seen.layout.masters]
        if absent:
            return wait("MastersMissing", f"{listed(absent)} has not joined: no other master goes", DRAIN_LOOK * 2)
        node = cluster.node(first)
        votes = seen.has_voting_configuration and cluster.votes.held_by(first, node.node_id if node else None)
        if votes and (node is not None or _excludes_absent(seen)):
            return step(ExcludeFromVoting(first), why=f"{first} shall go: the other masters decide without it")
        abstains = _abstains(seen, cluster) if node is None else ""
        if abstains:
            return step(ExcludeFromVoting(abstains), why=f"{first} shall go, and has a vote until one more has none")
    fewer = workload.replicas - len(names)
    call = LowerReplicas(workload.name, workload.uid, workload.resource_version, fewer, names, workload.volumes_go)
    return step(call, why=f"{listed(names)} holds no shard: take it away")


def _excludes_absent(seen: Observation) -> bool:
    """Whether a node can be excluded that is not there. Before 7.8 the answer is that no node has its name: 400."""
    return bool(seen.runs) and seen.runs[0].api >= Version(7, 8, 0)


def _abstains(seen: Observation, cluster: Cluster) -> str:
    """Who gives up his vote for a while, so that one who is not there loses his.

    An absent master is excluded by his name, and his vote is written down by an ID that nobody can tell. Of three it
    stays, since Elasticsearch makes no two voters of them: his volume went, and with the next master to stop nobody
    could decide any more. `let_vote_again` ends it. Source: Elasticsearch, Reconfigurator.
    """
    if cluster.votes.voters <= {n.node_id for n in cluster.nodes}:
        return ""
    voting = [n for n in cluster.nodes if n.master and n.name not in cluster.votes.names]
    for one in sorted(voting, key=lambda n: (n.name not in seen.leaving, n.elected)):
        if any(n.can_lead for n in voting if n is not one):
            return one.name
    return ""


def _still_draining(seen: Observation) -> Plan:
    cluster = seen.cluster
    assert cluster is not None  # noqa: S101 - drain looked
    held = {name: len(cluster.copies_on(name)) for name in seen.leaving}
    full = [f"{name} ({count} shards)" for name, count in held.items() if count]
    if cluster.explanation:
        elected = _elected_and_leaving(seen)
        if elected:
            return step(ExcludeFromVoting(elected), why=f"{elected} shall go: a master that stays places its shards")
        return wait("DrainStuck", f"{listed(full)} cannot be emptied: {cluster.explanation}", DRAIN_LOOK * 10)
    if cluster.health is not None and cluster.health.status == "red":
        return wait("Red", f"{lost_copies(seen)}: no node is taken away", DRAIN_LOOK * 5)
    return wait("Draining", f"shards move away from {listed(full or list(seen.leaving))}", DRAIN_LOOK)


def _elected_and_leaving(seen: Observation) -> str:
    """The elected master, if it is to go and all that stay are there.

    It places shards by settings that it never gets anew. Where a node set gave up its zones, it would leave the new
    nodes, which have none, without any shard for ever.
    """
    if seen.cluster is None or not seen.has_voting_configuration or not set(seen.layout.masters) <= set(seen.joined):
        return ""
    return next((n.name for n in seen.cluster.nodes if n.elected and n.name in seen.leaving), "")


def remove_empty(seen: Observation) -> Plan | None:
    """A StatefulSet of a node set or zone that is no longer wanted goes when its last pod has gone.

    Its PVCs may go with it (`whenDeleted`). If a user scaled it to zero, they may hold the shards that are missing.
    """
    health = seen.cluster.health if seen.cluster else None
    complete = health is not None and health.status != "red"
    for workload in seen.workloads:
        unwanted = seen.layout.group(workload.name) is None
        if unwanted and workload.replicas == 0 and not any(p.group == workload.name for p in seen.pods):
            if not complete and any(c.group == workload.name for c in seen.claims):
                continue
            delete = Delete("apps/v1", workload.kind, seen.key.namespace, workload.name, workload.uid)
            return step(delete, why=f"{workload.name} has no node left and is not wanted")
    return None

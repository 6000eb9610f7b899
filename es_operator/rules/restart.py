"""When a node may be restarted: rules with names. The one that holds a node back stands beside it in status."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from common.control.plan import Reason
from es_operator.layout import Group
from es_operator.nodes import Node
from es_operator.observation import EXCLUDED, Observation, Pod
from es_operator.rules.claims import claims_in_deletion
from es_operator.rules.drain import cannot_drain, to_become
from es_operator.rules.heal import absent, cannot_end, lost_copies
from es_operator.rules.outcome import listed
from es_operator.rules.upgrade import NO_WAY_BACK, release
from es_operator.versions import version_of

TIERS = "fcwhds"  # frozen, cold, warm, hot, then plain data and content
NOTICED_WITHIN = 45.0  # seconds; a master asks a silent node three times, 10 s each, before it takes it for gone
SETTLES_WITHIN = 10.0  # seconds; after a node came back, until replicas that can be placed are seen on their way


def holds(seen: Observation) -> Mapping[str, Reason]:
    """Why each node whose template changed is not restarted now, by name; the one that may be is left out."""
    whole = next((held for rule in FOR_ALL if (held := rule(seen)) is not None), None)
    if whole is not None:
        return {pod.name: whole for pod in seen.outdated}
    return {p.name: held for p in seen.outdated if (held := why_not(seen, p)) is not None}


def why_not(seen: Observation, pod: Pod) -> Reason | None:
    """The first rule that holds this one node back."""
    return next((held for rule in FOR_ONE if (held := rule(seen, pod)) is not None), None)


def in_order(seen: Observation) -> list[Pod]:
    """Data before the rest before masters, the elected one last; highest ordinal first.

    Newer nodes join an older master, but not always the other way round. Source: Elasticsearch, "Rolling upgrades".
    """
    return sorted(seen.outdated, key=lambda pod: _turn(seen, pod))


def _turn(seen: Observation, pod: Pod) -> tuple[int, bool, int]:
    node = seen.cluster.node(pod.name) if seen.cluster else None
    node = node or Node(pod.name, "", "")
    return _rank(node), node.elected, -pod.ordinal


def _rank(node: Node) -> int:
    if node.master:
        return len(TIERS) + 2
    return next((i for i, letter in enumerate(TIERS) if letter in node.roles), len(TIERS) + 1)


# For all nodes.


def another_restarts(seen: Observation) -> Reason | None:
    """One at a time: two nodes that are away together may hold both copies of a shard."""
    going = [p.name for p in seen.pods if p.leaving or _scaled_away(seen, p)]
    return cannot_end(seen) or (Reason("RestartUnderWay", f"{listed(going)} restarts") if going else None)


def _scaled_away(seen: Observation, pod: Pod) -> bool:
    """The StatefulSet controller is about to delete it."""
    workload = seen.workload(pod.group)
    return workload is not None and workload.kind == "StatefulSet" and pod.ordinal >= workload.replicas


def somebody_is_missing(seen: Observation) -> Reason | None:
    """The one that was restarted must be back, as the new pod that it is, before anything else. Source: ECK #5449."""
    return absent(seen)


def a_shard_is_lost(seen: Observation) -> Reason | None:
    """On red only pods that do not run are replaced (`replace_broken`); any other may hold what is left of a shard."""
    health = seen.cluster.health if seen.cluster else None
    if health is None:
        return Reason("NoMaster", "no master is elected")
    if health.status != "red":
        return None
    return Reason("Red", f"{lost_copies(seen)}: no node is restarted while a shard is missing")


def shards_are_on_their_way(seen: Observation) -> Reason | None:
    """Wait for what gets better by itself, and no longer.

    A one-node cluster never turns green, nor does one in which replicas wait for a node of the new version: who waits
    for green waits for ever. So a yellow that nothing is done about goes on, a moment after the last node came back.
    Source: opensearch-k8s-operator #643, #1424, #1569; ECK #1643, #8654.
    """
    health = seen.cluster.health if seen.cluster else None
    if health is None or health.status == "green":
        return None
    if not health.settled:
        return Reason(
            "Recovering",
            f"{health.initializing_shards} shards are being built, {health.relocating_shards} move, "
            f"{health.delayed_unassigned_shards} wait for their node",
        )
    back = max((p.ready_since for p in seen.pods if p.ready), default=0.0)
    return Reason("Recovering", "replicas are about to be placed") if seen.now - back < SETTLES_WITHIN else None


def allocation_is_off(seen: Observation) -> Reason | None:
    """Somebody turned it off: a node that restarts would not get its shards back."""
    allocation = seen.cluster.allocation if seen.cluster else "all"
    if allocation in ("all", "primaries"):
        return None
    return Reason(
        "AllocationDisabled",
        f"cluster.routing.allocation.enable is {allocation}: a node that restarts would not get its shards back; set "
        "it to null",
    )


def a_snapshot_runs(seen: Observation) -> Reason | None:
    """Its shards on that node would fail, and the snapshot be a partial one."""
    running = seen.cluster.snapshots if seen.cluster else ()
    return Reason("SnapshotRuns", f"the snapshot {listed(running)} is being taken") if running else None


def clients_are_not_served(seen: Observation) -> Reason | None:
    """A node is back for its peers some seconds before it is back for clients, whose Service goes by the kubelet's
    probe. And one that has vanished stays in the master's list for a while: the kubelet knows first.
    """
    behind = [p.name for p in seen.pods if not p.ready and (p not in seen.outdated or _just_ended(seen, p))]
    return Reason("PodsNotReady", f"{listed(behind)} has joined, but serves no requests") if behind else None


def _just_ended(seen: Observation, pod: Pod) -> bool:
    return seen.now - pod.ready_since < NOTICED_WITHIN


# For one node.


def it_is_leaving(seen: Observation, pod: Pod) -> Reason | None:
    """A node that is drained keeps its pod: a restart in the middle strands shards on it. Source: ECK #9732, #3861."""
    if seen.cluster is None or pod.name in seen.giving_up_data:
        return None  # that one is excluded as well, and restarts when it is empty
    if pod.name in seen.leaving or pod.name in seen.cluster.excluded:
        return Reason("Draining", f"shards move away from {pod.name}")
    if not seen.cluster.exclusions.is_by_hand(pod.name) or not seen.cluster.copies_on(pod.name):
        return None
    if seen.cluster.health is not None and seen.cluster.health.busy:
        return Reason("Draining", f"shards move away from {pod.name}, which a person excluded by {EXCLUDED}")
    return Reason(
        "ExcludedByHand",
        f"a person excluded {pod.name} by {EXCLUDED}, and it still has shards, which would not all come back to it: "
        "set that to null, or make room for them elsewhere",
    )


def it_must_be_empty(seen: Observation, pod: Pod) -> Reason | None:
    """A node that has a shard on its volume does not start without a role for data, and advises to delete the shard.

    Source: Elasticsearch, "Change the role of a node"; elastic/cloud-on-k8s#1755.
    """
    if seen.cluster is None or pod.name not in seen.giving_up_data:
        return None
    held = cannot_drain(seen)
    if held is not None:
        return Reason(held.code, f"{pod.name} is to hold no data any more: {held.message}")
    empty = seen.cluster.copies is not None and not seen.cluster.copies_on(pod.name)
    if empty and pod.name in seen.cluster.excluded:
        return None
    if seen.cluster.explanation:
        return Reason("DrainStuck", f"{pod.name} cannot be emptied: {seen.cluster.explanation}")
    return Reason("Draining", f"shards move away from {pod.name}, which is to hold no data any more")


def it_would_go_forward(seen: Observation, pod: Pod) -> Reason | None:
    """The version was set back when other nodes had it already: no further node follows them."""
    held = release(seen).held
    node = seen.cluster.node(pod.name) if seen.cluster else None
    behind = node is not None and version_of(node.version) != seen.started_on
    return held if held is not None and held.code == NO_WAY_BACK and behind else None


def others_come_first(seen: Observation, pod: Pod) -> Reason | None:
    """While the version changes, masters wait for all other nodes, and the elected one for all other masters.

    A node of an older version is not let into a cluster in which all others are newer: with the last old master gone,
    it would be shut out. Source: Elasticsearch, "Rolling upgrades"; ECK, "do_not_delete_last_master_if_all_…".
    Nor does one give up its role before others have taken it on: those may have to give their shards away first. Where
    no node could take these, all masters but the last make room.
    """
    node = seen.cluster.node(pod.name) if seen.cluster else None
    if node is None or not node.master:
        return None
    group = seen.layout.group(pod.group)
    gives_up = group is not None and not group.node_set.master and not _makes_room(seen, group, node)
    if gives_up and to_become(seen, "master"):
        return Reason("OthersFirst", f"other nodes must have become masters before {pod.name} is none any more")
    if version_of(node.version) == release(seen).version:
        return None
    before = [p.name for p in seen.outdated if _turn(seen, p)[:2] < _turn(seen, pod)[:2]]
    return Reason("OthersFirst", f"{listed(before)} must have the new version before this master") if before else None


def _makes_room(seen: Observation, group: Group, master: Node) -> bool:
    """Whether a master takes on data for which there is no other place, and is not the last one."""
    stuck = cannot_drain(seen) is not None or (seen.cluster is not None and bool(seen.cluster.explanation))
    return stuck and group.node_set.data and not master.data and len(seen.masters_joined) > 1


def it_has_the_last_copy(seen: Observation, pod: Pod) -> Reason | None:
    """Whether a shard would be without any started copy while this node is gone.

    An index without replicas has only one copy ever: its brief absence is what its owner chose. So it is where no other
    node could have one, or none of its tier that stays, as with a single warm node: who waits for that waits for ever.
    A copy that moves is not counted, as it may yet fail. Source: ECK #9187, #4625.
    """
    cluster = seen.cluster
    if cluster is None:
        return None
    for mine in cluster.copies_on(pod.name):
        if mine.state != "STARTED":
            continue
        others = [c for c in cluster.copies_of(mine) if c is not mine]
        alone = others and not any(c.state == "STARTED" and c.node != pod.name for c in others)
        if alone and any(n.name != pod.name for n in cluster.homes(mine.index)):
            return Reason(
                "LastShardCopy",
                f"{pod.name} holds the only started copy of {mine.index}[{mine.shard}]: _cluster/allocation/explain "
                "says why there is no other; where none can be, lower the index's number_of_replicas to 0",
            )
    return None


FOR_ALL: tuple[Callable[[Observation], Reason | None], ...] = (
    claims_in_deletion, another_restarts, somebody_is_missing, a_shard_is_lost, shards_are_on_their_way,
    allocation_is_off, a_snapshot_runs, clients_are_not_served,
)  # fmt: skip
FOR_ONE: tuple[Callable[[Observation, Pod], Reason | None], ...] = (
    it_is_leaving, it_must_be_empty, it_would_go_forward, others_come_first, it_has_the_last_copy,
)  # fmt: skip

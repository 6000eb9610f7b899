"""When a node may be restarted: rules with names. The one that holds a node back stands beside it in status."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from common.control.outcome import format_names
from common.control.plan import Reason
from es_operator.api.versions import parse_version
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import Node
from es_operator.observation.layout import NodeGroup
from es_operator.observation.settings import EXCLUDE_SETTING
from es_operator.observation.workloads import Pod
from es_operator.rules.drain import drain_blocker, role_pending
from es_operator.rules.remediation import describe_unassigned_primaries, missing_nodes_reason, stuck_terminating_reason
from es_operator.rules.storage import terminating_pvc_blocker
from es_operator.rules.upgrade import DOWNGRADE_REFUSED, target_release

TIER_RESTART_ORDER = "fcwhds"  # frozen, cold, warm, hot, then plain data and content
FAULT_DETECTION_SECONDS = (
    45.0  # seconds; a master asks a silent node three times, 10 s each, before it takes it for gone
)
ALLOCATION_DELAY_SECONDS = (
    10.0  # seconds; after a node came back, until replicas that can be placed are seen on their way
)


def restart_blockers(observed: Observation) -> Mapping[str, Reason]:
    """Why each node whose template changed is not restarted now, by name; the one that may be is left out."""
    whole = next((blocker for rule in CLUSTER_PREDICATES if (blocker := rule(observed)) is not None), None)
    if whole is not None:
        return {pod.name: whole for pod in observed.outdated}
    return {p.name: blocker for p in observed.outdated if (blocker := pod_blocker(observed, p)) is not None}


def pod_blocker(observed: Observation, pod: Pod) -> Reason | None:
    """The first rule that holds this one node back."""
    return next((blocker for rule in POD_PREDICATES if (blocker := rule(observed, pod)) is not None), None)


def restart_order(observed: Observation) -> list[Pod]:
    """Data before the rest before masters, the elected one last; highest ordinal first.

    Newer nodes join an older master, but not always the other way round. Source: Elasticsearch, "Rolling upgrades".
    """
    return sorted(observed.outdated, key=lambda pod: _sort_key(observed, pod))


def _sort_key(observed: Observation, pod: Pod) -> tuple[int, bool, int]:
    node = observed.cluster.node(pod.name) if observed.cluster else None
    node = node or Node(pod.name, "", "")
    return _role_rank(node), node.elected, -pod.ordinal


def _role_rank(node: Node) -> int:
    if node.master:
        return len(TIER_RESTART_ORDER) + 2
    return next((i for i, letter in enumerate(TIER_RESTART_ORDER) if letter in node.roles), len(TIER_RESTART_ORDER) + 1)


# For all nodes.


def restart_in_progress(observed: Observation) -> Reason | None:
    """One at a time: two nodes that are away together may hold both copies of a shard."""
    terminating = [p.name for p in observed.pods if p.leaving or _scaled_away(observed, p)]
    return stuck_terminating_reason(observed) or (
        Reason("RestartUnderWay", f"{format_names(terminating)} restarts") if terminating else None
    )


def _scaled_away(observed: Observation, pod: Pod) -> bool:
    """The StatefulSet controller is about to delete it."""
    workload = observed.workload(pod.group)
    return workload is not None and workload.kind == "StatefulSet" and pod.ordinal >= workload.replicas


def node_missing(observed: Observation) -> Reason | None:
    """The one that was restarted must be back, as the new pod that it is, before anything else. Source: ECK #5449."""
    return missing_nodes_reason(observed)


def health_red(observed: Observation) -> Reason | None:
    """While health is red, only `replace_broken_pods` deletes pods: a running one may hold the rest of a shard."""
    health = observed.cluster.health if observed.cluster else None
    if health is None:
        return Reason("NoMaster", "no master is elected")
    if health.status != "red":
        return None
    return Reason("Red", f"{describe_unassigned_primaries(observed)}: no node is restarted while a shard is missing")


def shards_recovering(observed: Observation) -> Reason | None:
    """Wait for what gets better by itself, and no longer.

    A one-node cluster never turns green, nor does one in which replicas wait for a node of the new version: who waits
    for green waits for ever. So a yellow that nothing is done about goes on, a moment after the last node came back.
    Source: opensearch-k8s-operator #643, #1424, #1569; ECK #1643, #8654.
    """
    health = observed.cluster.health if observed.cluster else None
    if health is None or health.status == "green":
        return None
    if not health.settled:
        return Reason(
            "Recovering",
            f"{health.initializing_shards} shards are being built, {health.relocating_shards} move, "
            f"{health.delayed_unassigned_shards} wait for their node",
        )
    back = max((p.ready_since for p in observed.pods if p.ready), default=0.0)
    return (
        Reason("Recovering", "replicas are about to be placed")
        if observed.now - back < ALLOCATION_DELAY_SECONDS
        else None
    )


def allocation_disabled(observed: Observation) -> Reason | None:
    """Somebody turned it off: a node that restarts would not get its shards back."""
    allocation = observed.cluster.allocation if observed.cluster else "all"
    if allocation in ("all", "primaries"):
        return None
    return Reason(
        "AllocationDisabled",
        f"cluster.routing.allocation.enable is {allocation}: a node that restarts would not get its shards back; set "
        "it to null",
    )


def snapshot_running(observed: Observation) -> Reason | None:
    """Its shards on that node would fail, and the snapshot be a partial one."""
    running = observed.cluster.snapshots if observed.cluster else ()
    return Reason("SnapshotRuns", f"the snapshot {format_names(running)} is being taken") if running else None


def pods_not_ready(observed: Observation) -> Reason | None:
    """A node is back for its peers some seconds before it is back for clients, whose Service goes by the kubelet's
    probe. And one that has vanished stays in the master's list for a while: the kubelet knows first.
    """
    behind = [
        p.name for p in observed.pods if not p.ready and (p not in observed.outdated or _recently_unready(observed, p))
    ]
    return Reason("PodsNotReady", f"{format_names(behind)} has joined, but serves no requests") if behind else None


def _recently_unready(observed: Observation, pod: Pod) -> bool:
    return observed.now - pod.ready_since < FAULT_DETECTION_SECONDS


# For one node.


def node_draining(observed: Observation, pod: Pod) -> Reason | None:
    """A node that is drained keeps its pod: a restart in the middle strands shards on it. Source: ECK #9732, #3861."""
    if observed.cluster is None or pod.name in observed.losing_data_role:
        return None  # that one is excluded as well, and restarts when it is empty
    if pod.name in observed.leaving or pod.name in observed.cluster.excluded:
        return Reason("Draining", f"shards move away from {pod.name}")
    if not observed.cluster.exclusions.is_manual(pod.name) or not observed.cluster.copies_on(pod.name):
        return None
    if observed.cluster.health is not None and observed.cluster.health.busy:
        return Reason("Draining", f"shards move away from {pod.name}, which a person excluded by {EXCLUDE_SETTING}")
    return Reason(
        "ExcludedByHand",
        f"a person excluded {pod.name} by {EXCLUDE_SETTING}, and it still has shards, which would not all come back "
        "to it: set that to null, or make room for them elsewhere",
    )


def data_role_not_drained(observed: Observation, pod: Pod) -> Reason | None:
    """A node that has a shard on its volume does not start without a role for data, and advises to delete the shard.

    Source: Elasticsearch, "Change the role of a node"; elastic/cloud-on-k8s#1755.
    """
    if observed.cluster is None or pod.name not in observed.losing_data_role:
        return None
    blocker = drain_blocker(observed)
    if blocker is not None:
        return Reason(blocker.code, f"{pod.name} is to hold no data any more: {blocker.message}")
    empty = observed.cluster.copies is not None and not observed.cluster.copies_on(pod.name)
    if empty and pod.name in observed.cluster.excluded:
        return None
    if observed.cluster.explanation:
        return Reason("DrainStuck", f"{pod.name} cannot be emptied: {observed.cluster.explanation}")
    return Reason("Draining", f"shards move away from {pod.name}, which is to hold no data any more")


def upgrade_reverted(observed: Observation, pod: Pod) -> Reason | None:
    """The version was set back when other nodes had it already: no further node follows them."""
    blocker = target_release(observed).blocker
    node = observed.cluster.node(pod.name) if observed.cluster else None
    behind = node is not None and parse_version(node.version) != observed.newest_started_version
    return blocker if blocker is not None and blocker.code == DOWNGRADE_REFUSED and behind else None


def masters_go_last(observed: Observation, pod: Pod) -> Reason | None:
    """While the version changes, masters wait for all other nodes, and the elected one for all other masters.

    A node of an older version is not let into a cluster in which all others are newer: with the last old master gone,
    it would be shut out. Source: Elasticsearch, "Rolling upgrades"; ECK, "do_not_delete_last_master_if_all_…".
    Nor does one give up its role before others have taken it on: those may have to give their shards away first. Where
    no node could take these, all masters but the last make room.
    """
    node = observed.cluster.node(pod.name) if observed.cluster else None
    if node is None or not node.master:
        return None
    group = observed.layout.group(pod.group)
    gives_up = group is not None and not group.node_set.master and not _is_needed_for_data(observed, group, node)
    if gives_up and role_pending(observed, "master"):
        return Reason("OthersFirst", f"other nodes must have become masters before {pod.name} is none any more")
    if parse_version(node.version) == target_release(observed).version:
        return None
    before = [p.name for p in observed.outdated if _sort_key(observed, p)[:2] < _sort_key(observed, pod)[:2]]
    return (
        Reason("OthersFirst", f"{format_names(before)} must have the new version before this master")
        if before
        else None
    )


def _is_needed_for_data(observed: Observation, group: NodeGroup, master: Node) -> bool:
    """Whether a master takes on data for which there is no other place, and is not the last one."""
    stuck = drain_blocker(observed) is not None or (observed.cluster is not None and bool(observed.cluster.explanation))
    return stuck and group.node_set.data and not master.data and len(observed.masters_joined) > 1


def last_started_copy(observed: Observation, pod: Pod) -> Reason | None:
    """Whether a shard would be without any started copy while this node is gone.

    An index without replicas has only one copy ever: its brief absence is what its owner chose. So it is where no other
    node could have one, or none of its tier that stays, as with a single warm node: who waits for that waits for ever.
    A copy that moves is not counted, as it may yet fail. Source: ECK #9187, #4625.
    """
    cluster = observed.cluster
    if cluster is None:
        return None
    for mine in cluster.copies_on(pod.name):
        if mine.state != "STARTED":
            continue
        others = [c for c in cluster.copies_of(mine) if c is not mine]
        alone = others and not any(c.state == "STARTED" and c.node != pod.name for c in others)
        if alone and any(n.name != pod.name for n in cluster.eligible_nodes(mine.index)):
            return Reason(
                "LastShardCopy",
                f"{pod.name} holds the only started copy of {mine.index}[{mine.shard}]: _cluster/allocation/explain "
                "says why there is no other; where none can be, lower the index's number_of_replicas to 0",
            )
    return None


CLUSTER_PREDICATES: tuple[Callable[[Observation], Reason | None], ...] = (
    terminating_pvc_blocker, restart_in_progress, node_missing, health_red, shards_recovering,
    allocation_disabled, snapshot_running, pods_not_ready,
)  # fmt: skip
POD_PREDICATES: tuple[Callable[[Observation, Pod], Reason | None], ...] = (
    node_draining, data_role_not_drained, upgrade_reverted, masters_go_last, last_started_copy,
)  # fmt: skip

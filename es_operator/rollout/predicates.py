"""Predicates that decide when a node may restart. status.pendingNodes shows which one blocks each node."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from msgspec.structs import replace

from common.sdk import Exemption, Operation, OperationType, Reason, format_names
from common.sdk.operations import STATES, operation_waits
from es_operator.api.versions import Version, parse_version
from es_operator.cluster.elasticsearch import Node
from es_operator.cluster.observation import Observation
from es_operator.membership.drain import drain_blocker, drain_needs_restart, role_pending
from es_operator.membership.remediation import (
    describe_unassigned_primaries,
    missing_nodes_reason,
    not_joined_reason,
    stuck_terminating_reason,
)
from es_operator.node_attributes.rules import node_label_unavailable
from es_operator.operations.admission import base_gate, started_upgrade
from es_operator.operations.maintenance import window_closed
from es_operator.rollout.overrides import is_skipped, unless_skipped, with_hint
from es_operator.settings.observation import EXCLUDE_SETTING
from es_operator.settings.restriction_rules import node_filtered_out, read_only
from es_operator.takeover.verdict import takeover_verdict
from es_operator.upgrade.rules import DOWNGRADE_REFUSED, target_release
from es_operator.volumes.rules import terminating_pvc_blocker
from es_operator.workload.layout import NodeGroup
from es_operator.workload.observation import Pod

TIER_RESTART_ORDER = "fcwhds"  # frozen, cold, warm, hot, then plain data and content
FAULT_DETECTION_SECONDS = 45.0  # the master drops a node after three failed checks of 10 s each
ALLOCATION_DELAY_SECONDS = 10.0  # from a node's return until its replicas show as initializing


def rollout_operation(observed: Observation) -> Operation:
    """Return the operation that restarts the outdated pods."""
    description = f"a restart of {format_names([pod.name for pod in restart_order(observed)])}"
    type_ = OperationType.RESTART if observed.stale_pods else OperationType.REBALANCE
    operation = started_upgrade(observed) or Operation(type_, description)
    exemptions = list(operation.exemptions)
    if is_skipped(observed, "SnapshotRuns"):
        exemptions.append(Exemption.CHECK_SKIPPED)
    if drain_needs_restart(observed):
        exemptions.append(Exemption.DRAIN_NEEDS_RESTART)
    return replace(operation, exemptions=tuple(exemptions))


def restart_blockers(observed: Observation) -> Mapping[str, Reason]:
    """Return the reason that blocks each outdated pod, by name. Pods that may restart are omitted."""
    if not observed.outdated:
        return {}
    verdict = takeover_verdict(observed)
    if verdict is None:
        return _blockers(observed, CLUSTER_PREDICATES)
    held = {pod.name: verdict.reason for pod in observed.outdated if pod.name not in verdict.suspects}
    if not verdict.stopped:
        return held | _blockers(observed, CLUSTER_PREDICATES)
    # The cluster may be red because of the very node that a corrected spec restarts.
    return _blockers(observed, [rule for rule in CLUSTER_PREDICATES if rule is not health_red]) | held


def _blockers(observed: Observation, predicates: Iterable[Callable[[Observation], Reason | None]]) -> dict[str, Reason]:
    whole = next((blocker for rule in predicates if (blocker := rule(observed)) is not None), None)
    if whole is not None:
        return {pod.name: whole for pod in observed.outdated}
    return {p.name: blocker for p in observed.outdated if (blocker := pod_blocker(observed, p)) is not None}


def pod_blocker(observed: Observation, pod: Pod) -> Reason | None:
    """Return the first reason that blocks this pod in particular."""
    return next((blocker for rule in POD_PREDICATES if (blocker := rule(observed, pod)) is not None), None)


def restart_order(observed: Observation) -> list[Pod]:
    """Sort outdated pods: data nodes, other nodes, masters, the elected master; highest ordinal first in each.

    Newer nodes can join an older master, but not always the reverse. Source: Elasticsearch, "Rolling upgrades".
    """
    return sorted(observed.outdated, key=lambda pod: restart_rank(observed, pod))


def restart_rank(observed: Observation, pod: Pod) -> tuple[int, bool, int]:
    """Return a pod's sort key in the restart order."""
    node = observed.node(pod.name) or Node(pod.name, "", "")
    return role_rank(node), node.elected, -pod.ordinal


def role_rank(node: Node) -> int:
    """Return the position of a node's roles in the restart order."""
    if node.master:
        return len(TIER_RESTART_ORDER) + 2
    return next((i for i, letter in enumerate(TIER_RESTART_ORDER) if letter in node.roles), len(TIER_RESTART_ORDER) + 1)


# Predicates that block all nodes.


def restart_in_progress(observed: Observation) -> Reason | None:
    """Wait for terminating pods, because two nodes that are down together may hold both copies of a shard.

    Also wait while the master lists a pod's previous node next to its new one, because nodes are looked up by name.
    """
    listed = [node.name for node in observed.cluster.nodes] if observed.cluster else []
    terminating = [
        p.name for p in observed.pods if p.terminating or is_scaled_away(observed, p) or listed.count(p.name) > 1
    ]
    return stuck_terminating_reason(observed) or (
        Reason("RestartUnderWay", f"Restarting {format_names(terminating)}") if terminating else None
    )


def is_scaled_away(observed: Observation, pod: Pod) -> bool:
    """Whether the StatefulSet controller is about to delete the pod."""
    workload = observed.workload(pod.group)
    return workload is not None and workload.kind == "StatefulSet" and pod.ordinal >= workload.replicas


def stateful_set_pending(observed: Observation) -> Reason | None:
    """Wait until all outdated pods are known, because the restart order spans the StatefulSets."""
    names = [w.name for w in observed.workloads if w.kind == "StatefulSet" and (w.terminating or not w.update_revision)]
    message = f"Waiting for Kubernetes to process StatefulSet {format_names(names)}"
    return Reason("StatefulSetPending", message) if names else None


def node_missing(observed: Observation) -> Reason | None:
    """Wait until the restarted node has rejoined from its new pod. Source: ECK #5449.

    A user can skip up to spec.maxUnavailable nodes that do not come back, so that a bad edit still cannot take down one
    node after another. A node that is starting is always waited for.
    """
    reason = missing_nodes_reason(observed)
    if reason is None or reason.code != "NodesMissing":
        return reason
    if len(observed.missing) <= observed.hub.max_unavailable:
        return unless_skipped(observed, reason) or _starting_nodes(observed)
    if not is_skipped(observed, reason.code):
        return reason
    limit = f"The rule is skipped for at most spec.maxUnavailable ({observed.hub.max_unavailable}) missing nodes"
    return Reason(reason.code, f"{reason.message}. {limit}")


def _starting_nodes(observed: Observation) -> Reason | None:
    reasons = (not_joined_reason(observed, (name,)) for name in observed.missing)
    return next((reason for reason in reasons if reason.code != "NodesMissing"), None)


def health_red(observed: Observation) -> Reason | None:
    """Block on red, because a running pod may hold the last of a shard.

    A restore is what ends that state, and it may need the nodes to restart with a plugin, a CA or a volume first.
    """
    if observed.health is None:
        return Reason("NoMaster", "No master is elected")
    awaits_restore = any(one.type is OperationType.RESTORE and one.obstacle for one in observed.backup_operations)
    if observed.health.status != "red" or (awaits_restore and started_upgrade(observed) is None):
        return None
    message = f"{describe_unassigned_primaries(observed)}. No node is restarted while a shard is missing."
    return unless_skipped(observed, Reason("Red", message))


def shards_recovering(observed: Observation) -> Reason | None:
    """Wait for shard recovery while it makes progress, but not for green.

    A one-node cluster never turns green, nor does one whose replicas need a second upgraded node. So a stable yellow
    stops blocking soon after the last node returns. Source: opensearch-k8s-operator #643, #1424, #1569; ECK #1643,
    #8654.
    """
    health = observed.health
    if health is None or health.status == "green":
        return None
    if health.busy:
        message = (
            f"Waiting for shards: {health.initializing_shards} initializing, {health.relocating_shards} "
            f"relocating, {health.delayed_unassigned_shards} delayed until their node returns"
        )
        return unless_skipped(observed, Reason("Recovering", message))
    back = max((p.ready_since for p in observed.pods if p.ready), default=0.0)
    if observed.now - back < ALLOCATION_DELAY_SECONDS:
        return unless_skipped(observed, Reason("Recovering", "Waiting for replicas to be allocated"))
    return None


def allocation_disabled(observed: Observation) -> Reason | None:
    """Block while a user has disabled allocation, because a restarted node would not get its shards back."""
    allocation = observed.cluster.allocation if observed.cluster else "all"
    if allocation in ("all", "primaries"):
        return None
    problem = f"cluster.routing.allocation.enable is {allocation}, so a restarted node would not get its shards back"
    return unless_skipped(observed, Reason("AllocationDisabled", f"{problem}. Set it to null."))


def other_operation(observed: Observation) -> Reason | None:
    """Wait for the operations that go first, such as a snapshot, which a restart would leave partial."""
    rollout = rollout_operation(observed)
    blocker = base_gate(observed).blocker(rollout)
    if blocker is None or blocker.type in STATES:  # these have their own conditions
        return None
    if blocker.type is OperationType.SNAPSHOT:
        awaited = Reason("SnapshotRuns", with_hint(f"Waiting for {blocker.description} to finish", "SnapshotRuns"))
        running = observed.cluster is not None and observed.cluster.snapshots
        return awaited if running else upgrade_imminent(observed) or awaited
    return operation_waits(rollout, blocker)


def pods_not_ready(observed: Observation) -> Reason | None:
    """Wait for pods whose node is listed in the cluster but which are not ready.

    A node rejoins seconds before its Service sends it traffic, and the kubelet notices a dead node before the master.
    """
    unready = (p for p in observed.pods if not p.ready and p.name not in observed.missing)
    recently = observed.now - FAULT_DETECTION_SECONDS
    behind = [p.name for p in unready if p not in observed.outdated or p.ready_since > recently]
    message = f"Waiting for {format_names(behind)} to become ready"
    return unless_skipped(observed, Reason("PodsNotReady", message)) if behind else None


def upgrade_imminent(observed: Observation) -> Reason | None:
    """Wait for an upgrade that is about to start, so that each node restarts once for it and for other edits."""
    release = target_release(observed)
    return release.blocker if release.imminent else None


# Predicates that block a single node.


def resources_unusable(observed: Observation, pod: Pod) -> Reason | None:
    """Block a node that could not come back with its new resources."""
    return observed.resizes.blocker_of(pod.name)


def node_draining(observed: Observation, pod: Pod) -> Reason | None:
    """Block a node that is being drained, because a restart would strand shards on it. Source: ECK #9732, #3861."""
    if observed.cluster is None or pod.name in observed.losing_data_role:
        return None  # it is excluded too, but restarts once it is empty
    if pod.name in observed.departing or pod.name in observed.cluster.excluded:
        return Reason("Draining", f"Moving shards off {pod.name}")
    if not observed.cluster.exclusions.is_manual(pod.name) or not observed.cluster.copies_on(pod.name):
        return None
    if observed.cluster.health is not None and observed.cluster.health.busy:
        return Reason("Draining", f"Moving shards off {pod.name}, which was manually excluded in {EXCLUDE_SETTING}")
    message = (
        f"{pod.name} was manually excluded in {EXCLUDE_SETTING} and still has shards, which would not all return "
        "after a restart. Set that setting to null, or make room for the shards elsewhere."
    )
    return unless_skipped(observed, Reason("ExcludedByHand", message))


def node_registered_for_removal(observed: Observation, pod: Pod) -> Reason | None:
    """Block a node that someone else is removing with the shutdown API, because its replicas would not return."""
    cluster = observed.cluster
    if cluster is None or not cluster.is_removed_manually(pod.name) or not cluster.copies_on(pod.name):
        return None
    message = (
        f"{pod.name} was registered for removal outside the operator and still has shards, which would not all return "
        "after a restart. Wait for them to move, or delete its record in GET _nodes/shutdown."
    )
    return unless_skipped(observed, Reason("ExcludedByHand", message))


def data_role_not_drained(observed: Observation, pod: Pod) -> Reason | None:
    """Drain a node before it loses the data role. It would refuse to start and advise deleting its shards.

    Source: Elasticsearch, "Change the role of a node"; elastic/cloud-on-k8s#1755.
    """
    if observed.cluster is None or pod.name not in observed.losing_data_role:
        return None
    blocker = drain_blocker(observed)
    if blocker is not None:
        return Reason(blocker.code, f"{pod.name} must be drained to lose its data role. {blocker.message}")
    empty = observed.cluster.copies is not None and not observed.cluster.copies_on(pod.name)
    if empty and pod.name in observed.cluster.excluded:
        return None
    if observed.cluster.explanation:
        return Reason("DrainStuck", f"Cannot drain {pod.name}: {observed.cluster.explanation}")
    return Reason("Draining", f"Moving shards off {pod.name}, which is losing its data role")


def upgrade_reverted(observed: Observation, pod: Pod) -> Reason | None:
    """Stop upgrading nodes if the version was reverted after other nodes had started on it."""
    blocker = target_release(observed).blocker
    node = observed.node(pod.name)
    behind = node is not None and parse_version(node.version) != observed.newest_started_version
    return blocker if blocker is not None and blocker.code == DOWNGRADE_REFUSED and behind else None


def masters_go_last(observed: Observation, pod: Pod) -> Reason | None:
    """During an upgrade, restart masters after all other nodes, and the elected master last.

    An old node cannot rejoin once the last old master is gone. A master also keeps its role until the new masters have
    theirs, for which they may have to be drained first. If no other node can take those shards, all masters but the
    last make room. Source: Elasticsearch, "Rolling upgrades"; ECK, "do_not_delete_last_master_if_all_…".
    """
    node = observed.node(pod.name)
    if node is None or not node.master:
        return None
    group = observed.layout.group(pod.group)
    gives_up = group is not None and not group.node_set.master and not _is_needed_for_data(observed, group, node)
    if gives_up and role_pending(observed, "master"):
        return Reason("OthersFirst", f"Other nodes must become masters before {pod.name} gives up that role")
    target = target_release(observed).version
    if _runs(observed, pod, target):
        return None
    # A node that has the version and only awaits another edit may hold shards that cannot be copied to this one yet.
    behind = (p for p in observed.outdated if not _runs(observed, p, target))
    before = [p.name for p in behind if restart_rank(observed, p)[:2] < restart_rank(observed, pod)[:2]]
    message = f"Upgrading {format_names(before)} before this master"
    return unless_skipped(observed, Reason("OthersFirst", message)) if before else None


def _runs(observed: Observation, pod: Pod, version: Version) -> bool:
    node = observed.node(pod.name)
    return node is not None and parse_version(node.version) == version


def _is_needed_for_data(observed: Observation, group: NodeGroup, master: Node) -> bool:
    """Whether a master, other than the last, must become a data node because the shards have nowhere else to go."""
    stuck = drain_blocker(observed) is not None or (observed.cluster is not None and bool(observed.cluster.explanation))
    return stuck and group.node_set.data and not master.data and len(observed.masters_joined) > 1


def last_started_copy(observed: Observation, pod: Pod) -> Reason | None:
    """Block a node that holds the only started copy of a replicated shard.

    An index without replicas is allowed to be briefly unavailable. So is one whose replica no other node can hold, as
    with a single warm node, or the wait would never end. A relocating copy does not count, because it may still fail.
    Source: ECK #9187, #4625.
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
            message = (
                f"{pod.name} holds the only started copy of {mine.index}[{mine.shard}]. See "
                "_cluster/allocation/explain for the cause. If no replica can be allocated, lower the index's "
                "number_of_replicas to 0."
            )
            return unless_skipped(observed, Reason("LastShardCopy", message))
    return None


def quorum_at_risk(observed: Observation, pod: Pod) -> Reason | None:
    """Keep a majority of the masters up when a user skips the rules that wait for every node."""
    if pod.name not in observed.masters_joined:
        return None
    if not (is_skipped(observed, "NodesMissing") or is_skipped(observed, "PodsNotReady")):
        return None
    masters = {*observed.layout.masters, *observed.masters_joined, *_missing_former_masters(observed)}
    up = {p.name for p in observed.pods if p.ready and p.name in observed.joined}.intersection(observed.masters_joined)
    down = sorted(masters - up - {pod.name})
    if not down or len(up - {pod.name}) * 2 > len(masters):
        return None
    return Reason("MastersMissing", f"Restarting {pod.name} would lose the quorum while {format_names(down)} is down")


def _missing_former_masters(observed: Observation) -> list[str]:
    """Return the missing nodes that may have a vote although the spec gives them none."""
    cluster = observed.cluster
    unaccounted = cluster is not None and not cluster.votes.voters <= {node.node_id for node in cluster.nodes}
    return list(observed.missing) if unaccounted else []


CLUSTER_PREDICATES: tuple[Callable[[Observation], Reason | None], ...] = (
    window_closed, terminating_pvc_blocker, restart_in_progress, node_missing, health_red, shards_recovering,
    read_only, allocation_disabled, other_operation, pods_not_ready, stateful_set_pending, upgrade_imminent,
)  # fmt: skip
POD_PREDICATES: tuple[Callable[[Observation, Pod], Reason | None], ...] = (
    node_draining, node_registered_for_removal, data_role_not_drained, upgrade_reverted, masters_go_last,
    node_filtered_out, last_started_copy, quorum_at_risk, node_label_unavailable, resources_unusable,
)  # fmt: skip

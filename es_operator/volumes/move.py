"""Carries out the steps of a volume move: recreates the StatefulSet, empties a node, and replaces its volume."""

from __future__ import annotations

from common.sdk import Plan, format_names, step, wait
from common.sdk.volumes import awaits_template, replace_unbound_pvc
from es_operator.cluster.calls import DropSurplusCopies, ReplaceVolume
from es_operator.cluster.elasticsearch import ShardCopy
from es_operator.cluster.observation import Observation
from es_operator.membership.drain import DRAIN_POLL_SECONDS, await_drain, await_termination, drain_blocker, is_drained
from es_operator.membership.remediation import not_joined_reason
from es_operator.membership.voting import release_vote
from es_operator.operations.admission import base_gate, queued_reason, replacement_operation, with_admission
from es_operator.volumes.move_progress import (
    has_current_template,
    is_known_to_fit,
    next_progress,
    remaining_pvcs,
    stuck_pvcs,
)
from es_operator.volumes.rules import may_recreate, renew_stateful_set
from es_operator.workload.groups import member_group
from es_operator.workload.layout import NodeGroup
from es_operator.workload.observation import Pvc


def recreate_for_move(observed: Observation) -> Plan | None:
    """Recreate a StatefulSet, keeping its pods, once its move is recorded and the data is known to fit."""
    for group in observed.layout.groups:
        existing = observed.workload_for(group)
        if existing is None or not existing.update_revision or group.name not in observed.moves:
            continue
        members = member_group(observed, group)
        if awaits_template(members) and _may_recreate(observed, group):
            why = f"Recreating StatefulSet {existing.name} for volumes of {members.volume}; its pods keep running"
            return step(renew_stateful_set(observed, existing), why=why)
    return None


def _may_recreate(observed: Observation, group: NodeGroup) -> bool:
    """A node that cannot start on its volume is not waited for, or a bad edit could not be reverted."""
    if stuck_pvcs(observed, group):
        return not any(pvc.drained and pvc.node not in observed.layout.nodes for pvc in observed.claims)
    return may_recreate(observed) and (not remaining_pvcs(observed, group) or is_known_to_fit(observed, group))


def replace_unbound_pvcs(observed: Observation) -> Plan | None:
    """Delete a PVC to replace that was never bound, and so holds nothing."""
    for pvc in observed.pvcs_to_replace:
        group = observed.layout.group(pvc.group)
        if pvc.waits and group is not None and has_current_template(observed, group):
            member = member_group(observed, group).members[group.nodes.index(pvc.node)]
            return replace_unbound_pvc(observed.key.namespace, member)
    return None


def drop_surplus_copies(observed: Observation) -> Plan | None:
    """Unassign the copies that exist only because of the extra node."""
    for node in observed.draining:
        if copies := surplus_copies(observed, node):
            shards = format_names([f"{copy.index}[{copy.shard}]" for copy in copies])
            return step(DropSurplusCopies(node), why=f"Dropping {shards} from {node}: every other node has a copy")
    return None


def surplus_copies(observed: Observation, node: str) -> list[ShardCopy]:
    """Return the copies on a draining node whose shard has started on every node that could take them.

    An index with more copies than the spec has nodes, such as any index with a replica on a single node, gains one on
    the extra node. Elasticsearch never moves or drops such a copy by itself.
    """
    cluster = observed.cluster
    if cluster is None or not observed.drains_for_move or node not in cluster.excluded:
        return []
    if cluster.snapshots or not base_gate(observed).admits(replacement_operation(observed)):
        return []
    if observed.terminating_pvcs or not observed.joined.issuperset(observed.layout.nodes):
        return []

    def is_everywhere(copy: ShardCopy) -> bool:
        started = {other.node for other in cluster.copies_of(copy) if other.state == "STARTED"}
        targets = {target.name for target in cluster.eligible_nodes(copy.index)}
        return bool(targets) and started.issuperset({node, *targets})

    return list(filter(is_everywhere, cluster.copies_on(node)))


def replace_volume(observed: Observation) -> Plan | None:
    """Replace the volume of a node once its shards and its vote are on the other nodes."""
    for pvc in observed.replacing:
        pod = observed.pod(pvc.node)
        if pvc.terminating and pod is not None and pod.terminating:
            return await_termination(observed, [pvc.node])
        if pvc.terminating or next_progress(observed) == observed.move:
            return await_replacement(observed, pvc) or _replace_in_turn(observed, pvc)
    return None


def _replace_in_turn(observed: Observation, pvc: Pvc) -> Plan:
    operation = replacement_operation(observed)
    if (queued := queued_reason(observed, operation)) is not None:
        return wait(queued.code, queued.message)
    why = f"Replacing PVC {pvc.name}: {pvc.node} holds no shards"
    return with_admission(observed, step(ReplaceVolume(pvc.name, pvc.uid, pvc.node), why=why), operation)


def await_replacement(observed: Observation, pvc: Pvc) -> Plan | None:
    """Return what has to happen before a node's volume can be deleted, or None if the cluster does not need it."""
    cluster = observed.cluster
    absent = tuple(name for name in observed.missing if name != pvc.node)
    if cluster is None or cluster.health is None:
        return wait("NoMaster", "No master is elected", DRAIN_POLL_SECONDS)
    if (blocker := drain_blocker(observed) or (not_joined_reason(observed, absent) if absent else None)) is not None:
        return wait(blocker.code, blocker.message, DRAIN_POLL_SECONDS * (1 if blocker.code == "NodesStart" else 10))
    if pvc.node not in cluster.excluded or not is_drained(observed, pvc.node) or cluster.health.status == "red":
        return await_drain(observed)
    if not cluster.health.settled:
        return wait("Recovering", f"Waiting for shards to recover before replacing PVC {pvc.name}", DRAIN_POLL_SECONDS)
    return release_vote(observed, pvc.node)

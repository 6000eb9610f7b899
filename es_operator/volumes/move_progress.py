"""Decides the next step of a volume move: add an extra node, replace each volume in turn, and remove that node."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Operation, OperationType, Plan, Reason, format_names
from common.sdk.operations import waits_for_window
from common.sdk.volumes import (
    MOVING_VOLUMES,
    may_replace_pvcs,
    move_problem,
    moves_annotation,
    moves_data,
    planned_move,
    planned_moves,
)
from es_operator.cluster.observation import Observation
from es_operator.membership.drain import DRAIN_POLL_SECONDS, will_not_join
from es_operator.operations.maintenance import is_rolling
from es_operator.rollout.hibernation import hibernation_gate
from es_operator.upgrade.rules import target_release
from es_operator.volumes.move_observation import MoveProgress, encode_progress
from es_operator.workload.groups import groups, member_group
from es_operator.workload.layout import NodeGroup
from es_operator.workload.observation import Pvc

MOVE_IMPOSSIBLE = "MoveImpossible"
_NEXT_STEP = Operation(OperationType.VOLUME_MOVE, "the replacement of the next PVC")
_REPAIR = Operation(OperationType.REPAIR, "the replacement of a PVC whose node cannot start")


def move_annotations(observed: Observation) -> dict[str, str | None]:
    """Return the changes to the records of the moves. They take effect with the next reconcile."""
    records = moves_annotation(planned_moves(groups(observed))) | encode_progress(next_progress(observed))
    return {name: value for name, value in records.items() if observed.meta.annotations.get(name) != value}


def next_progress(observed: Observation) -> MoveProgress:
    """Return the progress to record. Only one group has an extra node at a time."""
    group = observed.layout.group(observed.move.group)
    if group is None or not group.spec_count:
        due = (g for g in observed.layout.groups if remaining_pvcs(observed, g) and _may_begin_step(observed, g))
        first = next(due, None) if is_stable(observed) and not any(c.drained for c in observed.claims) else None
        return MoveProgress(first.name) if first is not None else MoveProgress()
    existing = observed.workload_for(group)
    if observed.move.finishing and existing is not None and existing.replicas <= group.spec_count:
        return observed.move if _awaits_extra_pvc(observed, group) else MoveProgress()
    if not has_current_template(observed, group) or any(pvc.terminating for pvc in observed.replacing):
        return MoveProgress(group.name, finishing=observed.move.finishing)
    if not remaining_pvcs(observed, group):
        return MoveProgress(group.name, finishing=True)
    pvc = None if observed.move.finishing else _pvc_to_replace(observed, group)
    return MoveProgress(group.name, pvc.uid if pvc is not None else "")


def _awaits_extra_pvc(observed: Observation, group: NodeGroup) -> bool:
    """Whether the extra node's PVC has yet to be deleted, and would be retained without the record of the move."""
    extra = group.node(group.spec_count)
    remains = any(pvc.node == extra and pvc.drained and not pvc.terminating for pvc in observed.claims)
    return remains and group.node_set.storage.when_scaled_down == "Retain"


def _pvc_to_replace(observed: Observation, group: NodeGroup) -> Pvc | None:
    """Keep draining a node unless a restart or a scale-down is due. The elected master goes last."""
    for pvc in observed.replacing:
        return pvc if pvc.node not in observed.joined or not (observed.leaving or is_rolling(observed)) else None
    if not is_stable(observed):
        stuck = next((pvc for pvc in stuck_pvcs(observed, group) if _is_dispensable(observed, group, pvc)), None)
        return stuck if stuck is not None and _may_begin_step(observed, group, _REPAIR) else None
    if not _may_begin_step(observed, group):
        return None
    elected = {node.name for node in observed.cluster.nodes if node.elected} if observed.cluster else set()
    return min(remaining_pvcs(observed, group), key=lambda pvc: (pvc.node in elected, -group.nodes.index(pvc.node)))


def _is_dispensable(observed: Observation, group: NodeGroup, pvc: Pvc) -> bool:
    """Whether the volume of an absent node adds no redundancy to what the spec asks for."""
    health = observed.health
    extra = pvc.node == group.node(group.spec_count)
    return not pvc.waits and health is not None and health.status in (("green", "yellow") if extra else ("green",))


def remaining_pvcs(observed: Observation, group: NodeGroup) -> list[Pvc]:
    """Return the PVCs that a group's move has yet to replace. That of the extra node is deleted anyway."""
    extra = group.node(group.spec_count)
    return [pvc for pvc in observed.pvcs_to_replace if pvc.group == group.name and pvc.node != extra]


def stuck_pvcs(observed: Observation, group: NodeGroup) -> list[Pvc]:
    """Return the PVCs to replace whose nodes cannot start, as after a move to a StorageClass that does not work."""
    absent = (pvc for pvc in observed.pvcs_to_replace if pvc.group == group.name and pvc.node not in observed.joined)
    return [pvc for pvc in absent if pvc.waits or will_not_join(observed, pvc.node)]


def has_current_template(observed: Observation, group: NodeGroup) -> bool:
    """Whether the record matches the spec, and a new PVC of the group would too."""
    members = member_group(observed, group)
    return members.template is not None and (planned_move(members) is None or may_replace_pvcs(members))


def is_stable(observed: Observation) -> bool:
    """Whether all nodes have joined, their shards have recovered, and nothing else is in progress."""
    complete = observed.joined.issuperset(observed.layout.nodes) and all(
        p.ready and not p.terminating for p in observed.pods
    )
    busy = observed.draining or observed.outdated or observed.terminating_pvcs
    return observed.health is not None and observed.health.settled and complete and not busy


def _may_begin_step(observed: Observation, group: NodeGroup, operation: Operation = _NEXT_STEP) -> bool:
    """An upgrade that is being prepared goes first, or its snapshot would be hours old when it starts."""
    if not hibernation_gate(observed).admits(operation) or target_release(observed).imminent:
        return False
    return has_current_template(observed, group) and is_known_to_fit(observed, group)


def is_known_to_fit(observed: Observation, group: NodeGroup) -> bool:
    """Whether the nodes have reported their disks, and nothing rules the move out."""
    reported = {disk.node for disk in observed.cluster.disks} if observed.cluster else set()
    data = {node.name for node in observed.cluster.nodes if node.data} if observed.cluster else set(group.nodes)
    return reported.issuperset(data.intersection(group.nodes)) and node_set_move_problem(observed, group) is None


def node_set_move_problem(observed: Observation, group: NodeGroup) -> Reason | None:
    """Return why a group's volumes cannot move until the user changes something."""
    members = member_group(observed, group)
    is_starting = members.recorded_move is None and moves_data(members)
    if not is_starting and not remaining_pvcs(observed, group):
        return None
    only_master = group.node_set.master and len(observed.layout.masters) - group.extra < 2
    if observed.cluster is not None and only_master and not observed.has_voting_configuration:
        message = (
            f"Not moving the volume of {group.name}: before 7.0, the only master cannot be replaced without losing "
            "the quorum. Add masters, upgrade, or revert the edit"
        )
        return Reason(MOVE_IMPOSSIBLE, message, "spec.nodeSets")
    classes = observed.environment.volume_classes
    return move_problem(members, classes, _needed_bytes(observed, group))


def _needed_bytes(observed: Observation, group: NodeGroup) -> int:
    """Return a volume size that keeps a node's shards below the low watermark.

    Before the move the fullest node counts, which also covers the largest shard. During it the nodes are uneven, so
    their sum counts, except for a single node: its extra node also holds the replicas that are otherwise unassigned.
    """
    if observed.cluster is None:
        return 0
    used = {disk.node: disk.used_by_shards for disk in observed.cluster.disks if disk.node in group.nodes}.values()
    shards = sum(used) // group.spec_count if group.extra and group.spec_count > 1 else max(used, default=0)
    return observed.cluster.watermark.size_for(shards) if shards else 0


def move_problems(observed: Observation) -> Iterator[Reason]:
    """Yield the problems of all groups."""
    return filter(None, (node_set_move_problem(observed, group) for group in observed.layout.groups))


def report_move(observed: Observation) -> Plan | None:
    """Report a move that is going on. One that is blocked or deferred has a condition instead."""
    unblocked = (group for group in observed.layout.groups if node_set_move_problem(observed, group) is None)
    names = [pvc.name for group in unblocked for pvc in remaining_pvcs(observed, group)]
    if not names or waits_for_window(observed.operations.window, _NEXT_STEP):
        names = [pvc.name for pvc in observed.replacing]
    if names:
        message = f"Moving to new volumes; still to replace: PVC {format_names(names)}"
    elif observed.move.finishing or move_annotations(observed):
        message = "Finishing the move to new volumes" if observed.move.finishing else "Updating the move to new volumes"
    else:
        return None
    return Plan(reasons=(Reason(MOVING_VOLUMES, message),), requeue_after=DRAIN_POLL_SECONDS)

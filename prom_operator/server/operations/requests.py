"""List all operations of a server for its status, including those that make no other wait."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.sdk import Gate, Operation, OperationType, Plan
from prom_operator.server.full_disks.wal_repair import repairable_pods, restart_blocker
from prom_operator.server.observation import Workload
from prom_operator.server.operations.admission import scale_down, shrinking_shards
from prom_operator.server.operations.observation import WAL_REPAIR, shard_rollout, volume_move
from prom_operator.server.rollout.stuck_pods import REPLACING_STUCK_POD
from prom_operator.server.volumes.moves import BLOCKED_MOVE_REASONS, move_operation, replicas_to_move

_TERMINATING_PVC = "a PVC that is being deleted; see the AtRisk condition"


def reported_gate(observed: Workload, plan: Plan) -> Gate:
    """Return the gate with every operation, including those that the plan starts or holds back."""
    if observed.hibernates:
        return observed.gate
    rollouts = [one for one in plan.decided if one.type in (OperationType.RESTART, OperationType.UPGRADE)]
    return observed.gate.including(
        *_repairs(observed, plan),
        *_rollouts(observed, rollouts),
        *_scaling(observed),
        *_move(observed, plan),
        *_recreations(observed),
        *_unobserved_writes(observed),
        *(one for one in plan.decided if one.type is OperationType.REBALANCE),
    )


def _repairs(observed: Workload, plan: Plan) -> Iterator[Operation]:
    if pods := repairable_pods(observed):
        blocked = all(restart_blocker(observed, pod) for pod in pods)
        yield replace(WAL_REPAIR, obstacle="what the AtRisk condition names" if blocked else "")
    if any(reason.code == REPLACING_STUCK_POD for reason in plan.reasons):
        yield Operation(OperationType.REPAIR, "the replacement of a pod that blocks the rollout")


def _rollouts(observed: Workload, decided: Sequence[Operation]) -> Iterator[Operation]:
    """Add what keeps the pods from restarting. A paused StatefulSet may have the new template already."""
    obstacle = next(map(observed.room_obstacle, observed.pods_needing_room), "")
    if observed.blocked_stateful_sets:
        obstacle = _TERMINATING_PVC
    for shard in observed.active_shards:
        if shard.partition_before_pause is not None and any(pod.outdated for pod in shard.pods):
            begun = shard_rollout(shard.name, OperationType.RESTART)
            yield replace(begun, started=False, obstacle=obstacle or "the repaired pod to start")
    yield from (replace(operation, obstacle=obstacle or operation.obstacle) for operation in decided)


def _recreations(observed: Workload) -> Iterator[Operation]:
    """A new StatefulSet adopts the running pods, and replaces or removes those that do not match it."""
    if observed.spec.paused or observed.move is not None:
        return
    orphaned = {pod.stateful_set for pod in observed.pods} - {shard.name for shard in observed.shards}
    for name in sorted(orphaned.intersection(observed.stateful_sets)):
        yield shard_rollout(name, OperationType.RESTART)


def _unobserved_writes(observed: Workload) -> Iterator[Operation]:
    """Until the StatefulSet controller has seen a write, its pods seem to be up to date."""
    listed = {operation.identity for operation in observed.gate.operations}
    for shard in observed.active_shards:
        has_pods = bool(shard.pods) or observed.awaits_adoption(shard)
        if has_pods and not (shard.generation_observed or shard.pinned or shard.name in listed):
            yield shard_rollout(shard.name, OperationType.RESTART)


def _scaling(observed: Workload) -> Iterator[Operation]:
    if shrinking_shards(observed) and observed.gate.find(OperationType.SCALE_DOWN) is None:
        yield scale_down(observed)
    existing = {shard.name for shard in observed.shards} | {pod.stateful_set for pod in observed.pods}
    new_shards = existing and observed.move is None and not existing.issuperset(observed.stateful_sets)
    if new_shards or any((s.resumed_replicas or s.desired) < observed.spec.replicas for s in observed.active_shards):
        yield Operation(OperationType.SCALE_UP, "the start of more replicas or shards")


def _move(observed: Workload, plan: Plan) -> Iterator[Operation]:
    requested = next((move_operation(observed, pod) for pod, _ in replicas_to_move(observed)), None)
    move = observed.move
    # A move ends with the deletion of its staging PVC, also if it is abandoned.
    if move is not None and (requested is None or move.record.phase != "Checking"):
        requested = volume_move(move.record.pod, started=True)
    if requested is None:
        return
    if any(reason.code in BLOCKED_MOVE_REASONS for reason in plan.reasons):
        requested = replace(requested, obstacle="the remedy that Reconciled names")
    elif move is not None and not requested.started and move.record.stateful_set in observed.blocked_stateful_sets:
        requested = replace(requested, obstacle=_TERMINATING_PVC)
    yield requested

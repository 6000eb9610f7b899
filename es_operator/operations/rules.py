"""Lists every operation of a cluster, for its status and its schedules."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Gate, Operation, OperationType
from common.sdk.certificates import rotation_operation
from common.sdk.resize import resize_operation, with_resize_obstacle
from common.sdk.volumes import planned_moves
from es_operator.cluster.observation import Observation
from es_operator.membership.bootstrap import FIRST_POD_DELAY_SECONDS
from es_operator.membership.drain import drain_blocker, drain_needs_restart
from es_operator.membership.remediation import replace_broken_pods, replace_rejected_nodes, stuck_terminating_reason
from es_operator.operations.admission import (
    cleanup_operation,
    move_operation,
    removal_operation,
    scale_up_operation,
    versions_in_use,
)
from es_operator.rollout.hibernation import hibernation_gate
from es_operator.rollout.predicates import is_scaled_away, rollout_operation
from es_operator.rollout.rebalancing import rebalance_operation
from es_operator.rollout.repair import restart_stuck_nodes
from es_operator.takeover.rules import commit_blocker
from es_operator.takeover.verdict import takeover_stop
from es_operator.tls.rules import certificates
from es_operator.upgrade.rules import requested_upgrade, target_release
from es_operator.volumes.move_progress import move_problems
from es_operator.volumes.rules import deletable_pvc
from es_operator.volumes.storage_classes import pvcs_of_other_class
from es_operator.workload.groups import groups

_LAST_STEPS = {
    OperationType.REPAIR: "the start of the replaced pods",
    OperationType.SCALE_UP: "the start of the new nodes",
    OperationType.VOLUME_MOVE: "the end of the move to new volumes",
    OperationType.UPGRADE: "the start of the last upgraded node",
    OperationType.RESTART: "the start of the last restarted node",
    OperationType.REBALANCE: "the start of the moved master",
}


def cluster_gate(observed: Observation) -> Gate:
    """Return the gate with everything that is requested or under way."""
    gate = hibernation_gate(observed)
    gate = gate.including(
        _uncommitted_takeover(observed, gate),
        _repair(observed),
        _scale_up(observed),
        _cleanup(observed),
        _removal(observed),
        resize_operation(observed.resizes),
        with_resize_obstacle(rollout_operation(observed), observed.resizes) if observed.outdated else None,
        _next_upgrade(observed),
    )
    later = (_remaining_move(observed), _ca_rotation(observed), rebalance_operation(observed))
    return gate.including(*_last_steps(observed, gate.including(*later)), *later)


def _uncommitted_takeover(observed: Observation, gate: Gate) -> Operation | None:
    takeover = gate.find(OperationType.TAKEOVER)
    requested = observed.hub.takeover
    if takeover is not None and takeover_stop(observed) is not None:
        return replace(takeover, obstacle="the correction that the TakenOver condition names")
    if takeover is None or requested is None or requested.commit or commit_blocker(observed) is not None:
        return None
    return replace(takeover, obstacle="spec.takeover.commit to be set")


def _repair(observed: Observation) -> Operation | None:
    if all(rule(observed) is None for rule in (replace_broken_pods, restart_stuck_nodes, replace_rejected_nodes)):
        return None
    return Operation(OperationType.REPAIR, "the replacement of a pod that cannot start or join")


def _scale_up(observed: Observation) -> Operation | None:
    if not observed.cluster_uuid or not observed.workloads or observed.source.stateful_sets:
        return None
    names = []
    for group in observed.layout.groups:
        existing = observed.workload_for(group)
        added = group.nodes[existing.replicas if existing else 0 : group.spec_count]
        names += [name for name in added if observed.pod(name) is None]
        if observed.health is not None and not group.ephemeral and group.name != observed.move.group:
            names += [name for name in observed.missing if name in group.nodes and _is_new(observed, name)]
    return scale_up_operation(names) if names else None


def _is_new(observed: Observation, node: str) -> bool:
    """Whether a node has yet to start on its volume for the first time."""
    pod = observed.pod(node)
    pvc = next((pvc for pvc in observed.claims if pvc.node == node), None)
    if pod is None or pvc is None:
        return pod is None and pvc is None
    return not pod.started and pod.created - pvc.created <= FIRST_POD_DELAY_SECONDS


def _cleanup(observed: Observation) -> Operation | None:
    """A pod that is stuck in Terminating does not count, or it would keep the cluster from hibernating."""
    stopping = any(is_scaled_away(observed, pod) for pod in observed.pods) and not stuck_terminating_reason(observed)
    return cleanup_operation(observed) if stopping or deletable_pvc(observed) is not None else None


def _removal(observed: Observation) -> Operation | None:
    if not observed.leaving:
        return None
    removal = removal_operation(observed)
    if drain_needs_restart(observed):
        return replace(removal, obstacle="the restart of the remaining nodes")
    if drain_blocker(observed) is not None:
        return replace(removal, obstacle="a precondition that the Progressing condition names")
    return removal


def _next_upgrade(observed: Observation) -> Operation | None:
    """Return the version change that no template has yet."""
    if not observed.cluster_uuid or not observed.workloads:
        return None
    release = target_release(observed)
    if release.version == observed.version and release.version in versions_in_use(observed):
        return None
    upgrade = requested_upgrade(observed)
    if release.blocker is None or release.imminent:
        return upgrade
    return replace(upgrade, obstacle="a precondition that the VersionAsAsked condition names")


def _remaining_move(observed: Observation) -> Operation | None:
    """A paused cluster has not recorded its move, so this goes by the spec."""
    moves = planned_moves(groups(observed)).values()
    listed = (pvc for pvc in observed.claims if any(move.replaces(pvc) for move in moves))
    names = [pvc.name for pvc in listed if pvc not in observed.replacing and not pvc.terminating]
    if not names:
        return _unrecorded_move(observed)
    if next(move_problems(observed), None) is None:
        return move_operation(names)
    return replace(move_operation(names), obstacle="a precondition that the VolumesAsAsked condition names")


def _unrecorded_move(observed: Observation) -> Operation | None:
    """Only an edit starts a move, and a recreated resource has lost the record of that edit."""
    names = [pvc.name for group in observed.layout.groups for pvc in pvcs_of_other_class(observed, group)]
    if not names:
        return None
    return replace(move_operation(names), obstacle="the edit that the StorageAsAsked condition names")


def _ca_rotation(observed: Observation) -> Operation | None:
    rotation = None if observed.tls.authority is None else rotation_operation(certificates(observed))
    if rotation is not None and rotation.started and observed.taking_over:
        return replace(rotation, obstacle="the takeover to be committed")
    return rotation


def _last_steps(observed: Observation, gate: Gate) -> Iterator[Operation]:
    """Yield the operations with no step left, until their pods have started. Only the status knows them."""
    if not observed.missing and all(pod.ready and not pod.terminating for pod in observed.pods):
        return
    for type_, description in _LAST_STEPS.items():
        if type_ in observed.reported_operations and gate.find(type_) is None:
            operation = Operation(type_, description)
            if gate.admits(operation):
                yield operation

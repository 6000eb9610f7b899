"""All operations of a cluster, in the order of its rules. The status and the schedules follow from them."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Exemption, Gate, Operation, OperationType, Plan
from common.sdk.control import join_names
from common.sdk.resize import resize_operation
from etcd_operator.cluster.calls import RestartMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.maintenance.rules import defragment_operation, reclaim_operation
from etcd_operator.membership import member_changes
from etcd_operator.membership.remediation import corrupt_members, is_lost
from etcd_operator.operations.gate import RESUME, base_gate
from etcd_operator.rollout.rebalancing import MIN_VOTERS, rebalance_operation
from etcd_operator.rollout.repair import stuck_pods
from etcd_operator.rollout.restarts import restart_operation
from etcd_operator.tls.rules import ca_operation
from etcd_operator.tls.switch_rules import switch_operation
from etcd_operator.upgrade.rules import pending_upgrade
from etcd_operator.volumes.move_checks import desired_size, warn_move_blocked
from etcd_operator.volumes.move_observation import unmoved_volume
from etcd_operator.workload.groups import can_move

_TAKING_TURNS = (OperationType.SCALE_DOWN, OperationType.VOLUME_MOVE, OperationType.RESTART)
"""Which of these is next depends on the members' health."""


def full_gate(observed: Observation, work: Plan) -> Gate:
    """Return what runs and what is requested under a valid spec. `work` is what this reconcile does."""
    gate = base_gate(observed)
    started = {operation.type for operation in gate.operations if operation.started}
    requested = (one for one in _requested(observed) if one is not None and (one.started or one.type not in started))
    return gate.including(*requested, *_starting(observed, work))


def _starting(observed: Observation, work: Plan) -> Iterator[Operation]:
    """Yield what this reconcile starts. A restart that is an outage must not release a missed scheduled snapshot."""
    for step in work.steps:
        if step.admission is not None and step.admission.operation.type in _TAKING_TURNS:
            yield replace(step.admission.operation, started=True)
        if isinstance(step.action, RestartMember) and len(observed.voters) < MIN_VOTERS:
            yield RESUME


def _requested(observed: Observation) -> Iterator[Operation | None]:
    yield resize_operation(observed.resizes)
    if observed.is_standby:
        if observed.replicas > observed.spec.size:
            yield member_changes.scale_down_operation(observed)
        yield _follower_restart(observed)
    if observed.is_standby or not observed.bootstrapped:
        return
    if not observed.importing and not observed.recovery_state.phase:
        yield _repair(observed)
        yield reclaim_operation(observed)
        yield from _scaling(observed)
    yield _move(observed)
    rollout = None if observed.operations.hibernation.stopped else restart_operation(observed)
    if rollout is not None and (observed.importing or observed.recovery_state.phase):
        rollout = replace(rollout, started=False)
    yield rollout
    yield switch_operation(observed)
    yield ca_operation(observed)
    yield pending_upgrade(observed)
    if not observed.importing:
        yield defragment_operation(observed)
        yield rebalance_operation(observed)


def _follower_restart(observed: Observation) -> Operation | None:
    pods = [pod.name for pod in observed.pods if pod.outdated]
    description = f"a restart of {join_names(pods)}"
    return Operation(OperationType.RESTART, description, exemptions=(Exemption.FOLLOWERS,)) if pods else None


def _repair(observed: Observation) -> Operation | None:
    corrupt = corrupt_members(observed)
    pods = [member.pod for member in observed.own_members if member.id in corrupt or is_lost(member)]
    down = {member.pod for member in observed.own_members if not member.alive}
    outdated = (pod for pod in observed.pods if pod.outdated and not pod.ready and not pod.terminating)
    pods += [pod.name for pod in outdated if pod.failure_reason or pod.name in down]
    pods += [pod.name for pod in stuck_pods(observed) if pod.name not in pods]
    return member_changes.repair_operation(pods) if pods else None


def _scaling(observed: Observation) -> Iterator[Operation | None]:
    if observed.has_quorum:
        yield member_changes.join_operation(observed)
        if max(member.ordinal for member in observed.members) >= desired_size(observed):
            yield member_changes.scale_down_operation(observed)
    elif 0 < observed.replicas < observed.spec.size:
        yield replace(member_changes.scale_up_operation(observed), obstacle="a quorum")
    elif observed.replicas > observed.spec.size and not member_changes.remaining_pvcs(observed):
        yield replace(member_changes.scale_down_operation(observed), obstacle="a quorum")


def _move(observed: Observation) -> Operation | None:
    move = member_changes.move_operation(observed)
    if move is None and can_move(observed) and (present := unmoved_volume(observed)) is not None:
        return Operation(OperationType.VOLUME_MOVE, f"replacing volumes of {present}", obstacle="any edit of the spec")
    if move is None or move.started:
        return move
    if warn_move_blocked(observed) is not None:
        return replace(move, obstacle="the remedy that the VolumesAsAsked condition names")
    return move if observed.has_quorum else replace(move, obstacle="a quorum")

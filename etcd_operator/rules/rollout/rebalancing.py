"""Restarts a member that shares its node with a majority, so that the scheduler can place it elsewhere."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.outcome import REQUEUE_SOON_SECONDS
from common.operations.balance import REBALANCING, Imbalance, attempt_annotation, pod_to_move
from common.sdk import Operation, OperationType, Plan, proceed
from etcd_operator.observation.calls import RestartMember
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import Member
from etcd_operator.rules.membership.scaling import transfer_leadership
from etcd_operator.rules.rollout.upgrade_checks import health_blocker
from etcd_operator.rules.state.gate import admits, with_admission

MIN_VOTERS = 3
"""With fewer, the restart itself would be an outage."""


def rebalance(observed: Observation) -> Plan | None:
    """Move one member of a healthy cluster, preferably a follower."""
    imbalance = observed.imbalance
    member = _member_to_move(observed)
    if imbalance is None or member is None or not admits(observed, _operation(imbalance)):
        return None
    name = member.pod
    attempt = attempt_annotation(imbalance, name)
    if not attempt.items() <= observed.meta.annotations.items():
        return Plan(annotations=attempt, requeue_after=REQUEUE_SOON_SECONDS)
    if observed.must_transfer_leadership(member):
        return replace(transfer_leadership(observed, member, REBALANCING), annotations=attempt)
    message = f"Restarting {name} to move it off node {imbalance.node}"
    plan = proceed(REBALANCING, message, RestartMember(name, imbalance.movable[name], member.id))
    return with_admission(observed, _operation(imbalance), replace(plan, annotations=attempt))


def rebalance_operation(observed: Observation) -> Operation | None:
    """Return the move of a member to another node, if one is due and safe."""
    return None if observed.imbalance is None or _member_to_move(observed) is None else _operation(observed.imbalance)


def _operation(imbalance: Imbalance) -> Operation:
    return Operation(OperationType.REBALANCE, f"moving a member off node {imbalance.node}")


def _member_to_move(observed: Observation) -> Member | None:
    imbalance = observed.imbalance
    if imbalance is None or not observed.operations.rebalances or observed.ephemeral:
        return None
    if len(observed.voters) < MIN_VOTERS or health_blocker(observed) or any(c.terminating for c in observed.claims):
        return None
    order = sorted(observed.own_voters, key=lambda m: (m.leader, -m.ordinal))
    name = pod_to_move(imbalance, observed.meta.annotations, (m.pod for m in order))
    return None if name is None else observed.member_of(name)

"""Restarts a member that shares its node with a majority, so that the scheduler can place it elsewhere."""

from __future__ import annotations

from common.sdk import Operation, Plan, proceed
from common.sdk.operations import REBALANCING, Relocation, due_relocation, relocate
from etcd_operator.cluster.calls import RestartMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.scaling import transfer_leadership
from etcd_operator.operations.gate import admits, with_admission
from etcd_operator.upgrade.checks import health_blocker

MIN_VOTERS = 3
"""With fewer, the restart itself would be an outage."""


def rebalance(observed: Observation) -> Plan | None:
    """Move one member of a healthy cluster, preferably a follower."""
    relocation = _relocation(observed)
    member = None if relocation is None else observed.member_of(relocation.pod)
    if relocation is None or member is None or not admits(observed, relocation.operation):
        return None
    if observed.must_transfer_leadership(member):
        restart = transfer_leadership(observed, member, REBALANCING)
    else:
        restart = proceed(REBALANCING, relocation.message, RestartMember(member.pod, relocation.uid, member.id))
        restart = with_admission(observed, relocation.operation, restart)
    return relocate(relocation, observed.meta.annotations, restart)


def rebalance_operation(observed: Observation) -> Operation | None:
    """Return the move of a member to another node, if one is due and safe."""
    relocation = _relocation(observed)
    return None if relocation is None else relocation.operation


def _relocation(observed: Observation) -> Relocation | None:
    if observed.imbalance is None or observed.ephemeral or len(observed.voters) < MIN_VOTERS:
        return None
    if health_blocker(observed) or any(pvc.terminating for pvc in observed.claims):
        return None
    order = (member.pod for member in sorted(observed.own_voters, key=lambda m: (m.leader, -m.ordinal)))
    return due_relocation(observed.imbalance, observed.operations, observed.meta.annotations, order)

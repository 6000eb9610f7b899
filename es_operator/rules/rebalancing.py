"""Reports masters that share a Kubernetes node, and picks one for `rolling_restart` to move."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.outcome import REQUEUE_SOON_SECONDS
from common.operations.balance import attempt_annotation, pod_to_move, with_balance
from common.sdk import Gate, Operation, OperationType, Plan
from es_operator.observation.cluster import Observation
from es_operator.rules.move_progress import is_stable
from es_operator.rules.rollout_predicates import restart_rank


def due_attempt(observed: Observation) -> dict[str, str | None]:
    """Return the annotation that marks a master for a restart, if one is due. The elected master is the last choice."""
    imbalance = observed.imbalance
    if imbalance is None or not observed.operations.rebalances:
        return {}
    pods = (pod for pod in observed.pods if imbalance.movable.get(pod.name) == pod.uid)
    order = [pod.name for pod in sorted(pods, key=lambda pod: restart_rank(observed, pod))]
    name = pod_to_move(imbalance, observed.meta.annotations, order) if is_stable(observed) else None
    return attempt_annotation(imbalance, name) if name is not None and name in order else {}


def rebalance_operation(observed: Observation) -> Operation | None:
    """Return the operation of an attempt that is due. Once that is recorded, it is part of the rollout."""
    if observed.imbalance is None or not due_attempt(observed):
        return None
    return Operation(OperationType.REBALANCE, f"moving a master off Kubernetes node {observed.imbalance.node}")


def with_rebalancing(observed: Observation, plan: Plan, gate: Gate) -> Plan:
    """Add the Balanced condition, and record an attempt once it is its turn."""
    operation = gate.find(OperationType.REBALANCE)
    if operation is not None and gate.admits(operation) and (attempt := due_attempt(observed)):
        plan = replace(plan, annotations={**plan.annotations, **attempt}, requeue_after=REQUEUE_SOON_SECONDS)
    settled = not (observed.hub.paused or observed.missing) and observed.ready == len(observed.pods)
    moves = observed.operations.rebalances
    return with_balance(plan, observed.imbalance, settled=settled, moves=moves, setting="spec.rebalancing")

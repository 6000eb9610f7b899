"""Restart one replica of a shard whose replicas all run on one node, so that the scheduler can place it elsewhere."""

from __future__ import annotations

from typing import NamedTuple

from msgspec.structs import replace

from common.control.outcome import REQUEUE_SOON_SECONDS
from common.operations.api import REBALANCING_ANNOTATION
from common.operations.balance import REBALANCING, Imbalance, attempt_annotation, pod_to_move, with_balance
from common.operations.gate import prepared_steps
from common.sdk import POD, Delete, Operation, OperationType, Plan, Reason, Step
from prom_operator.server.observation.calls import ConfirmClaims
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.admission import Decision, waiting_reason
from prom_operator.server.rules.failed_reloads import reload_obstacle
from prom_operator.server.rules.full_rollouts import confirm_replicas
from prom_operator.server.rules.status import PODS_KEPT, combine_plans

BALANCED = "Balanced"
REQUEUE_CROWDED_SECONDS = 120.0
"""No watch reports a new or uncordoned node."""


class Rebalancing(NamedTuple):
    """The restart of one pod on a crowded node."""

    imbalance: Imbalance
    pod: str
    operation: Operation


def requested_rebalancing(observed: Workload) -> Rebalancing | None:
    """Return the restart that is due once the server has nothing else to do."""
    imbalance = observed.imbalance
    if imbalance is None or not observed.operations.rebalances:
        return None
    if (pod := pod_to_move(imbalance, observed.meta.annotations, imbalance.pods[::-1])) is None:
        return None
    return Rebalancing(imbalance, pod, Operation(OperationType.REBALANCE, f"moving {pod} off node {imbalance.node}"))


def with_rebalancing(observed: Workload, plan: Plan) -> Decision:
    """Add the Balanced condition, and the restart if the plan has nothing else to do."""
    ready = sum(pod.ready for pod in observed.pods) >= observed.spec.replicas * observed.shard_count
    settled = ready and observed.replaced and all(shard.stable for shard in observed.shards) and not observed.hibernates
    # ConfirmClaims precedes every step that can stop a pod.
    stops_pods = any(isinstance(step.action, ConfirmClaims) for step in plan.steps)
    idle = settled and not stops_pods and all(reason.code == PODS_KEPT for reason in plan.reasons)
    moves = observed.operations.rebalances
    setting = f"the annotation {REBALANCING_ANNOTATION}"
    plan = with_balance(plan, observed.imbalance, settled=settled, moves=moves, setting=setting)
    if observed.crowded:
        plan = combine_plans(plan, Plan(requeue_after=REQUEUE_CROWDED_SECONDS))
    if not idle or observed.pods_needing_room or (request := requested_rebalancing(observed)) is None:
        return Decision(plan)
    if reload_obstacle(observed, request.pod.rpartition("-")[0]):
        return Decision(plan)
    restart = _restart(observed, *request)
    annotations = {**plan.annotations, **restart.annotations}
    return Decision(replace(combine_plans(plan, restart), annotations=annotations), (request.operation,))


def _restart(observed: Workload, imbalance: Imbalance, pod: str, operation: Operation) -> Plan:
    if (blocker := observed.gate.blocker(operation)) is not None:
        return Plan(reasons=(waiting_reason(operation, blocker),))
    attempt = attempt_annotation(imbalance, pod)
    if not attempt.items() <= observed.meta.annotations.items():
        return Plan(annotations=attempt, requeue_after=REQUEUE_SOON_SECONDS)
    why = f"Restarting {pod} to move it off node {imbalance.node}"
    delete = Delete(POD.api_version, POD.kind, observed.meta.namespace, pod, imbalance.movable[pod])
    steps: tuple[Step, ...] = (
        Step(
            ConfirmClaims((observed.pvc_name(pod),)), f"Checking that the PVC of {pod} is not being deleted", quiet=True
        ),
        *confirm_replicas(observed, pod.rpartition("-")[0]),
        Step(delete, why),
    )
    steps = prepared_steps(steps, observed.key, operation)
    return Plan(steps, reasons=(Reason(REBALANCING, why),), annotations=attempt)

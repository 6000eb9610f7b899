"""Restart one replica of a shard whose replicas all run on one node, so that the scheduler can place it elsewhere."""

from __future__ import annotations

from common.sdk import POD, Delete, Plan, Reason, Step
from common.sdk.engine import combine
from common.sdk.operations import REBALANCING, Relocation, due_relocation, prepared_steps, relocate
from prom_operator.server.calls import ConfirmClaims
from prom_operator.server.full_disks.rollouts import confirm_replicas
from prom_operator.server.observation import Workload
from prom_operator.server.reloads.rules import reload_obstacle
from prom_operator.server.status import PODS_KEPT


def is_settled(observed: Workload) -> bool:
    """Whether every desired pod is ready and has the current template."""
    ready = sum(pod.ready for pod in observed.pods) >= observed.spec.replicas * observed.shard_count
    return ready and observed.replaced and all(shard.stable for shard in observed.shards) and not observed.hibernates


def requested_rebalancing(observed: Workload) -> Relocation | None:
    """Return the restart that is due once the server has nothing else to do."""
    order = () if observed.imbalance is None else reversed(observed.imbalance.pods)
    return due_relocation(observed.imbalance, observed.operations, observed.meta.annotations, order)


def rebalance(observed: Workload, other_work: Plan) -> Plan | None:
    """Restart the pod if there is nothing else to do."""
    relocation = requested_rebalancing(observed)
    if relocation is None or not is_settled(observed) or observed.pods_needing_room:
        return None
    # ConfirmClaims precedes every step that can stop a pod.
    stops_pods = any(isinstance(step.action, ConfirmClaims) for step in other_work.steps)
    if stops_pods or other_work.provisional or any(reason.code != PODS_KEPT for reason in other_work.reasons):
        return None
    if reload_obstacle(observed, relocation.pod.rpartition("-")[0]):
        return None
    operation = relocation.operation
    if not observed.gate.admits(operation):
        return Plan(decided=(operation,))
    restart = relocate(relocation, observed.meta.annotations, _restart(observed, relocation))
    return combine(restart, Plan(decided=(operation,)))


def _restart(observed: Workload, relocation: Relocation) -> Plan:
    pod = relocation.pod
    delete = Delete(POD.api_version, POD.kind, observed.meta.namespace, pod, relocation.uid)
    steps: tuple[Step, ...] = (
        Step(
            ConfirmClaims((observed.pvc_name(pod),)), f"Checking that the PVC of {pod} is not being deleted", quiet=True
        ),
        *confirm_replicas(observed, pod.rpartition("-")[0]),
        Step(delete, relocation.message),
    )
    steps = prepared_steps(steps, observed.key, relocation.operation)
    return Plan(steps, reasons=(Reason(REBALANCING, relocation.message),))

"""One PodDisruptionBudget for each shard.

The API server refuses to evict a pod that two budgets select, so the operator's budget gives way to any other.
"""

from __future__ import annotations

from common.sdk import Apply, Condition, Delete, Manifest, Plan, Step, format_names
from common.sdk.control import failing_condition, invalid_value
from common.sdk.kube import DISRUPTION_BUDGET
from common.sdk.workload import disruption_budget, owner_reference
from prom_operator.server.budgets.observation import BUDGET_ANNOTATION
from prom_operator.server.full_disks.rollouts import full_stateful_sets
from prom_operator.server.observation import Workload

BUDGETED = "DisruptionBudgetApplied"


def reconcile_budgets(observed: Workload) -> Plan:
    """Apply or delete the budgets. After an invalid value, the existing ones are still maintained."""
    replicas = max([observed.spec.replicas, *(shard.desired for shard in observed.active_shards)])
    by_default = observed.defaults.availability and replicas > 1
    value = observed.meta.annotations.get(BUDGET_ANNOTATION, "true" if by_default else "false")
    budgets = observed.budgets
    shards = {name: number for number, name in enumerate(observed.stateful_sets)}
    enabled = {"true": shards, "false": ()}.get(value, budgets.own)
    desired = [name for name in shards if name in enabled and name not in budgets.foreign]
    kind = DISRUPTION_BUDGET
    namespace = observed.meta.namespace
    steps = [
        Step(Delete(kind.api_version, kind.kind, namespace, name, uid), f"Deleting PodDisruptionBudget {name}")
        for name, uid in budgets.own.items()
        if name not in desired
    ]
    steps += (Step(Apply(_budget(observed, name, shards[name])), "Applying the disruption budget") for name in desired)
    return Plan(tuple(steps), tuple(filter(None, [_condition(observed, value)])))


def _budget(observed: Workload, name: str, shard: int) -> Manifest:
    metadata = {
        "name": name,
        "namespace": observed.meta.namespace,
        "labels": observed.names.owned_labels(observed.name),
        "ownerReferences": [owner_reference(observed.names.resource, observed.meta)],
    }
    budget = disruption_budget(metadata, observed.names.pod_selector(observed.name, shard), 1)
    # An eviction would delete the Terminating PVC, or restart a pod on its full volume.
    if name in observed.blocked_stateful_sets or name in full_stateful_sets(observed):
        budget["spec"] |= {"maxUnavailable": 0, "unhealthyPodEvictionPolicy": "IfHealthyBudget"}
    return budget


def _condition(observed: Workload, value: str) -> Condition | None:
    if value == "false":
        return None
    if (invalid := invalid_value(BUDGET_ANNOTATION, observed.meta.annotations)) is not None:
        return failing_condition(BUDGETED, [invalid])
    if BUDGET_ANNOTATION not in observed.meta.annotations:  # the default gives way to another budget without a warning
        return None
    if foreign := {name: other for name, other in observed.budgets.foreign.items() if name in observed.stateful_sets}:
        message = (
            f"StatefulSet {format_names(sorted(foreign))} gets no budget from the operator, because "
            f"PodDisruptionBudget {format_names(sorted(set(foreign.values())))} selects its pods or has its name. "
            f"Delete that budget, or remove the annotation {BUDGET_ANNOTATION}"
        )
        return Condition(BUDGETED, "False", "OtherBudgetExists", message)
    return Condition(BUDGETED, "True", "BudgetApplied", "Each StatefulSet has a PodDisruptionBudget")

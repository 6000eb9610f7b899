"""Add the conditions of routine operations to the plan of any kind of server."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.control.verdict import HIBERNATED, MAINTENANCE_PENDING, OPERATIONS
from common.features.volumes import report
from common.operations.settings import with_operations
from common.sdk import Condition, Operation, Plan, with_gate
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.budgets import BUDGETED, reconcile_budgets
from prom_operator.server.rules.certificates import certificate_metrics
from prom_operator.server.rules.hibernation import with_hibernation_status
from prom_operator.server.rules.moves import BLOCKED_MOVE_REASONS
from prom_operator.server.rules.rebalancing import BALANCED, with_rebalancing
from prom_operator.server.rules.requests import reported_gate
from prom_operator.server.rules.safe_defaults import PERSISTENT, RETENTION_FITS, defaults_conditions
from prom_operator.server.rules.status import combine_plans
from prom_operator.server.rules.volumes import unknown_usage_conditions, volumes

REQUEUE_UNWATCHED_SECONDS = 60.0
"""No event says that a snapshot request is gone, or that a Pending pod has become a case for a repair."""
_CONDITIONS = frozenset(
    {BALANCED, BUDGETED, HIBERNATED, MAINTENANCE_PENDING, OPERATIONS, PERSISTENT, RETENTION_FITS, "Degraded"}
).union(report.CONDITION_TYPES)


def with_routine_status(observed: Workload, plan: Plan, decided: Sequence[Operation] = ()) -> Plan:
    """Complete a plan that has its other conditions. A preliminary one keeps the reported conditions."""
    if plan.provisional and not decided:
        return plan
    budgets = _budgets(observed, plan)
    storage = report.report(volumes(observed))
    reported = {condition.type for condition in storage.conditions}
    conditions = (
        *(c for c in plan.conditions if c.type not in _CONDITIONS),
        *budgets.conditions,
        *storage.conditions,
        *(c for c in unknown_usage_conditions(observed) if c.type not in reported),
        *defaults_conditions(observed),
    )
    metrics = {**plan.metrics, **storage.metrics, **certificate_metrics(observed)}
    plan = replace(combine_plans(plan, budgets), conditions=conditions, metrics=metrics)
    plan, rebalancing = with_rebalancing(observed, _with_failed_move(plan))
    gate = observed.gate if plan.refused else reported_gate(observed, plan, decided).including(*rebalancing)
    plan = with_gate(with_hibernation_status(observed, plan), gate)
    if observed.runs or (decided and any(shard.has_starting_pod for shard in observed.shards)):
        plan = combine_plans(plan, Plan(requeue_after=REQUEUE_UNWATCHED_SECONDS))
    return _with_opening_time(with_operations(plan, observed.operations, observed.now, gate.deferred))


def _budgets(observed: Workload, plan: Plan) -> Plan:
    """Existing budgets protect full and Terminating volumes under a refused spec too."""
    budgets = reconcile_budgets(observed)
    if not observed.spec.paused and (observed.budgets.own or not plan.refused):
        return budgets
    applied = observed.budgets.own.keys() >= set(observed.stateful_sets)
    return Plan(conditions=tuple(c for c in budgets.conditions if applied or c.status != "True"))


def _with_failed_move(plan: Plan) -> Plan:
    """Waiting does not resolve it, so Reconciled is False."""
    reason = next((reason for reason in plan.reasons if reason.code in BLOCKED_MOVE_REASONS), None)
    if reason is None:
        return plan
    failed = Condition("Reconciled", "False", reason.code, reason.message)
    return replace(plan, conditions=tuple(failed if c.type == failed.type else c for c in plan.conditions))


def _with_opening_time(plan: Plan) -> Plan:
    """Give Reconciled and the reasons the message of MaintenancePending, which also says when the work starts."""
    message = next((c.message for c in plan.conditions if c.type == MAINTENANCE_PENDING), "")
    waiting = Condition("Reconciled", "Unknown", MAINTENANCE_PENDING, message)
    conditions = (waiting if (c.type, c.reason) == (waiting.type, waiting.reason) else c for c in plan.conditions)
    reasons = (replace(r, message=message) if r.code == MAINTENANCE_PENDING else r for r in plan.reasons)
    return replace(plan, conditions=tuple(conditions), reasons=tuple(dict.fromkeys(reasons)))

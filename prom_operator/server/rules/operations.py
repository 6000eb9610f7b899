"""Add the conditions of routine operations to the plan of any kind of server."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.verdict import HIBERNATED, MAINTENANCE_PENDING
from common.operations.moves import DATA_DOES_NOT_FIT
from common.operations.settings import with_operations
from common.sdk import Condition, Plan
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.budgets import BUDGETED, reconcile_budgets
from prom_operator.server.rules.growth import ROOM, room_conditions, volume_metrics
from prom_operator.server.rules.hibernation import with_hibernation_status
from prom_operator.server.rules.moves import MOVE_FAILED
from prom_operator.server.rules.rebalancing import BALANCED, with_rebalancing
from prom_operator.server.rules.status import combine_plans

_CONDITIONS = frozenset({BALANCED, BUDGETED, HIBERNATED, MAINTENANCE_PENDING, ROOM, "AnnotationsValid"})


def with_routine_status(observed: Workload, plan: Plan) -> Plan:
    """Complete a plan that has its other conditions. A preliminary one keeps the reported conditions."""
    if observed.spec.paused or (plan.provisional and not _deferred(plan)):
        return plan
    budgets = reconcile_budgets(observed)
    conditions = (
        *(c for c in plan.conditions if c.type not in _CONDITIONS),
        *budgets.conditions,
        *room_conditions(observed),
    )
    metrics = {**plan.metrics, **volume_metrics(observed)}
    plan = replace(combine_plans(plan, budgets), conditions=conditions, metrics=metrics)
    plan = with_rebalancing(observed, _with_failed_move(plan))
    deferred, plan = _deferred(plan), with_hibernation_status(observed, plan)
    return _with_opening_time(with_operations(plan, observed.operations, observed.now, deferred))


def _deferred(plan: Plan) -> list[str]:
    return [reason.message for reason in plan.reasons if reason.code == MAINTENANCE_PENDING]


def _with_failed_move(plan: Plan) -> Plan:
    """Waiting does not resolve it, so Reconciled is False."""
    reason = next((reason for reason in plan.reasons if reason.code in (DATA_DOES_NOT_FIT, MOVE_FAILED)), None)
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

"""Adds a cluster's operations to its plan. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.admission import OperationStatus, OperationType
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Condition, Plan, Reason
from common.operations import table
from common.operations.gate import Gate

OPERATION_WAITS = "OperationWaits"
_LASTING = frozenset({*table.STATES, OperationType.HIBERNATE, OperationType.STANDBY})
"""These end with an edit or at a known time, and have their own conditions."""
_NOT_EDITS = frozenset(
    {OperationType.SNAPSHOT, OperationType.RESTORE, OperationType.MAINTENANCE, OperationType.REBALANCE}
)
"""The cluster matches its spec while these wait."""


def with_gate(plan: Plan, gate: Gate) -> Plan:
    """Report the operations in a plan that has its conditions. An edit that waits for its turn is still in progress."""
    plan = replace(plan, operations=gate.statuses())
    queued = [status for status in plan.operations if status.waits_for and status.waits_for not in _LASTING]
    if not queued:
        return plan
    # No watch of the cluster reports that a snapshot or restore resource has given up its turn.
    plan = replace(plan, requeue_after=min(plan.requeue_after or REQUEUE_WAIT_SECONDS, REQUEUE_WAIT_SECONDS))
    edit = next((status for status in queued if status.type not in _NOT_EDITS), None)
    return plan if edit is None else _with_waiting_edit(plan, edit)


def _with_waiting_edit(plan: Plan, edit: OperationStatus) -> Plan:
    conditions = tuple(_in_progress(condition, edit.message) for condition in plan.conditions)
    if conditions == plan.conditions:
        return plan
    return replace(plan, conditions=conditions, reasons=(*plan.reasons, Reason(OPERATION_WAITS, edit.message)))


def _in_progress(condition: Condition, message: str) -> Condition:
    if condition.type == "Progressing" and condition.reason == "Settled":
        return Condition(condition.type, "True", OPERATION_WAITS, message)
    if condition.type == "Reconciled" and condition.status == "True":
        return Condition(condition.type, "Unknown", OPERATION_WAITS, message)
    return condition

"""Reports a cluster's operations. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.combine import combine
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Condition, Plan, Reason
from common.control.verdict import MAINTENANCE_PENDING
from common.operations import table
from common.operations.gate import CLOSED_WINDOW, Gate, waiting_message

OPERATION_WAITS = "OperationWaits"
_LASTING = frozenset({*table.STATES, OperationType.HIBERNATE, OperationType.STANDBY})
"""These end with an edit or at a known time, and have their own conditions."""
_NOT_EDITS = frozenset(
    {OperationType.SNAPSHOT, OperationType.RESTORE, OperationType.MAINTENANCE, OperationType.REBALANCE}
)
"""The cluster matches its spec while these wait."""


def operation_waits(operation: Operation, blocker: Operation) -> Reason:
    """Return the reason of a rule whose operation waits for its turn."""
    code = MAINTENANCE_PENDING if blocker == CLOSED_WINDOW else OPERATION_WAITS
    return Reason(code, waiting_message(operation, blocker.description))


def with_gate(plan: Plan, gate: Gate) -> Plan:
    """Report the operations in a plan that has its conditions. An edit that waits for its turn is still in progress."""
    return combine(replace(plan, operations=()), report_gate(gate, plan.conditions))


def report_gate(gate: Gate, conditions: Sequence[Condition]) -> Plan:
    """Report the operations. While an edit waits, replace the `conditions` that claim a match with the spec."""
    operations = gate.statuses()
    queued = [status for status in operations if status.waits_for and status.waits_for not in _LASTING]
    if not queued:
        return Plan(operations=operations)
    # No watch of the cluster reports that a snapshot or restore resource has given up its turn.
    waiting: Plan = Plan(operations=operations, requeue_after=REQUEUE_WAIT_SECONDS)
    edit = next((status for status in queued if status.type not in _NOT_EDITS), None)
    if edit is None:
        return waiting
    replacements = tuple(filter(None, (_in_progress(condition, edit.message) for condition in conditions)))
    reasons = (Reason(OPERATION_WAITS, edit.message),) if replacements else ()
    return replace(waiting, conditions=replacements, reasons=reasons)


def _in_progress(condition: Condition, message: str) -> Condition | None:
    if condition.type == "Progressing" and condition.reason == "Settled":
        return Condition(condition.type, "True", OPERATION_WAITS, message)
    if condition.type == "Reconciled" and condition.status == "True":
        return Condition(condition.type, "Unknown", OPERATION_WAITS, message)
    return None

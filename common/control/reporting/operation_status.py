"""Where a resource reports its operations: `status.operations`, or a condition if another project defines the kind."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.control.admission import OperationStatus, OperationType
from common.control.plan import Condition, Plan
from common.control.verdict import MAX_MESSAGE_LENGTH, OPERATIONS_IN_PROGRESS
from common.resources.kind import CustomResource, Kind

FIELD = "operations"
MAX_REPORTED = 20
WAITING = "Waiting"
"""The reason of the condition while no operation runs. Otherwise it is the type of one that does."""


def with_operation_status(plan: Plan, kind: Kind) -> Plan:
    """Put the operations of a plan into its status. The legacy kinds have no place for them."""
    operations = plan.operations[:MAX_REPORTED]
    if not operations or kind.operations is None:
        return plan
    if kind.operations == "spec":
        return replace(plan, status={**plan.status, FIELD: msgspec.to_builtins(list(operations))})
    running = {operation.type for operation in operations if _is_running(operation)}
    reason = next((type_.value for type_ in OperationType if type_ in running), WAITING)
    message = " ".join(f"{operation.message}." for operation in operations)[:MAX_MESSAGE_LENGTH]
    return replace(plan, conditions=(*plan.conditions, Condition(OPERATIONS_IN_PROGRESS, "True", reason, message)))


def is_reported_running(resource: CustomResource, type_: OperationType) -> bool:
    """Whether the status reports a running operation of a type."""
    return type_ in reported_running(resource)


def reported_running(resource: CustomResource) -> frozenset[OperationType]:
    """Return the types of the operations that the status reports as running. The condition names only the first."""
    try:
        reported = msgspec.convert(resource.status.get(FIELD, ()), list[OperationStatus])
    except msgspec.ValidationError:  # an SDK application may have a field of its own with this name
        reported = []
    names = [operation.type for operation in reported if _is_running(operation)]
    names.append(resource.condition(OPERATIONS_IN_PROGRESS).get("reason", ""))
    return frozenset(type_ for type_ in OperationType if type_ in names)


def _is_running(operation: OperationStatus) -> bool:
    """Pods go on starting in a paused cluster, and only the status remembers why."""
    return operation.state == "Running" or operation.type in (OperationType.CREATE, OperationType.RESUME)

"""Reports a cluster's rehearsals, and the upgrade that waits for one, in its status. Pure."""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from common.control.admission import Operation, OperationStatus, OperationType
from common.control.combine import combine
from common.control.plan import Condition, Plan, Reason
from common.control.verdict import MAINTENANCE_PENDING, MAX_MESSAGE_LENGTH, UPGRADE_REHEARSED
from common.features.rehearsal.api import FAILED, PENDING
from common.features.rehearsal.upgrade.api import how_to_turn_off
from common.features.rehearsal.upgrade.decision import Upgrade, is_finished
from common.operations.gate import CLOSED_WINDOW, Gate
from common.operations.window import report_window
from common.resources.kind import CustomResource

UNAVAILABLE = "RehearsalUnavailable"


def rehearsal_operations(rehearsals: Iterable[CustomResource]) -> tuple[OperationStatus, ...]:
    """Describe the unfinished rehearsals."""
    return tuple(_operation(one) for one in rehearsals if not is_finished(one))


def _operation(rehearsal: CustomResource) -> OperationStatus:
    phase = rehearsal.status.get("phase") or PENDING
    return OperationStatus(
        type=OperationType.REHEARSAL.value,
        state="Waiting" if phase == PENDING else "Running",
        message=f"Rehearsal {rehearsal.metadata.name} is in the phase {phase}",
    )


def with_upgrade(plan: Plan, upgrade: Upgrade, obstacle: str, now: float) -> Plan:
    """Add the state of an upgrade. `obstacle` says why no rehearsal can be created."""
    condition = _condition(upgrade, obstacle)
    plan = replace(plan, conditions=(*plan.conditions, condition))
    if not upgrade.is_blocked:
        return plan
    if upgrade.has_passed:
        return _with_closed_window(plan, upgrade, now)
    rehearsal = Operation(OperationType.REHEARSAL, "its rehearsal to pass", started=True)
    return replace(
        _with_waiting_operation(plan, upgrade, rehearsal),
        conditions=tuple(_unsettled(other, condition) for other in plan.conditions),
        reasons=(*plan.reasons, Reason(condition.reason, condition.message)),
    )


def _condition(upgrade: Upgrade, obstacle: str) -> Condition:
    cluster = upgrade.releases.resource
    rehearsal = upgrade.rehearsal
    edits = _waiting_edits(upgrade)
    waiting = f"Edits that wait: {', '.join(edits)}."
    ways_out = f"To cancel the upgrade, revert the edit. To upgrade without a rehearsal, {how_to_turn_off(cluster)}."
    if rehearsal is None and obstacle:
        message = f"Cannot rehearse {upgrade.description}. {obstacle} {ways_out} {waiting}"
        return Condition(UPGRADE_REHEARSED, "False", UNAVAILABLE, message)
    name = upgrade.rehearsal_name if rehearsal is None else rehearsal.metadata.name
    subject = f"Rehearsal {name} of {upgrade.description}"
    if upgrade.has_passed:
        return Condition(UPGRADE_REHEARSED, "True", "RehearsalPassed", f"{subject} has passed")
    if rehearsal is None or rehearsal.status.get("phase") != FAILED:
        return Condition(UPGRADE_REHEARSED, "Unknown", "Rehearsing", f"{subject} must pass first. {waiting}")
    cause = str(rehearsal.status.get("message", ""))[:MAX_MESSAGE_LENGTH].rstrip(". ")
    command = f"kubectl delete {rehearsal.kind.singular} {name} -n {cluster.metadata.namespace}"
    retry = f"To retry, correct the edit, or fix the cause and run `{command}`."
    if len(edits) > 1:  # the copy starts without them, even if they repair the current spec
        retry += " To apply the other edits first, revert only the version or image."
    message = f"{subject} failed: {cause}. {retry} {ways_out} {waiting}"
    return Condition(UPGRADE_REHEARSED, "False", "RehearsalFailed", message)


def _waiting_edits(upgrade: Upgrade) -> list[str]:
    desired = upgrade.releases.desired_spec
    held = upgrade.held_spec
    return [f"spec.{name}" for name in sorted({*desired, *held}) if desired.get(name, {}) != held.get(name, {})]


def _with_waiting_operation(plan: Plan, upgrade: Upgrade, awaited: Operation) -> Plan:
    statuses = Gate((awaited, Operation(OperationType.UPGRADE, upgrade.description))).statuses()
    return replace(plan, operations=(*plan.operations, statuses[-1]))


def _with_closed_window(plan: Plan, upgrade: Upgrade, now: float) -> Plan:
    """If other work already waits for the window, the operations list the upgrade."""
    plan = _with_waiting_operation(plan, upgrade, CLOSED_WINDOW)
    if any((c.type, c.status) == (MAINTENANCE_PENDING, "True") for c in plan.conditions):
        return plan
    window = report_window(upgrade.window, now, [upgrade.description], plan.conditions)
    pending = replace(window.conditions[-1], status="Unknown")
    reconciled = tuple(_unsettled(c, pending) for c in plan.conditions if c.type == "Reconciled")
    return combine(plan, window, Plan(conditions=reconciled))


def _unsettled(condition: Condition, cause: Condition) -> Condition:
    """The rules saw only the spec in effect, so they may claim that the cluster matches its spec."""
    if condition.type == "Progressing" and condition.reason in ("Settled", MAINTENANCE_PENDING):
        return replace(cause, type=condition.type, status="False" if cause.status == "False" else "True")
    if condition.type == "Reconciled" and (condition.status == "True" or condition.reason == MAINTENANCE_PENDING):
        return replace(cause, type=condition.type)
    return condition

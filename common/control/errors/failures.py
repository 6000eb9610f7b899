"""Turns failed steps and rejected pods into conditions. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import msgspec

from common.control.errors.remedies import WEBHOOK_FAILED, remedy_for
from common.control.plan import Call, Condition, Plan, Reason, Step, Tolerated, with_rejection
from common.kube.errors import NOT_YET_KNOWN, ApiError, Conflict, Forbidden, Invalid, NameTaken
from common.limits.errors import RESPONSE_TOO_LARGE, ResponseTooLarge

RECONCILE_FAILED = "ReconcileFailed"
INCOMPLETE = "RecordsIncomplete"
CONDITIONS = frozenset({RECONCILE_FAILED, INCOMPLETE})
"""These exist only while they are True."""
NAME_TAKEN = "NameTaken"
FORBIDDEN = "Forbidden"
INVALID = "Invalid"
FAILED_CREATE = "FailedCreate"
REQUEST_FAILED = "RequestFailed"
STEP_FAILED = "StepFailed"
RECONCILE_ERROR = "ReconcileError"
DENIALS = frozenset({FORBIDDEN, INVALID, FAILED_CREATE})
"""Reasons of Accepted=False under which the submitted spec stays in effect."""
MAX_LISTED_FAILURES = 4
MAX_ERROR_LENGTH = 500


class Failure(msgspec.Struct, frozen=True):
    """Something that the operator tried to do for a resource, and why it did not work."""

    reason: str
    message: str
    remedy: str = ""
    denied: bool = False
    """Retrying does not help until the spec or the cluster's policies change."""
    transient: bool = False
    """It may be a passing fault, so it is reported only if it lasts."""
    tolerated: bool = False
    """It concerns a record that the application can run without."""


def failure_of(error: BaseException, step: Step | None = None) -> Failure:
    """Describe the error of a step, or of another part of a reconcile."""
    if isinstance(error, Tolerated) and error.__cause__ is not None:
        return tolerated(error.__cause__)
    if isinstance(error, ResponseTooLarge):
        remedy = "Check which program answers there. If it is the application, reduce what the response lists."
        return Failure(RESPONSE_TOO_LARGE, str(error), remedy, transient=True)
    if isinstance(error, NameTaken):
        return Failure(NAME_TAKEN, error.message, denied=True)
    if isinstance(error, Conflict) and step is not None and not error.request:
        message = f"Step {type(step.action).__name__} ({step.why}) cannot run: {error.message}"
        return Failure(STEP_FAILED, message, transient=True)
    if isinstance(error, ApiError):
        message = f"Cannot {error.request}: {error.message}" if error.request else error.message
        if isinstance(error, Forbidden | Invalid):
            reason = FORBIDDEN if isinstance(error, Forbidden) else INVALID
            return Failure(reason, message, remedy_for(error.message), denied=True)
        if WEBHOOK_FAILED in error.message:
            return Failure(REQUEST_FAILED, message, remedy_for(error.message))
        if any(text in error.message for text in NOT_YET_KNOWN):
            return Failure(REQUEST_FAILED, message, remedy_for(error.message), transient=True)
        suspect = "which other controller writes it" if isinstance(error, Conflict) else "the health of the API server"
        return Failure(REQUEST_FAILED, message, f"Check {suspect}.", transient=True)
    if step is not None and isinstance(step.action, Call):
        message = f"Step {type(step.action).__name__} ({step.why}) failed with {_describe(error)}"
        return Failure(STEP_FAILED, message, "Check the application's pods and their logs.", transient=True)
    message = f"Reconciliation keeps failing with {_describe(error)}"
    return Failure(RECONCILE_ERROR, message, "Check the operator's log.", transient=True)


def tolerated(error: BaseException) -> Failure:
    """Describe an error that blocks nothing."""
    return msgspec.structs.replace(failure_of(error), tolerated=True)


def _describe(error: BaseException) -> str:
    """The text of a programming error, such as a KeyError, could quote a Secret."""
    unexpected = type(error).__module__ == "builtins" and not isinstance(error, OSError)
    return ": ".join(filter(None, (type(error).__name__, "" if unexpected else str(error)[:MAX_ERROR_LENGTH])))


def summarize(failures: Iterable[Failure]) -> Reason:
    """Return the reason of the most severe failure, with the first few messages and their remedies."""
    ordered = sorted(set(failures), key=lambda f: (not f.denied, f.transient, f.message))
    listed = ordered[:MAX_LISTED_FAILURES]
    parts = [f"{failure.message.rstrip('. ')}." for failure in listed]
    if len(ordered) > len(listed):
        parts.append(f"The events list {len(ordered) - len(listed)} more.")
    return Reason(ordered[0].reason, " ".join(filter(None, (*parts, *dict.fromkeys(f.remedy for f in listed)))))


def failure_conditions(failures: Sequence[Failure]) -> list[Condition]:
    """Return ReconcileFailed and RecordsIncomplete, each only if it has a failure to report."""
    groups = {
        RECONCILE_FAILED: [f for f in failures if not f.tolerated],
        INCOMPLETE: [f for f in failures if f.tolerated],
    }
    reasons = {type_: summarize(group) for type_, group in groups.items() if group}
    return [Condition(type_, "True", reason.code, reason.message) for type_, reason in reasons.items()]


def with_failures(plan: Plan, failures: Sequence[Failure], *, started: bool = True) -> Plan:
    """Return the plan without the claims that the failures contradict. A rejection of the spec takes precedence.

    Unless the resource has `started`, the plan's status is dropped, because it assumes that the steps succeeded.
    """
    blocking = [failure for failure in failures if not failure.tolerated]
    if not blocking or plan.rejects_spec:
        return plan
    reason = summarize(blocking)
    conditions = tuple(c if _is_evidence(c, plan) else _corrected(c, reason) for c in plan.conditions)
    if started:
        plan = msgspec.structs.replace(plan, conditions=conditions, reasons=(reason, *plan.reasons))
    else:
        plan = Plan(conditions=tuple(c for c in conditions if c.type == "Reconciled"), reasons=(reason,), refused=True)
    return with_rejection(reason, plan) if any(failure.denied for failure in blocking) else plan


def _is_evidence(condition: Condition, plan: Plan) -> bool:
    """An adoption reads from Reconciled that the previous operator had applied the spec, or it restarts the pods."""
    return condition.type == "Reconciled" and (plan.provisional or condition.reason == "PodsKept")


def _corrected(condition: Condition, reason: Reason) -> Condition:
    if condition.type == "Reconciled":
        return Condition(condition.type, "False", reason.code, reason.message)
    if (condition.type, condition.status) == ("Progressing", "True"):  # its message names what a step would cause
        return msgspec.structs.replace(condition, message=reason.message)
    return condition

"""The steps and the status of a resize. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Condition, Plan, Reason, Step
from common.control.verdict import MAX_MESSAGE_LENGTH, RESIZED_IN_PLACE
from common.features.resize.application import ResizeApplication
from common.features.resize.observation import (
    FinishResize,
    RecordMemoryUse,
    RequestResize,
    ResizeCall,
    Resizes,
)
from common.operations.gate import Gate
from common.text import format_names

RESIZING = "ResizingInPlace"
BLOCKED_POLL_SECONDS = 15.0  # no watch reports the quota or the memory in use
_ANY_RESIZE = Operation(OperationType.RESIZE, "a resize")


def resize_operation(resizes: Resizes) -> Operation | None:
    """Return the resize that is requested or under way."""
    pods = resizes.in_place
    return Operation(OperationType.RESIZE, f"resizing {format_names(pods)} in place") if pods else None


def with_resize_obstacle(rollout: Operation, resizes: Resizes) -> Operation:
    """Return a rollout that waits if its pods could not run with their new resources."""
    if resizes.blocker is None:
        return rollout
    return replace(rollout, obstacle=f"the correction that the {RESIZED_IN_PLACE} condition names")


def resize_pods(app: ResizeApplication, resizes: Resizes, gate: Gate) -> Plan:
    """Return the next calls. A resize neither waits for the cluster's rules nor delays them."""
    if not resizes.verdicts or not gate.admits(_ANY_RESIZE):
        return Plan()
    steps = tuple(_step(app, verdict.call) for verdict in resizes.verdicts.values() if verdict.call)
    reason = resizes.blocker or _progress(resizes)
    if reason is None:
        return Plan(steps)
    delay = REQUEUE_WAIT_SECONDS if resizes.in_place else BLOCKED_POLL_SECONDS
    return Plan(steps, reasons=(reason,), requeue_after=delay)


def _step(app: ResizeApplication, call: ResizeCall) -> Step:
    if isinstance(call, RequestResize):
        return Step(call, f"Resizing {call.pod} in place")
    if isinstance(call, FinishResize):
        return Step(call, f"Resized {call.pod} in place. {app.restart_note}", quiet=call.is_reverted)
    if isinstance(call, RecordMemoryUse):
        return Step(call, f"Recording the memory that {call.pod} uses", quiet=True)
    return Step(call, f"Withdrawing the request to resize {call.pod}")


def _progress(resizes: Resizes) -> Reason | None:
    if not resizes.in_place:
        return None
    details = (
        f". The kubelet of {pod} reports {one.progress}" for pod, one in resizes.verdicts.items() if one.progress
    )
    return Reason(RESIZING, f"Resizing {format_names(resizes.in_place)} in place{next(details, '')}")


def restart_messages(resizes: Resizes) -> Iterator[str]:
    """Yield a sentence for each cause of a restart."""
    pods = defaultdict(list)
    for pod, verdict in resizes.verdicts.items():
        if verdict.cause:
            pods[verdict.cause].append(pod)
    for cause, names in pods.items():
        yield f"The new resources of {format_names(names)} need a restart: {cause.rstrip('.')}."


def report_resize(app: ResizeApplication, resizes: Resizes) -> Plan | None:
    """Report how the pods get their new resources."""
    condition = _condition(app, resizes)
    return None if condition is None else Plan(conditions=(condition,))


def _condition(app: ResizeApplication, resizes: Resizes) -> Condition | None:
    if (blocker := resizes.blocker) is not None:
        return Condition(RESIZED_IN_PLACE, "False", blocker.code, blocker.message)
    if message := " ".join(restart_messages(resizes)):
        return Condition(RESIZED_IN_PLACE, "False", "RestartRequired", message[:MAX_MESSAGE_LENGTH])
    if (progress := _progress(resizes)) is not None:
        return Condition(RESIZED_IN_PLACE, "Unknown", progress.code, progress.message)
    if not resizes.resized:
        return None
    return Condition(
        RESIZED_IN_PLACE, "True", "Resized", f"Resized {format_names(resizes.resized)}. {app.restart_note}"
    )

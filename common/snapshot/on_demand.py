"""A resource that asks for something once, a snapshot or a restore, and what became of it. Pure."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from common.control.condition import timestamp
from common.control.plan import Condition, Plan, Reason, Step
from common.snapshot.observation import ObservedRun, SnapshotOutcome, T

FINAL_PHASES = frozenset({"Succeeded", "Failed"})
"""Phases of one that is over: that stands for ever."""
POLL_SECONDS = 30.0  # seconds between looks at what no watch tells of: whether the cluster is there by now


def pending_plan(code: str, message: str, *steps: Step) -> Plan:
    """It has not begun yet."""
    return in_progress_plan(code, {"phase": "Pending", "message": message}, steps, POLL_SECONDS)


def in_progress_plan(code: str, status: dict[str, Any], steps: tuple[Step, ...], requeue_after: float) -> Plan:
    """It is not over; the status has the words. `look_again` is in seconds."""
    message = status["message"]
    return Plan(
        steps=steps,
        conditions=(Condition("Succeeded", "Unknown", code, message),),
        status=status,
        reasons=(Reason(code, message),),
        requeue_after=requeue_after,
    )


def status_with_start_time(before: Mapping[str, Any], now: float, phase: str, message: str) -> dict[str, Any]:
    """The status of one that no single Job stands for: it began when its status was first written."""
    return {"phase": phase, "message": message, "startTime": before.get("startTime") or timestamp(now)}


def snapshot_job_plan(run: ObservedRun[T], extra_status: Callable[[SnapshotOutcome[T], T], Mapping[str, Any]]) -> Plan:
    """What its Job does or did; `shown` is the part of the status that only this application has."""
    status: dict[str, Any] = {"phase": "Running", "startTime": timestamp(run.started), "message": run.complaint}
    if run.running:
        code = "DoesNotStart" if run.complaint else "Running"
        message = run.complaint or f"{run.name} is at it"
        return Plan(
            conditions=(Condition("Succeeded", "Unknown", code, message),),
            status=status,
            reasons=(Reason(code, message),),
        )
    status["completionTime"] = timestamp(run.ended)
    if not run.succeeded:
        status |= {"phase": "Failed", "message": f"{run.reason}: {run.message}"}
        return Plan(status=status, conditions=(Condition("Succeeded", "False", run.reason, run.message),))
    taken = run.taken
    status |= {"phase": "Succeeded", "message": "" if taken else "its pod is gone, and what it said with it"}
    if taken is not None and run.said is not None:
        status |= {"bucket": run.said.bucket, "key": taken.key, "size": taken.size, **extra_status(run.said, taken)}
    return Plan(status=status, conditions=(snapshot_result_condition(status),))


def snapshot_result_condition(status: Mapping[str, Any]) -> Condition:
    """The condition of one that is over, from its status."""
    key = status.get("key", "")
    return final_condition(status, "Verified", f"{key}, {status.get('size', 0)} bytes" if key else "")


def final_condition(status: Mapping[str, Any], reason: str, message: str) -> Condition:
    """The condition of one that is over: these words where it succeeded, else those that its status begins with."""
    if status["phase"] == "Succeeded":
        return Condition("Succeeded", "True", reason, message)
    reason, _, message = str(status.get("message", "")).partition(": ")
    return Condition("Succeeded", "False", reason or "Failed", message)

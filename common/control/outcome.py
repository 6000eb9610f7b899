"""Builders for the plans that rules return, and for the lists of names in their messages."""

from __future__ import annotations

from collections.abc import Iterable

from common.control.plan import Action, Plan, Reason, Step

REQUEUE_SOON_SECONDS = 1.0  # for progress that no watch reports, such as a learner catching up
REQUEUE_WAIT_SECONDS = 5.0


def wait(code: str, message: str, requeue_after: float | None = REQUEUE_WAIT_SECONDS) -> Plan:
    """Take no action now, and report why."""
    return Plan(reasons=(Reason(code, message),), requeue_after=requeue_after)


def step(*actions: Action, why: str, requeue_after: float | None = None, quiet: bool = False) -> Plan:
    """Take these actions one at a time, without reporting a reason in the status."""
    return Plan(tuple(Step(action, why, alone=True, quiet=quiet) for action in actions), requeue_after=requeue_after)


def proceed(code: str, message: str, *actions: Action, requeue_after: float = REQUEUE_SOON_SECONDS) -> Plan:
    """Take these actions, and report the operation that they belong to as a reason in the status."""
    steps = tuple(Step(action, message) for action in actions)
    return Plan(steps, reasons=(Reason(code, message),), requeue_after=requeue_after)


def join_names(names: Iterable[str]) -> str:
    """Return all names, sorted."""
    return ", ".join(sorted(names))

"""Short forms of the plans that rules return."""

from __future__ import annotations

from collections.abc import Sequence

from common.control.plan import Action, Plan, Reason, Step


def wait(code: str, message: str, requeue_after: float | None) -> Plan:
    """Do nothing now, and say why."""
    return Plan(reasons=(Reason(code, message),), requeue_after=requeue_after)


def step(*actions: Action, why: str, requeue_after: float | None = None, quiet: bool = False) -> Plan:
    """Take these actions, one after the other."""
    return Plan(
        steps=tuple(Step(action, why, alone=True, quiet=quiet) for action in actions), requeue_after=requeue_after
    )


def with_reason(plan: Plan, why: Reason, requeue_after: float) -> Plan:
    """The same plan, which also says why something else is held back, and looks at that again."""
    dues = [requeue_after, *([plan.requeue_after] if plan.requeue_after is not None else [])]
    reasons = plan.reasons if why in plan.reasons else (*plan.reasons, why)
    return Plan(plan.steps, reasons=reasons, requeue_after=min(dues))


def format_names(names: Sequence[str], most: int = 5) -> str:
    """Names for a sentence; a long list is cut."""
    shown = ", ".join(names[:most])
    return shown if len(names) <= most else f"{shown} and {len(names) - most} more"

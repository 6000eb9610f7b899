"""Combines the plans of rules and features into one. Pure."""

from __future__ import annotations

from typing import Any

from common.control.plan import Condition, Plan


def combine(*plans: Plan[Any] | None) -> Plan:
    """Return one plan with everything that these have, in their order, and with the earliest requeue.

    If two have a condition of the same type, or the same key in a mapping, the later one wins.
    """
    combined: Plan = Plan()
    for plan in plans:
        if plan is not None:
            combined = _join(combined, plan)
    return combined


def _join(first: Plan[Any], second: Plan[Any]) -> Plan[Any]:
    return Plan(
        steps=(*first.steps, *second.steps),
        conditions=_join_conditions(first.conditions, second.conditions),
        status=_join_statuses(first.status, second.status),
        reasons=tuple(dict.fromkeys((*first.reasons, *second.reasons))),
        requeue_after=_earliest(first.requeue_after, second.requeue_after),
        events=(*first.events, *second.events),
        metrics={**first.metrics, **second.metrics},
        refused=first.refused or second.refused,
        provisional=first.provisional or second.provisional,
        annotations={**first.annotations, **second.annotations},
        unready_pods=(*first.unready_pods, *second.unready_pods),
        operations=(*first.operations, *second.operations),
        decided=(*first.decided, *second.decided),
        accepted_json=first.accepted_json or second.accepted_json,
    )


def _join_conditions(first: tuple[Condition, ...], second: tuple[Condition, ...]) -> tuple[Condition, ...]:
    return tuple({condition.type: condition for condition in (*first, *second)}.values()) if second else first


def _join_statuses(first: Any, second: Any) -> Any:
    """A typed status must be the only one."""
    return {**first, **second} if first and second else first or second


def _earliest(first: float | None, second: float | None) -> float | None:
    if first is None or second is None:
        return second if first is None else first
    return min(first, second)

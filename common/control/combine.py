"""Combines the plans of rules and features into one. Pure."""

from __future__ import annotations

from typing import Any

from common.control.plan import Plan


def combine(*plans: Plan[Any] | None) -> Plan:
    """Return one plan with everything that these have, in their order, and with the earliest requeue.

    If two have a condition of the same type, or the same key in a mapping, the later one wins.
    """
    parts = [plan for plan in plans if plan is not None]
    conditions = {condition.type: condition for part in parts for condition in part.conditions}
    return Plan(
        steps=tuple(step for part in parts for step in part.steps),
        conditions=tuple(conditions.values()),
        status=_combined_status([part.status for part in parts if part.status]),
        reasons=tuple(dict.fromkeys(reason for part in parts for reason in part.reasons)),
        requeue_after=min((part.requeue_after for part in parts if part.requeue_after is not None), default=None),
        events=tuple(event for part in parts for event in part.events),
        metrics={name: value for part in parts for name, value in part.metrics.items()},
        refused=any(part.refused for part in parts),
        provisional=any(part.provisional for part in parts),
        annotations={name: value for part in parts for name, value in part.annotations.items()},
        unready_pods=tuple(pod for part in parts for pod in part.unready_pods),
        operations=tuple(operation for part in parts for operation in part.operations),
        decided=tuple(operation for part in parts for operation in part.decided),
        accepted_json=next((part.accepted_json for part in parts if part.accepted_json), b""),
    )


def _combined_status(statuses: list[Any]) -> Any:
    """A typed status must be the only one."""
    if len(statuses) == 1:
        return statuses[0]
    return {name: value for status in statuses for name, value in status.items()}

"""Merges the conditions of a plan into a status."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from common.control.plan import Condition
from common.json_types import JsonDict
from common.text import timestamp

MAX_STORED_MESSAGE_LENGTH = 32768  # as in metav1.Condition; a message may quote a pod


def merge_conditions(
    previous: Sequence[Mapping[str, object]], desired: Sequence[Condition], now: float, generation: int
) -> list[JsonDict]:
    """Return the `desired` conditions, in order, with a lastTransitionTime that changes only when the status does.

    Source: Kubernetes API conventions, "typical status properties".
    """
    before = {c.get("type"): c for c in previous}
    result = []
    for condition in desired:
        old = before.get(condition.type, {})
        kept = old.get("status") == condition.status
        since = (old.get("lastTransitionTime") if kept else None) or timestamp(now)
        stored = {name: getattr(condition, name) for name in ("type", "status", "reason", "message")}
        stored["message"] = condition.message[:MAX_STORED_MESSAGE_LENGTH]
        result.append({**stored, "lastTransitionTime": since, "observedGeneration": generation})
    return result


def changed_conditions(previous: Sequence[Mapping[str, object]], desired: Sequence[Condition]) -> list[Condition]:
    """Return the conditions whose status or reason has changed."""
    before = {c.get("type"): (c.get("status"), c.get("reason")) for c in previous}
    return [c for c in desired if before.get(c.type) != (c.status, c.reason)]

"""Reports the objects that a plan could not write because they belong to something else. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import msgspec

from common.control.plan import Apply, Condition, Plan, Reason, Step, with_rejection
from common.kube.errors import NameTaken

REASON = "NameTaken"


def unresolved_conflicts(taken: Iterable[NameTaken], pending: Iterable[Step]) -> list[NameTaken]:
    """Return the conflicts whose objects the `pending` steps have yet to apply."""
    manifests = (step.action.object for step in pending if isinstance(step.action, Apply))
    objects = {f"{manifest['kind']} {manifest['metadata']['name']}" for manifest in manifests}
    return [error for error in taken if error.what in objects]


def with_taken_names(plan: Plan, taken: Sequence[NameTaken], *, started: bool = True) -> Plan:
    """Return the plan with Accepted=False, and Reconciled=False if it has that condition. An earlier rejection wins.

    Unless the resource has `started`, the plan's status is dropped, because it assumes that the steps succeeded.
    """
    if not taken or plan.rejects_spec:
        return plan
    reason = Reason(REASON, ". ".join(sorted({error.message for error in taken})))
    failed = Condition("Reconciled", "False", REASON, reason.message)
    conditions = tuple(failed if c.type == failed.type else c for c in plan.conditions)
    if not started:
        return with_rejection(reason, Plan(conditions=(failed,) if failed in conditions else (), refused=True))
    return with_rejection(reason, msgspec.structs.replace(plan, conditions=conditions))

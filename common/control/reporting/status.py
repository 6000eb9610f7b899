"""Builds the status for a plan, and the merge patch that writes it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from common.control.condition import merge_conditions
from common.control.errors.failures import CONDITIONS as FAILURE_CONDITIONS
from common.control.errors.failures import Failure, failure_conditions
from common.control.operator import Operator
from common.control.plan import Condition, Plan
from common.control.reporting import one_shot
from common.control.reporting.readiness import READY, RECONCILING, STALLED, after_failed_step, with_readiness
from common.control.spec import accepted_spec
from common.control.verdict import OPERATIONS_IN_PROGRESS
from common.json_types import JsonDict, JsonMapping
from common.resources.kind import CustomResource

ACCEPTED = Condition("Accepted", "True", "Valid")
HEALTH_CONDITIONS = frozenset({"Available", "Degraded", "Progressing", READY})
"""Conditions that become Unknown when the cluster is not observed, whoever wrote them."""
NOT_OBSERVED = "NotObserved"
_KEEPS_FAILING = "Reconciliation keeps failing; see the ReconcileFailed condition."
_RECORDS = {
    **dict.fromkeys(
        ("Accepted", RECONCILING, STALLED, accepted_spec.SPEC_RECORDED, "EarlierBackupsIgnored"),
        ("True", "False", "Unknown"),
    ),
    "Succeeded": ("True", "False"),
    "Configured": ("True",),
    "Reconciled": ("True",),
}
"""The conditions, with their statuses, that record what has happened. Later reconciles depend on them."""


def build_status(
    operator: Operator, resource: CustomResource, plan: Plan, now: float, failures: Sequence[Failure] = ()
) -> JsonDict:
    """Return the whole status of a resource after a reconcile, in the format of its API version.

    A refused plan keeps the rest of the previous status, except for the findings that it did not check.
    """
    before: list[JsonDict] = resource.status.get("conditions") or []
    generation = resource.metadata.generation
    conditions = merge_conditions(before, plan_conditions(plan), now, generation)
    kept: JsonMapping = {}
    if plan.refused:
        rejected = any(c.type == "Accepted" for c in plan.conditions)
        why = "The spec is not accepted; see the Accepted condition." if rejected else _KEEPS_FAILING
        kept = unobserved_status(resource, why, now)
        reported = {c["type"] for c in conditions}
        conditions += [c for c in kept.get("conditions") or [] if c.get("type") not in reported]
    status = {**kept, **plan.status, "conditions": conditions, "observedGeneration": generation}
    status = with_failure_conditions(resource, status, failures, now)
    status = with_readiness(resource, plan, status, now)
    return accepted_spec.carry_over_record(resource, operator.shape_status(resource, status))


def with_failure_conditions(
    resource: CustomResource, status: JsonMapping, failures: Sequence[Failure], now: float
) -> JsonDict:
    """Return the status with the conditions of these failures, and without those of earlier ones."""
    others = [c for c in status.get("conditions") or () if c.get("type") not in FAILURE_CONDITIONS]
    before = resource.status.get("conditions") or ()
    generation = resource.metadata.generation
    return {**status, "conditions": others + merge_conditions(before, failure_conditions(failures), now, generation)}


def unplanned_status(
    operator: Operator, resource: CustomResource, failures: Sequence[Failure], now: float, *, stale: bool
) -> JsonDict:
    """Return the previous status with the failures of a reconcile that could not report a plan.

    It keeps its observedGeneration. If it is `stale`, the health conditions become Unknown.
    """
    status = unobserved_status(resource, _KEEPS_FAILING, now) if stale else resource.status
    status = with_failure_conditions(resource, {"observedGeneration": 0, **status}, failures, now)
    return reshaped(operator, resource, status if stale else with_readiness(resource, Plan(), status, now))


def reshaped(operator: Operator, resource: CustomResource, status: JsonDict) -> JsonDict:
    """Return a status in the format of its API version again, after conditions were added."""
    shaped = operator.shape_status(resource, status)
    return {**shaped, **status, "conditions": shaped["conditions"]}


def unobserved_status(resource: CustomResource, why: str, now: float) -> JsonDict:
    """Return the previous status without the live fields, and with its findings set to Unknown: they may be over."""
    kind = resource.kind
    if not resource.status or not (kind.accepted_spec or kind.one_shot) or one_shot.is_final(kind, resource.status):
        return resource.status
    before: list[JsonDict] = [
        c for c in resource.status.get("conditions") or () if c.get("type") != OPERATIONS_IN_PROGRESS
    ]
    unknown = [condition for c in before if (condition := _unobserved(c, why)) is not None]
    replaced = {c["type"]: c for c in merge_conditions(before, unknown, now, resource.metadata.generation)}
    status = {name: value for name, value in resource.status.items() if name not in resource.kind.live_status}
    return {**status, "conditions": [replaced.get(c.get("type"), c) for c in before]}


def _unobserved(before: JsonMapping, why: str) -> Condition | None:
    """Return the condition as Unknown, or None to keep it. Those of the legacy operators have no observedGeneration."""
    type_ = before.get("type", "")
    status = before.get("status")
    reason = before.get("reason")
    if type_ in HEALTH_CONDITIONS:
        return Condition(type_, "Unknown", NOT_OBSERVED, why)
    if "observedGeneration" not in before or reason == NOT_OBSERVED or status in _RECORDS.get(type_, ()):
        return None
    last = f"It was {status} ({reason}): {before.get('message', '')}".removesuffix(": ")
    return Condition(type_, "Unknown", NOT_OBSERVED, f"{why} {last}")


def with_previous_generation(resource: CustomResource, status: JsonMapping) -> JsonDict:
    """Return the status with the previous observedGeneration, so that an edit does not appear to be applied."""
    generation = resource.status.get("observedGeneration", 0)
    conditions = after_failed_step(resource, status.get("conditions", []))
    conditions = [{**c, "observedGeneration": generation} for c in conditions]
    return {**status, "conditions": conditions, "observedGeneration": generation}


def plan_conditions(plan: Plan) -> tuple[Condition, ...]:
    """Return the conditions of a plan, with Accepted=True unless it rejects the spec."""
    return plan.conditions if plan.rejects_spec else (*plan.conditions, ACCEPTED)


def status_patch(before: JsonMapping, after: JsonMapping) -> dict[str, object]:
    """Return the merge patch between two statuses. Another order of the same conditions is no reason for a write."""
    patch = merge_patch(before, after)
    if "conditions" in patch and _sorted_conditions(before) == _sorted_conditions(after):
        del patch["conditions"]
    return patch


def _sorted_conditions(status: JsonMapping) -> list[JsonDict]:
    return sorted(status.get("conditions") or (), key=lambda condition: str(condition.get("type")))


def merge_patch(before: Mapping[str, object], after: Mapping[str, object]) -> dict[str, object]:
    """Return the JSON merge patch (RFC 7396) from `before` to `after`, which is empty if they are equal."""
    patch: dict[str, object] = {}
    for name, value in after.items():
        old = before.get(name)
        if isinstance(value, Mapping) and isinstance(old, Mapping):
            if inner := merge_patch(old, value):
                patch[name] = inner
        elif value is not None and (name not in before or old != value):
            patch[name] = value
    patch.update({name: None for name, old in before.items() if old is not None and after.get(name) is None})
    return patch

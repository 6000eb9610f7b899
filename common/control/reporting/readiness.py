"""Derives Ready, Reconciling and Stalled from a resource's other conditions. Pure.

Flux and Helm 4 read them with kstatus: a resource is in progress while its observedGeneration is outdated or Ready is
not True, and failed while Stalled is True.
Source: kubernetes-sigs/cli-utils, pkg/kstatus.
"""

from __future__ import annotations

from collections.abc import Mapping

from common.control.condition import merge_conditions
from common.control.errors.failures import RECONCILE_FAILED
from common.control.plan import Condition, Plan
from common.control.spec import accepted_spec
from common.control.verdict import HIBERNATED, HIBERNATION_REFUSED, MAINTENANCE_PENDING, STANDBY, UPGRADE_REHEARSED
from common.json_types import JsonDict
from common.resources.kind import CustomResource, Readiness
from common.text import format_names

READY = "Ready"
RECONCILING = "Reconciling"
STALLED = "Stalled"
DERIVED_CONDITIONS = frozenset({READY, RECONCILING, STALLED})
_TRANSIENT_REJECTIONS = frozenset(
    {"SecretMissing", "ConfigMapMissing", "CertManagerMissing", "ClassNotFound", "AwaitingClass"}
)
"""Another resource of the same release may be about to provide what is missing."""

_Conditions = Mapping[str, Mapping[str, str]]
"""Conditions by type."""


def with_readiness(resource: CustomResource, plan: Plan, status: JsonDict, now: float) -> JsonDict:
    """Return a new status of the resource with the derived conditions, if its kind has them."""
    rules = resource.kind.readiness
    if rules is None:
        return status
    others = [c for c in status["conditions"] if c.get("type") not in DERIVED_CONDITIONS]
    by_type = {c.get("type"): c for c in others}
    if (rejection := _find(by_type, "Accepted", "False")) is not None:
        derived = _not_ready(rejection, RECONCILING if rejection["reason"] in _TRANSIENT_REJECTIONS else STALLED)
    elif rules.follows:
        derived = _following(rules, by_type)
    elif resource.kind.one_shot is None:
        derived = _of_cluster(resource, rules, by_type, plan)
    else:
        derived = _of_run(rules, status, by_type)
    before = resource.status.get("conditions") or ()
    return {**status, "conditions": others + merge_conditions(before, derived, now, resource.metadata.generation)}


def after_failed_step(resource: CustomResource, conditions: list[JsonDict]) -> list[JsonDict]:
    """Return the new conditions, except that an unfinished edit does not become Ready: the step may be part of it."""
    if not _is_unfinished(resource) or not _find({c["type"]: c for c in conditions}, READY, "True"):
        return conditions
    kept = [c for c in resource.status["conditions"] if c.get("type") in DERIVED_CONDITIONS]
    return [c for c in conditions if c["type"] != READY] + kept


def _is_unfinished(resource: CustomResource) -> bool:
    return any(c.get("type") in {RECONCILING, STALLED} for c in resource.status.get("conditions") or ())


def _of_cluster(resource: CustomResource, rules: Readiness, conditions: _Conditions, plan: Plan) -> list[Condition]:
    """Reconciling lasts from an edit until the cluster is next Ready, which distinguishes a rollout from an outage."""
    unfinished = _is_unfinished(resource)
    fault = _fault(rules, conditions)
    progress = conditions.get("Progressing", {})
    if progress.get("reason") == "Paused":
        # Pausing alone must not fail a release, because its rollback would resume the operator.
        if unfinished or not accepted_spec.differs_only_in_paused(resource):
            message = "spec.paused is set, and an edit has not been fully applied. Unset it to continue."
            return _not_ready({"reason": "Paused", "message": message}, RECONCILING)
        if _find(conditions, HIBERNATED, "True") or _find(conditions, STANDBY, "True"):
            fault = _find(conditions, "Degraded", "True")  # it is unavailable on purpose
        if fault is None and (reason := _unfinished_prerequisite(resource, rules)):
            fault = {
                "reason": reason,
                "message": "spec.paused is set before the recovery is complete. Unset it to continue.",
            }
        return _not_ready(fault) if fault else [Condition(READY, "True", "Paused", "spec.paused is set")]
    if (stalled := _stalled(rules, conditions)) is not None:
        return _not_ready(stalled, STALLED)
    if (rehearsal := _find(conditions, UPGRADE_REHEARSED, "False", "Unknown")) is not None:
        return _not_ready(rehearsal, STALLED if rehearsal["status"] == "False" else RECONCILING)
    if (hibernation := conditions.get(HIBERNATED)) is not None:
        return _of_hibernation(hibernation, conditions)
    if (standby := _find(conditions, STANDBY, "True")) is not None and RECONCILE_FAILED not in conditions:
        return [Condition(READY, "True", standby["reason"], standby["message"])]
    applying = unfinished or resource.status.get("observedGeneration") != resource.metadata.generation
    busy = progress.get("status") == "True" and (applying or progress["reason"] not in rules.routine)
    cause = (progress if busy else fault) or conditions.get(RECONCILE_FAILED) or _prerequisite(resource, rules, plan)
    if cause is None and applying and plan.unready_pods:
        cause = {"reason": "PodsNotReady", "message": f"Waiting for {format_names(plan.unready_pods)} to become ready"}
    if cause is None and (pending := _find(conditions, MAINTENANCE_PENDING, "True")) is not None:
        # Otherwise Flux and Helm would time out and roll the edit back before the window opens.
        return [Condition(READY, "True", pending["reason"], pending["message"])]
    if cause is None:
        return [Condition(READY, "True", "Settled", "The cluster matches its spec")]
    return _not_ready(cause, RECONCILING) if applying else _not_ready(cause)


def _unfinished_prerequisite(resource: CustomResource, rules: Readiness) -> str:
    """Return the prerequisite that the stored Ready condition waits for, or an empty string."""
    reason = str(resource.condition(READY).get("reason", ""))
    return reason if reason in rules.prerequisites else ""


def _prerequisite(resource: CustomResource, rules: Readiness, plan: Plan) -> Mapping[str, str] | None:
    """Return the routine work that a cluster must finish before it becomes Ready again."""
    previous = resource.condition(READY)
    if previous.get("status") == "True":
        return None
    if not plan.conditions:  # nothing was observed
        return previous if _unfinished_prerequisite(resource, rules) else None
    pending = next((reason for reason in plan.reasons if reason.code in rules.prerequisites), None)
    return None if pending is None else {"reason": pending.code, "message": pending.message}


def _of_hibernation(hibernation: Mapping[str, str], conditions: _Conditions) -> list[Condition]:
    if hibernation["status"] == "True" and (degraded := _find(conditions, "Degraded", "True")):
        return _not_ready(degraded, STALLED)
    if hibernation["status"] == "True" and RECONCILE_FAILED not in conditions:
        return [Condition(READY, "True", hibernation["reason"], hibernation["message"])]
    refused = hibernation["reason"] == HIBERNATION_REFUSED
    return _not_ready(conditions.get(RECONCILE_FAILED, hibernation), STALLED if refused else RECONCILING)


def _following(rules: Readiness, conditions: _Conditions) -> list[Condition]:
    if (stalled := _stalled(rules, conditions)) is not None:
        return _not_ready(stalled, STALLED)
    if RECONCILE_FAILED in conditions:
        return _not_ready(conditions[RECONCILE_FAILED], RECONCILING)
    if (done := _find(conditions, rules.follows, "True")) is not None:
        return [Condition(READY, "True", done["reason"], done["message"])]
    return _not_ready(conditions.get(rules.follows, {"reason": "Pending", "message": ""}), RECONCILING)


def _fault(rules: Readiness, conditions: _Conditions) -> Mapping[str, str] | None:
    degraded = _find(conditions, "Degraded", "True", "Unknown")
    if degraded is not None and degraded["reason"] not in rules.tolerated:
        return degraded
    return _find(conditions, "Available", "False", "Unknown")


def _stalled(rules: Readiness, conditions: _Conditions) -> Mapping[str, str] | None:
    candidates = (conditions.get(type_, {}) for type_ in ("Progressing", *rules.conditions))
    return next((c for c in candidates if c.get("reason") in rules.stalled), None)


def _of_run(rules: Readiness, status: Mapping[str, object], conditions: _Conditions) -> list[Condition]:
    """A schedule is Ready whatever its last run did: otherwise the edit that fixes it could never become Ready."""
    if (stalled := _stalled(rules, conditions)) is not None:
        return _not_ready(stalled, STALLED)
    if RECONCILE_FAILED in conditions and not _find(conditions, "Succeeded", "True", "False"):
        return _not_ready(conditions[RECONCILE_FAILED], RECONCILING)
    if rules.scheduled(status):
        return [Condition(READY, "True", "Scheduled", "The schedule is in effect")]
    if (succeeded := _find(conditions, "Succeeded", "True")) is not None:
        return [Condition(READY, "True", succeeded["reason"], succeeded["message"])]
    if (failed := _find(conditions, "Succeeded", "False")) is not None:
        return _not_ready(failed, STALLED)
    waiting = (conditions[type_] for type_ in ("Succeeded", *rules.conditions) if type_ in conditions)
    return _not_ready(next(waiting, {"reason": "Pending", "message": ""}), RECONCILING)


def _find(conditions: _Conditions, type_: str, *statuses: str) -> Mapping[str, str] | None:
    found = conditions.get(type_)
    return found if found is not None and found.get("status") in statuses else None


def _not_ready(cause: Mapping[str, str], *also: str) -> list[Condition]:
    """Return Ready=False, and the conditions `also` as True, with the reason and message of `cause`."""
    reason = cause["reason"]
    message = cause["message"]
    return [Condition(READY, "False", reason, message), *(Condition(t, "True", reason, message) for t in also)]

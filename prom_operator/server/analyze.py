"""The order of the rules for every kind of server, and the plan for a rejected spec."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, TypeVar

from msgspec.structs import replace

from common.control.plan import Apply, Condition, Delete, Plan, Refused, Step
from common.kube.resource import STATEFUL_SET
from prom_operator.server.observation.versions import VERSIONS_ANNOTATION
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.adoption import record_adoption, refuse_outdated_fallback
from prom_operator.server.rules.budgets import BUDGETED, reconcile_budgets
from prom_operator.server.rules.disks import restart_failing_pods
from prom_operator.server.rules.reports import report_conditions
from prom_operator.server.rules.rollout import recreate
from prom_operator.server.rules.status import (
    at_risk_conditions,
    available_condition,
    combine_plans,
    with_conditions,
    with_status,
)
from prom_operator.server.rules.storage import expand_pvcs, protect_terminating_pvcs
from prom_operator.server.rules.stuck_pods import replace_stuck_pods
from prom_operator.server.rules.validation import namespace_terminating, paused, read_references

Observed = TypeVar("Observed", bound=Workload)


def analyze_workload(
    observed: Observed,
    refuse_invalid: Callable[[Observed], None],
    apply: Callable[[Observed], Plan],
    status_of: Callable[[Observed], Mapping[str, Any]],
) -> Plan:
    """Run the rules. A refusal becomes a refused plan that still reports the pods and protects their PVCs."""
    try:
        plan = run_rules(observed, refuse_invalid, apply)
    except Refused as refused:
        return _refused_plan(_as_deployed(observed), refused, status_of)
    plan = with_status(observed, plan, status_of(observed))
    if plan.provisional or observed.spec.paused:
        return plan
    return with_conditions(plan, reconcile_budgets(observed), BUDGETED)


def _refused_plan(observed: Observed, refused: Refused, status_of: Callable[[Observed], Mapping[str, Any]]) -> Plan:
    reason = refused.reason
    rejected = (Condition(type_, "False", reason.code, reason.message) for type_ in ("Accepted", "Reconciled"))
    protection = protect_terminating_pvcs(observed, Plan())
    return Plan(
        steps=protection.steps,
        conditions=(
            *rejected,
            available_condition(observed),
            *at_risk_conditions(observed),
            *report_conditions(observed, refused=True),
        ),
        status=status_of(observed),
        reasons=(reason, *protection.reasons),
        requeue_after=refused.requeue_after,
        refused=True,
    )


def _as_deployed(observed: Observed) -> Observed:
    """Replace the rejected replica and shard counts with the deployed ones."""
    replicas = max((shard.desired for shard in observed.shards), default=observed.spec.replicas)
    spec = replace(observed.spec, replicas=replicas)
    if hasattr(spec, "shards"):
        deployed = max((shard.number + 1 for shard in observed.shards), default=1)
        spec = replace(spec, shards=min(deployed, observed.shard_count) if observed.retains_shards else deployed)
    return replace(observed, spec=spec)


def run_rules(
    observed: Observed,
    refuse_invalid: Callable[[Observed], None],
    apply: Callable[[Observed], Plan],
) -> Plan:
    """Return the next plan, or raise Refused."""
    if (plan := namespace_terminating(observed)) is not None:
        return plan
    if (plan := paused(observed)) is not None:
        return plan
    refuse_outdated_fallback(observed)
    refuse_invalid(observed)
    plan = record_adoption(observed) or read_references(observed)
    deletions = None
    if plan is None:
        full = apply(observed)  # first, so that a refusal comes before any StatefulSet is deleted
        recreation = recreate(observed)
        deletions = None if recreation else combine_plans(replace_stuck_pods(observed), restart_failing_pods(observed))
        plan = replace(recreation or full, annotations={VERSIONS_ANNOTATION: observed.versions_record})
        plan = replace(plan, steps=tuple(_with_successor(observed, step, apply) for step in plan.steps))
    # Pods are deleted last, so that nothing else fails with the role of 0.1.0, which may not delete them.
    return protect_terminating_pvcs(observed, combine_plans(combine_plans(plan, expand_pvcs(observed)), deletions))


def _with_successor(observed: Observed, step: Step, apply: Callable[[Observed], Plan]) -> Step:
    """Attach the replacement to a StatefulSet deletion, so that the API server validates it first.

    If the replacement were rejected after the deletion, the pods would be left without a controller.
    """
    gone = step.action
    if not isinstance(gone, Delete) or gone.kind != STATEFUL_SET.kind:
        return step
    without = replace(observed, shards=tuple(shard for shard in observed.shards if shard.name != gone.name))
    applied = (s.action.object for s in apply(without).steps if isinstance(s.action, Apply))
    named = (m for m in applied if (m["kind"], m["metadata"]["name"]) == (gone.kind, gone.name))
    return replace(step, action=replace(gone, successor=next(named, None)))

"""The order of the rules for every kind of server, and the plan for a rejected spec."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import reduce
from typing import Any

from msgspec.structs import replace

from common.features.volumes.moves import planned_moves
from common.features.volumes.rules import update_pvcs
from common.sdk import STATEFUL_SET, Apply, Condition, Delete, Operation, Plan, Refused, Step
from common.workload.move_record import moves_annotation
from prom_operator.server.observation.groups import groups
from prom_operator.server.observation.versions import VERSIONS_ANNOTATION
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.admission import Decision, admit_changes, waiting_reason, without_configuration
from prom_operator.server.rules.adoption import record_adoption, refuse_outdated_fallback
from prom_operator.server.rules.config_gaps import rollout_gaps, with_gap_first
from prom_operator.server.rules.data_versions import record_data_versions
from prom_operator.server.rules.full_rollouts import pause_full_rollouts
from prom_operator.server.rules.hibernation import admit_hibernation, hibernate
from prom_operator.server.rules.last_replica import protect_last_replicas, stalled_rollouts
from prom_operator.server.rules.moves import move_volumes, refuse_interrupting_move
from prom_operator.server.rules.new_volumes import refuse_abandoning_pvcs, replace_pods_without_pvcs
from prom_operator.server.rules.operations import with_routine_status
from prom_operator.server.rules.reports import report_conditions
from prom_operator.server.rules.resumes import admit_resumes
from prom_operator.server.rules.rollout import RECREATING, recreate
from prom_operator.server.rules.safe_defaults import defaults_annotations
from prom_operator.server.rules.static_volumes import refuse_static_volumes
from prom_operator.server.rules.status import at_risk_conditions, available_condition, combine_plans, with_status
from prom_operator.server.rules.storage import protect_terminating_pvcs, without_stateful_sets
from prom_operator.server.rules.stuck_pods import replace_stuck_pods
from prom_operator.server.rules.validation import namespace_terminating, paused, read_references
from prom_operator.server.rules.volumes import volumes
from prom_operator.server.rules.wal_repair import repair_wals
from prom_operator.server.rules.windows import restarting_edit


def analyze_workload[Observed: Workload](
    observed: Observed,
    refuse_invalid: Callable[[Observed], None],
    apply: Callable[[Observed], Plan],
    status_of: Callable[[Observed], Mapping[str, object]],
) -> Plan:
    """Run the rules. A refusal becomes a refused plan that still reports the pods and protects their PVCs."""
    try:
        plan, operations = run_rules(observed, refuse_invalid, apply)
    except Refused as refused:
        deployed = _as_deployed(observed)
        return with_routine_status(deployed, _refused_plan(deployed, refused, status_of))
    return with_routine_status(observed, with_status(observed, with_gap_first(plan), status_of(observed)), operations)


def _refused_plan[Observed: Workload](
    observed: Observed, refused: Refused, status_of: Callable[[Observed], Mapping[str, object]]
) -> Plan:
    reason = refused.reason
    rejected = (Condition(type_, "False", reason.code, reason.message) for type_ in ("Accepted", "Reconciled"))
    protection = _protect(observed, Plan())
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


def _as_deployed[Observed: Workload](observed: Observed) -> Observed:
    """Replace the rejected replica and shard counts with the deployed ones."""
    replicas = max((s.resumed_replicas or s.desired for s in observed.shards), default=observed.spec.replicas)
    spec = replace(observed.spec, replicas=replicas)
    if hasattr(spec, "shards"):
        deployed = max((shard.number + 1 for shard in observed.shards), default=1)
        spec = replace(spec, shards=min(deployed, observed.shard_count) if observed.retains_shards else deployed)
    return replace(observed, spec=spec, refused=True)


def run_rules[Observed: Workload](
    observed: Observed,
    refuse_invalid: Callable[[Observed], None],
    apply: Callable[[Observed], Plan],
) -> Decision:
    """Return the next plan, or raise Refused."""
    if (plan := namespace_terminating(observed)) is not None:
        return Decision(plan)
    if (plan := paused(observed)) is not None:
        return Decision(plan, _paused_operations(observed, refuse_invalid, apply))
    refuse_outdated_fallback(observed)
    refuse_invalid(observed)
    refuse_interrupting_move(observed)
    refuse_static_volumes(observed)
    refuse_abandoning_pvcs(observed)
    decision = _reconcile(observed, observed, apply)  # also if it waits, so that an invalid edit is refused at once
    edit = None if decision.plan.provisional else restarting_edit(observed, apply)
    if observed.previous is None or edit is None or edit.blocker is None:
        return decision
    try:
        kept, operations = _reconcile(observed.previous, observed, apply)
    except Refused:  # the edit is accepted, and its rollouts wait
        return decision
    reasons = (waiting_reason(edit.operation, edit.blocker), *kept.reasons, *edit.gaps)
    kept = replace(kept, reasons=reasons, provisional=True)
    return Decision(without_configuration(observed, kept) if edit.need else kept, (*operations, edit.operation))


def _paused_operations[Observed: Workload](
    observed: Observed, refuse_invalid: Callable[[Observed], None], apply: Callable[[Observed], Plan]
) -> tuple[Operation, ...]:
    """Return the rollouts that wait for the pause to end. A paused spec is never rejected."""
    if record_adoption(observed) or read_references(observed):
        return ()
    try:
        refuse_invalid(observed)
        return _apply_or_recreate(observed, apply).operations
    except Refused:
        return ()


def _reconcile(observed: Workload, submitted: Workload, apply: Callable[[Any], Plan]) -> Decision:
    """Plan for the spec of `observed`. The volumes always grow to the size of the `submitted` one."""
    plan = record_adoption(observed) or read_references(observed)
    operations: tuple[Operation, ...] = ()
    deletions = None
    move = None
    if plan is None:
        plan, operations = _apply_or_recreate(observed, apply)
        annotations = {
            VERSIONS_ANNOTATION: observed.versions_record,
            **defaults_annotations(observed),
            **moves_annotation(planned_moves(groups(observed))),
        }
        plan = replace(combine_plans(plan, record_data_versions(observed)), annotations=annotations)
        if not any(reason.code == RECREATING for reason in plan.reasons):
            deletions = combine_plans(_replace_outdated_pods(observed), repair_wals(observed))
        starting = (replace(step.admission.operation, started=True) for step in plan.steps if step.admission)
        move = _with_successors(observed, move_volumes(observed, observed.gate.including(*starting)), apply)
    # Pods are deleted last, because a denied deletion skips the steps after it.
    plan = reduce(combine_plans, (update_pvcs(volumes(submitted)), deletions), plan)
    return Decision(combine_plans(_leave_to_move(observed, _protect(observed, plan)), move), operations)


def _replace_outdated_pods(observed: Workload) -> Plan:
    """Delete the pods that the StatefulSet controller does not replace, and first those that are down."""
    stuck = replace_stuck_pods(observed)
    return stuck if stuck.steps else combine_plans(stuck, replace_pods_without_pvcs(observed))


def _protect(observed: Workload, plan: Plan) -> Plan:
    """Keep the pods running that would lose data if they stopped."""
    plan = protect_terminating_pvcs(observed, protect_last_replicas(observed, plan))
    return pause_full_rollouts(observed, admit_resumes(observed, plan))


def _leave_to_move(observed: Workload, plan: Plan) -> Plan:
    """Do not recreate the StatefulSet of a replica that a move has stopped."""
    move = observed.move
    return without_stateful_sets(plan, [move.record.stateful_set]) if move is not None and move.stops_pod else plan


def _apply_or_recreate[Observed: Workload](observed: Observed, apply: Callable[[Observed], Plan]) -> Decision:
    full = hibernate(observed, apply(observed))  # first, so that a refusal comes before any StatefulSet is deleted
    stopping = observed.move is not None and observed.move.stops_pod
    plan = _with_successors(observed, (None if stopping else recreate(observed)) or full, apply)
    plan, operations = admit_changes(observed, admit_hibernation(observed, plan), full, apply)
    if not any(reason.code == RECREATING for reason in plan.reasons):
        waits = (*stalled_rollouts(observed), *rollout_gaps(observed, plan, full, apply))
        plan = replace(plan, reasons=(*plan.reasons, *waits))
    return Decision(plan, operations)


def _with_successors[Observed: Workload](observed: Observed, plan: Plan, apply: Callable[[Observed], Plan]) -> Plan:
    return replace(plan, steps=tuple(_with_successor(observed, step, apply) for step in plan.steps))


def _with_successor[Observed: Workload](observed: Observed, step: Step, apply: Callable[[Observed], Plan]) -> Step:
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

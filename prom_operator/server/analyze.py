"""What the engine needs to know about any kind of server, with the order of its rules."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, override

from msgspec.structs import replace

from common.sdk import (
    STATEFUL_SET,
    Apply,
    Delete,
    Gate,
    OperationType,
    Plan,
    Reason,
    Refused,
    Step,
)
from common.sdk.engine import Application, Cluster, Outcome, State, combine, plan_cluster
from common.sdk.operations import REBALANCING_ANNOTATION, operation_waits
from common.sdk.volumes import Volumes, moves_annotation, planned_moves
from prom_operator.server import report
from prom_operator.server.defaults.data_versions import record_data_versions
from prom_operator.server.defaults.rules import defaults_annotations
from prom_operator.server.defaults.versions import VERSIONS_ANNOTATION
from prom_operator.server.full_disks.wal_repair import repair_wals
from prom_operator.server.guard import guard
from prom_operator.server.observation import Workload
from prom_operator.server.operations.admission import admit_changes, waiting_configuration
from prom_operator.server.operations.requests import reported_gate
from prom_operator.server.operations.windows import restarting_edit
from prom_operator.server.reloads.config_gaps import gap_first, rollout_gaps
from prom_operator.server.rollout.adoption import record_adoption, refuse_outdated_fallback
from prom_operator.server.rollout.hibernation import missing_pvcs, scale_retained_shards
from prom_operator.server.rollout.last_replica import stalled_rollouts
from prom_operator.server.rollout.rebalancing import is_settled, rebalance
from prom_operator.server.rollout.rules import RECREATING, recreate
from prom_operator.server.rollout.stuck_pods import replace_stuck_pods
from prom_operator.server.status import workload_status
from prom_operator.server.validation import read_references
from prom_operator.server.volumes.moves import move_volumes, refuse_interrupting_move
from prom_operator.server.volumes.new_volumes import refuse_abandoning_pvcs, replace_pods_without_pvcs
from prom_operator.server.volumes.static_volumes import refuse_static_volumes
from prom_operator.server.volumes.usage import volumes
from prom_operator.server.workload.groups import groups


@dataclass(frozen=True)
class ServerKind[Observed: Workload]:
    """What differs between the kinds of servers."""

    refuse_invalid: Callable[[Observed], None]
    apply: Callable[[Observed], Plan]
    """Returns the plan that applies every object."""
    status: Callable[[Observed], Mapping[str, object]] = workload_status
    findings: Callable[[Observed, Outcome], Plan | None] = lambda observed, outcome: None


def analyze_workload[Observed: Workload](observed: Observed, kind: ServerKind[Observed]) -> Plan:
    """Return the plan for one server."""
    if observed.namespace_ends:  # deleted objects cannot be recreated there
        return combine(report.preliminary_health(observed, Plan()), Plan(status=kind.status(observed)))
    return plan_cluster(Server(observed, kind))


class Server[Observed: Workload](Application):
    """One observed server. The StatefulSet controller replaces its pods, so its rules decide what is applied."""

    independent_operations = (OperationType.RESTORE, OperationType.SCALE_DOWN)
    rebalancing_setting = f"the annotation {REBALANCING_ANNOTATION}"

    def __init__(self, observed: Observed, kind: ServerKind[Observed]) -> None:
        super().__init__(
            Cluster(
                key=observed.key,
                now=observed.now,
                paused=observed.spec.paused,
                operations=observed.operations,
                pods=sorted(pod.name for pod in observed.all_pods),
                is_complete=is_settled(observed),
                imbalance=observed.imbalance,
            )
        )
        self.observed = observed
        self.kind = kind

    @override
    def validate(self) -> None:
        refuse_outdated_fallback(self.observed)
        self.kind.refuse_invalid(self.observed)
        refuse_interrupting_move(self.observed)
        refuse_static_volumes(self.observed)
        refuse_abandoning_pvcs(self.observed)

    @override
    def safeguards(self, state: State) -> Plan | None:
        return guard(_as_deployed(self.observed), Plan()) if state is State.REJECTED else None

    @override
    def base_gate(self, *, is_valid: bool) -> Gate:
        return (self.observed if is_valid else _as_deployed(self.observed)).gate

    @override
    def objects(self, state: State, decision: Plan) -> Plan:
        plan = _plan_edit(self.observed, self.kind.apply)
        return combine(plan, rebalance(self.observed, plan))

    @override
    def volumes(self) -> Volumes:
        return volumes(self.observed)

    @override
    def full_gate(self, work: Plan) -> Gate:
        """A pause holds back every rollout, so they are derived from a plan that is not carried out."""
        observed = self.observed
        if observed.spec.paused and not (record_adoption(observed) or read_references(observed)):
            work = Plan(decided=_apply_or_recreate(observed, self.kind.apply).decided)
        return reported_gate(observed, work)

    @override
    def explain(self, outcome: Outcome) -> Iterable[Reason]:
        return gap_first(outcome.work.reasons)

    @override
    def health(self, outcome: Outcome) -> Plan:
        observed = self.observed if outcome.rejection is None else _as_deployed(self.observed)
        return combine(report.health(observed, outcome), Plan(status=self.kind.status(observed)))

    @override
    def missing_pvcs(self) -> Sequence[str]:
        return missing_pvcs(_as_deployed(self.observed))

    @override
    def findings(self, outcome: Outcome, health: Plan) -> Iterable[Plan | None]:
        return [self.kind.findings(self.observed, outcome)]


def _as_deployed[Observed: Workload](observed: Observed) -> Observed:
    """Replace the rejected replica and shard counts with the deployed ones."""
    replicas = max((s.resumed_replicas or s.desired for s in observed.shards), default=observed.spec.replicas)
    spec = replace(observed.spec, replicas=replicas)
    if hasattr(spec, "shards"):
        deployed = max((shard.number + 1 for shard in observed.shards), default=1)
        spec = replace(spec, shards=min(deployed, observed.shard_count) if observed.retains_shards else deployed)
    return replace(observed, spec=spec, refused=True)


def _plan_edit(observed: Workload, apply: Callable[[Any], Plan]) -> Plan:
    """Plan for the submitted spec, or for the last accepted one while an edit that restarts the pods must wait."""
    plan = _reconcile(observed, apply)  # also if it waits, so that an invalid edit is refused at once
    edit = None if plan.provisional else restarting_edit(observed, apply)
    if observed.previous is None or edit is None or edit.blocker is None:
        return plan
    try:
        kept = _reconcile(observed.previous, apply, keeps_files=bool(edit.need))
    except Refused:  # the edit is accepted, and its rollouts wait
        return plan
    explain = waiting_configuration if edit.need else operation_waits
    return combine(
        Plan(reasons=(explain(edit.operation, edit.blocker),)),
        kept,
        Plan(reasons=edit.gaps, provisional=True, decided=(edit.operation,)),
    )


def _reconcile(observed: Workload, apply: Callable[[Any], Plan], *, keeps_files: bool = False) -> Plan:
    if (preliminary := record_adoption(observed) or read_references(observed)) is not None:
        return guard(observed, preliminary)
    annotations = {
        VERSIONS_ANNOTATION: observed.versions_record,
        **defaults_annotations(observed),
        **moves_annotation(planned_moves(groups(observed))),
    }
    objects = _apply_or_recreate(observed, apply, keeps_files=keeps_files)
    deletions = None if _recreates(objects) else combine(_replace_outdated_pods(observed), repair_wals(observed))
    # Pods are deleted last, because a denied deletion skips the steps after it.
    proposal = combine(objects, record_data_versions(observed), Plan(annotations=annotations), deletions)
    starting = (replace(step.admission.operation, started=True) for step in objects.steps if step.admission)
    move = move_volumes(observed, observed.gate.including(*starting))
    return combine(guard(observed, proposal), _with_successors(observed, move, apply))


def _replace_outdated_pods(observed: Workload) -> Plan:
    """Delete the pods that the StatefulSet controller does not replace, and first those that are down."""
    stuck = replace_stuck_pods(observed)
    return stuck if stuck.steps else combine(stuck, replace_pods_without_pvcs(observed))


def _apply_or_recreate(observed: Workload, apply: Callable[[Any], Plan], *, keeps_files: bool = False) -> Plan:
    # This is first, so that a refusal comes before any StatefulSet is deleted.
    full = combine(apply(observed), Plan(tuple(scale_retained_shards(observed))))
    stopping = observed.move is not None and observed.move.stops_pod
    plan = _with_successors(observed, (None if stopping else recreate(observed)) or full, apply)
    plan = admit_changes(observed, plan, full, apply, keeps_files=keeps_files)
    if _recreates(plan):
        return plan
    return combine(plan, Plan(reasons=(*stalled_rollouts(observed), *rollout_gaps(observed, plan, full, apply))))


def _recreates(plan: Plan) -> bool:
    return any(reason.code == RECREATING for reason in plan.reasons)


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

"""Reports the recovery objectives of a cluster as a condition and as metrics."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from functools import partial

from common.control.annotations.values import parse_objectives
from common.control.condition import merge_conditions
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Call, Condition, Plan
from common.control.reconcile.start_time import layout_of
from common.control.verdict import HIBERNATED, MAX_MESSAGE_LENGTH, RETIRED
from common.features.backups.api import SCHEDULES_FIELD
from common.features.recoverability.assessment import assess
from common.features.recoverability.evidence import BACKUP_ACCESS, Evidence, SnapshotResource, read_evidence
from common.features.recoverability.objectives import NONE_YET, Verdict, judge
from common.keys import DECLARED
from common.keys.user_keys import RECOVERY_OBJECTIVES, RESTORE_FROM
from common.resources.kind import CustomResource, Kind
from common.workload.copies import is_copy
from common.workload.manifests import to_unstructured
from common.workload.objectives import RecoveryObjectives

OBJECTIVES_MET = "ObjectivesMet"
POLL_SECONDS = 30.0
"""No watch reports that time has passed, or that the status of a snapshot or a rehearsal has changed."""


def with_objectives(operator: Operator) -> Operator:
    """Let an operator report the objectives of its clusters."""
    return dataclasses.replace(operator, review=partial(_report_objectives, operator))


def _report_objectives(operator: Operator, key: Key, plan: Plan, world: World) -> Plan | None:
    resource = world.resource(key)
    if resource is None or (objectives := _objectives(resource)) is None:
        return None
    evidence = _evidence(operator, resource, plan, world)
    assessment = assess(evidence, world.now, is_current=not plan.refused)
    verdicts = judge(objectives, evidence, assessment, world.now)
    if not verdicts:
        return None
    metrics = {
        "recovery_objectives_missed": float(sum(verdict.result == "Missed" for verdict in verdicts)),
        "recovery_objectives_unknown": float(sum(verdict.result == "Unknown" for verdict in verdicts)),
    }
    # Without a delay in the plan, the controller requeues much sooner after a call.
    has_calls = any(isinstance(step.action, Call) for step in plan.steps)
    return Plan(
        conditions=(_condition(verdicts),),
        metrics={} if evidence.condition(HIBERNATED).status == "True" else metrics,
        requeue_after=None if has_calls else POLL_SECONDS,
    )


def _objectives(resource: CustomResource) -> RecoveryObjectives | str | None:
    """An application may have a field of that name with another meaning."""
    if resource.kind.resource.kind in DECLARED[RECOVERY_OBJECTIVES].on:
        text = resource.metadata.annotations.get(RECOVERY_OBJECTIVES)
        return None if text is None else parse_objectives(text)
    stated = getattr(resource.spec, "recovery_objectives", None)
    return stated if isinstance(stated, RecoveryObjectives) else None


def _evidence(operator: Operator, resource: CustomResource, plan: Plan, world: World) -> Evidence:
    """Read the status that the plan is about to write."""
    meta = resource.metadata
    kinds = operator.kinds
    conditions = merge_conditions(resource.status.get("conditions") or (), plan.conditions, world.now, meta.generation)
    conditions += filter(
        None, map(resource.condition, (BACKUP_ACCESS, RETIRED))
    )  # those of a class join the plan later
    status = resource.status if plan.refused else {**plan.status, "conditions": conditions}
    snapshot_kinds = [kind for kind in kinds if kind.family == "snapshot"]

    def runs(of_kinds: Sequence[Kind]) -> list[CustomResource]:
        return [run for kind in of_kinds for run in world.runs(kind, meta.namespace, meta.name)]

    return read_evidence(
        status,
        uid=meta.uid,
        created=meta.creation_timestamp,
        annotations=meta.annotations,
        is_copy=is_copy(meta),
        restore_from=_restore_from(resource),
        snapshot_resources=[snapshot_resource(run) for run in runs(snapshot_kinds)],
        has_separate_schedules=any(map(_reports_schedules, snapshot_kinds)),
        rehearsals=[run.status for run in runs([kind for kind in kinds if kind.family == "rehearsal"])],
        layout=layout_of(operator, resource),
    )


def _restore_from(resource: CustomResource) -> object:
    if resource.kind.resource.kind in DECLARED[RESTORE_FROM].on:
        return resource.metadata.annotations.get(RESTORE_FROM)
    return to_unstructured(getattr(resource.spec, "restore_from", None))


def snapshot_resource(run: CustomResource) -> SnapshotResource:
    """Return what the evidence needs of a valid snapshot resource."""
    is_scheduled = _reports_schedules(run.kind) and run.spec.schedule is not None
    return SnapshotResource(is_scheduled, run.status, getattr(run.spec, "destination", None), run.metadata.generation)


def _reports_schedules(kind: Kind) -> bool:
    return SCHEDULES_FIELD in getattr(kind.status, "__struct_encode_fields__", ())


def _condition(verdicts: Sequence[Verdict]) -> Condition:
    unmet = [verdict for verdict in verdicts if verdict.result != "Met"]
    if not unmet:
        return Condition(OBJECTIVES_MET, "True", "Met", "; ".join(str(verdict).rstrip(".") for verdict in verdicts))
    unmet.sort(key=lambda verdict: (verdict.result != "Missed", verdict.reason == NONE_YET))
    message = "; ".join(map(str, unmet))[:MAX_MESSAGE_LENGTH]
    return Condition(OBJECTIVES_MET, "False" if unmet[0].result == "Missed" else "Unknown", unmet[0].reason, message)

"""The order of a replicated cluster's rules. Pure."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from msgspec.structs import replace

from common.control.admission import OperationType
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Apply, Manifest, Plan, Refused, Step, apply_all, merge_plans, remediation_steps
from common.features.volumes.moves import refuse_missing_class
from common.features.volumes.rules import update_pvcs
from common.operations import hibernation
from common.operations.gate import admitted_steps
from common.operations.resize.rules import with_resize_steps
from common.operations.window import select_rule
from common.replicated import (
    certificates,
    creation,
    extra_objects,
    moves,
    objects,
    operations,
    origin,
    recovery,
    rollout,
    scaling,
    status,
    volumes,
)
from common.replicated.api import ClusterStatus
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import ClusterObservation, resizes_of
from common.replicated.resize import resize_application
from common.replicated.volume_record import groups, storage_classes
from common.snapshot.copies.rules import copy_steps
from common.snapshot.schedules import rules as snapshots
from common.snapshot.schedules.pause import resume_schedules
from common.snapshot.workloads.jobs import build_cron_job, cron_job_name
from common.workload.names import check_name
from common.workload.schedule import schedule_error

POLL_SECONDS = 30.0  # no watch reports what the probes find
_FIRST = (
    creation.finish_bootstrap,
    moves.update_record,
    moves.update_claim_template,
    moves.replace_unbound_pvc,
    scaling.scale_up,
    rollout.replace_stuck_pod,
)
"""These precede the application's rules, which may be waiting for them."""
_LAST = (scaling.scale_down, rollout.roll_out, moves.move_volume)
_Rule = Callable[[ClusterObservation], Plan | None]


def analyze(app: ReplicatedApplication, observed: ClusterObservation) -> Plan[ClusterStatus]:
    """Return the next steps of a cluster. Raises Refused or InvalidResource."""
    _validate(app, observed)
    observed = replace(observed, gate=operations.derive_gate(app, observed))
    plan, deferred = _decide(app, observed)
    return status.report(app, observed, plan, deferred)


def _validate(app: ReplicatedApplication, observed: ClusterObservation) -> None:
    check_name(observed.key.name)
    if app.backups is None and (observed.spec.snapshots or observed.spec.restore_from):
        raise Refused(
            "InvalidSpec",
            f"{app.operator_name} has no backups; remove spec.snapshots and spec.restoreFrom",
            field="spec.snapshots",
        )
    if not observed.spec.paused:
        refuse_missing_class(groups(observed), storage_classes(observed))
    if app.validate is not None:
        app.validate(observed.spec)


def _decide(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Plan, tuple[str, ...]]:
    """Return the steps, and the work that the application's rules defer."""
    if observed.gate.find(OperationType.PAUSE) is not None:
        resumed = resume_schedules(observed.snapshots, observed.gate, partial(_schedule_steps, app, observed))
        return Plan(resumed, requeue_after=POLL_SECONDS), ()
    steps = creation.state_steps(app, observed)
    steps += apply_all(objects.supporting_objects(app, observed), objects.APPLYING)
    steps += certificates.steps(app, observed)
    if (preparation := creation.prepare(app, observed)) is not None:
        return merge_plans([Plan(steps), preparation]), ()
    if observed.workload is None and (recording := moves.update_record(app, observed)) is not None:
        return merge_plans([Plan(steps), recording]), ()
    extras = extra_objects.desired(app, observed)
    steps += apply_all(extras, objects.APPLYING) + _schedule_steps(app, observed)
    workload = _workload_steps(app, observed)
    cleanup = _cleanup_steps(app, observed, extras) + recovery.cleanup_steps(observed)
    publication = certificates.publish_steps(observed, extras)
    if operations.is_stopping(observed):
        return Plan(hibernation.stopped_steps(steps + workload + cleanup + publication), requeue_after=POLL_SECONDS), ()
    if observed.operations.hibernation.stopped:
        return Plan(steps + workload, requeue_after=POLL_SECONDS), ()
    plan, deferred = _run_rules(app, observed)
    if not any(isinstance(step.action, Apply) and step.action.replicas_seen is not None for step in plan.steps):
        steps += workload  # otherwise two applies with different replicas would run concurrently
    expansion = update_pvcs(volumes.volumes(app, observed)) or Plan()
    marks = tuple(Step(call, objects.APPLYING, quiet=True) for call in origin.missing_marks(app, observed))
    # A rule's steps are remediation: a rejected Service or CronJob must not block them.
    plan = replace(plan, steps=remediation_steps(plan) + cleanup + marks + publication)
    plan = merge_plans([Plan(steps, requeue_after=POLL_SECONDS), expansion, plan])
    return with_resize_steps(plan, resize_application(app), resizes_of(observed), observed.gate), deferred


def _workload_steps(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Step, ...]:
    replicas = None if observed.workload is None else observed.workload.replicas
    workload = Apply(objects.stateful_set(app, observed, len(observed.members)), replicas_seen=replicas)
    steps = (Step(workload, objects.APPLYING),)
    stop = observed.gate.find(OperationType.HIBERNATE)
    if stop is not None and not stop.started and operations.is_stopping(observed):
        return admitted_steps(steps, observed.key, stop)
    return steps


def _cleanup_steps(
    app: ReplicatedApplication, observed: ClusterObservation, extras: Sequence[Manifest]
) -> tuple[Step, ...]:
    """An outdated pod may still mount or use an object that the current spec does without."""
    deletions = extra_objects.obsolete(observed, extras)
    if not deletions or rollout.outdated_members(app, observed):
        return ()
    return tuple(
        Step(delete, f"Deleting {delete.kind} {delete.name}, which is no longer needed") for delete in deletions
    )


def is_passive(plan: Plan) -> bool:
    """Whether the plan of an application's rule only applies objects or reports, and so postpones no other rule."""
    only_applies = all(isinstance(step.action, Apply) for step in plan.steps)
    return only_applies and not plan.reasons and bool(plan.steps or plan.conditions or plan.events)


def _run_rules(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Plan, tuple[str, ...]]:
    passive: list[Plan] = []

    def is_allowed(step: Step) -> bool:
        return not isinstance(step.action, Apply) or extra_objects.is_allowed(app, observed, step.action.object)

    def unless_passive(rule: _Rule, observed: ClusterObservation) -> Plan | None:
        if (plan := rule(observed)) is None:
            return None
        allowed = replace(plan, steps=tuple(filter(is_allowed, plan.steps)))
        if not is_passive(plan):
            return allowed
        passive.append(allowed)
        return None

    rules: list[_Rule] = [partial(rule, app) for rule in _FIRST]
    rules += [partial(unless_passive, rule) for rule in app.rules]
    rules += [partial(rule, app) for rule in _LAST]
    selection = select_rule([*rules, _await_members], observed)
    plans = [*passive, selection.plan]
    conditions = {condition.type: condition for plan in reversed(plans) for condition in plan.conditions}
    events = tuple(event for plan in plans for event in plan.events)
    annotations = {name: value for plan in plans for name, value in plan.annotations.items()}
    merged = replace(merge_plans(plans), conditions=tuple(conditions.values()), events=events, annotations=annotations)
    return merged, selection.deferred


def _await_members(observed: ClusterObservation) -> Plan:
    return Plan(requeue_after=REQUEUE_WAIT_SECONDS if observed.blocker else None)


def _schedule_steps(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Step, ...]:
    schedules = {cron_job_name(observed.key.name, schedule.name): schedule for schedule in observed.spec.snapshots}
    jobs = {name: objects.snapshot_job(app, observed, s.destination, s) for name, s in schedules.items()}
    lacks_source = operations.is_interrupted(observed) or origin.lacks_snapshot_source(observed)
    suspend = observed.gate.suspends_schedules or lacks_source
    cron_jobs = (
        build_cron_job(name, jobs[name], s.schedule, suspend=s.suspend or suspend, time_zone=s.time_zone)
        for name, s in schedules.items()
        if not schedule_error(s.schedule, s.time_zone)
    )
    obsolete = snapshots.delete_obsolete_cron_jobs(observed.snapshots, observed.key.namespace, set(schedules))
    return (*apply_all(cron_jobs, "Scheduling snapshots"), *copy_steps(observed.snapshots, suspend=suspend), *obsolete)

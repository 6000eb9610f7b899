"""The order of a replicated cluster's rules, and its status. Pure."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.certificates.observation import RotationContext
from common.certificates.rules import certificate_steps, deferred_ca_change
from common.control.condition import timestamp
from common.control.plan import Apply, Condition, Plan, Refused, Step, apply_all, merge_plans
from common.control.pvc_protection import terminating_pvcs_condition
from common.operations import growth, hibernation
from common.operations.settings import with_operations
from common.operations.window import select_rule
from common.replicated import objects, rules, volumes
from common.replicated.api import ClusterStatus
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, ClusterObservation
from common.snapshot import rules as snapshots
from common.snapshot.jobs import build_cron_job, cron_job_name
from common.workload.names import check_name
from common.workload.schedule import schedule_error

POLL_SECONDS = 30.0  # no watch reports what the probes find
_FIRST = (rules.finish_bootstrap, rules.scale_up, rules.replace_stuck_pod)
"""These precede the application's rules, which may be waiting for them."""
_LAST = (
    volumes.delete_removed_volume,
    rules.scale_down,
    volumes.change_storage_class,
    rules.roll_out,
    volumes.move_volume,
    rules.await_members,
)


def analyze(app: ReplicatedApplication, observed: ClusterObservation) -> Plan[ClusterStatus]:
    """Return the next steps of a cluster. Raises Refused or InvalidResource."""
    _validate(app, observed)
    plan, deferred = Plan(requeue_after=POLL_SECONDS), tuple[str, ...]()
    state, pvcs = observed.operations.hibernation, [m.pvc for m in observed.members if m.pvc is not None]
    busy = "the creation of the cluster" * (observed.state.get(BOOTSTRAP) != "")
    blocker = hibernation.stop_blocker(pvcs, persistent=True, busy=busy) if state.requested else None
    stops = state.requested and (state.stopped or blocker is None) and not observed.spec.paused
    if not observed.spec.paused:
        plan, deferred = _decide(app, observed, stops)
    plan = with_operations(_with_health(app, observed, plan), observed.operations, observed.now, deferred)
    if stops or (state.stopped and not observed.spec.paused):
        plan = hibernation.with_hibernation(plan, state, [member.name for member in observed.members if member.pod])
    elif blocker is not None:
        plan = hibernation.with_stop_blocker(plan, blocker)
    return plan.with_status(_status(app, observed))


def _validate(app: ReplicatedApplication, observed: ClusterObservation) -> None:
    check_name(observed.key.name)
    if app.backups is None and (observed.spec.snapshots or observed.spec.restore_from):
        raise Refused("InvalidSpec", f"{app.operator_name} has no backups; remove spec.snapshots and spec.restoreFrom")
    if app.validate is not None:
        app.validate(observed.spec)


def _decide(app: ReplicatedApplication, observed: ClusterObservation, stops: bool) -> tuple[Plan, tuple[str, ...]]:
    """Return the steps, and the work that waits for a maintenance window."""
    certificates = objects.desired_certificates(observed.key), observed.certificates, _rotation_context(app, observed)
    steps = apply_all(objects.supporting_objects(app, observed), objects.APPLYING) + certificate_steps(*certificates)
    if (preparation := rules.prepare(app, observed)) is not None:
        return merge_plans([Plan(steps), preparation]), ()
    replicas = None if observed.workload is None else observed.workload.replicas
    workload = Apply(objects.stateful_set(app, observed, len(observed.members)), replicas_seen=replicas)
    steps += (Step(workload, objects.APPLYING), *_schedule_steps(app, observed))
    base = Plan(hibernation.stopped_steps(steps) if stops else steps, requeue_after=POLL_SECONDS)
    if stops or observed.operations.hibernation.stopped:
        return base, ()
    first, last = ([partial(rule, app) for rule in group] for group in (_FIRST, _LAST))
    _, plan, deferred = select_rule([*first, *app.rules, *last], observed)
    expansion = volumes.expand(observed) or growth.grow_volumes(volumes.usages(app, observed)) or Plan()
    # A rule's steps are remediation: a rejected Service or CronJob must not block them.
    plan = replace(plan, steps=tuple(replace(step, healing=True) for step in plan.steps))
    return merge_plans([base, expansion, plan]), (*deferred, *filter(None, [deferred_ca_change(*certificates)]))


def _rotation_context(app: ReplicatedApplication, observed: ClusterObservation) -> RotationContext:
    ca, pods = observed.certificates.authority, [member.pod for member in observed.members if member.pod is not None]
    trusts = ca is not None and all(pod.annotations.get(objects.TRUST) == str(ca.trust) for pod in pods)
    settled = not observed.blocker and not rules.outdated_members(app, observed)
    return RotationContext(
        now=observed.now,
        annotations=observed.resource.metadata.annotations,
        all_trust=trusts and (settled or not pods),
        at_rest=settled or not pods,
        defers_restarts=observed.operations.window.defers(observed.certificates.expires),
    )


def _schedule_steps(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Step, ...]:
    schedules = {cron_job_name(observed.key.name, schedule.name): schedule for schedule in observed.spec.snapshots}
    jobs = {name: objects.snapshot_job(app, observed, s.destination, s) for name, s in schedules.items()}
    cron_jobs = (
        build_cron_job(name, jobs[name], s.schedule, suspend=s.suspend, time_zone=s.time_zone)
        for name, s in schedules.items()
        if not schedule_error(s.schedule, s.time_zone)
    )
    obsolete = snapshots.delete_obsolete_cron_jobs(observed.snapshots, observed.key.namespace, set(schedules))
    return (*apply_all(cron_jobs, "Scheduling snapshots"), *obsolete)


def _with_health(app: ReplicatedApplication, observed: ClusterObservation, plan: Plan) -> Plan:
    unhealthy = "; ".join(f"{member.name} {member.problem}" for member in observed.members if member.problem)
    serving = any(not m.problem and (app.leader is None or app.is_leader(observed, m)) for m in observed.members)
    progress = Condition("Progressing", "False", "Paused" if observed.spec.paused else "Settled")
    if plan.reasons:
        progress = Condition("Progressing", "True", plan.reasons[0].code, plan.reasons[0].message)
    usages = volumes.usages(app, observed)
    conditions = (
        Condition("Available", "True" if serving else "False", "Serving" if serving else "NotServing", unhealthy),
        Condition(
            "Degraded", "True" if unhealthy else "False", "MembersUnhealthy" if unhealthy else "Healthy", unhealthy
        ),
        progress,
        snapshots.snapshot_condition(observed.snapshots, observed.spec.snapshots, observed.now),
        growth.growth_condition(usages, "spec.storage.maxSize"),
        terminating_pvcs_condition(m.pvc.name for m in observed.members if m.pvc and m.pod and m.losing_volume),
    )
    return replace(
        plan,
        conditions=(*plan.conditions, *filter(None, conditions)),
        events=(*plan.events, *snapshots.snapshot_events(observed.snapshots, lambda taken: f"{taken.size} bytes")),
        metrics={**snapshots.snapshot_metrics(observed.snapshots), **growth.usage_metrics(usages)},
    )


def _status(app: ReplicatedApplication, observed: ClusterObservation) -> ClusterStatus:
    last, expires = observed.snapshots.last, observed.certificates.expires
    return replace(
        ClusterStatus() if app.status is None else app.status(observed),
        leader="" if app.leader is None else app.leader(observed),
        size=len(observed.members),
        ready_members=sum(not member.problem for member in observed.members),
        selector=",".join(map("=".join, objects.selector(app, observed.key).items())),
        snapshots=list(observed.snapshots.catalogue),
        last_snapshot_time=last.time if last else "",
        certificates_expire=timestamp(expires) if expires else "",
    )

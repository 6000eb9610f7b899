"""The conditions and status of a replicated cluster, in every state. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.control.admission import OperationType
from common.control.condition import timestamp
from common.control.objects.closed_service import closed_condition
from common.control.objects.pvc_protection import terminating_pvcs_condition
from common.control.plan import Condition, Plan, Reason
from common.features.volumes.report import report as report_volumes
from common.operations import hibernation, table
from common.operations.gate import waiting_message
from common.operations.report import OPERATION_WAITS, with_gate
from common.operations.resize.rules import with_resize_condition
from common.operations.settings import with_operations
from common.replicated import (
    certificates,
    creation,
    moves,
    operations,
    origin,
    recovery,
    scaling,
    volume_record,
    volumes,
)
from common.replicated.api import ClusterStatus
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import ClusterObservation, resizes_of
from common.replicated.resize import resize_application
from common.snapshot.copies.rules import copy_statuses, with_copy_status
from common.snapshot.schedules import rules as snapshots
from common.snapshot.schedules.schedule_metrics import schedule_metrics

_NOT_EDITS = (OperationType.SNAPSHOT, OperationType.MAINTENANCE, OperationType.HIBERNATE, OperationType.CA_ROTATION)
"""The members match the spec while these are requested, or another condition says that they do not."""


def report(
    app: ReplicatedApplication, observed: ClusterObservation, plan: Plan, deferred: Sequence[str]
) -> Plan[ClusterStatus]:
    """Add the status to the plan of the rules. `deferred` is the work for which the application has used `defer`."""
    gate = observed.gate
    if not observed.spec.paused:
        plan = replace(plan, reasons=_reasons(app, observed, plan))
    plan = with_gate(_with_health(app, observed, plan), gate)
    plan = with_operations(plan, observed.operations, observed.now, (*deferred, *gate.deferred))
    plan = with_resize_condition(plan, resize_application(app), resizes_of(observed))
    plan = with_copy_status(plan, observed.snapshots)
    plan = certificates.with_status(observed, plan)
    plan = _with_hibernation(observed, plan)
    plan = recovery.with_backup_search(app, observed, plan, decided=creation.is_decided(observed))
    if not app.reports_operations:
        plan = replace(plan, operations=())
    return plan.with_status(_status(app, observed))


def _reasons(app: ReplicatedApplication, observed: ClusterObservation, plan: Plan) -> tuple[Reason, ...]:
    """What needs manual action comes first, because a rule may only be waiting for its consequences."""
    unknown_data = creation.unknown_data_problem(observed)
    problems = filter(None, (creation.unmanaged_pvc_problem(app, observed), unknown_data, moves.problem(app, observed)))
    reasons = plan.reasons or tuple(_unfinished(app, observed))[:1]
    if reasons and (remedy := creation.remedy(observed)):
        reasons = (replace(reasons[0], message=f"{reasons[0].message.rstrip('.')}. {remedy}"), *reasons[1:])
    return tuple(dict.fromkeys((*problems, *reasons)))


def _unfinished(app: ReplicatedApplication, observed: ClusterObservation) -> Iterator[Reason]:
    """Yield why the cluster does not match its spec, although no rule has given a reason."""
    gate = observed.gate
    for member in (scaling.leaving_member(observed), moves.remaining_leader(app, observed)):
        if member is not None and app.is_leader(observed, member) and not gate.find(OperationType.SWITCHOVER):
            yield scaling.leader_must_change(observed, member.name)
    for member in observed.members:
        if member.problem:
            yield Reason("WaitingForMembers", f"{member.name} {member.problem}")
    for one in gate.operations:
        if one.type in (*table.STATES, *_NOT_EDITS) or gate.blocker(one) or one.obstacle == scaling.ANOTHER_LEADER:
            continue
        awaited = one.obstacle or f"a rule of {app.operator_name}"
        yield Reason(OPERATION_WAITS, waiting_message(one, awaited))


def _available(app: ReplicatedApplication, observed: ClusterObservation, unhealthy: str) -> Condition:
    if operations.is_serving(app, observed):
        return Condition("Available", "True", "Serving", unhealthy)
    if operations.can_serve(app, observed):
        return closed_condition(observed.key.name)
    return Condition("Available", "False", "NotServing", unhealthy)


def _with_health(app: ReplicatedApplication, observed: ClusterObservation, plan: Plan) -> Plan:
    unhealthy = "; ".join(f"{member.name} {member.problem}" for member in observed.members if member.problem)
    progress = Condition("Progressing", "False", "Paused" if observed.spec.paused else "Settled")
    if plan.reasons:
        progress = Condition("Progressing", "True", plan.reasons[0].code, plan.reasons[0].message)
    storage = report_volumes(volumes.volumes(app, observed))
    at_risk = (m for m in observed.members if m.pod and m.losing_volume and not volume_record.is_given_up(observed, m))
    conditions = (
        _available(app, observed, unhealthy),
        Condition(
            "Degraded", "True" if unhealthy else "False", "MembersUnhealthy" if unhealthy else "Healthy", unhealthy
        ),
        progress,
        snapshots.snapshot_condition(observed.snapshots, observed.spec.snapshots, observed.now),
        *storage.conditions,
        terminating_pvcs_condition(member.pvc.name for member in at_risk if member.pvc),
        moves.unmoved_condition(observed),
    )
    return replace(
        plan,
        conditions=(*plan.conditions, *filter(None, conditions)),
        events=(*plan.events, *snapshots.snapshot_events(observed.snapshots, lambda taken: f"{taken.size} bytes")),
        metrics={
            **snapshots.snapshot_metrics(observed.snapshots),
            **schedule_metrics(observed.snapshots, observed.spec.snapshots, observed.now),
            **storage.metrics,
        },
    )


def _with_hibernation(observed: ClusterObservation, plan: Plan) -> Plan:
    state = observed.operations.hibernation
    if not state.stopped and not operations.is_stopping(observed):
        blocker = hibernation.hibernation_blocker(observed.gate)
        return plan if blocker is None else hibernation.with_stop_blocker(plan, blocker)
    pods = [member.name for member in observed.members if member.pod]
    lost = (m for m in observed.members if m.losing_volume or not (m.pvc or m.has_unmanaged_pvc))
    stopped = hibernation.with_hibernation(plan, state, pods, missing_pvcs=[f"data-{m.name}" for m in lost])
    if not observed.spec.paused:
        return stopped
    paused = Condition("Progressing", "False", "Paused")
    return replace(stopped, conditions=tuple(paused if c.type == paused.type else c for c in stopped.conditions))


def _status(app: ReplicatedApplication, observed: ClusterObservation) -> ClusterStatus:
    last = observed.snapshots.last
    expires = observed.certificates.expires
    own = ClusterStatus() if app.status is None else app.status(observed)
    if (restored := origin.recorded(observed)) is not None and not app.redefines_status("restored_from"):
        own = replace(own, restored_from=restored.snapshot)
    return replace(
        own,
        leader="" if app.leader is None else app.leader(observed),
        size=len(observed.members),
        ready_members=sum(not member.problem for member in observed.members),
        selector=",".join(map("=".join, observed.selector.items())),
        snapshots=list(observed.snapshots.catalogue),
        last_snapshot_time=last.time if last else "",
        copies=copy_statuses(observed.snapshots) or own.copies,  # an application may have a field of this name
        certificates_expire=timestamp(expires) if expires else "",
    )

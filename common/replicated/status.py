"""The conditions and status of a replicated cluster, in every state. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.control.admission import OperationType
from common.control.objects.closed_service import closed_condition
from common.control.objects.pvc_protection import terminating_pvcs_condition
from common.control.plan import Condition, Plan, Reason
from common.engine.application import Outcome
from common.features.backups.copies.rules import copy_statuses
from common.features.backups.schedules.schedule_status import schedule_status
from common.operations import table
from common.operations.gate import waiting_message
from common.operations.report import OPERATION_WAITS
from common.replicated import (
    creation,
    moves,
    operations,
    origin,
    scaling,
    volume_record,
)
from common.replicated.api import ClusterStatus
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import ClusterObservation
from common.text import timestamp

_NOT_EDITS = (OperationType.SNAPSHOT, OperationType.MAINTENANCE, OperationType.HIBERNATE, OperationType.CA_ROTATION)
"""The members match the spec while these are requested, or another condition says that they do not."""


def explain(app: ReplicatedApplication, observed: ClusterObservation, plan: Plan) -> tuple[Reason, ...]:
    """Order the reasons. What needs manual action comes first, because a rule may only wait for its consequences."""
    unknown_data = creation.unknown_data_problem(observed)
    problems = filter(None, (creation.unmanaged_pvc_problem(app, observed), unknown_data, moves.problem(app, observed)))
    reasons = plan.reasons or tuple(_unfinished(app, observed))[:1]
    if reasons and (remedy := creation.remedy(observed)):
        reasons = (replace(reasons[0], message=f"{reasons[0].message.rstrip('.')}. {remedy}"), *reasons[1:])
    return (*problems, *reasons)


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


def health(app: ReplicatedApplication, observed: ClusterObservation, outcome: Outcome) -> Plan[ClusterStatus]:
    """Report the members."""
    reasons = outcome.work.reasons
    unhealthy = "; ".join(f"{member.name} {member.problem}" for member in observed.members if member.problem)
    progress = Condition("Progressing", "False", "Settled")
    if reasons:
        progress = Condition("Progressing", "True", reasons[0].code, reasons[0].message)
    at_risk = (m for m in observed.members if m.pod and m.losing_volume and not volume_record.is_given_up(observed, m))
    conditions = (
        _available(app, observed, unhealthy),
        Condition(
            "Degraded", "True" if unhealthy else "False", "MembersUnhealthy" if unhealthy else "Healthy", unhealthy
        ),
        progress,
        terminating_pvcs_condition((m.pvc.name for m in at_risk if m.pvc), can_snapshot=app.backups is not None),
        moves.unmoved_condition(observed),
    )
    return Plan(conditions=tuple(filter(None, conditions)), status=_status(app, observed))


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
        backup_schedules=[schedule_status(observed.snapshots, schedule) for schedule in observed.spec.snapshots],
        backup_locations=list(observed.snapshots.locations.statuses),
        copies=copy_statuses(observed.snapshots) or own.copies,  # an application may have a field of this name
        certificates_expire=timestamp(expires) if expires else "",
    )

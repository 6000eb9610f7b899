"""Plans one reconcile of a cluster, for every application. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial

from msgspec.structs import replace

from common.control.admission import Exemption, Operation, OperationType
from common.control.combine import combine
from common.control.plan import Plan, Refused
from common.engine.application import Application, Outcome, State
from common.engine.status import report
from common.features.backups.steps import first_snapshot_steps, resume_schedules, schedule_steps
from common.features.certificates import lifecycle
from common.features.hibernation.operations import hibernates
from common.features.hibernation.steps import stopped_steps
from common.features.resize.rules import resize_pods
from common.features.volumes import expansion
from common.features.volumes.rules import update_pvcs
from common.features.volumes.validation import validate_volumes
from common.operations import table
from common.operations.gate import Gate
from common.operations.window import deferred_work

_INDEPENDENT_OPERATIONS = (*table.STATES, OperationType.SNAPSHOT, OperationType.CREATE)
"""These need no rule of the cluster."""


def plan_cluster(app: Application) -> Plan:
    """Return the next steps of a cluster and its status. Raises Refused for a new cluster with an invalid spec."""
    try:
        app.validate()
        validate_volumes(app.volumes())
        outcome = _halt(app, _full_gate(app, Plan())) if app.cluster.paused else _reconcile(app)
    except Refused as rejection:
        operations = app.base_gate(is_valid=False).operations
        outcome = _halt(app, Gate(tuple(_await_valid_spec(app, one) for one in operations)), rejection)
    return report(app, outcome)


def _full_gate(app: Application, work: Plan) -> Gate:
    """No operation waits for an expansion, so the application's rules need not know of one."""
    growth = expansion.expansion_operation(app.volumes(), stopped=app.cluster.operations.hibernation.stopped)
    return app.full_gate(work).including(growth)


def _halt(app: Application, gate: Gate, rejection: Refused | None = None) -> Outcome:
    """Run no rule. A pause resumes the schedules, because the operation that suspended them now waits for its end."""
    state = State.PAUSED if app.cluster.paused else State.REJECTED
    resumed = tuple(resume_schedules(app.cluster.backups, gate))
    work = combine(app.safeguards(state), Plan(resumed))
    is_stopped = app.cluster.operations.hibernation.stopped
    return Outcome(state=state, work=work, gate=gate, rejection=rejection, is_stopped=is_stopped)


def _await_valid_spec(app: Application, operation: Operation) -> Operation:
    if operation.type in (*_INDEPENDENT_OPERATIONS, *app.independent_operations):
        return operation
    if operation.type is OperationType.HIBERNATE and operation.started:
        return operation
    if operation.type is OperationType.RESUME and not app.cluster.operations.hibernation.stopped:
        return operation  # the pods are starting already
    if Exemption.ROLLOUT_BEGUN in operation.exemptions:
        return operation
    return replace(operation, obstacle=operation.obstacle or "a valid spec")


def _reconcile(app: Application) -> Outcome:
    is_stopped = hibernates(app.cluster.operations.hibernation, partial(app.base_gate, is_valid=True))
    if (preparation := app.prepare()) is not None:
        work = combine(app.safeguards(State.PREPARING), preparation)
        return Outcome(state=State.PREPARING, work=work, gate=_full_gate(app, work), is_stopped=is_stopped)
    return _hibernate(app) if is_stopped else _run(app)


def _hibernate(app: Application) -> Outcome:
    work, gate = _carry_out(app, State.HIBERNATED, Plan())
    if app.cluster.operations.hibernation.requested or not app.may_resume():
        work = replace(work, steps=tuple(stopped_steps(work.steps, app.cluster.key, gate)))
    return Outcome(state=State.HIBERNATED, work=work, gate=gate, is_stopped=True)


def _run(app: Application) -> Outcome:
    decision, deferred = _first_plan(app.rules())
    work, gate = _carry_out(app, State.RUNNING, decision)
    if not any(step.admission for step in work.steps):  # a snapshot would fail if its member stops
        work = combine(work, Plan(first_snapshot_steps(app.cluster.backups, gate)))
    work = combine(work, update_pvcs(app.volumes()))  # last, because a storage quota can deny it for months
    if (driver := app.cluster.resize_driver) is not None:
        resize = resize_pods(driver, app.cluster.resizes, gate)
        # No failing step may delay a resize, but the rules have the more important reasons.
        work = combine(Plan(resize.steps), work, replace(resize, steps=()))
    return Outcome(state=State.RUNNING, work=work, gate=gate, deferred=deferred)


def _first_plan(results: Iterable[Plan | None]) -> tuple[Plan, tuple[str, ...]]:
    """Return the plan of the first rule that acts now, and the work of the earlier ones that wait for a window."""
    deferred: list[str] = []
    for plan in filter(None, results):
        work = deferred_work(plan)
        if work is None:
            return plan, tuple(deferred)
        deferred.append(work)
    return Plan(), tuple(deferred)


def _carry_out(app: Application, state: State, decision: Plan) -> tuple[Plan, Gate]:
    """Put the steps in order. A failure skips the rest, so those that no member depends on come last."""
    certificates = app.certificates(state)
    publication = None if certificates is None else lifecycle.publish(certificates)
    main = combine(app.safeguards(state), app.objects(state, decision), publication, decision)
    gate = _full_gate(app, main)
    schedules = Plan(schedule_steps(app.cluster.backups, gate))
    return combine(main, schedules, *app.independent_rules(state)), gate

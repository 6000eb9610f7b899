"""Assembles what a cluster reports. Every state goes through here, so none hides another. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.combine import combine
from common.control.plan import Condition, Plan, Reason, Refused, refused_plan, with_rejection
from common.control.verdict import HIBERNATED, MAINTENANCE_PENDING, OPERATIONS_IN_PROGRESS
from common.engine.application import Application, Outcome, State
from common.features.backups.report import report_backups
from common.features.certificates.report import report_certificates
from common.features.hibernation.status import report_blocked, report_missing_pvcs, report_stopped
from common.features.rebalance.rules import report_balance
from common.features.resize.rules import report_resize
from common.features.volumes.report import VOLUME_CONDITIONS
from common.features.volumes.report import report as report_volumes
from common.operations.report import report_gate
from common.operations.settings import Hibernation
from common.operations.window import report_window

PAUSED = Reason("Paused", "spec.paused is set; the operator makes no changes")
SHARED_CONDITIONS = frozenset(
    {"Balanced", "Degraded", HIBERNATED, MAINTENANCE_PENDING, OPERATIONS_IN_PROGRESS, *VOLUME_CONDITIONS}
)
"""The types of the conditions for operations and volumes. They are not derived if the health is provisional."""


def report(app: Application, outcome: Outcome) -> Plan:
    """Return the work of a reconcile together with the status."""
    outcome = replace(outcome, work=replace(outcome.work, reasons=tuple(dict.fromkeys(app.explain(outcome)))))
    rejection = outcome.rejection if outcome.state is State.REJECTED else None
    health = app.health(outcome)
    if health is None:
        return outcome.work if rejection is None else _reject_without_status(rejection, outcome.work)
    backups = _backups(app, outcome, rejection)
    own = app.findings(outcome, combine(health, backups))
    findings = (_certificates(app, outcome), *own, backups)  # a rejected search Job blocks no step
    if health.provisional:
        return combine(outcome.work, health, *findings)
    plan = combine(outcome.work, health, *findings, _features(app, outcome))
    plan = _stopped(app, outcome, plan) if outcome.is_stopped else combine(plan, report_blocked(outcome.gate))
    if outcome.is_halted:
        halt = PAUSED if rejection is None else rejection.reason
        plan = combine(Plan(reasons=(halt,)), plan, _without_progress(plan, halt))
    plan = combine(plan, report_gate(outcome.gate, plan.conditions))
    deferred = (*outcome.deferred, *outcome.gate.deferred)
    plan = combine(plan, report_window(app.cluster.operations.window, app.cluster.now, deferred, plan.conditions))
    return plan if rejection is None else with_rejection(rejection.reason, plan, rejection.requeue_after)


def _reject_without_status(rejection: Refused, safeguards: Plan) -> Plan:
    if safeguards == Plan():
        raise rejection
    return combine(refused_plan(rejection.reason, rejection.requeue_after), safeguards)


def _certificates(app: Application, outcome: Outcome) -> Plan | None:
    certificates = app.certificates(outcome.state)
    return None if certificates is None else report_certificates(certificates)


def _backups(app: Application, outcome: Outcome, rejection: Refused | None) -> Plan | None:
    if (backups := app.cluster.backups) is None:
        return None
    return report_backups(
        backups,
        outcome.gate,
        is_stopped=outcome.is_stopped,
        is_accepted=outcome.is_accepted,
        rejection=None if rejection is None else rejection.reason,
    )


def _stopped(app: Application, outcome: Outcome, plan: Plan) -> Plan:
    """A stopped cluster has no other metrics or reasons, so that no alert fires for an outage or for old snapshots."""
    hibernation = app.cluster.operations.hibernation
    if outcome.is_halted:
        hibernation = Hibernation(requested=True, stopped=True)  # nothing starts the pods
    stopped = report_stopped(hibernation, app.cluster.pods, plan.conditions)
    quiet = replace(plan, reasons=(), metrics={}, unready_pods=())
    return combine(quiet, stopped, report_missing_pvcs(app.missing_pvcs()))


def _features(app: Application, outcome: Outcome) -> Plan:
    cluster = app.cluster
    resize = None if cluster.resize_driver is None else report_resize(cluster.resize_driver, cluster.resizes)
    balance = report_balance(
        cluster.imbalance,
        settled=cluster.is_complete and outcome.state is State.RUNNING,
        moves=cluster.operations.rebalances,
        setting=app.rebalancing_setting,
    )
    return combine(report_volumes(app.volumes()), resize, balance)


def _without_progress(plan: Plan, halt: Reason) -> Plan | None:
    if all(condition.type != "Progressing" for condition in plan.conditions):
        return None
    return Plan(conditions=(Condition("Progressing", "False", halt.code, halt.message),))

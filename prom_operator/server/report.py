"""Collects the conditions and metrics of any kind of server."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Condition, Plan
from common.sdk.engine import PAUSED, SHARED_CONDITIONS, Outcome, State, combine
from common.sdk.operations import REBALANCING
from prom_operator.server.budgets.rules import BUDGETED, reconcile_budgets
from prom_operator.server.comparison.rules import MONITORING_LOST, comparison_condition
from prom_operator.server.conditions import report_conditions
from prom_operator.server.defaults.rules import PERSISTENT, RETENTION_FITS, defaults_conditions
from prom_operator.server.observation import Workload
from prom_operator.server.status import COMPLETE, PODS_KEPT, at_risk_conditions, available_condition
from prom_operator.server.volumes.moves import BLOCKED_MOVE_REASONS
from prom_operator.server.volumes.usage import unknown_usage_conditions
from prom_operator.server.workload.certificates import certificate_metrics

REQUEUE_UNWATCHED_SECONDS = 60.0
"""No event says that a snapshot request is gone, or that a Pending pod has become a case for a repair."""
REQUEUE_CROWDED_SECONDS = 120.0
"""No watch reports a new or uncordoned node."""
_OF_FILES = frozenset(
    {"Reconciled", COMPLETE, "ConfigurationChecked", "ConfigurationFits", "Configured", "RetentionApplied"}
)
"""Only a reconcile that builds the files derives these. Any other repeats them."""
_OF_OPERATIONS = SHARED_CONDITIONS | {BUDGETED, PERSISTENT, RETENTION_FITS}
"""A preliminary reconcile also repeats these."""


def is_preliminary(work: Plan) -> bool:
    """Whether a reconcile only reads or records something that the rules need."""
    return work.provisional and not work.decided


def preliminary_health(observed: Workload, work: Plan) -> Plan:
    """Report the pods, and repeat the other conditions."""
    repeated = tuple(condition for condition in observed.reported if condition.type in _OF_OPERATIONS)
    return Plan(conditions=tuple(_conditions(observed, work)) + repeated, provisional=True)


def health(observed: Workload, outcome: Outcome) -> Plan:
    """Report the pods, their volumes and their configuration. This also maintains the disruption budgets."""
    if is_preliminary(outcome.work):
        return preliminary_health(observed, outcome.work)
    is_rejected = outcome.state is State.REJECTED
    conditions = (
        *_conditions_in(observed, outcome),
        *unknown_usage_conditions(observed),
        *defaults_conditions(observed),
    )
    own: Plan = Plan(conditions=conditions, metrics=certificate_metrics(observed), refused=is_rejected)
    return combine(own, _budgets(observed, outcome.state), _poll(observed, outcome))


def _conditions_in(observed: Workload, outcome: Outcome) -> Iterator[Condition]:
    if not outcome.is_halted:
        yield from _conditions(observed, outcome.work)
        return
    yield available_condition(observed)
    if outcome.state is State.REJECTED and outcome.rejection is not None:
        yield Condition("Reconciled", "False", outcome.rejection.reason.code, outcome.rejection.reason.message)
    else:
        yield _rejected_edit(observed) or Condition("Reconciled", "Unknown", PAUSED.code, PAUSED.message)
    yield from at_risk_conditions(observed)
    yield from report_conditions(observed, refused=outcome.state is State.REJECTED)
    yield from filter(None, [comparison_condition(observed)])


def _conditions(observed: Workload, work: Plan) -> Iterator[Condition]:
    yield available_condition(observed)
    has_built_files = any(condition.type == "Reconciled" for condition in work.conditions)
    for condition in work.conditions if has_built_files else (c for c in observed.reported if c.type in _OF_FILES):
        yield (_unreconciled(observed, work) or condition) if condition.type == "Reconciled" else condition
    yield from at_risk_conditions(observed)
    yield from report_conditions(observed)
    yield from filter(None, [comparison_condition(observed)])


def _unreconciled(observed: Workload, work: Plan) -> Condition | None:
    """Waiting does not resolve a failed move or a stopped rollout, so Reconciled is then False."""
    failed = next((reason for reason in work.reasons if reason.code in (*BLOCKED_MOVE_REASONS, MONITORING_LOST)), None)
    if failed is not None:
        return Condition("Reconciled", "False", failed.code, failed.message)
    first = next((reason for reason in work.reasons if reason.code != REBALANCING), None)
    if observed.edit_rejected or first is None:
        return _rejected_edit(observed)
    return Condition("Reconciled", "True" if first.code == PODS_KEPT else "Unknown", first.code, first.message)


def _rejected_edit(observed: Workload) -> Condition | None:
    if not observed.edit_rejected:
        return None
    return Condition("Reconciled", "False", "SpecRejected", "The last edit is not applied; see Accepted.")


def _budgets(observed: Workload, state: State) -> Plan:
    """Existing budgets protect full and Terminating volumes under a rejected spec too."""
    budgets = reconcile_budgets(observed)
    if state is not State.PAUSED and (observed.budgets.own or state is not State.REJECTED):
        return budgets
    applied = observed.budgets.own.keys() >= set(observed.stateful_sets)
    return Plan(conditions=tuple(c for c in budgets.conditions if applied or c.status != "True"))


def _poll(observed: Workload, outcome: Outcome) -> Plan | None:
    is_starting = any(shard.has_starting_pod for shard in observed.shards)
    if observed.runs or (outcome.work.decided and is_starting):
        return Plan(requeue_after=REQUEUE_UNWATCHED_SECONDS)
    return Plan(requeue_after=REQUEUE_CROWDED_SECONDS) if observed.replicas_share_node else None

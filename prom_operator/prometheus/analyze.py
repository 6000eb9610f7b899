"""Turn the observed state of a Prometheus into a plan."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Plan
from common.sdk.engine import Outcome, combine
from common.sdk.recovery import report_search
from prom_operator.backup.class_schedules import class_schedule_steps
from prom_operator.prometheus.observation import Observation
from prom_operator.prometheus.rules import apply, prometheus_status, refuse_invalid
from prom_operator.prometheus.sidecar_secrets import first_secrets_annotation
from prom_operator.prometheus.upgrade import record_v2_defaults
from prom_operator.restore.backfill_rules import backfill_search, plan_backfill
from prom_operator.restore.initial_rules import (
    PROMETHEUS,
    await_initial_restore,
    data_origin,
    reported_search,
)
from prom_operator.server.analyze import ServerKind, analyze_workload


def analyze(observed: Observation) -> Plan:
    """Return the plan for one Prometheus or PrometheusAgent."""
    return analyze_workload(observed, ServerKind(refuse_invalid, _apply, prometheus_status, _findings))


def _findings(observed: Observation, outcome: Outcome) -> Plan:
    if not outcome.is_accepted:
        return report_search(reported_search(observed), PROMETHEUS, "undecided")
    return combine(
        None if outcome.is_halted else plan_backfill(observed),
        _report_search(observed),
        Plan(tuple(class_schedule_steps(observed.class_schedules))),
        Plan(annotations=first_secrets_annotation(observed)),
        None if outcome.is_halted else record_v2_defaults(observed),
    )


def _report_search(observed: Observation) -> Plan:
    if (search := backfill_search(observed)) is not observed.backup_search:
        observed = replace(observed, backup_search=search)
    return report_search(reported_search(observed), PROMETHEUS, data_origin(observed))


def _apply(observed: Observation) -> Plan:
    return await_initial_restore(observed, apply(observed))

"""Turn the observed state of a Prometheus into a plan."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Plan
from common.sdk.engine import Outcome, combine
from common.sdk.recovery import report_retirement, report_search, report_unused_request
from prom_operator.backup.class_schedules import class_schedule_steps
from prom_operator.prometheus.observation import Observation
from prom_operator.prometheus.rules import apply, prometheus_status, refuse_invalid
from prom_operator.prometheus.sidecar_secrets import first_secrets_annotation
from prom_operator.prometheus.upgrade import record_v2_defaults
from prom_operator.restore.backfill_rules import plan_backfill, report_backfill
from prom_operator.restore.initial_rules import (
    PROMETHEUS,
    await_initial_restore,
    data_origin,
    reported_search,
)
from prom_operator.restore.missing_history import server_ancestry
from prom_operator.restore.refresh_rules import refresh_clone
from prom_operator.server.analyze import ServerKind, analyze_workload


def analyze(observed: Observation) -> Plan:
    """Return the plan for one Prometheus or PrometheusAgent."""
    return analyze_workload(observed, ServerKind(refuse_invalid, _apply, prometheus_status, _findings))


def _findings(observed: Observation, outcome: Outcome) -> Plan:
    return combine(_report_backups(observed, outcome), refresh_clone(observed, outcome))


def _report_backups(observed: Observation, outcome: Outcome) -> Plan:
    search = reported_search(observed)
    origin = data_origin(observed)
    request = report_unused_request(replace(search, ancestry=search.ancestry or server_ancestry(observed)), origin)
    locations = Plan(annotations=observed.locations_record)
    retirement = report_retirement(search, PROMETHEUS.package, is_rejected=outcome.rejection is not None)
    if not outcome.is_accepted:
        return combine(request, locations, report_search(search, PROMETHEUS, "undecided"), retirement)
    backfill = None if origin == "undecided" else report_backfill(observed)
    return combine(
        None if outcome.is_halted else plan_backfill(observed),
        request,
        backfill or report_search(search, PROMETHEUS, origin),
        locations,
        Plan(tuple(class_schedule_steps(observed.class_schedules))),
        Plan(annotations=first_secrets_annotation(observed)),
        None if outcome.is_halted else record_v2_defaults(observed),
        retirement,
    )


def _apply(observed: Observation) -> Plan:
    return await_initial_restore(observed, apply(observed))

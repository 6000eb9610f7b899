"""Turn the observed state of a Prometheus into a plan."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Plan
from common.snapshot.recovery.search_rules import with_search
from prom_operator.controllers.prometheus.objects.sidecar_secrets import first_secrets_annotation
from prom_operator.controllers.prometheus.observation import Observation
from prom_operator.controllers.prometheus.rules.apply import apply, prometheus_status, refuse_invalid
from prom_operator.controllers.prometheus.rules.initial_restore import (
    PROMETHEUS,
    await_initial_restore,
    data_origin,
    reported_search,
)
from prom_operator.server.analyze import analyze_workload


def analyze(observed: Observation) -> Plan:
    """Return the plan for one Prometheus or PrometheusAgent."""
    plan = analyze_workload(observed, refuse_invalid, _apply, prometheus_status)
    if not (plan.refused or plan.provisional or observed.spec.paused):
        plan = replace(plan, annotations={**plan.annotations, **first_secrets_annotation(observed)})
    return with_search(plan, reported_search(observed), PROMETHEUS, data_origin(observed))


def _apply(observed: Observation) -> Plan:
    return await_initial_restore(observed, apply(observed))

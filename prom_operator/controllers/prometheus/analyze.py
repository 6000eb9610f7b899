"""Turn the observed state of a Prometheus into a plan."""

from __future__ import annotations

from common.control.plan import Plan
from prom_operator.controllers.prometheus import rules
from prom_operator.controllers.prometheus.observation import Observation
from prom_operator.server.analyze import analyze_workload


def analyze(observed: Observation) -> Plan:
    """Return the plan for one Prometheus or PrometheusAgent."""
    return analyze_workload(observed, rules.refuse_invalid, rules.apply, rules.prometheus_status)

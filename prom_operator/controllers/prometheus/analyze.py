"""From what is seen of a Prometheus to what is done next."""

from __future__ import annotations

from common.control.plan import Plan
from prom_operator.controllers.prometheus.observation import Observation
from prom_operator.controllers.prometheus.rules import (
    apply,
    ignored_field_conditions,
    prometheus_status,
    refuse_invalid,
)
from prom_operator.server.analyze import analyze_workload


def analyze(observed: Observation) -> Plan:
    """The plan for one Prometheus. Pure."""
    return analyze_workload(observed, refuse_invalid, apply, prometheus_status, ignored_field_conditions(observed))

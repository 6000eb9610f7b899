"""Turn the observed state of an Alertmanager into a plan."""

from __future__ import annotations

from common.sdk import Plan
from prom_operator.alertmanager.observation import Observation
from prom_operator.alertmanager.rules import apply, report_unapplied_config
from prom_operator.alertmanager.validation import refuse_invalid
from prom_operator.server.analyze import ServerKind, analyze_workload


def analyze(observed: Observation) -> Plan:
    """Return the plan for one Alertmanager."""
    return analyze_workload(observed, ServerKind(refuse_invalid, apply, findings=report_unapplied_config))

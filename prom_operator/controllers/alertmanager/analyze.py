"""Turn the observed state of an Alertmanager into a plan."""

from __future__ import annotations

from common.sdk import Plan
from prom_operator.controllers.alertmanager.observation import Observation
from prom_operator.controllers.alertmanager.rules.apply import apply, with_unapplied_config
from prom_operator.controllers.alertmanager.rules.validation import refuse_invalid
from prom_operator.server.analyze import analyze_workload
from prom_operator.server.rules.status import workload_status


def analyze(observed: Observation) -> Plan:
    """Return the plan for one Alertmanager."""
    plan = analyze_workload(observed, refuse_invalid, apply, workload_status)
    return with_unapplied_config(observed, plan)

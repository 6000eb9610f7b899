"""Turn the observed state of a ThanosRuler into a plan."""

from __future__ import annotations

from common.sdk import Plan
from prom_operator.controllers.thanos_ruler.observation import Observation
from prom_operator.controllers.thanos_ruler.rules import apply, refuse_invalid
from prom_operator.server.analyze import ServerKind, analyze_workload


def analyze(observed: Observation) -> Plan:
    """Return the plan for one ThanosRuler."""
    return analyze_workload(observed, ServerKind(refuse_invalid, apply))

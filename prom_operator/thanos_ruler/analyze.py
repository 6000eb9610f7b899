"""Turn the observed state of a ThanosRuler into a plan."""

from __future__ import annotations

from common.sdk import Plan
from prom_operator.server.analyze import ServerKind, analyze_workload
from prom_operator.thanos_ruler.observation import Observation
from prom_operator.thanos_ruler.rules import apply, refuse_invalid


def analyze(observed: Observation) -> Plan:
    """Return the plan for one ThanosRuler."""
    return analyze_workload(observed, ServerKind(refuse_invalid, apply))

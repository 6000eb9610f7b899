"""From what is seen of a Prometheus to what is done next."""

from __future__ import annotations

from common.control.plan import Plan
from prom_operator.observation import Observation
from prom_operator.report import remarks, status_of
from prom_operator.rules.analysis import analysis
from prom_operator.rules.apply import apply
from prom_operator.rules.refuse import refuse_invalid


def analyze(seen: Observation) -> Plan:
    """The plan for one Prometheus. Pure."""
    return analysis(seen, refuse_invalid, apply, status_of, remarks(seen))

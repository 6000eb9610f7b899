"""From what is seen of a ThanosRuler to what is done next."""

from __future__ import annotations

from common.control.plan import Plan
from prom_operator.ruler import names
from prom_operator.ruler.observation import Observation
from prom_operator.ruler.rules.apply import apply
from prom_operator.ruler.rules.refuse import refuse_invalid
from prom_operator.rules.analysis import analysis
from prom_operator.servers.report import status


def analyze(seen: Observation) -> Plan:
    """The plan for one ThanosRuler. Pure."""
    return analysis(seen, refuse_invalid, apply, lambda one: status(one, names.pod_selector(one.name)))

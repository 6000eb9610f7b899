"""From what is seen of an Alertmanager to what is done next."""

from __future__ import annotations

from common.control.plan import Plan
from prom_operator.alertmanager import names
from prom_operator.alertmanager.observation import Observation
from prom_operator.alertmanager.rules.apply import apply
from prom_operator.alertmanager.rules.refuse import refuse_invalid
from prom_operator.rules.analysis import analysis
from prom_operator.servers.report import status


def analyze(seen: Observation) -> Plan:
    """The plan for one Alertmanager. Pure."""
    return analysis(seen, refuse_invalid, apply, lambda one: status(one, names.pod_selector(one.name)))

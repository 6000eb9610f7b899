"""An upgrade to Prometheus 3 waits for a rule that it would silence, with the real controllers."""

import base64
import gzip

import pytest

from common.kube.resource import SECRET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of
from prom_operator.api.v1_rehearsal import KIND
from tests.conformance.prom.adapter import Prometheus

UPGRADE = {"version": "v3.14.0"}


def apply(scenario, kind, name, spec):
    scenario.user.apply(
        {"apiVersion": "monitoring.coreos.com/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}, plan=False
    )


def apply_rule(scenario, matcher):
    rule = {"record": "slo:fast", "expr": f"sum(requests_bucket{{{matcher}}})"}
    apply(scenario, "PrometheusRule", "slo", {"groups": [{"name": "g", "rules": [rule]}]})


def versions(scenario):
    return {scenario.adapter.version_of(pod) for pod in scenario.adapter.members()}


def configuration(scenario):
    encoded = scenario.kubernetes.api.get(SECRET, "prometheus-db")["data"]["prometheus.yaml.gz"]
    return gzip.decompress(base64.b64decode(encoded)).decode()


@pytest.fixture
def scenario():
    with open_scenario(Prometheus) as scenario:
        apply_rule(scenario, 'le="1"')
        scenario.user.edit({"spec": {"version": "v2.53.3", "ruleSelector": {}}})
        scenario.user.submit()
        scenario.settle()
        yield scenario


@pytest.mark.parametrize("remedy", ["fix", "accept"])
def test_the_upgrade_waits_while_monitors_are_still_applied(scenario, remedy):
    scenario.user.edit({"spec": UPGRADE})
    apply(scenario, "ServiceMonitor", "shop", {"selector": {}, "endpoints": [{"port": "web"}]})
    scenario.wait(300)
    assert versions(scenario) == {"2.53.3"}
    assert "/shop/0" in configuration(scenario)
    accepted = condition_of(scenario.user.cluster, "Accepted")
    assert (accepted["status"], accepted["reason"]) == ("False", "BreakingChanges")
    assert "/slo: in rule slo:fast" in accepted["message"]

    if remedy == "fix":
        apply_rule(scenario, r'le=~"1(\\.0)?"')
    else:
        scenario.user.annotate("triad.dev/accept-risks", "BreakingChanges")
    assert scenario.wait(60, lambda: "3.14.0" in versions(scenario))
    assert "fallback_scrape_protocol" not in configuration(scenario)
    scenario.settle()
    assert versions(scenario) == {"3.14.0"}
    assert "fallback_scrape_protocol: PrometheusText0.0.4" in configuration(scenario)


def test_a_rehearsal_fails_until_the_risk_is_accepted(scenario):
    scenario.request("snapshot")
    scenario.settle()

    def rehearse():
        template = scenario.user.cluster["spec"] | UPGRADE
        name = scenario.user.run(KIND.resource, {"prometheusName": "db", "template": template, "members": 1})
        scenario.settle()
        return scenario.kubernetes.api.get(KIND.resource, name)["status"]

    failed = rehearse()
    assert failed["phase"] == "Failed"
    assert "/slo: in rule slo:fast" in failed["message"]
    scenario.user.annotate("triad.dev/accept-risks", "BreakingChanges")
    passed = rehearse()
    assert passed["phase"] == "Succeeded", passed["message"]
    assert any("BreakingChanges is accepted" in note for note in passed["unchecked"])

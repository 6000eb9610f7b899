"""All shipped rules together, with their real durations: each situation raises exactly the listed alerts.

A scenario has `series` with a sample each minute, in which `$name` stands for the labels below. `firing` lists every
alert at some times, and `details` are promtool's own alert tests.
"""

import subprocess
from collections import Counter
from functools import cache
from pathlib import Path
from string import Template

import pytest
import yaml

from common.resources.decode import decode
from common.workload.version import Version
from deploy.install.kubeconfig import ROOT
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.config.rule_files.generate import SelectedRule, rule_file
from tests.support.prom.promtool import promtool

FILES = sorted(Path(__file__).with_name("alert_scenarios").glob("*.yaml"))
SCENARIOS = [scenario for file in FILES for scenario in yaml.safe_load(file.read_text())]
KINDS = {
    "etcd": "EtcdCluster.data.triad.dev",
    "es": "ElasticsearchCluster.data.triad.dev",
    "config": "ElasticsearchConfig.data.triad.dev",
    "user": "EtcdUser.data.triad.dev",
    "snapshot": "EtcdSnapshot.data.triad.dev",
    "prom": "Prometheus.monitoring.coreos.com",
    "postgres": "PostgresCluster.example.triad.dev",
}
LABELS = {name: f'kind="{kind}", namespace="shop", name="db"' for name, kind in KINDS.items()}
HEALTHY_OPERATOR = {'triad_managed_resources{controller="other", namespace="default"}': "1x3000"}
FIRING = 'count by (alertname) (ALERTS{alertstate="firing", alertname!="Watchdog"})'

pytestmark = pytest.mark.timeout(1500)  # without a cache, promtool is built first


@cache
def shipped_groups(enforced_label):
    groups = []
    for file in sorted((ROOT / "deploy/monitoring").glob("*.yaml")):
        resource = decode(PROMETHEUS_RULE_KIND, yaml.safe_load(file.read_text()))
        written = rule_file(SelectedRule("default", file.stem, "u", resource.spec), Version(3, 5, 0), enforced_label)
        assert isinstance(written, str), written
        groups += yaml.safe_load(written)["groups"]
    return groups


def expectation(time, alerts):
    samples = [{"labels": f'{{alertname="{name}"}}', "value": count} for name, count in Counter(alerts).items()]
    return {"eval_time": time, "expr": FIRING, "exp_samples": samples}


@pytest.mark.parametrize("scenario", SCENARIOS, ids=lambda scenario: scenario["name"])
def test_scenario(scenario, tmp_path):
    groups = shipped_groups(scenario.get("enforcedNamespaceLabel", ""))
    series = scenario.get("operator", HEALTHY_OPERATOR) | scenario.get("series", {})
    test = {
        "interval": "1m",
        "input_series": [{"series": Template(name).substitute(LABELS), "values": series[name]} for name in series],
        "promql_expr_test": [expectation(time, alerts) for time, alerts in scenario["firing"].items()],
        "alert_rule_test": scenario.get("details", []),
    }
    suite = {"rule_files": ["rules.yaml"], "group_eval_order": [group["name"] for group in groups], "tests": [test]}
    (tmp_path / "rules.yaml").write_text(yaml.safe_dump({"groups": groups}))
    (tmp_path / "test.yaml").write_text(yaml.safe_dump(suite))
    done = subprocess.run([promtool(), "test", "rules", tmp_path / "test.yaml"], capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr

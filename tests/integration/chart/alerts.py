"""Evaluates alerts with promtool on what running operators export."""

import json
import time
import urllib.request
from pathlib import Path

from prometheus_client.parser import text_string_to_metric_families

from tests.integration.chart.commands import CommandFailed, run
from tests.support.prom.promtool import promtool

RULES = Path(__file__).with_name("prometheus-operator-alerts.yaml")
MINUTES = 10


def selector(labels):
    return ", ".join(f"{name}={json.dumps(value)}" for name, value in labels.items())


class Alerts:
    """Continues for ten minutes what the operators have done since this object was created."""

    def __init__(self, folder, ports, target_labels, selected_labels):
        self._folder = folder
        self._ports = ports
        self._target = target_labels
        (folder / "rules.yaml").write_text(RULES.read_text().replace("$TARGET", selector(selected_labels)))
        self._promtool = promtool()
        self._since, self._before = time.monotonic(), self.scrape()
        self.mismatch = ""

    def scrape(self):
        """Return the value of each series."""
        series = {}
        for port in self._ports:
            with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics", timeout=30) as answer:
                families = text_string_to_metric_families(answer.read().decode())
            for sample in (s for family in families for s in family.samples if s.name.startswith("prometheus_op")):
                labels = self._target | {"instance": str(port)} | sample.labels
                series[f"{sample.name}{{{selector(labels)}}}"] = sample.value
        return series

    def are_firing(self, *expected):
        """Whether exactly these alerts fire. Each is its name, followed by any controller and resource labels."""
        minutes = (time.monotonic() - self._since) / 60
        inputs = []
        for series, value in self.scrape().items():
            step = (value - self._before.get(series, 0)) / minutes if "_total{" in series else 0
            inputs.append({"series": series, "values": f"{value:f}+{step:f}x{MINUTES}"})
        labels = (dict(zip(("alertname", "controller", "resource"), a.split(), strict=False)) for a in expected)
        check = {
            "expr": "group by (alertname, controller, resource) (ALERTS)",
            "eval_time": f"{MINUTES}m",
            "exp_samples": [{"labels": f"{{{selector(found)}}}", "value": 1} for found in labels],
        }
        test = {"rule_files": ["rules.yaml"], "tests": [{"input_series": inputs, "promql_expr_test": [check]}]}
        (self._folder / "test.yaml").write_text(json.dumps(test))
        command = ("env", "AWS_EC2_METADATA_DISABLED=true", self._promtool)
        try:
            run(*command, "test", "rules", self._folder / "test.yaml")
        except CommandFailed as error:
            self.mismatch = str(error)
            return False
        return True

"""A healthy kube-prometheus-stack gets no finding from an offline plan."""

import json

from tests.support.cli.gitops import text
from tests.support.prom.stack import stack


def test_stack_passes_without_a_finding(plan):
    code, out, err = plan(text(*stack()), "--offline", "-o", "json")
    data = json.loads(out)
    assert [(entry["name"], finding) for entry in data["resources"] for finding in entry["findings"]] == []
    assert (code, err, data["notChecked"], data["verdict"]) == (0, "", [], "passed")
    assert {"Prometheus", "Alertmanager", "ServiceMonitor", "PrometheusRule"} == {
        entry["kind"] for entry in data["resources"]
    }

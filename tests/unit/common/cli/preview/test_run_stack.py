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


def test_fault_in_the_stack_is_its_only_finding(plan):
    manifests = stack()
    (service,) = (found for found in manifests if (found["kind"], found["metadata"]["name"]) == ("Service", "etcd"))
    service["spec"]["ports"][0]["name"] = "renamed"
    resources = json.loads(plan(text(*manifests), "--offline", "-o", "json")[1])["resources"]
    found = [(entry["name"], finding["field"]) for entry in resources for finding in entry["findings"]]
    assert found == [("etcd", "spec.endpoints[0].port")]

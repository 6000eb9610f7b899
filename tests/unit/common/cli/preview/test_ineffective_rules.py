"""`triad plan --offline` warns of a rule whose namespace matcher the operator would replace."""

import json

import pytest
import yaml

V1 = "monitoring.coreos.com/v1"
RULE = {"groups": [{"name": "pods", "rules": [{"alert": "Down", "expr": 'up{namespace="db"} == 0'}]}]}
ENFORCING = {"ruleSelector": {}, "enforcedNamespaceLabel": "namespace"}
EXEMPT = {"excludedFromEnforcement": [{"resource": "prometheusrules", "namespace": "shop", "name": "pods"}]}


@pytest.mark.parametrize(
    ("kind", "spec"), [("Prometheus", ENFORCING), ("ThanosRuler", ENFORCING | {"queryEndpoints": ["query:9090"]})]
)
def test_a_rule_for_another_namespace_is_reported_until_it_is_exempt(plan, kind, spec):
    def findings(server):
        manifests = [
            {
                "apiVersion": V1,
                "kind": "PrometheusRule",
                "metadata": {"name": "pods", "namespace": "shop"},
                "spec": RULE,
            },
            {"apiVersion": V1, "kind": kind, "metadata": {"name": "main", "namespace": "shop"}, "spec": server},
        ]
        code, output = plan(yaml.safe_dump_all(manifests), "--offline", "-o", "json")[:2]
        assert code == 0
        (entry,) = (entry for entry in json.loads(output)["resources"] if entry["name"] == "pods")
        return [(item["reason"], item["field"]) for item in entry["findings"]]

    assert findings(spec) == [("NamespaceEnforced", "spec.groups[0].rules[0].expr")]
    assert findings(spec | EXEMPT) == []

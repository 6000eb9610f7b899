"""`triad plan --offline` for clusters with a class."""

import json

import pytest

from tests.support.cli.gitops import MONITORING, document, text

OURS = "data.triad.dev/v1"
NODES = [{"name": "all", "count": 3}]
CASES = {
    "etcd": (document(OURS, "EtcdCluster", "db"), "EtcdClass", {"version": "3.6.16", "size": 5}, 5),
    "es": (
        document(OURS, "ElasticsearchCluster", "db"),
        "ElasticsearchClass",
        {"version": "8.19.0", "nodeSets": NODES},
        3,
    ),
    "prometheus": (document(MONITORING, "Alertmanager", "db"), "PrometheusClass", {"alertmanager": {"replicas": 2}}, 2),
}
STANDARD = document(OURS, "EtcdClass", "standard", spec={"defaults": {"version": "3.6.16", "size": 5}})
NAMED = document(OURS, "EtcdCluster", "db", spec={"className": "standard", "size": 3})


def report(plan, *documents, flags=()):
    code, out, _ = plan(text(*documents), "--offline", "-o", "json", *flags)
    return code, json.loads(out)


def cluster_of(output):
    return next(found for found in output["resources"] if found["name"] == "db")


@pytest.mark.parametrize(("cluster", "kind", "defaults", "pods"), CASES.values(), ids=CASES)
def test_a_manifest_that_is_only_a_name_gets_the_default_class(plan, cluster, kind, defaults, pods):
    code, output = report(plan, cluster, document(OURS, kind, "standard", spec={"default": True, "defaults": defaults}))
    assert (code, len(cluster_of(output)["added"])) == (0, pods)
    assert {value["source"] for value in cluster_of(output)["effectiveSpec"]["values"]} == {"class"}


def test_each_value_has_its_source(plan):
    code, out, _ = plan(text(STANDARD, NAMED), "--offline")
    assert code == 0
    assert "spec.size: 3 (from the manifest)" in out
    assert "spec.version: 3.6.16 (from the class)" in out


@pytest.mark.parametrize(
    "documents",
    [
        pytest.param([NAMED], id="named class"),
        pytest.param([CASES["etcd"][0]], id="default class"),
        pytest.param([NAMED, STANDARD | {"spec": {"namespaceSelector": {"matchLabels": {"a": "b"}}}}], id="namespace"),
    ],
)
def test_what_is_not_in_the_input_is_not_checked(plan, documents):
    code, output = report(plan, *documents)
    assert (code, output["verdict"], cluster_of(output)["added"]) == (0, "incomplete", [])
    assert [(found["cause"], found["name"]) for found in output["notChecked"]] == [("absent", "db")]
    assert report(plan, *documents, flags=("--fail-on", "unchecked"))[0] == 3


@pytest.mark.parametrize(("label", "code"), [("gold", 0), ("silver", 1)])
def test_a_namespace_in_the_input_decides_whether_it_may_use_the_class(plan, label, code):
    selective = STANDARD | {"spec": STANDARD["spec"] | {"namespaceSelector": {"matchLabels": {"tier": "gold"}}}}
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default", "labels": {"tier": label}}}
    found, output = report(plan, NAMED, selective, namespace)
    assert (found, output["notChecked"]) == (code, [])


def test_a_spec_without_a_class_still_needs_its_version(plan):
    code, output = report(plan, document(OURS, "EtcdCluster", "db", spec={"size": 3}))
    assert (code, [finding["field"] for finding in output["findings"]]) == (1, ["spec.version"])

"""`triad plan` places each finding about an annotation at its line, once."""

import pytest

PROMETHEUS = ("monitoring.coreos.com/v1", "Prometheus", "{}")
ETCD = ("data.triad.dev/v1", "EtcdCluster", "{version: 3.6.16}")
SEARCH = ("data.triad.dev/v1", "ElasticsearchCluster", "{version: 8.19.0, nodeSets: [{name: all, count: 3}]}")
MONITOR = ("monitoring.coreos.com/v1", "PodMonitor", "{selector: {}}")


def manifest(kind, *annotations):
    head = "apiVersion: {}\nkind: {}\nspec: {}\nmetadata:\n  name: db\n  annotations:\n".format(*kind)
    return head + "".join(f"    triad.dev/{annotation}\n" for annotation in annotations)


@pytest.mark.parametrize("kind", [PROMETHEUS, ETCD, SEARCH, MONITOR], ids=lambda kind: kind[1])
def test_unknown_annotation_fails_the_plan(plan, kind):
    code, out, _ = plan(manifest(kind, "color: red"), "--offline")
    assert (code, out.count("db.yaml:7: metadata.annotations['triad.dev/color']: Unknown annotation")) == (1, 1)
    assert "will be created" in out


@pytest.mark.parametrize("kind", [PROMETHEUS, ETCD, SEARCH], ids=lambda kind: kind[1])
@pytest.mark.parametrize("name", ["restore-form", "restore", "recover-from"])
def test_new_cluster_does_not_start_empty(plan, kind, name):
    code, out, _ = plan(manifest(kind, f"{name}: optional", "color: red"), "--offline")
    assert code == 1
    assert "is rejected by the operator" in out and "would start empty" in out
    assert "db.yaml:8:" in out


def test_value_that_two_conditions_report_is_listed_once(plan):
    assert plan(manifest(PROMETHEUS, "disruption-budget: always"), "--offline")[1].count("'always'") == 1

"""`triad plan --offline`, and the errors that come before any request. There is no kubeconfig."""

import json

import pytest

ETCD = """\
apiVersion: data.triad.dev/v1
kind: EtcdCluster
metadata:
  name: db
  namespace: team
spec:
  size: 3
  version: 3.6.16
"""
PROMETHEUS = "apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: p}\nspec:\n  version: v1.8.0\n"


def test_new_cluster_among_foreign_documents(plan):
    code, out, _ = plan(f"{ETCD}---\napiVersion: v1\nkind: Service\nmetadata: {{name: web}}\n", "--offline")
    assert code == 0
    assert out.splitlines() == [
        "EtcdCluster team/db will be created",
        "  Add        db-0, db-1, db-2",
        "",
        "Unrelated: Service (1).",
        "Plan: 1 to create; 3 pods added.",
    ]


def test_rejection_names_the_line(plan):
    code, out, _ = plan(PROMETHEUS, "--offline")
    assert code == 1
    assert "Prometheus default/p is rejected by the operator\n  Error      db.yaml:5: spec.version: 1.8.0" in out


@pytest.mark.parametrize(
    ("more", "flags", "error"),
    [
        ("  storge: {}\n", (), "db.yaml:9: spec.storge: Unknown field. Did you mean storage?"),
        ("  size: 5\n", (), "db.yaml:9: spec.size: Duplicate key"),
        ("", ("-n", "other"), "db.yaml:5: metadata.namespace: team differs from --namespace other"),
    ],
)
def test_invalid_file_is_an_error(plan, more, flags, error):
    code, out, err = plan(ETCD + more, *flags, "-o", "json")
    assert (code, json.loads(out)["resources"]) == (1, [])
    assert f"error: {error}" in err


def test_empty_input_does_not_pass_a_gate(plan):
    assert plan("# helm failed\n", "--fail-on", "restart") == (1, "", "error: The input has no objects.\n")


@pytest.mark.parametrize("flags", [("--offline", "--fail-on", "restart"), ("--fail-on", "restarts"), ("--fail-on", "")])
def test_gate_that_cannot_be_evaluated_is_a_usage_error(plan, flags):
    assert plan(ETCD, *flags)[0] == 2


def test_objects_in_the_files_exist(plan):
    labels = "{app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: p}"
    stateful_set = f"apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: prometheus-p, labels: {labels}}}\n"
    code, out, _ = plan(f"{PROMETHEUS.replace('v1.8.0', 'v3.5.0')}---\n{stateful_set}", "--offline")
    assert code == 0
    assert "will be updated\n  Note       Next: Recreating StatefulSet prometheus-p" in out


@pytest.mark.parametrize(
    "foreign",
    [
        "{apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {name: a}}",
        "{apiVersion: apps/v1, kind: StatefulSet, spec: {template: {spec: {containers: [{image: bitnami/etcd:3.5}]}}}}",
        "image: {registry: docker.io, repository: bitnamilegacy/elasticsearch}",
    ],
)
def test_manifest_of_another_operator_or_chart_points_to_the_migration_page(plan, foreign):
    assert "To move the cluster, see docs/migrating.md" in plan(foreign, "--offline")[2]
    assert plan(f"{ETCD}---\n{foreign}", "--offline")[2] == ""


def test_secret_that_the_api_server_cannot_store_is_an_error(plan):
    secret = f"apiVersion: v1\nkind: Secret\nmetadata: {{name: a}}\nstringData: {{a: {'x' * (1 << 20)}"
    assert plan(secret + "}", "--offline")[0] == 0
    assert "1,048,577 bytes, but a Secret holds at most 1,048,576" in plan(secret + "x}", "--offline")[2]


def test_last_of_two_with_one_name_is_planned(plan):
    assert plan(f"{PROMETHEUS.replace('v1.8.0', 'v3.5.0')}---\n{PROMETHEUS}", "--offline")[0] == 1

from pathlib import Path

import pytest

from common.cli.applications import applications
from common.manifests.check import MAX_FINDINGS, check_documents
from common.manifests.read import read_manifests
from etcd_operator.operator import OPERATOR as ETCD

ROOT = Path(__file__).parents[4]
KINDS = [kind for app in applications() for kind in (*app.operator().kinds, *app.operator().dependents)]


def header(kind="EtcdCluster", api_version="data.triad.dev/v1"):
    return f"apiVersion: {api_version}\nkind: {kind}\nmetadata: {{name: a}}\n"


CLUSTER = header() + "spec:\n  version: 3.6.16\n"
SEARCH = header("ElasticsearchCluster") + "spec:\n  version: 8.19.0\n"
PROMETHEUS = header("Prometheus", "monitoring.coreos.com/v1") + "spec:\n"


@pytest.fixture
def findings(tmp_path):
    def run(text, kinds=KINDS, **options):
        file = tmp_path / "f.yaml"
        file.write_text(text)
        found = check_documents(read_manifests([str(file)]), kinds, **options)
        return [("" if f.error else "warning ") + str(f).removeprefix(f"{file}:") for f in found]

    return run


def test_the_examples_have_no_findings():
    documents = read_manifests([str(ROOT / "deploy/*/examples")])
    assert len(documents) > 10
    assert check_documents(documents, KINDS) == []


def test_all_findings_are_reported_in_the_order_of_the_lines(findings):
    text = """  replicas: 5
  storge: {size: 100Gi}
  tls: {mode: Off}
  snapshots:
  - name: s
    destination: {bucket: "s3://bkt/x", endpoint: "minio:9000"}
    retention: {maxAge: 30 days}
  service: {nodePort: 30000}
  paused: "true"
  paused: false
"""
    assert findings(CLUSTER + text) == [
        "6: spec.replicas: Unknown field. Did you mean size?",
        "7: spec.storge: Unknown field. Did you mean storage?",
        "8: spec.tls.mode: Expected CertManager, Disabled, Off, Own or Secrets, but got a boolean. "
        'YAML reads an unquoted Off as a boolean: write Disabled, or "Off" in quotes',
        "10: spec.snapshots[0].schedule: Required, but missing. Cron expression, macro such as @daily, or interval "
        "such as @every 2h",
        "11: spec.snapshots[0].destination.bucket: Expected a bucket name such as my-backups, without s3:// or a path"
        ". Did you mean bkt?",
        "11: spec.snapshots[0].destination.endpoint: Expected a URL such as https://s3.example.com, including http:// "
        "or https://. Did you mean https://minio:9000?",
        "12: spec.snapshots[0].retention.maxAge: Expected a duration such as 12h, 30d or 2w. Did you mean 30d?",
        "13: spec.service: nodePort requires type NodePort or LoadBalancer; set the type, or remove nodePort",
        "15: spec.paused: Duplicate key, which replaces the one on line 14. Remove one of them",
    ]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("apiVersion: v1\nkind: secret\nstringData: {a: b}", "2: kind: Expected Secret or ConfigMap"),
        ("apiVersion: v1\ndata: {a: b}", "kind: Expected Secret or ConfigMap"),
        (CLUSTER + "  tsl: {}", "6: spec.tsl: Unknown field. Did you mean tls?"),
        (CLUSTER + "  pod_template: {}", "6: spec.pod_template: Unknown field. Did you mean podTemplate?"),
        (CLUSTER + "  storageClassName: a", "6: spec.storageClassName: Unknown field. Did you mean storage.storageCl"),
        (CLUSTER + "  colour: red", "6: spec.colour: Unknown field"),
        (CLUSTER + "size: 5", "6: size: Unknown field. Indent it under spec"),
        (CLUSTER + "  tls: {mode: own}", "but got 'own'. Did you mean Own?"),
        (CLUSTER + "  service: {annotations: {a/b: no}}", "6: spec.service.annotations['a/b']: Expected a string, but"),
        (CLUSTER + "  storage: {storageClassName: n}", "off as booleans: put the value in quotes"),
        (CLUSTER + "  storage: {claimSpec: {accessModes: a}}", "claimSpec.accessModes: Expected a list, but got a str"),
        (CLUSTER + "  auth: {users: [{name: a}, {name: a}]}", "users[1]: Has the same name as spec.auth.users[0]"),
        (CLUSTER.replace("3.6.16", "3.6"), "5: spec.version: Expected a version such as 3.6.16, but got a number"),
        (CLUSTER.replace("name: a", "name: a, lables: {}"), "3: metadata.lables: Unknown field. Did you mean labels?"),
        (CLUSTER.replace("name: a", "name: a, labels: {b: 1}"), "3: metadata.labels.b: Expected a string"),
        (CLUSTER.replace("name: a", "name: My_DB"), "3: metadata.name: Expected a lower-case DNS name"),
        (CLUSTER.replace("name: a", ""), "3: metadata.name: Required, but missing"),
        (CLUSTER + "  size: 5\n  <<: {size: 3}", "7: spec.size: Duplicate key, which replaces the one on line 6"),
        (CLUSTER + "kind: ConfigMap", "6: kind: Duplicate key, which replaces the one on line 2. Separate the docum"),
        (SEARCH + "  nodeSets: [{name: a, replicas: 3}]", "nodeSets[0].replicas: Unknown field. Did you mean count?"),
        (SEARCH + "  nodeSets: [{name: a}]\n  tls: {mode: off}", "write Disabled"),
        (PROMETHEUS + "  replicas: two", "5: spec.replicas: Expected an integer"),
        (header("Cluster", "etcd.coreos.com/v1beta1") + "spec:\n  Size: x", "5: spec.size: Expected an integer"),
    ],
)
def test_a_mistake_is_one_error(findings, text, expected):
    [finding] = findings(text)
    assert expected in finding
    assert not finding.startswith("warning")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (PROMETHEUS + "  retension: 1d", "5: spec.retension: Unknown field. Did you mean retention?"),
        (PROMETHEUS + "  replicas: 1\n  replicas: 2", "6: spec.replicas: Duplicate key"),
        (CLUSTER + "  size: 3\n  size: 3", "7: spec.size: Duplicate key"),
        (f"{CLUSTER}---\n{CLUSTER}", "9: metadata.name: Replaces the EtcdCluster of the same name at "),
        (
            header("EtcdCluster", "etcd.database.coreos.com/v1beta2")
            + "spec:\n  Size: 3\n  version: ''\n  suspend: true",
            "7: spec.suspend: Has no effect (unknown field; did you mean paused?)",
        ),
        (
            CLUSTER + "  podTemplate: {spec: {containers: [{name: etcd, env: [{name: A, value: on}]}]}}",
            "6: spec.podTemplate.spec.containers[0].env[0].value: Kubernetes expects a string here, but YAML reads",
        ),
        (header("Dashboard", "monitoring.coreos.com/v1"), "2: kind: Not served"),
    ],
)
def test_what_kubectl_may_accept_without_harm_is_a_warning(findings, text, expected):
    [finding] = findings(text)
    assert finding.startswith(f"warning {expected}")


@pytest.mark.parametrize(
    "text",
    [
        CLUSTER + "  size: null\n  colour: null\n  service: {annotations: {a: null}}\nstatus: {}",
        CLUSTER + "  <<: {size: 3}\n  size: 5.0",
        CLUSTER.replace("name: a", "name: a, namespace: '', creationTimestamp: null"),
        "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: []",
        "replicaCount: 3\nkind: Prometheus",
        "apiVersion: v2\nname: chart",
        header("ConfigMap", "v1") + "data: {a: 1, a: 2}",
        header("Cluster", "postgresql.cnpg.io/v1"),
        header("EtcdCluster", "operator.etcd.io/v1alpha1"),
        header("ServiceMonitor", "azmonitoring.coreos.com/v1"),
        header("PodMonitoring", "monitoring.googleapis.com/v1"),
        header("Subscription", "operators.coreos.com/v1alpha1"),
    ],
)
def test_valid_and_foreign_documents_have_no_findings(findings, text):
    assert findings(text) == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (header("EtcdCluser"), "2: kind: Not served. Did you mean EtcdCluster?"),
        (header("etcd"), "2: kind: Not served. Did you mean Etcd"),
        (header(api_version="data.triad.dev/v1alpha1"), "1: apiVersion: Not served. Did you mean data.triad.dev/v1?"),
        (header(api_version="triad.io/v1"), "1: apiVersion: Not served. Did you mean data.triad.dev/v1?"),
        (header(api_version="data.triad.dev"), "1: apiVersion: Not served. Did you mean data.triad.dev/v1?"),
        (header(api_version="apps/v1"), "1: apiVersion: Not served. Did you mean data.triad.dev/v1?"),
        (header().replace("apiVersion", "apiversion"), "1: apiVersion: Required, but missing. Did you mean data.tri"),
        (header().replace("kind: EtcdCluster\n", ""), "1: kind: Required, but missing"),
        (header("Prometheus"), "1: apiVersion: Not served. Did you mean monitoring.coreos.com/v1?"),
        (
            header("Probe", "monitoring.coreos.io/v1"),
            "1: apiVersion: Not served. Did you mean monitoring.coreos.com/v1",
        ),
        (header("Database"), "2: kind: Not served, so the document is skipped. The kinds of data.triad.dev are Elas"),
    ],
)
def test_a_near_miss_of_a_served_kind_is_an_error(findings, text, expected):
    [finding] = findings(text)
    assert finding.startswith(expected)


@pytest.mark.parametrize("application", applications(), ids=lambda application: application.package)
def test_one_operator_does_not_mistake_the_kinds_of_another_for_typos(findings, application):
    own = (*application.operator().kinds, *application.operator().dependents)
    others = [header(kind.resource.kind, kind.resource.api_version) for kind in KINDS if kind not in own]
    assert findings("---\n".join(others), own, complete=False) == []


def test_the_findings_of_a_document_are_bounded(findings):
    found = findings(CLUSTER + "".join(f"  field{n}: 1\n" for n in range(5000)), ETCD.kinds)
    assert len(found) == MAX_FINDINGS + 1
    assert found[-1] == "1: Stopped checking this document after 100 findings"


def test_no_finding_quotes_a_password(findings):
    snapshot = (
        header("EtcdSnapshot") + "spec: {clusterName: a, destination: {bucket: 12345, endpoint: 'http://a:12345@b'}}"
    )
    found = findings(snapshot)
    assert len(found) == 2
    assert "12345" not in " ".join(found)

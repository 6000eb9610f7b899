"""Real faults reach a webhook through Prometheus and Alertmanager, and healthy clusters send nothing."""

from contextlib import ExitStack

import pytest

from deploy.install.empty_start import start_empty
from deploy.install.images import make_images
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from deploy.local import settings
from tests.e2e.alerts import clusters, pipeline
from tests.e2e.conftest import FAILED
from tests.e2e.dump import dump
from tests.e2e.prom.conftest import Server
from tests.support.crds import await_crd

APPLICATIONS = ("etcd", "es", "postgres", "prometheus")
BACKUP_ALERTS = {
    *(("BackupFailing", name) for name in APPLICATIONS),
    ("RestoreDrillFailed", "etcd"),
    ("etcdContinuousBackupDown", "etcd"),
}
OTHER_ALERTS = {
    ("BackupCopyFailing", "etcd"),
    ("BackupOverdue", "overdue"),
    ("ClusterUnavailable", "pending"),
    ("ClientRestartRequired", "rotated"),
    ("CertificateExpiring", "provided"),
    ("CertificateExpiring", "web"),
    ("etcdMembersNotScraped", "provided"),
}
OUTAGE_ALERTS = {("ElasticsearchDown" if name == "es" else "ClusterUnavailable", name) for name in APPLICATIONS}
BLIND_ALERTS = {("AlertRulesRestricted", "triad-etcd"), ("OperatorMetricsMislabeled", "etcd-operator")}
OPERATOR_FAULTS = {
    "postgres-operator": {"replicas": 0},
    "etcd-operator": {"template": {"spec": {"nodeSelector": clusters.NO_NODE}}},
    "es-operator": {"template": {"spec": {"automountServiceAccountToken": False}}},
}
"""Scaled to zero, Pending, and in a crash loop."""


@pytest.fixture
def installations(cluster, kubeconfig, operators):
    make_images(kubeconfig, "postgres-17.9", "postgres-operator")
    name = "postgres-operator"
    file = ROOT / "deploy/examples/postgres/deployment.yaml"
    example = Installation(file, pipeline.EXAMPLE_NAMESPACE, name, f"app.kubernetes.io/name={name}")
    example.apply(cluster)
    example.wait(cluster)
    await_crd(cluster, "postgresclusters.example.triad.dev")
    yield {installation.deployment: installation for installation in (*operators, example)}
    example.delete_deployment(cluster)
    for installation in operators:
        installation.delete_deployment(cluster)
        installation.apply(cluster)
    for installation in operators:
        installation.wait(cluster)


@pytest.fixture
def pager(cluster, kubeconfig, namespace, installations):
    instance = settings.instance_of(kubeconfig)
    assert instance, "Only the local cluster can reach the test's webhook"
    with pipeline.listening_pager(str(instance.host_address)) as pager, ExitStack() as cleanup:
        for manifest in (*pipeline.shipped_objects(), *pipeline.discovery_rights(namespace)):
            cluster.apply(manifest, namespace)
            cleanup.callback(cluster.delete_manifest, manifest, namespace)
        for manifest in pipeline.servers(pager.url):
            cluster.apply(manifest, namespace)
        yield pager


@pytest.fixture
def faulty_namespaces(cluster, operators, namespace, bucket, leaving, request):
    """A quota applies to a whole namespace, so there is one for the outages and one for the other faults."""
    names = (f"{namespace}-down", f"{namespace}-other")
    for name in names:
        cluster.apply(pipeline.manifest("v1", "Namespace", name))
        bucket.give_access(cluster, name)
    yield names
    if request.node.stash.get(FAILED, False):
        dump(cluster, operators, names, f"{request.node.nodeid}-faulty")
    for name in names:
        cluster.delete("v1", "Namespace", None, name)
        leaving.append(name)


def await_true(server, name, type_):
    query = f'triad_resource_condition{{name="{name}", type="{type_}", status="True"}}'
    eventually(lambda: State(bool(server.query(query)), "no such series"), 180, query)


def forbid(cluster, namespace, resource):
    cluster.apply(pipeline.manifest("v1", "ResourceQuota", "none", spec={"hard": {resource: "0"}}), namespace)


def break_operator(cluster, installation, fault):
    """A rolling update would keep the working pod."""
    spec = {"strategy": {"type": "Recreate", "rollingUpdate": None}, **fault}
    cluster.patch("apps/v1", "Deployment", installation.namespace, installation.deployment, {"spec": spec})


def test_delivery(cluster, installations, namespace, bucket, pager, faulty_namespaces):
    down, other = faulty_namespaces
    server = Server(cluster, namespace, "main")
    for manifest in clusters.failing_backups(bucket):
        applied = cluster.apply(manifest, down)
        if manifest["kind"] != "PrometheusSnapshot":
            start_empty(cluster, applied)  # the search for earlier backups cannot read the missing bucket
    for where, manifests in ((other, clusters.other_faults(other, bucket)), (namespace, clusters.quiet(bucket))):
        for manifest in manifests:
            cluster.apply(manifest, where)
    for name in ("overdue", "rotated", "resumed"):
        await_true(server, name, "Ready")
    forbid(cluster, other, "count/jobs.batch")
    # After a routine rotation the deadline is years away. Without the old key, it comes with the next renewal.
    assert cluster.delete("v1", "Secret", other, "rotated-ca")
    cluster.patch(clusters.V1, "EtcdCluster", namespace, "resumed", {"spec": {"hibernated": True}})
    await_true(server, "healthy", "ContinuousBackupHealthy")
    cluster.apply(clusters.standby(namespace, bucket), namespace)

    pager.wait_for(BACKUP_ALERTS, 300)
    pager.wait_for(BLIND_ALERTS, 30, server="blind")
    await_true(server, "standby", "Standby")
    for name in ("resumed", "hibernated-es", "hibernated-postgres", "hibernated-prometheus"):
        await_true(server, name, "Hibernated")
    for name in APPLICATIONS:
        await_true(server, name, "Available")
    assert pager.received(namespace=down, severity="critical") == set()

    cluster.patch(clusters.V1, "EtcdCluster", namespace, "resumed", {"spec": {"hibernated": False}})
    forbid(cluster, down, "pods")
    eventually(lambda: State(bool(cluster.get("v1", "ResourceQuota", down, "none")["status"]), "not in effect"), 30)
    cluster.request("DELETE", cluster.path("v1", "Pod", down), {"gracePeriodSeconds": 1})
    pager.wait_for(OUTAGE_ALERTS | OTHER_ALERTS, 200)
    await_true(server, "resumed", "Available")
    assert server.query(f'triad_cluster_starting{{namespace="{down}"}}') == []
    pages = server.query(f'ALERTS{{namespace="{down}", severity="critical", alertstate="firing"}}')
    assert len(pages) == len(APPLICATIONS), pages
    homes = {installation.namespace for installation in installations.values()}
    assert [alert for home in homes for alert in pager.received(namespace=home)] == []

    for name, fault in OPERATOR_FAULTS.items():
        break_operator(cluster, installations[name], fault)
    gone = {("OperatorGone", name) for name in OPERATOR_FAULTS}
    pager.wait_for(gone, 150)

    assert {alert for home in homes for alert in pager.received(namespace=home)} == gone
    assert pager.received(namespace=namespace) == set()
    assert pager.received(alertname="AlertRulesRestricted") == set()

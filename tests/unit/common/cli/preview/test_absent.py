"""What depends on an object that the plan does not have is not checked. It is neither an error nor a silent pass."""

import json
from types import SimpleNamespace
from typing import NamedTuple

import pytest

from common.cli import applications
from common.cli.api import Api
from common.cli.preview.absent import ReferenceCheck
from common.cli.preview.coverage import Ledger
from common.cli.preview.result import Preview
from common.kube.errors import Forbidden, NotFound
from common.manifests.document import Document, Position
from common.testing.kubernetes.transport import ACCESS
from tests.support.cli.gitops import MONITORING, document, elasticsearch, etcd, prometheus, text
from tests.support.sample_application import CACHE

OURS = "data.triad.dev/v1"
SAMPLE = "sample.triad.dev/v1"
COREOS = "etcd.database.coreos.com/v1beta2"
BUCKET = {"bucket": "backups"}
SECRET = document("v1", "Secret", "other", stringData={"password": "example-password"})
CONFIG_MAP = document("v1", "ConfigMap", "other")
STORAGE_CLASS = document("storage.k8s.io/v1", "StorageClass", "other", provisioner="example.com/disk")
SERVICE_ACCOUNT = document("v1", "ServiceAccount", "other")
SERVICE = document("v1", "Service", "other")
PVC = document("v1", "PersistentVolumeClaim", "other")
CLAIM = {"resources": {"requests": {"storage": "1Gi"}}}
BASE = {"route": {"receiver": "team"}, "receivers": [{"name": "team"}]}


class Case(NamedTuple):
    resource: dict
    field: str
    named: dict


def resource(kind, api_version=OURS, name="one", **spec):
    return document(api_version, kind, name, spec=spec)


def within(namespace, manifest):
    return {**manifest, "metadata": {**manifest["metadata"], "namespace": namespace}}


def cache(name="db", **spec):
    return resource("CacheCluster", SAMPLE, name, version="1", **spec)


def durable(name="p", **claim):
    return prometheus(name, storage={"volumeClaimTemplate": {"spec": CLAIM | claim}})


def node_set(**storage):
    return elasticsearch(nodeSets=[{"name": "all", "count": 1, "storage": {"size": "1Gi", **storage}}])


def pod(**spec):
    return {"podTemplate": {"spec": spec}}


def issued_by(kind, group="cert-manager.io"):
    cluster = etcd(tls={"mode": "CertManager", "issuerRef": {"name": "other", "kind": kind, "group": group}})
    cluster["metadata"]["annotations"] = {"triad.dev/accept-risks": "SharedIssuer"}
    return Case(cluster, "spec.tls.issuerRef.name", document(f"{group}/v1", kind, "other"))


def legacy_elasticsearch(**spec):
    nodes = {"master-node-replicas": 1, "data-node-replicas": 1, "data-volume-size": "1Gi"}
    return resource("ElasticsearchCluster", "enterprises.upmc.com/v1", **nodes, **spec)


def of_cluster(kind, cluster, **spec):
    field = "prometheusName" if cluster["kind"] == "Prometheus" else "clusterName"
    api_version = SAMPLE if cluster["apiVersion"] == SAMPLE else OURS
    return Case(resource(kind, api_version, **{field: cluster["metadata"]["name"]}, **spec), f"spec.{field}", cluster)


def snapshot(prefix, **spec):
    return resource(f"{prefix}Snapshot", name="other", destination=BUCKET, **spec)


FROM_SNAPSHOT = {"snapshotName": "other"}
FROM_BUCKET = {"destination": BUCKET}
PASSWORD = {"name": "other", "key": "password"}
SCHEDULE = {"name": "daily", "schedule": "@daily"}
CASES = [
    Case(etcd(auth={"rootPasswordSecret": PASSWORD}), "spec.auth.rootPasswordSecret", SECRET),
    Case(elasticsearch(secureSettings=["other"]), "spec.secureSettings[0]", SECRET),
    Case(prometheus(imagePullSecrets=[{"name": "other"}]), "spec.imagePullSecrets[0]", SECRET),
    Case(
        resource("PodMonitor", MONITORING, selector={}, podMetricsEndpoints=[{"bearerTokenSecret": PASSWORD}]),
        "spec.podMetricsEndpoints[0].bearerTokenSecret",
        SECRET,
    ),
    Case(
        resource("Alertmanager", MONITORING),
        "spec.configSecret",
        document("v1", "Secret", "alertmanager-one", stringData={"alertmanager.yaml": json.dumps(BASE)}),
    ),
    Case(prometheus(configMaps=["other"]), "spec.configMaps[0]", CONFIG_MAP),
    Case(
        cache(**pod(volumes=[{"name": "extra", "configMap": {"name": "other"}}])),
        "spec.podTemplate.spec.volumes[0].configMap",
        CONFIG_MAP,
    ),
    Case(
        legacy_elasticsearch(cerebro={"image": "cerebro:0.9.4", "configuration": "other"}),
        "spec.cerebro.configuration",
        CONFIG_MAP,
    ),
    Case(etcd(storage={"storageClassName": "other"}), "spec.storage.storageClassName", STORAGE_CLASS),
    Case(cache(storage={"storageClassName": "other"}), "spec.storage.storageClassName", STORAGE_CLASS),
    Case(node_set(storageClassName="other"), "spec.nodeSets[0].storage.storageClassName", STORAGE_CLASS),
    Case(durable(storageClassName="other"), "spec.storage.volumeClaimTemplate.spec.storageClassName", STORAGE_CLASS),
    Case(legacy_elasticsearch(storage={"storage-class": "other"}), "spec.storage.storage-class", STORAGE_CLASS),
    Case(
        etcd(storage={"volumeAttributesClassName": "other"}),
        "spec.storage.volumeAttributesClassName",
        document("storage.k8s.io/v1", "VolumeAttributesClass", "other"),
    ),
    Case(
        etcd(snapshots=[SCHEDULE | {"destination": {"volume": {"claimName": "other"}}}]),
        "spec.snapshots[0].destination.volume.claimName",
        PVC,
    ),
    Case(
        prometheus(volumes=[{"name": "extra", "persistentVolumeClaim": {"claimName": "other"}}]),
        "spec.volumes[0].persistentVolumeClaim.claimName",
        PVC,
    ),
    Case(etcd(**pod(serviceAccountName="other")), "spec.podTemplate.spec.serviceAccountName", SERVICE_ACCOUNT),
    Case(cache(**pod(serviceAccountName="other")), "spec.podTemplate.spec.serviceAccountName", SERVICE_ACCOUNT),
    Case(elasticsearch(serviceAccountName="other"), "spec.serviceAccountName", SERVICE_ACCOUNT),
    Case(prometheus(serviceAccountName="other"), "spec.serviceAccountName", SERVICE_ACCOUNT),
    Case(
        prometheus(priorityClassName="other"),
        "spec.priorityClassName",
        document("scheduling.k8s.io/v1", "PriorityClass", "other"),
    ),
    Case(
        etcd(**pod(runtimeClassName="other")),
        "spec.podTemplate.spec.runtimeClassName",
        document("node.k8s.io/v1", "RuntimeClass", "other"),
    ),
    Case(prometheus(serviceName="other"), "spec.serviceName", SERVICE),
    Case(
        prometheus(alerting={"alertmanagers": [{"name": "other", "namespace": "alerts", "port": "web"}]}),
        "spec.alerting.alertmanagers[0].name",
        within("alerts", SERVICE),
    ),
    Case(
        resource("Alertmanager", MONITORING, alertmanagerConfiguration={"name": "other"}),
        "spec.alertmanagerConfiguration.name",
        resource("AlertmanagerConfig", "monitoring.coreos.com/v1beta1", "other", **BASE),
    ),
    issued_by("Issuer"),
    issued_by("ClusterIssuer"),
    issued_by("VaultIssuer", "example.com"),
    of_cluster("EtcdSnapshot", etcd(), destination=BUCKET),
    of_cluster("EtcdSnapshot", resource("EtcdCluster", COREOS, "db", size=3, version="3.5.21"), destination=BUCKET),
    of_cluster("EtcdRestore", etcd(), source=FROM_BUCKET),
    of_cluster("EtcdUser", etcd(auth={}), permissions=[{"access": "Read", "key": "/shop/", "prefix": True}]),
    of_cluster("EtcdRehearsal", etcd(), template=etcd()["spec"]),
    of_cluster("ElasticsearchSnapshot", elasticsearch(), destination=BUCKET),
    of_cluster("ElasticsearchRestore", elasticsearch(), source=FROM_BUCKET),
    of_cluster("ElasticsearchUser", elasticsearch(), roles=["viewer"]),
    of_cluster("ElasticsearchConfig", elasticsearch(), clusterSettings={"action.auto_create_index": "false"}),
    of_cluster("ElasticsearchRehearsal", elasticsearch(), template=elasticsearch()["spec"]),
    of_cluster("PrometheusSnapshot", durable(), destination=BUCKET),
    of_cluster("PrometheusSnapshot", durable(), destination=BUCKET, schedule="@daily"),
    of_cluster("PrometheusRehearsal", durable(), template=durable()["spec"]),
    of_cluster("CacheSnapshot", cache(), destination=BUCKET),
    Case(
        resource("EtcdRestore", COREOS, "db", etcdCluster={"name": "db"}, s3={"path": "backups/db", "awsSecret": "s3"}),
        "spec.etcdCluster.name",
        etcd(),
    ),
    Case(etcd(restoreFrom=FROM_SNAPSHOT), "spec.restoreFrom.snapshotName", snapshot("Etcd", clusterName="db")),
    Case(
        elasticsearch(restoreFrom=FROM_SNAPSHOT),
        "spec.restoreFrom.snapshotName",
        snapshot("Elasticsearch", clusterName="search"),
    ),
    Case(
        resource("ElasticsearchRestore", clusterName="new", source={"clusterName": "search"}),
        "spec.source.clusterName",
        elasticsearch(),
    ),
    Case(
        resource("PrometheusRestore", prometheusName="new", source=FROM_SNAPSHOT, template=durable()["spec"]),
        "spec.source.snapshotName",
        snapshot("Prometheus", prometheusName="p"),
    ),
]
every_case = pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case.resource['kind']}-{case.field}")


@pytest.fixture(autouse=True)
def registered_application(monkeypatch):
    entry_point = SimpleNamespace(name="cache", module="tests.support.sample_application", load=lambda: CACHE)
    entry_points = [*applications._entry_points(), entry_point]
    monkeypatch.setattr(applications, "_entry_points", lambda: entry_points)
    applications.applications.cache_clear()
    yield
    applications.applications.cache_clear()


@pytest.fixture
def offline(plan):
    def run(*documents, code=0):
        result, out, err = plan(text(*documents), "--offline", "-o", "json")
        assert result == code, out + err
        return json.loads(out)

    return run


@every_case
def test_named_object_is_not_checked_until_it_is_in_the_input(offline, case):
    data = offline(case.resource)
    (line,) = (entry for entry in data["notChecked"] if entry["field"] == case.field)
    assert (data["verdict"], line["cause"]) == ("incomplete", "absent")
    assert line["message"].startswith(case.named["kind"])
    assert f"{case.named['metadata']['name']} is not in the input" in line["message"]
    for guess in ("not exist", "not found", "There is no", "to be created"):
        assert guess not in json.dumps(data["resources"])

    assert case.field not in {entry["field"] for entry in offline(case.resource, case.named)["notChecked"]}


class RefusingApi(Api):
    """Serves every kind, and answers each read of an object with one error."""

    def __init__(self, error):
        super().__init__(ACCESS, None)
        self._error = error

    def served(self, resource):
        return {resource.plural}

    def request(self, *args, **kwargs):
        raise self._error


def live(manifest, error):
    """Return the preview of a new resource, and what is not checked."""
    given = Document(manifest, "db.yaml", Position(1))
    preview = Preview(given.api_version, given.kind, "default", given.name, "create", document=given)
    ledger = Ledger()
    (preview,) = ReferenceCheck([given], "default", RefusingApi(error), ledger).run([preview])
    return preview, ledger.close([given], [given], ()).unchecked


@every_case
def test_named_object_is_not_checked_if_the_user_may_not_read_it(case):
    preview, unchecked = live(case.resource, Forbidden(403, "Forbidden", ""))
    assert ("unread", case.field) in {(entry.cause, entry.field) for entry in unchecked}
    assert (preview.findings, preview.forecast.messages) == ((), ())


def test_object_that_is_known_to_be_missing_is_reported():
    server = prometheus(serviceAccountName="other", serviceName="other", priorityClassName="system-node-critical")
    preview, unchecked = live(server, NotFound(404, "NotFound", ""))
    assert [(finding.field, finding.error) for finding in preview.findings] == [("spec.serviceAccountName", True)]
    assert (preview.forecast.messages, unchecked) == (("Service other does not exist yet.",), ())


def test_object_of_another_namespace_does_not_count(offline):
    assert offline(prometheus(serviceAccountName="other"), within("elsewhere", SERVICE_ACCOUNT))["notChecked"]


def test_absent_object_hides_no_other_mistake(offline):
    schedule = snapshot("Prometheus", prometheusName="p", schedule="30 25 * * *")
    assert "hour" in str(offline(schedule, code=1)["resources"])
    base = {"name": "other", "global": {"jira": {"apiURL": "https://jira.example.com"}}}
    alertmanager = resource("Alertmanager", MONITORING, version="v0.25.0", alertmanagerConfiguration=base)
    assert "global.jira" in str(offline(alertmanager, code=1)["resources"])


def test_absent_base_configuration_gets_the_warning_of_an_absent_secret(offline):
    (entry,) = offline(resource("Alertmanager", MONITORING, alertmanagerConfiguration={"name": "main"}))["resources"]
    (finding,) = entry["findings"]
    assert finding["message"] == "AlertmanagerConfig default/main was not checked; add it to the files"


NAME = "kubernetes.io/metadata.name"
TENANTS = {"key": "platform", "operator": "NotIn", "values": ["true"]}
READS_FILE = {"selector": {}, "endpoints": [{"port": "metrics", "bearerTokenFile": "/var/run/token"}]}


@pytest.mark.parametrize(
    ("selector", "labels", "verdict"),
    [
        ({"matchExpressions": [TENANTS]}, None, "incomplete"),
        ({"matchLabels": {"platform": "false"}}, None, "incomplete"),
        ({"matchLabels": {NAME: "ingress"}, "matchExpressions": [TENANTS]}, None, "incomplete"),
        ({"matchLabels": {NAME: "shop"}, "matchExpressions": [TENANTS]}, None, "passed"),
        ({"matchExpressions": [{"key": NAME, "operator": "NotIn", "values": ["ingress"]}]}, None, "passed"),
        ({"matchLabels": {NAME: "ingress"}}, None, "failed"),
        ({}, None, "failed"),
        ({"matchExpressions": [TENANTS]}, {"platform": "true"}, "passed"),
        ({"matchExpressions": [TENANTS]}, {}, "failed"),
        ({"matchLabels": {NAME: "ingress"}}, {}, "failed"),
    ],
)
def test_labels_of_a_namespace_are_not_guessed(offline, selector, labels, verdict):
    """The plan fails exactly if the server is known to select the monitor."""
    server = prometheus(
        serviceMonitorSelector={}, serviceMonitorNamespaceSelector=selector, arbitraryFSAccessThroughSMs={"deny": True}
    )
    documents = [server, within("ingress", resource("ServiceMonitor", MONITORING, **READS_FILE))]
    if labels is not None:
        documents.append({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "ingress", "labels": labels}})
    data = offline(*documents, code=int(verdict == "failed"))
    assert data["verdict"] == verdict
    lines = [(entry["kind"], "labels of Namespace ingress" in entry["message"]) for entry in data["notChecked"]]
    assert lines == ([("ServiceMonitor", True)] if verdict == "incomplete" else [])


@pytest.mark.parametrize(
    ("server", "prefix", "selected"),
    [
        ("ThanosRuler", "rule", resource("PrometheusRule", MONITORING, groups=[])),
        ("Alertmanager", "alertmanagerConfig", resource("AlertmanagerConfig", f"{MONITORING}alpha1", **BASE)),
    ],
)
def test_other_servers_guess_no_labels_either(offline, server, prefix, selected):
    spec = {f"{prefix}Selector": {}, f"{prefix}NamespaceSelector": {"matchExpressions": [TENANTS]}}
    if server == "ThanosRuler":
        spec["queryEndpoints"] = ["query:9090"]
    data = offline(resource(server, MONITORING, **spec), within("ingress", selected))
    assert selected["kind"] in {entry["kind"] for entry in data["notChecked"]}

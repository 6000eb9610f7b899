"""Classes on a real API server: what the CRDs default and require, who writes a record, and what the command shows."""

import asyncio
import subprocess
from contextlib import closing
from functools import partial

import pytest
import yaml

from common.cli.api import Api
from common.cli.backup.subject import find_subject
from common.cli.backup.target import choose_target
from common.control.key import Key
from common.control.process.source import ResourceSource, live_world
from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.resource import CRD
from deploy.local.tools import tool
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.operator import OPERATOR as PROMETHEUS
from tests.support.cli.gitops import MONITORING, document
from tests.support.waiting import eventually

OURS = "data.triad.dev/v1"
RULER = {"queryEndpoints": ["query:9090"]}


@pytest.fixture
def kubectl(triad, namespace):
    """Runs as the namespace's admin."""

    def run(*arguments, manifest=None, check=True):
        command = [tool("kubectl"), f"--kubeconfig={triad.kubeconfig}", *arguments]
        done = subprocess.run(command, input=yaml.safe_dump(manifest), capture_output=True, text=True)
        assert (done.returncode == 0) == check, done.stderr
        return done.stdout + done.stderr

    return run


@pytest.fixture
def default_class(cluster, namespace):
    """Creates a default class that has the namespace's name, and selects only that."""
    created = []

    def create(kind, defaults):
        selector = {"matchLabels": {"kubernetes.io/metadata.name": namespace}}
        spec = {"default": True, "namespaceSelector": selector, "defaults": defaults}
        created.append(document(OURS, kind, namespace, spec=spec))
        cluster.apply(created[-1])

    yield create
    for manifest in created:
        cluster.delete_manifest(manifest)


@pytest.fixture
def record(kubeconfig, namespace):
    """Stores the record of the resource db as its operator does, and returns the resource."""

    async def store(operator, kind):
        async with Client(load_client_config(kubeconfig)) as client:
            world = live_world(operator, client)
            await ResourceSource(world, operator.kinds, lambda key: None).resync(client, [namespace])
            resource = world.custom[kind].get(namespace, "db")
            return await operator.classes.record(Key(kind, namespace, "db"), resource, world, client)

    return lambda operator, kind: asyncio.run(store(operator, kind))


def etcd(**spec):
    return document(OURS, "EtcdCluster", "db", **({"spec": spec} if spec else {}))


def test_a_name_is_a_whole_manifest_and_only_the_operator_completes_it(
    triad, kubectl, default_class, record, cluster, namespace
):
    default_class("EtcdClass", {"version": "3.6.16", "size": 5, "storage": {"size": "20Gi"}})
    (planned,) = triad.json("plan", "-f", "-", stdin=yaml.safe_dump(etcd()))["resources"]
    assert (len(planned["added"]), planned["effectiveSpec"]["className"]) == (5, namespace)

    forged = {"status": {"class": {"name": "forged"}}}
    kubectl("create", "-f", "-", manifest=etcd(storage={"whenDeleted": "Delete"}) | forged)
    stored = cluster.get(OURS, "EtcdCluster", namespace, "db")
    assert (stored["spec"], "class" in stored["status"]) == ({"storage": {"whenDeleted": "Delete"}}, False)
    assert "Forbidden" in kubectl("patch", "etcd/db", "--subresource=status", "--type=merge", "-p={}", check=False)

    spec = record(ETCD, "EtcdCluster.data.triad.dev").spec
    assert (spec.size, spec.storage.size, spec.storage.when_deleted) == (5, "20Gi", "Delete")
    shown = triad.json("status", "etcd/db", code=None)
    assert (shown["class"], shown["desired"]) == (namespace, 5)

    cluster.request(
        "PATCH",
        cluster.path(OURS, "EtcdCluster", namespace, "db") + "/status",
        {"status": {"size": 5}},
        content_type="application/merge-patch+json",
    )
    assert kubectl("get", "etcd/db", "--no-headers").split()[1] == "5"
    kubectl("scale", "etcd/db", "--replicas=3")
    assert record(ETCD, "EtcdCluster.data.triad.dev").spec.size == 3
    assert kubectl("get", "etcd/db", "--no-headers").split()[1] == "3"


def test_the_manifest_of_a_deleted_cluster_is_completed_from_its_class(triad, default_class, namespace, tmp_path):
    default_class("EtcdClass", {"version": "3.6.16", "size": 5})
    (tmp_path / "db.yaml").write_text(yaml.safe_dump(etcd(className=namespace)))
    with closing(Api(load_client_config(triad.kubeconfig), None)) as api:
        subject = find_subject(api, namespace, "etcd/db", [str(tmp_path / "db.yaml")])
    assert choose_target(subject, None).template == {"className": namespace, "version": "3.6.16", "size": 5}
    assert choose_target(subject, "copy").template == {"className": namespace, "version": "3.6.16", "size": 5}


def test_the_version_is_required_where_no_class_can_set_it(kubectl):
    assert "spec.version: Required" in kubectl("apply", "-f", "-", manifest=etcd(className=""), check=False)
    kubectl("apply", "-f", "-", manifest=etcd(version="3.6.16", size=3))
    assert "spec.version: Required" in kubectl("apply", "-f", "-", manifest=etcd(size=3), check=False)
    kubectl("apply", "-f", "-", manifest=etcd(className="standard"))


@pytest.mark.parametrize("command", ["create", "apply", "apply --server-side"])
@pytest.mark.parametrize(("spec", "replicas"), [({}, 3), ({"replicas": 1}, 1)])
def test_only_an_unset_field_follows_the_class(kubectl, default_class, record, command, spec, replicas):
    default_class("PrometheusClass", {"alertmanager": {"replicas": 3}})
    kubectl(*command.split(), "-f", "-", manifest=document(MONITORING, "Alertmanager", "db", spec=spec))
    assert record(PROMETHEUS, "Alertmanager.monitoring.coreos.com").spec.replicas == replicas


@pytest.fixture
def with_upstream_default(cluster, kubectl):
    """As in prometheus-operator's CRD, the retention of a ThanosRuler defaults to 24h."""
    path = CRD.path(None, "thanosrulers.monitoring.coreos.com")
    default = "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/retention/default"
    patch = partial(cluster.request, "PATCH", path, content_type="application/json-patch+json")
    patch([{"op": "add", "path": default, "value": "24h"}])
    ruler = document(MONITORING, "ThanosRuler", "probe", spec=RULER)
    eventually(lambda: "24h" in kubectl("create", "--dry-run=server", "-o", "yaml", "-f", "-", manifest=ruler))
    yield
    patch([{"op": "remove", "path": default}])


@pytest.mark.usefixtures("with_upstream_default")
def test_a_value_that_another_crd_may_have_filled_in_is_replaced_only_if_an_apply_shows_that(
    kubectl, default_class, record
):
    default_class("PrometheusClass", {"thanosRuler": {"retention": "6h"}})
    for command, spec, retention in (
        ("create", {"retention": "24h"}, "24h"),
        ("apply", {}, "6h"),
        ("apply", {"retention": "24h"}, "24h"),
        ("apply --server-side", {}, "6h"),
        ("apply --server-side", {"retention": "24h"}, "24h"),
    ):
        kubectl(*command.split(), "-f", "-", manifest=document(MONITORING, "ThanosRuler", "db", spec=RULER | spec))
        assert record(PROMETHEUS, "ThanosRuler.monitoring.coreos.com").spec.retention == retention, (command, spec)
        kubectl("delete", "thanosruler", "db")


def test_a_team_reads_classes_and_cannot_write_them(triad, kubectl, default_class, namespace):
    default_class("EtcdClass", {})
    assert namespace in kubectl("get", "etcdclasses")
    assert triad.json("why", f"etcdclass/{namespace}", code=None)["name"] == namespace
    assert "Forbidden" in kubectl("delete", "etcdclass", namespace, check=False)
    assert "Forbidden" in kubectl("create", "-f", "-", manifest=document(OURS, "EtcdClass", "own"), check=False)

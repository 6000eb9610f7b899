"""`triad plan --fail-on` does not pass what it has not checked."""

import os

import pytest

from deploy.local.tools import tool
from tests.integration.cli.test_plan import MONITORING, by_name, etcd, manifest, secret, text
from tests.support.cli import Triad
from tests.support.prom.stack import stack

GATE = ("--fail-on", "restart,data-loss")


def test_input_that_concerns_no_operator_fails_the_gate(triad):
    foreign = text(manifest("apps/v1", "Deployment", "web", {}), secret("unused", a="b"))
    assert "has nothing to check" in triad("plan", "-f", "-", *GATE, stdin=foreign, code=1).stderr
    triad("plan", "-f", "-", *GATE, "--allow-empty", stdin=foreign)
    triad("plan", "-f", "-", stdin=foreign)


def test_cluster_that_looks_new_in_the_wrong_namespace(kubeconfig, cluster, namespace):
    triad = Triad(kubeconfig)
    edit = etcd(namespace, size=1)
    cluster.apply(etcd(namespace), namespace)
    for flags in ((), ("-n", "kube-public")):
        done = triad("plan", "-f", "-", *GATE, *flags, stdin=text(edit), code=3)
        assert f"Unknown    EtcdCluster {namespace} exists in namespace {namespace}. Pass" in done.stdout
    note = f"Note       EtcdCluster {namespace} exists in namespace {namespace}.\n"
    assert note in triad("plan", "-f", "-", *GATE, "--allow-new", stdin=text(edit)).stdout
    edit["metadata"]["namespace"] = "kube-public"
    assert note in triad("plan", "-f", "-", *GATE, stdin=text(edit)).stdout


def test_user_who_cannot_look_elsewhere_must_name_the_namespace(triad, namespace):
    assert "is that of the context" in triad("plan", "-f", "-", *GATE, stdin=text(etcd()), code=3).stdout
    triad("plan", "-f", "-", *GATE, "-n", namespace, stdin=text(etcd()))


def test_secret_of_a_schedule_is_checked_in_the_cluster_and_in_the_input(cluster, namespace, triad):
    schedule = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups", "secretName": "s3"}}
    resource = etcd(snapshots=[schedule])

    def reasons(*manifests, code):
        plan = triad.json("plan", "-f", "-", stdin=text(*manifests), code=code)
        return [finding["reason"] for finding in by_name(plan)["EtcdCluster/db"]["findings"]]

    assert reasons(resource, code=1) == ["SecretMissing"]
    cluster.apply(secret("s3", AWS_ACCESS_KEY_ID="a", AWS_SECRET_ACCESS_KEY="b"), namespace)
    assert reasons(resource, code=0) == []
    cluster.apply(resource, namespace)
    assert reasons(secret("s3", AWS_ACCESS_KEY_ID="a", AWS_SECRET_ACCESS_KEY=""), code=1) == ["SecretIncomplete"]


def test_what_is_already_wrong_with_a_server_does_not_fail_a_monitor(cluster, namespace, triad):
    spec = {"podMonitorSelector": {}, "additionalScrapeConfigs": {"name": "jobs", "key": "a"}}
    cluster.apply(secret("jobs", a="[{job_name: a, static_config: []}]"), namespace)
    cluster.apply(manifest(MONITORING, "Prometheus", "p", spec), namespace)
    monitor = manifest(MONITORING, "PodMonitor", "m", {"selector": {}, "podMetricsEndpoints": [{"port": "web"}]})
    entry = by_name(triad.json("plan", "-f", "-", stdin=text(monitor)))["Prometheus/p"]
    assert (entry["action"], entry["findings"]) == ("affected", [])


@pytest.fixture
def overlay(tmp_path, monkeypatch):
    """Returns an overlay that patches the spec of a base."""
    monkeypatch.setenv("PATH", f"{tool('kubectl').parent}{os.pathsep}{os.environ['PATH']}")

    def write(**spec):
        files = {
            "base/kustomization.yaml": "resources: [db.yaml]\n",
            "base/db.yaml": text(etcd(storage={"size": "1Gi"})),
            "production/kustomization.yaml": "resources: [../base]\nnamePrefix: a-\npatches: [{path: edit.yaml}]\n",
            "production/edit.yaml": text({**etcd(), "spec": spec}),
        }
        for name, content in files.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(content)
        return tmp_path / "production"

    return write


def test_kustomization_is_built(cluster, namespace, triad, overlay):
    cluster.apply(etcd("a-db", storage={"size": "1Gi"}), namespace)
    assert "~ spec.size: 3 -> 5" in triad("plan", "-k", overlay(size=5)).stdout
    assert "triad plan -k" in triad("plan", "-f", overlay(size=5), *GATE, code=1).stderr


def test_finding_is_placed_in_the_patch_that_has_the_value(triad, overlay):
    folder = overlay(size=5, storage={"size": "10GB"})
    (finding,) = triad.json("plan", "-k", folder, "--offline", code=1)["findings"]
    assert (finding["file"], finding["line"]) == (str(folder / "edit.yaml"), 8)
    (folder / "edit.yaml").unlink()
    assert "kustomize" in triad("plan", "-k", folder, "--offline", code=1).stderr


def test_service_account_must_be_in_the_cluster_or_in_the_input(cluster, namespace, triad):
    resource = etcd(podTemplate={"spec": {"serviceAccountName": "db"}})
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "db"}}
    (finding,) = by_name(triad.json("plan", "-f", "-", stdin=text(resource), code=1))["EtcdCluster/db"]["findings"]
    assert (finding["reason"], finding["field"]) == ("FailedCreate", "spec.podTemplate.spec.serviceAccountName")
    triad("plan", "-f", "-", stdin=text(resource, account))
    cluster.apply(account, namespace)
    triad("plan", "-f", "-", stdin=text(resource))


def test_service_that_the_api_server_would_reject_fails(triad):
    resource = etcd(service={"annotations": {"not a key": "a"}})
    assert "rejects the resulting Service" in triad("plan", "-f", "-", stdin=text(resource), code=1).stdout


def test_object_that_the_user_may_not_read_is_not_checked(triad):
    server = manifest(MONITORING, "Prometheus", "p", {"priorityClassName": "high"})
    (entry,) = triad.json("plan", "-f", "-", stdin=text(server))["notChecked"]
    assert (entry["cause"], entry["field"]) == ("unread", "spec.priorityClassName")


def test_labels_of_a_namespace_that_does_not_exist_yet_are_not_guessed(kubeconfig, namespace):
    tenants = {"matchExpressions": [{"key": "platform", "operator": "DoesNotExist"}]}
    selectors = {"podMonitorSelector": {"matchLabels": {"test": namespace}}, "podMonitorNamespaceSelector": tenants}
    server = manifest(MONITORING, "Prometheus", "p", selectors, namespace=namespace)
    spec = {"selector": {}, "podMetricsEndpoints": [{"port": "metrics"}]}
    monitor = manifest(MONITORING, "PodMonitor", "web", spec, namespace=f"{namespace}-new", labels={"test": namespace})
    (entry,) = Triad(kubeconfig).json("plan", "-f", "-", stdin=text(server, monitor))["notChecked"]
    assert (entry["kind"], entry["name"]) == ("PodMonitor", "web")
    assert f"labels of Namespace {namespace}-new are unknown" in entry["message"]


def test_new_stack_has_no_error_although_kubernetes_has_yet_to_write_its_token_and_ca(kubeconfig, namespace):
    plan = Triad(kubeconfig).json("plan", "-f", "-", stdin=text(*stack(f"{namespace}-new")), code=None)
    own = [entry for entry in plan["resources"] if entry["action"] != "affected"]
    assert {entry["action"] for entry in own} == {"create"}
    assert [finding for entry in own for finding in entry["findings"] if finding["error"]] == []

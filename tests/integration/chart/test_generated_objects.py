"""Labels, annotations and the client Service's settings, with the chart's permissions on a real API server."""

import json
import subprocess
import sys

import pytest

from tests.integration.chart.applications import SPECS, V1, Applications
from tests.integration.chart.commands import OPERATORS
from tests.support.denials import conditions
from tests.support.waiting import eventually
from tests.support.webhook import deny, mutate, webhook

pytestmark = pytest.mark.timeout(360)
MONITORING = "monitoring.coreos.com/v1"
KINDS = {
    "StatefulSet": "apps/v1",
    "Deployment": "apps/v1",
    "Service": "v1",
    "ConfigMap": "v1",
    "Secret": "v1",
    "PersistentVolumeClaim": "v1",
    "PodDisruptionBudget": "policy/v1",
    "NetworkPolicy": "networking.k8s.io/v1",
    "CronJob": "batch/v1",
    "Job": "batch/v1",
    "PodMonitor": MONITORING,
}
SERVICES = {"db": "db-client", "logs": "logs-es"}


def apply(applications, **labels):
    common = {"labels": labels, "annotations": labels}
    prometheus = {"podMonitorSelector": {"matchLabels": {"a": "b"}}, "podMetadata": {"labels": {"team": "shop"}}}
    field = {"commonMetadata": common} if labels else {}
    specs = {
        (V1, "EtcdCluster", "db"): field,
        (V1, "ElasticsearchCluster", "logs"): {**field, "kibana": {}, "networkPolicy": {}},
        (MONITORING, "Prometheus", "main"): prometheus,
    }
    for (version, kind, name), spec in specs.items():
        annotations = {"triad.dev/common-metadata": json.dumps(common)} if kind == "Prometheus" else {}
        manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": name, "annotations": annotations}}
        applications.apply_manifest(manifest | {"spec": SPECS[version, kind, name] | spec})
    # This one keeps the Job that searches for its backups.
    searching = {"apiVersion": V1, "kind": "EtcdCluster", "metadata": {"name": "new"}}
    applications.apply_manifest(searching | {"spec": SPECS[V1, "EtcdCluster", "db"] | field}, start=False)


def generated(applications):
    return {
        (kind, found["metadata"]["name"]): found["metadata"]
        for kind, version in KINDS.items()
        for found in applications.cluster.list_(version, kind, applications.namespace, "app.kubernetes.io/managed-by")
    }


def await_entry(applications, key, value):
    def differing():
        return [
            name
            for name, meta in generated(applications).items()
            if {meta["labels"].get(key), meta.get("annotations", {}).get(key)} != {value}
        ]

    eventually(lambda: not differing(), differing, 60)


def await_observed(applications):
    def observed():
        return all(
            conditions(found)["Accepted"]["observedGeneration"] == found["metadata"]["generation"]
            for found in applications.resources().values()
        )

    applications.eventually(observed)


def plan_error(kubeconfig, namespace, **fields):
    spec = SPECS[V1, "EtcdCluster", "db"] | fields
    manifest = {"apiVersion": V1, "kind": "EtcdCluster", "metadata": {"name": "db"}, "spec": spec}
    command = [sys.executable, "-m", "common.cli", "plan", "-f", "-", "--kubeconfig", kubeconfig, "-n", namespace]
    done = subprocess.run(command, input=json.dumps(manifest), capture_output=True, text=True)
    assert done.returncode != 0
    return " ".join((done.stdout + done.stderr).split())


def test_every_object_has_the_entries_from_its_creation_until_their_removal(release):
    applications = Applications(release)
    denied = []
    pvc_writes = []
    writes = []

    def require_team(request):
        kind = request["kind"]["kind"]
        labels = (request["object"] or {}).get("metadata", {}).get("labels", {})
        if kind not in {*KINDS, "Pod"} or "app.kubernetes.io/instance" not in labels:
            return None
        if request["userInfo"]["username"].endswith("-operator") and kind != "Pod":
            writes.append((kind, request["name"]))
        if "team" not in labels:
            denied.append((kind, request.get("name")))
            return deny("the label team is required")
        if kind == "PersistentVolumeClaim" and labels.get("tier") == "gold":
            pvc_writes.append(request["name"])
            return mutate({"op": "replace", "path": "/metadata/labels/tier", "value": "silver"})
        return None

    with webhook(applications.cluster, applications.namespace, require_team):
        apply(applications, team="shop", cost="1")
        applications.await_recovery()
        applications.eventually(lambda: {kind for kind, _ in generated(applications)} == set(KINDS))
        user = {
            "apiVersion": V1,
            "kind": "ElasticsearchUser",
            "metadata": {"name": "cart"},
            "spec": {"clusterName": "logs"},
        }
        applications.cluster.apply(user, applications.namespace)
        release.wait_for("v1", "Secret", applications.namespace, "cart-elasticsearch")
        await_entry(applications, "cost", "1")

        apply(applications, team="search", tier="gold")
        await_entry(applications, "team", "search")
        await_entry(applications, "cost", None)
        await_observed(applications)
        applications.await_recovery()
        writes.clear()
        for kind, name in (("EtcdCluster", "db"), ("ElasticsearchCluster", "logs")):
            applications.cluster.patch(V1, kind, applications.namespace, name, {"spec": {"rebalancing": "Move"}})
        await_observed(applications)
        assert writes == []
        assert denied == []
        assert len(pvc_writes) == len(set(pvc_writes)) == 3

    apply(applications)
    for key in ("team", "tier", "triad.dev/common-metadata-keys"):
        await_entry(applications, key, None)
    applications.await_recovery()


def test_the_chart_labels_the_generated_monitors(release):
    release.install(monitoring={"labels": {"release": "kube-prometheus-stack"}})
    release.start(*OPERATORS.values())
    namespace = release.create_namespace()
    metadata = {"name": "db", "labels": {"release": "shop", "team": "a", "argocd.argoproj.io/instance": "shop"}}
    spec = {"size": 1, "version": "3.6.16"}
    release.cluster.apply({"apiVersion": V1, "kind": "EtcdCluster", "metadata": metadata, "spec": spec}, namespace)

    def labels():
        return release.wait_for(MONITORING, "PodMonitor", namespace, "db")["metadata"]["labels"]

    assert labels().items() >= {"release": "kube-prometheus-stack", "team": "a"}.items()
    assert "argocd.argoproj.io/instance" not in labels()
    release.cluster.patch(V1, "EtcdCluster", namespace, "db", {"metadata": {"labels": {"team": None}}})
    release.eventually(lambda: "team" not in labels())


def test_an_immutable_field_changes_only_when_the_user_deletes_the_service(release, kubeconfig):
    applications = Applications(release)

    def edit(**service):
        applications.apply(**{name: {"service": service} for name in SERVICES if service})

    def services():
        return [release.wait_for("v1", "Service", applications.namespace, name) for name in SERVICES.values()]

    def delete_services():
        for name in SERVICES.values():
            release.cluster.delete("v1", "Service", applications.namespace, name)

    def await_services(**fields):
        applications.eventually(lambda: all(fields.items() <= found["spec"].items() for found in services()))
        applications.await_recovery()

    def await_rejection(text):
        def rejected():
            found = applications.conditions("Accepted")
            return all(found[name]["reason"] == "InvalidSpec" and text in found[name]["message"] for name in SERVICES)

        applications.eventually(rejected)

    balanced = {
        "type": "LoadBalancer",
        "loadBalancerClass": "example.com/a",
        "loadBalancerSourceRanges": ["192.0.2.0/24"],
        "externalTrafficPolicy": "Local",
        "ipFamilyPolicy": "PreferDualStack",
    }
    edit()
    await_services(type="ClusterIP")
    edit(**balanced)
    await_services(**balanced)

    edit(**balanced | {"ipFamilyPolicy": "RequireDualStack"})
    await_rejection("Set service.ipFamilyPolicy")
    edit(**balanced | {"ipFamilyPolicy": "SingleStack", "ipFamilies": ["IPv6"]})
    await_rejection("Restore service.ipFamilies")
    delete_services()
    before = services()
    assert [found["spec"]["ipFamilies"] for found in before] == [["IPv4"], ["IPv4"]]

    other_class = balanced | {"loadBalancerClass": "example.com/b"}
    assert "delete the Service" in plan_error(kubeconfig, applications.namespace, service=other_class)
    edit(**other_class)
    await_rejection("may not change once set. Restore the previous value, or delete the Service")
    assert services() == before

    delete_services()
    await_services(loadBalancerClass="example.com/b")
    edit()
    await_services(type="ClusterIP")

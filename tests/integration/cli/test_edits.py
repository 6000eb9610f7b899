"""The commands that edit a cluster, for every kind. The end-to-end tests check what the operators then do."""

import json
import subprocess
import sys
import time

import pytest
import yaml

from common.cli.clusters import all_kinds
from common.text import epoch
from deploy.install.waiting import State, eventually
from deploy.local.tools import tool

SPECS = {
    "etcd": {"version": "3.6.16"},
    "etcd-v1beta2": {"size": 3, "version": "3.5.35"},
    "etcd-v1beta1": {"size": 3, "version": "3.5.35"},
    "es": {"version": "8.19.0", "nodeSets": [{"name": "all"}]},
    "es-legacy": {
        "master-node-replicas": 1,
        "data-node-replicas": 1,
        "data-volume-size": "1Gi",
        "elastic-search-image": "docker.elastic.co/elasticsearch/elasticsearch:8.19.0",
    },
    "prometheus": {},
    "prometheusagent": {"remoteWrite": [{"url": "http://store.example/write"}]},
    "alertmanager": {},
    "thanosruler": {"queryEndpoints": ["query:9090"]},
}
KINDS = {kind.names[0]: kind for _, kind in all_kinds()}


@pytest.fixture
def apply(triad):
    """Applies a resource with kubectl, and returns the stored one."""

    def run(kind, *flags, **spec):
        resource = KINDS[kind].resource
        manifest = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": "db"}}
        command = [tool("kubectl"), "--kubeconfig", triad.kubeconfig, "apply", "-f", "-", "-o", "json", *flags]
        return json.loads(
            subprocess.check_output(command, input=json.dumps({**manifest, "spec": SPECS[kind] | spec}), text=True)
        )

    return run


@pytest.fixture
def stored(cluster, namespace):
    return lambda kind: cluster.get(KINDS[kind].resource.api_version, KINDS[kind].resource.kind, namespace, "db")


@pytest.mark.parametrize("kind", KINDS)
def test_the_next_apply_does_not_undo_a_restart(triad, apply, stored, kind):
    before = apply(kind)["spec"]
    assert triad("restart", "db", "--yes").stdout == f"{kind}/db restarting\n"
    restarted = stored(kind)["spec"]
    assert restarted != before
    assert apply(kind)["spec"] == restarted
    assert apply(kind, "--server-side")["spec"] == restarted


def test_pause_survives_an_apply_and_resume_leaves_no_owner(namespace, triad, apply, stored):
    apply("etcd", "--server-side")
    assert triad("pause", "db", "--dry-run").stdout == "etcd/db paused (dry run)\n"
    assert stored("etcd")["metadata"]["generation"] == 1
    assert triad.json("pause", "db")["generation"] == 2
    assert apply("etcd", "--server-side")["spec"]["paused"] is True
    assert triad("pause", "db").stdout == "etcd/db is already paused\n"
    assert f"triad resume -n {namespace} etcd/db" in triad("restart", "db", code=1).stderr
    triad("resume", "db")
    assert not stored("etcd")["spec"].get("paused")
    assert apply("etcd", "--server-side", paused=True)["spec"]["paused"] is True
    assert "its next apply undoes this" in triad("resume", "db").stderr


def test_refusals_change_nothing(triad, triad_as, apply, stored):
    apply("es-legacy")
    assert "has no spec.paused" in triad("pause", "es/db", code=1).stderr
    apply("etcd", version="2.3.8")
    assert "is rejected, so fix it first" in triad("restart", "etcd/db", code=1).stderr
    assert "cannot patch" in triad_as("view")("pause", "etcd/db", code=1).stderr
    assert [stored(kind)["metadata"]["generation"] for kind in ("etcd", "es-legacy")] == [1, 1]


def create_prometheus_pod(cluster, prometheus):
    """Create the StatefulSet that the operator would. Its pod has no volume, so a restart needs a confirmation."""
    command = [sys.executable, "-m", "prom_operator", "plan", "-f", "-"]
    planned = yaml.safe_load(subprocess.check_output(command, input=json.dumps(prometheus), text=True))
    namespace = prometheus["metadata"]["namespace"]
    [stateful_set] = (step["object"] for step in planned["steps"] if step["object"].get("kind") == "StatefulSet")
    stateful_set["metadata"]["ownerReferences"][0]["uid"] = prometheus["metadata"]["uid"]
    cluster.apply(stateful_set, namespace)
    eventually(lambda: State(bool(cluster.list_("v1", "Pod", namespace)), "no pod"), 60, "the pod")


@pytest.mark.parametrize(("command", "spec"), [("restart", {}), ("resume", {"paused": True})])
def test_a_confirmation_covers_only_the_spec_that_was_shown(triad, cluster, namespace, apply, stored, command, spec):
    resource = KINDS["prometheus"].resource
    volatile = {"storage": {"emptyDir": {}}}
    spec = spec | volatile
    create_prometheus_pod(cluster, apply("prometheus", **volatile))
    generation = apply("prometheus", **spec)["metadata"]["generation"]

    def edit():
        apply("prometheus", **spec, retention="1h")

    code, shown = triad.answering(edit, "db", command, "db")
    assert (code, "was edited after the preview" in shown) == (1, True), shown
    assert stored("prometheus")["metadata"]["generation"] == generation + 1

    def label():
        cluster.patch(resource.api_version, resource.kind, namespace, "db", {"metadata": {"labels": {"team": "a"}}})

    code, shown = triad.answering(label, "db", command, "db")
    assert (code, stored("prometheus")["metadata"]["generation"]) == (0, generation + 2), shown


WINDOWS = [{"schedule": "0 2 * * sat", "duration": "4h", "timeZone": "Europe/Berlin"}]
STORAGE = {"storage": {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}}


@pytest.mark.parametrize("kind", [kind for kind in KINDS if "-" not in kind])
def test_hibernation_survives_an_apply_and_resume_undoes_it(namespace, triad, apply, stored, kind):
    def requested():
        resource = stored(kind)
        return resource["spec"].get("hibernated") or resource["metadata"]["annotations"].get("triad.dev/hibernated")

    spec = {} if kind in ("etcd", "es") else STORAGE
    apply(kind, **spec)
    assert triad("hibernate", "db", "--dry-run").stdout == f"{kind}/db hibernating (dry run)\n"
    assert not requested()
    triad("hibernate", "db")
    apply(kind, **spec)
    assert requested()
    assert triad("hibernate", "db").stdout == f"{kind}/db is already hibernated\n"
    assert f"triad resume -n {namespace} {kind}/db" in triad("restart", "db", "--yes", code=1).stderr
    triad("resume", "db", "--yes")
    assert not requested()


def test_a_cluster_that_would_lose_its_data_is_not_hibernated(triad, cluster, apply, stored):
    create_prometheus_pod(cluster, apply("prometheus", storage={"emptyDir": {}}))
    assert "no PVCs" in triad("hibernate", "prometheus/db", code=1).stderr
    assert "triad.dev/hibernated" not in stored("prometheus")["metadata"]["annotations"]
    apply("etcd-v1beta2")
    assert "legacy kind" in triad("hibernate", "etcd-v1beta2/db", code=1).stderr


def test_maintain_opens_a_window_and_closes_it(triad, apply, stored):
    def until():
        return stored("etcd")["metadata"]["annotations"].get("triad.dev/maintenance-until")

    apply("etcd")
    assert "has no maintenance windows" in triad("maintain", "db", code=1).stderr
    apply("etcd", maintenanceWindows=WINDOWS)
    assert "at most 744h" in triad("maintain", "db", "--for", "745h", code=2).stderr
    triad("maintain", "db", "--dry-run")
    assert until() is None
    before = time.time()
    triad("maintain", "db", "--for", "2h")
    assert before - 5 < epoch(until()) - 7200 < time.time() + 5
    triad("maintain", "db", "--for", "0")
    assert until() is None

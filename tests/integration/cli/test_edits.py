"""`restart`, `pause` and `resume` as edits of every kind. tests/e2e/cli checks what the operators then do."""

import json
import subprocess
import sys

import pytest
import yaml

from common.cli.clusters import all_kinds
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
    create_prometheus_pod(cluster, apply("prometheus"))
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

"""Cluster monitoring with manifests in the style of kube-prometheus: no field is pruned and all targets are up."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest

from deploy.install.cluster import Cluster, manifests_of
from deploy.install.images import make_images
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from deploy.local.images.mirror import mirrored
from tests.e2e.conftest import FAILED
from tests.e2e.dump import dump
from tests.e2e.prom.conftest import GROUP, Server
from tests.support.cli import Triad

NAMESPACE = "monitoring"
MANIFESTS = Path(__file__).parent / "kube_prometheus"
DEPLOY = ROOT / "deploy"
FILES = (
    *sorted(MANIFESTS.glob("*.yaml")),
    DEPLOY / "prometheus" / "kubelets.yaml",
    *(DEPLOY / name / "pod-monitor.yaml" for name in ("etcd", "elasticsearch", "prometheus")),
    *sorted((DEPLOY / "monitoring").glob("*.yaml")),
)
V1 = "data.triad.dev/v1"
SMALL = {"storage": {"size": "1Gi"}}
NODE = {"name": "all", "count": 1, "resources": {"requests": {"memory": "1Gi"}}}
TARGETS = {
    "node-exporter": 1, "kube-state-metrics": 2, "apiserver": 2, "kubelet": 3, "kube-dns": 1,
    "prometheus-k8s": 4, "alertmanager-main": 4,
}  # fmt: skip
"""The number of targets per job on a single-node cluster."""
UP_WITHIN = 300  # seconds; includes starting Elasticsearch
RULES = 100

pytestmark = [pytest.mark.long, pytest.mark.alone]


@pytest.fixture(scope="module")
def stack(cluster: Cluster, operators: tuple[Installation, ...], kubeconfig: str) -> Iterator[Server]:
    make_images(kubeconfig, "node-exporter", "kube-state-metrics")
    labels = {"pod-security.kubernetes.io/enforce": "privileged"}  # for node-exporter
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE, "labels": labels}})
    manifests = [manifest for file in FILES for manifest in manifests_of(file)]
    # Create the rules first: Prometheus can exit if the kubelet replaces its rule files while it starts.
    manifests.sort(key=lambda manifest: manifest["kind"] != "PrometheusRule")
    for manifest in manifests:
        assert contains(cluster.apply(manifest), manifest), f"fields of {manifest['metadata']['name']} were pruned"
    for kind, spec in (
        ("EtcdCluster", {"size": 1, "version": "3.6.16", **SMALL}),
        ("ElasticsearchCluster", {"version": "8.19.0", "nodeSets": [NODE | SMALL]}),
    ):
        cluster.apply({"apiVersion": V1, "kind": kind, "metadata": {"name": "watched"}, "spec": spec}, NAMESPACE)
    yield Server(cluster, NAMESPACE, "k8s")
    for manifest in reversed(manifests):
        cluster.delete_manifest(manifest)
    cluster.delete("v1", "Namespace", None, NAMESPACE)
    eventually(
        lambda: State(cluster.get("v1", "Namespace", None, NAMESPACE) is None, "the namespace still exists"), 180
    )


@pytest.fixture(autouse=True)
def dump_after_failure(cluster, operators, request):
    yield
    if request.node.stash.get(FAILED, False):
        dump(cluster, operators, (NAMESPACE,), request.node.nodeid)


def contains(stored: object, given: object) -> bool:
    """Whether the stored object has all given fields. Admission may add others, and move images to the mirror."""
    if isinstance(given, Mapping):
        return isinstance(stored, Mapping) and all(contains(stored.get(key), value) for key, value in given.items())
    if isinstance(given, list):
        return isinstance(stored, list) and len(stored) == len(given) and all(map(contains, stored, given, strict=True))
    return stored == given or (isinstance(given, str) and stored == mirrored(given))


def found(stack: Server) -> Counter[str]:
    """Targets that are up, by job."""
    active = stack.ask("/api/v1/targets")["activeTargets"]
    return Counter(target["labels"]["job"] for target in active if target["health"] == "up")


def down(stack: Server) -> list[Any]:
    """Return the targets that are down, with their errors."""
    active = stack.ask("/api/v1/targets")["activeTargets"]
    return [(t["scrapePool"], t["scrapeUrl"], t["lastError"]) for t in active if t["health"] != "up"]


def test_all_targets_are_up(stack: Server) -> None:
    stack.wait(2)

    def all_up() -> State:
        up = found(stack)
        failing = down(stack)
        return State(not failing and all(up[job] >= count for job, count in TARGETS.items()), f"{up}; {failing}")

    eventually(all_up, UP_WITHIN, "every target")
    for application in ("etcd_server_has_leader", 'elasticsearch_cluster_health_status{color="green"}'):
        series = f"{application.partition('{')[0]}{{namespace='{NAMESPACE}'}}"
        eventually(lambda series=series: State(bool(stack.query(series)), series), UP_WITHIN)


def test_every_rule_is_evaluated(stack: Server) -> None:
    def healthy() -> State:
        rules = [rule for group in stack.ask("/api/v1/rules")["groups"] for rule in group["rules"]]
        wrong = [(rule["name"], rule.get("lastError")) for rule in rules if rule["health"] != "ok"]
        return State(len(rules) >= RULES and not wrong, f"{len(rules)} rules; {wrong[:5]}")

    eventually(healthy, 240, "every rule")
    # A rule is also healthy if it last ran before its target's first scrape.
    for series in ("instance:node_cpu_utilisation:rate5m", "namespace_workload_pod:kube_pod_owner:relabel"):
        eventually(lambda series=series: State(bool(stack.query(series)), "no samples"), 60, series)


def test_operator_skips_no_resource(stack: Server) -> None:
    conditions = {c["type"]: c for c in stack.resource()["status"]["conditions"]}
    assert conditions["ConfigurationComplete"]["status"] == "True", conditions["ConfigurationComplete"]
    assert stack.restarts() == 0


def test_healthy_stack_gets_no_finding(stack: Server, kubeconfig: str) -> None:
    triad = Triad(kubeconfig)

    def without_findings() -> State:
        findings = triad.json("doctor", "-n", NAMESPACE, "--no-jobs", code=None)["findings"]
        own = [finding for finding in findings if finding["check"] == "Monitors and rules"]
        return State([finding["result"] for finding in own] == ["ok"], str(own))

    eventually(without_findings, 120, "triad doctor")
    assert triad.json("why", "-n", NAMESPACE, "service/node-exporter")["state"] == "OK"
    for kind in ("ServiceMonitor", "PodMonitor", "PrometheusRule"):
        listed = json.loads(stack.cluster.request("GET", stack.cluster.path(GROUP, kind, NAMESPACE)))["items"]
        conditions = [c for one in listed for b in one.get("status", {}).get("bindings", ()) for c in b["conditions"]]
        assert [condition for condition in conditions if "reason" in condition] == []


def test_operator_reports_a_monitor_without_targets(stack: Server) -> None:
    spec = {"selector": {"matchLabels": {"app": "absent"}}, "podMetricsEndpoints": [{"port": "metrics"}]}
    stack.apply("PodMonitor", "without-targets", spec)

    def reported() -> State:
        status = stack.cluster.get(GROUP, "PodMonitor", NAMESPACE, "without-targets").get("status", {})
        return State("NothingMatches" in str(status), str(status))

    eventually(reported, 180, "the status of the monitor")

"""Real Prometheus servers: scraping, reloads, scaling and data persistence."""

from __future__ import annotations

import statistics
import time
from typing import Any

from common.kube.quantity import to_bytes
from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from tests.bench.table import keep
from tests.e2e.prom.conftest import Server
from tests.support.prom.large_monitors import large_monitor

STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
ITSELF = {
    "selector": {"matchLabels": {"app.kubernetes.io/name": "prometheus"}},
    "podMetricsEndpoints": [{"port": "web"}],
}
SERVICE = {"selector": {"matchLabels": {"operated-prometheus": "true"}}, "endpoints": [{"port": "web"}]}
RELOADED_WITHIN = 8  # seconds, on a busy machine; the kubelet's periodic sync alone takes 60 to 90


def rule(name: str) -> dict[str, Any]:
    return {"groups": [{"name": "g", "rules": [{"record": name, "expr": "vector(1)"}]}]}


def up(server: Server, job: str, count: int = 1, pod: str | None = None) -> State:
    targets = server.targets(pod)
    return State(targets.get(job) == ["up"] * count, f"{job} of {targets}")


def test_selected_targets_are_scraped(server: Server) -> None:
    server.create()
    server.apply("PodMonitor", "itself", ITSELF)
    server.apply("ServiceMonitor", "service", SERVICE)
    server.wait()
    namespace = server.namespace
    eventually(lambda: up(server, f"podMonitor/{namespace}/itself/0"), 60)
    eventually(lambda: up(server, f"serviceMonitor/{namespace}/service/0"), 60)
    labels = server.query(f'up{{job="{namespace}/itself"}}')[0]["metric"]
    assert labels["pod"] == "prometheus-p-0"
    assert labels["container"] == "prometheus"
    assert labels["endpoint"] == "web"
    assert server.query('up{job="prometheus-operated"} == 1')


def test_change_is_loaded_promptly_without_a_restart(server: Server) -> None:
    server.create()
    server.wait()
    took = []
    for i in range(3):
        began = time.monotonic()
        server.apply("PodMonitor", f"m{i}", ITSELF)
        job = f"podMonitor/{server.namespace}/m{i}/0"
        eventually(lambda job=job: State(job in server.configuration(), "not loaded yet"), RELOADED_WITHIN)
        took.append(time.monotonic() - began)
    keep("prometheus-loaded", {"p50_s": round(statistics.median(took), 1), "max_s": round(max(took), 1)})
    server.apply("PrometheusRule", "r", rule("a:one"))
    eventually(lambda: State(bool(server.query("a:one")), "the rule has no result yet"), RELOADED_WITHIN)
    server.apply("PrometheusRule", "r", rule("a:other"))
    eventually(lambda: State(bool(server.query("a:other")), "the rule has no result yet"), RELOADED_WITHIN)
    assert server.restarts() == 0
    assert server.ask("/api/v1/status/runtimeinfo")["reloadConfigSuccess"] is True


def test_configuration_too_large_for_one_secret_is_split_and_stays_live(server: Server, cluster: Cluster) -> None:
    def scraped(*names: str) -> State:
        targets = server.targets()
        return State(targets == {f"podMonitor/{server.namespace}/{name}/0": ["up"] for name in names}, f"{targets}")

    def divided() -> State:
        return State(cluster.get("v1", "Secret", server.namespace, "prometheus-p") is None, "it is in one Secret")

    server.create()
    server.wait()
    names = [f"m{n}" for n in range(10)]
    for n, name in enumerate(names):
        server.apply("PodMonitor", name, {**ITSELF, "podMetricsEndpoints": [large_monitor(n)]})
    eventually(divided, 120)
    server.wait()
    eventually(lambda: scraped(*names), 60)
    pod = server.pods()[0]["metadata"]["uid"]
    server.apply("PodMonitor", "more", ITSELF)
    eventually(lambda: scraped(*names, "more"), 60)
    assert (server.pods()[0]["metadata"]["uid"], server.restarts()) == (pod, 0)


def test_invalid_monitor_and_rule_do_not_block_the_others(server: Server) -> None:
    server.create()
    server.wait()
    server.apply("PodMonitor", "wrong", {**ITSELF, "podMetricsEndpoints": [{"port": "("}]})
    server.apply("PodMonitor", "variable", {**ITSELF, "podMetricsEndpoints": [{"port": "web", "path": "/$(UNSET)"}]})
    server.apply("PrometheusRule", "wrong", {"groups": [{"name": "g", "rules": [{"record": "a", "expr": "foo{"}]}]})
    server.apply("PodMonitor", "right", ITSELF)
    eventually(lambda: up(server, f"podMonitor/{server.namespace}/right/0"), 60)
    conditions = {c["type"]: c for c in server.resource()["status"]["conditions"]}
    message = conditions["ConfigurationComplete"]["message"]
    assert all(f"{kind} {server.namespace}/wrong" in message for kind in ("PodMonitor", "PrometheusRule"))
    assert not any(f"{server.namespace}/{name}" in message for name in ("right", "variable"))


def test_certificates_are_mounted_and_rules_are_limited_to_their_namespace(server: Server) -> None:
    server.create(scrapeConfigSelector={}, enforcedNamespaceLabel="tenant")
    ca = {"configMap": {"name": "kube-root-ca.crt", "key": "ca.crt"}}
    spec = {
        "staticConfigs": [{"targets": ["kubernetes.default.svc:443"]}], "scheme": "HTTPS",
        "tlsConfig": {"ca": ca},
    }  # fmt: skip
    manifest = {"apiVersion": "monitoring.coreos.com/v1alpha1", "kind": "ScrapeConfig", "metadata": {"name": "api"}}
    server.cluster.apply({**manifest, "spec": spec}, server.namespace)
    stolen = {"record": "stolen", "expr": 'count by (tenant) (up{tenant="kube-system"}) # all of it'}
    server.apply("PrometheusRule", "r", {"groups": [{"name": "g", "rules": [stolen]}]})
    server.wait()

    def refused() -> State:
        """An HTTP error from the API server shows that its certificate was trusted."""
        targets = server.ask("/api/v1/targets")["activeTargets"]
        result = [target["lastError"] for target in targets]
        return State(len(result) == 1 and "HTTP status 40" in result[0], f"{result}")

    eventually(refused, 60)
    eventually(lambda: State(bool(server.query("stolen")), "the rule has no result yet"), 60)
    assert {item["metric"]["tenant"] for item in server.query("stolen")} == {server.namespace}


def test_resize_up_and_down(server: Server) -> None:
    server.create()
    server.apply("PodMonitor", "itself", ITSELF)
    server.wait(1)
    first = server.pods()[0]["metadata"]["uid"]
    server.edit(replicas=3)
    server.wait(3)
    eventually(lambda: up(server, f"podMonitor/{server.namespace}/itself/0", 3, "prometheus-p-2"), 60)
    server.edit(replicas=2)
    server.wait(2)
    assert server.pods()[0]["metadata"]["uid"] == first, "the first replica must not restart"


def test_a_new_server_limits_its_data_to_its_default_volume(server: Server) -> None:
    server.create()
    server.wait()
    assert server.ask("/api/v1/status/runtimeinfo")["storageRetention"] == "1d or 8GiB"


def test_data_outlives_its_pod(server: Server, cluster: Cluster) -> None:
    server.create()
    server.apply("PrometheusRule", "r", rule("a:one"))
    server.wait()
    eventually(lambda: State(bool(server.query("a:one")), "no sample yet"), 60)
    began = float(server.query("timestamp(a:one)")[0]["value"][1])
    cluster.delete("v1", "Pod", server.namespace, "prometheus-p-0")
    time.sleep(1)
    server.wait()
    eventually(lambda: State(bool(server.query(f"a:one @ {began}")), "not there after the restart"), 60)


def test_pod_template_change_restarts_one_pod_at_a_time(server: Server) -> None:
    server.create(replicas=2)
    server.wait(2)
    before = {p["metadata"]["uid"] for p in server.pods()}
    server.edit(podMetadata={"labels": {"changed": "yes"}})
    lowest = 2

    def rolled() -> State:
        nonlocal lowest
        pods = server.pods()
        ready = sum(map(pod_is_ready, pods))
        lowest = min(lowest, ready)
        recreated = {p["metadata"]["uid"] for p in pods}.isdisjoint(before)
        return State(recreated and ready == 2, f"{ready} ready")

    eventually(rolled, 180)
    assert lowest == 1


def test_pvc_expansion_leaves_the_pods_running(server: Server, cluster: Cluster) -> None:
    server.create(storage=STORAGE)
    server.wait()
    pod = server.pods()[0]["metadata"]["uid"]
    before = cluster.get("apps/v1", "StatefulSet", server.namespace, "prometheus-p")
    assert before is not None
    larger = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}}
    server.edit(storage=larger)

    def recreated() -> State:
        found = cluster.get("apps/v1", "StatefulSet", server.namespace, "prometheus-p")
        return State(found is not None and found["metadata"]["uid"] != before["metadata"]["uid"], "not recreated yet")

    def grown() -> State:
        claim = cluster.get("v1", "PersistentVolumeClaim", server.namespace, "prometheus-p-db-prometheus-p-0")
        capacity = (claim or {}).get("status", {}).get("capacity", {}).get("storage")
        return State(to_bytes(capacity or 0) == 2 * 1024**3, f"the volume has {capacity}")

    eventually(recreated, 60)
    eventually(grown, 60)
    server.wait()
    assert server.pods()[0]["metadata"]["uid"] == pod


def test_server_keeps_running_without_the_operator(
    server: Server, cluster: Cluster, operators: tuple[Installation, ...]
) -> None:
    installation = next(o for o in operators if o.deployment == "prom-operator")
    server.create()
    server.apply("PodMonitor", "itself", ITSELF)
    server.wait()
    eventually(lambda: up(server, f"podMonitor/{server.namespace}/itself/0"), 60)
    installation.delete_deployment(cluster)
    try:
        eventually(lambda: State(not installation.pods(cluster), "the operator is still running"), 60)
        assert server.query("up == 1")
        assert not server.resource()["metadata"].get("finalizers")
        server.edit(replicas=2)
        cluster.delete("monitoring.coreos.com/v1", "Prometheus", server.namespace, "p")
        eventually(lambda: State(not server.pods(), f"{len(server.pods())} pods"), 120)
    finally:
        installation.apply(cluster)
        installation.wait(cluster)

"""Manifests with nothing but a version and a number of members survive a rollout and the drain of each worker.

All use the default StorageClass, whose volumes are local, so a drained member is down until its worker returns.
"""

from __future__ import annotations

import sys
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import astuple
from pathlib import Path

import psycopg
import pytest

from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from deploy.local.shell import run
from tests.e2e.es.conftest import KIND, V1, Search
from tests.e2e.es.rest_client import RequestError, RestClient
from tests.e2e.es.test_opensearch import BEFORE, AnonymousLogin
from tests.e2e.etcd.test_tls import has_access
from tests.e2e.examples.conftest import Postgres, example_operator, postgres_images
from tests.e2e.examples.test_postgres import await_more
from tests.e2e.nodes.scenarios import TIMEOUT_SECONDS, Scenarios, installed
from tests.e2e.nodes.test_elasticsearch import ElasticsearchNodes
from tests.e2e.nodes.test_etcd import EtcdMembers
from tests.e2e.nodes.test_prometheus import PrometheusReplicas
from tests.e2e.nodes.workers import Workers
from tests.e2e.prom.conftest import GROUP
from tests.e2e.prom.test_alertmanager import Alertmanager

__all__ = ["example_operator", "postgres_images"]

pytestmark = pytest.mark.timeout(1800)


def restart(kubeconfig: str, namespace: str, name: str) -> None:
    """Without --yes, the command refuses a restart that would lose data."""
    arguments = ["restart", name, "--wait", "--timeout=15m", "-n", namespace, "--kubeconfig", kubeconfig]
    run([sys.executable, "-m", "common.cli", *arguments])


def restart_and_drain(scenarios: Scenarios, kubeconfig: str, namespace: str, name: str) -> list[dict]:
    """Return what the clients measured in each. They fail if an acknowledged write is missing."""
    assert set(scenarios.members_by_worker().values()) == {1}
    with scenarios.under_load("rollout") as clients:
        restart(kubeconfig, namespace, name)
    return [clients.metrics, scenarios.drain_in_turn().metrics]


@contextmanager
def with_ready_pods(cluster: Cluster, namespace: str, selector: str, fewest: int) -> Iterator[None]:
    counts = []
    stop = threading.Event()

    def sample() -> None:
        while not stop.wait(0.3):
            pods = cluster.pods(namespace, selector)
            counts.append(sum(pod_is_ready(pod) and "deletionTimestamp" not in pod["metadata"] for pod in pods))

    sampler = threading.Thread(target=sample)
    sampler.start()
    try:
        yield
    finally:
        stop.set()
        sampler.join()
    assert min(counts) == fewest


def test_etcd(cluster: Cluster, workers: Workers, namespace: str, kubeconfig: str) -> None:
    etcd = EtcdMembers(cluster, namespace)
    with installed(cluster, "etcd") as operator:
        manifest = {"apiVersion": V1, "kind": etcd.kind, "metadata": {"name": etcd.name}, "spec": {"version": "3.6.16"}}
        cluster.apply(manifest, namespace)
        etcd.settle(3)
        assert not has_access(etcd, None)
        with with_ready_pods(cluster, namespace, f"etcd_cluster={etcd.name}", fewest=2):
            restart_and_drain(Scenarios(workers, operator, etcd), kubeconfig, namespace, f"etcd/{etcd.name}")
        cluster.delete(V1, etcd.kind, namespace, etcd.name)


@pytest.mark.parametrize(
    "release", [{"version": "8.19.0"}, {"distribution": "opensearch", "version": BEFORE}], ids=["elastic", "opensearch"]
)
def test_search(cluster: Cluster, workers: Workers, namespace: str, kubeconfig: str, release: dict) -> None:
    distribution = release.get("distribution", "elasticsearch")
    make_images(kubeconfig, f"{distribution}-{release['version']}")
    search = Search(cluster, namespace, distribution[:4])
    with installed(cluster, "elasticsearch") as operator:
        spec = {**release, "nodeSets": [{"name": "all", "count": 3}]}
        cluster.apply({"apiVersion": V1, "kind": KIND, "metadata": {"name": search.name}, "spec": spec}, namespace)
        search.settle()
        with pytest.raises(RequestError, match="401"):
            RestClient(search.address(), AnonymousLogin(*astuple(search.login()))).ask("GET", "/_cluster/health")
        scenarios = Scenarios(workers, operator, ElasticsearchNodes(search))
        for metrics in restart_and_drain(scenarios, kubeconfig, namespace, f"es/{search.name}"):
            assert metrics["fewest_nodes"] == 2, metrics
            assert "red" not in metrics["health_samples"], metrics
        cluster.delete(V1, KIND, namespace, search.name)


def test_prometheus(cluster: Cluster, workers: Workers, namespace: str, kubeconfig: str) -> None:
    """The receiver is enabled so that the test can write samples."""
    prometheus = PrometheusReplicas(cluster, namespace)
    with installed(cluster, "prometheus") as operator:
        prometheus.apply("Prometheus", prometheus.name, {"replicas": 2, "enableRemoteWriteReceiver": True})
        prometheus.expose()
        with with_ready_pods(cluster, namespace, f"prometheus={prometheus.name}", fewest=1):
            restart_and_drain(Scenarios(workers, operator, prometheus), kubeconfig, namespace, "prometheus/p")
        cluster.delete(GROUP, "Prometheus", namespace, prometheus.name)


def test_alertmanager_agent_and_ruler(cluster: Cluster, workers: Workers, namespace: str, kubeconfig: str) -> None:
    make_images(kubeconfig, "alertmanager", "thanos")
    kinds = {
        "a": (GROUP, "Alertmanager", {}),
        "agent": (f"{GROUP}alpha1", "PrometheusAgent", {}),
        "ruler": (GROUP, "ThanosRuler", {"queryEndpoints": ["localhost:9090"]}),
    }
    selectors = [f"app.kubernetes.io/instance={name}" for name in kinds]
    alertmanager = Alertmanager(cluster, namespace)

    def all_ready() -> State:
        ready = [sum(map(pod_is_ready, cluster.pods(namespace, selector))) for selector in selectors]
        return State(ready == [2, 2, 2], f"ready pods: {ready}")

    def volumes() -> set[str]:
        listed = (cluster.list_("v1", "PersistentVolumeClaim", namespace, selector) for selector in selectors)
        return {pvc["spec"]["volumeName"] for pvcs in listed for pvc in pvcs}

    with installed(cluster, "prometheus"):
        for name, (api_version, kind, required) in kinds.items():
            manifest = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}}
            cluster.apply({**manifest, "spec": {"replicas": 2, **required}}, namespace)
        eventually(all_ready, TIMEOUT_SECONDS)
        alertmanager.wait(2)
        alertmanager.add_silence("night")
        before = volumes()
        with ExitStack() as stack:
            for selector in selectors:
                stack.enter_context(with_ready_pods(cluster, namespace, selector, fewest=1))
            for name in kinds:
                restart(kubeconfig, namespace, name)
            for worker in workers.names():
                workers.drain(worker)
                workers.kubectl("uncordon", worker)
            eventually(all_ready, TIMEOUT_SECONDS)
        assert (volumes(), len(before)) == (before, 6)
        assert alertmanager.silences(0) == alertmanager.silences(1) == ["night"]


@pytest.mark.usefixtures("example_operator")
def test_sdk_example(cluster: Cluster, workers: Workers, namespace: str, tmp_path: Path) -> None:
    """The example has no failover, so its writes pause while the primary is down. A replica is always ready."""
    db = Postgres(cluster, namespace, tmp_path, "postgres")  # the CA of the etcd cluster db outlives it
    db.create()
    assert len({pod["spec"]["nodeName"] for pod in db.pods().values()}) == 2
    with pytest.raises(psycopg.OperationalError, match="certificate"):
        psycopg.connect(**db.options() | {"sslcert": "", "sslkey": ""})
    selector = "app.kubernetes.io/name=postgrescluster"
    with with_ready_pods(cluster, namespace, selector, fewest=1), db.writing() as committed:
        before = {pod["metadata"]["uid"] for pod in db.pods().values()}
        db.edit(podTemplate={"metadata": {"annotations": {"rollout": "1"}}})
        assert before.isdisjoint(pod["metadata"]["uid"] for pod in db.pods().values())
        for worker in workers.names():
            workers.drain(worker)
            workers.kubectl("uncordon", worker)
        db.wait()
        await_more(committed)
    assert set(committed) <= db.rows()

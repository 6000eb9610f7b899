"""Two Prometheus replicas on network volumes. Each sample is written to one replica, so neither may lose its data."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import AbstractContextManager
from functools import partial

import pytest

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.nodes.remote_write import RemoteWriter
from tests.e2e.nodes.scenarios import SLOW_JOBS, Application, Clients, Scenarios, installed, writing
from tests.e2e.nodes.workers import Workers
from tests.e2e.prom.conftest import PORT, Server, account

REPLICAS = 2
CLAIM = {"storageClassName": "network", "resources": {"requests": {"storage": "1Gi"}}}


class PrometheusReplicas(Server, Application):
    def deploy(self) -> None:
        account(self.cluster, self.namespace)
        self.create(replicas=REPLICAS, enableRemoteWriteReceiver=True, storage={"volumeClaimTemplate": {"spec": CLAIM}})
        self.expose()

    def expose(self) -> None:
        """Create the Service that the server's users add, and wait for the replicas."""
        spec = {"selector": {"prometheus": self.name}, "ports": [{"port": PORT}]}
        service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "receiver"}, "spec": spec}
        self.cluster.apply(service, self.namespace)
        self.wait_until_healthy()

    def claims_health(self) -> State:
        status = self.resource()["status"]
        available = next(condition for condition in status["conditions"] if condition["type"] == "Available")
        return State(available["status"] == "True" or status["availableReplicas"] == REPLICAS, str(status))

    def wait_until_healthy(self) -> None:
        self.wait(REPLICAS)

    def load(self) -> AbstractContextManager[Clients]:
        address = self.cluster.get("v1", "Service", self.namespace, "receiver")["spec"]["clusterIP"]
        metric = f"load_{os.urandom(2).hex()}"
        return writing(RemoteWriter(f"http://{address}:{PORT}/api/v1/write", metric, partial(self.samples, metric)))

    def samples(self, metric: str) -> set[int]:
        """The values that any replica has stored."""
        series = [one for pod in self.pods() for one in self.query(f"{metric}[1h]", pod["metadata"]["name"])]
        return {int(value) for one in series for _, value in one["values"]}


@pytest.fixture(scope="module")
def scenarios(cluster: Cluster, workers: Workers, namespace: str) -> Iterator[Scenarios]:
    with installed(cluster, "prometheus") as operator:
        prometheus = PrometheusReplicas(cluster, namespace)
        prometheus.deploy()
        scenarios = Scenarios(workers, operator, prometheus)
        assert len(scenarios.members_by_worker()) == REPLICAS
        yield scenarios


def test_a_worker_is_powered_off_and_on(scenarios: Scenarios) -> None:
    scenarios.power_off_and_on()


def test_an_edit_waits_while_the_worker_of_the_other_replica_is_off(scenarios: Scenarios) -> None:
    server = scenarios.application
    workers = scenarios.workers
    assert isinstance(server, PrometheusReplicas)
    first, second = server.pods()
    victim = first["spec"]["nodeName"]
    assert victim != second["spec"]["nodeName"]

    def waits() -> State:
        reconciled = next(one for one in server.resource()["status"]["conditions"] if one["type"] == "Reconciled")
        return State(reconciled["reason"] == "OperationWaits", str(reconciled))

    def edited() -> State:
        flags = [pod["spec"]["containers"][0]["args"] for pod in server.pods()]
        return State(sum("--log.level=debug" in own for own in flags) == REPLICAS, str(flags))

    workers.local("node", "power-off", victim)
    scenarios.wait_until_status_reports_failure()
    server.edit(logLevel="debug")
    eventually(waits, 120, "the edit to wait")
    assert server.pods()[-1]["metadata"]["uid"] == second["metadata"]["uid"]
    assert server.query("vector(1)", second["metadata"]["name"])
    workers.local("node", "power-on", victim)
    eventually(edited, 600, "the rollout")
    server.wait_until_healthy()


def test_a_worker_is_partitioned(scenarios: Scenarios) -> None:
    scenarios.partition_and_reconnect()


def test_snapshots_go_on_while_the_worker_of_the_chosen_replica_is_off(scenarios: Scenarios, bucket: Bucket) -> None:
    server = scenarios.application
    assert isinstance(server, PrometheusReplicas)
    spec = {
        "prometheusName": server.name,
        "schedule": "* * * * *",
        "destination": bucket.destination(),
        "jobs": SLOW_JOBS,
    }
    schedule = {"apiVersion": "data.triad.dev/v1", "kind": "PrometheusSnapshot", "metadata": {"name": "often"}}
    server.cluster.apply({**schedule, "spec": spec}, server.namespace)
    scenarios.power_off_during_snapshot(server.namespace, bucket)
    server.cluster.delete_manifest(schedule, server.namespace)


def test_every_worker_is_drained(scenarios: Scenarios) -> None:
    scenarios.drain_in_turn()


def test_a_replica_leaves_the_worker_that_runs_both(scenarios: Scenarios) -> None:
    server = scenarios.application
    workers = scenarios.workers
    assert isinstance(server, PrometheusReplicas)
    first, second = server.pods()
    others = [name for name in workers.names() if name != first["spec"]["nodeName"]]
    workers.kubectl("cordon", *others)
    server.cluster.delete("v1", "Pod", server.namespace, second["metadata"]["name"])
    eventually(lambda: State(scenarios.members_by_worker()[first["spec"]["nodeName"]] == REPLICAS, "spread"), 120)
    server.wait_until_healthy()
    workers.kubectl("uncordon", *others)

    def crowded() -> bool:
        return any(condition["type"] == "Balanced" for condition in server.resource()["status"]["conditions"])

    eventually(lambda: State(crowded(), "not reported"), 300, "the Balanced condition")
    with scenarios.under_load("rebalancing"):
        server.annotate({"triad.dev/rebalancing": "Move"})
        eventually(lambda: State(len(set(scenarios.members_by_worker()) - {None}) == REPLICAS, "on one worker"), 180)
    assert not crowded()


def test_the_replica_of_a_removed_worker_moves_with_its_volume(scenarios: Scenarios) -> None:
    scenarios.remove()

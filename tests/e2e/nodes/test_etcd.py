"""Three etcd members with TLS on node-local volumes, which cannot move to another worker."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta

import pytest
from kubernetes.client.exceptions import ApiException

from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.conftest import Etcd
from tests.e2e.nodes.scenarios import SLOW_JOBS, TIMEOUT_SECONDS, Application, Clients, Scenarios, installed
from tests.e2e.nodes.workers import Workers
from tests.support.clients.load import Mix

SIZE = 3


class EtcdMembers(Etcd, Application):
    def pods(self) -> list[dict]:
        return self.cluster.pods(self.namespace, f"etcd_cluster={self.name}")

    def claims_health(self) -> State:
        status = self.read()["status"]
        degraded = next(condition for condition in status["conditions"] if condition["type"] == "Degraded")
        return State(degraded["status"] == "False" or status["readyMembers"] == SIZE, str(status))

    def wait_until_healthy(self) -> None:
        def healthy() -> bool:
            return sum(map(pod_is_ready, self.pods())) == SIZE and self.condition("Degraded")["status"] == "False"

        self.settle(SIZE, healthy)

    @contextmanager
    def load(self) -> Iterator[Clients]:
        with self.clients(Mix(writes_per_second=30), f"{self.name}-client-tls") as load:
            clients = Clients(lambda: sum(map(len, load.metrics.writes.values())))
            yield clients
        clients.metrics |= load.metrics.summary()

    def unschedulable_pod(self) -> dict:
        def found() -> State:
            pending[:] = [
                pod for pod in self.pods() if not pod["spec"].get("nodeName") and pod["status"].get("conditions")
            ]
            return State(len(pending) == 1, f"{len(pending)} pods are unschedulable")

        pending: list[dict] = []
        eventually(found, TIMEOUT_SECONDS, "one unschedulable member")
        return pending[0]


@pytest.fixture(scope="module")
def etcd(cluster: Cluster, namespace: str) -> EtcdMembers:
    return EtcdMembers(cluster, namespace)


@pytest.fixture(scope="module")
def scenarios(cluster: Cluster, workers: Workers, etcd: EtcdMembers) -> Iterator[Scenarios]:
    with installed(cluster, "etcd") as operator:
        etcd.create(size=SIZE, version="3.6.16", storage={"size": "1Gi"}, tls={})
        scenarios = Scenarios(workers, operator, etcd)
        assert set(scenarios.members_by_worker()) == set(workers.names())
        yield scenarios


def test_a_powered_off_member_returns_with_its_data(scenarios: Scenarios, etcd: EtcdMembers) -> None:
    members = etcd.member_ids()
    scenarios.power_off_and_on()
    assert etcd.member_ids() == members


def test_a_partitioned_member_returns_with_its_data(scenarios: Scenarios, etcd: EtcdMembers) -> None:
    members = etcd.member_ids()
    scenarios.partition_and_reconnect()
    assert etcd.member_ids() == members


def test_snapshots_go_on_while_the_worker_of_a_job_is_off(
    scenarios: Scenarios, etcd: EtcdMembers, bucket: Bucket
) -> None:
    etcd.edit(
        snapshots=[{"name": "often", "schedule": "* * * * *", "destination": bucket.destination()}], jobs=SLOW_JOBS
    )
    scenarios.power_off_during_snapshot(etcd.namespace, bucket)
    etcd.edit(snapshots=None, jobs=None)


def test_drains_take_one_member_at_a_time(scenarios: Scenarios, etcd: EtcdMembers) -> None:
    def others_are_protected(drained: str) -> None:
        etcd.unschedulable_pod()
        scenarios.wait_until_status_reports_failure()
        running = [pod for pod in etcd.pods() if pod["spec"].get("nodeName")]
        assert [pod_is_ready(pod) for pod in running] == [True, True], f"No quorum after draining {drained}"
        for name in (pod["metadata"]["name"] for pod in running):
            eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
            path = f"{etcd.cluster.path('v1', 'Pod', etcd.namespace, name)}/eviction"
            with pytest.raises(ApiException, match="disruption budget"):
                etcd.cluster.request("POST", path, eviction, query={"dryRun": "All"})

    members = etcd.member_ids()
    scenarios.drain_in_turn(others_are_protected)
    assert etcd.member_ids() == members


def test_the_member_of_a_removed_worker_is_replaced(scenarios: Scenarios, etcd: EtcdMembers) -> None:
    def skip_the_waiting_period() -> None:
        """The operator acts once the pod has been unschedulable for ten minutes, so backdate that condition."""
        pod = etcd.unschedulable_pod()
        scenarios.wait_until_status_reports_failure()
        scenarios.assert_status_keeps_reporting_failure()
        since = (datetime.now(UTC) - timedelta(minutes=10)).strftime("%Y-%m-%dT%H:%M:%SZ")
        patch = {"status": {"conditions": [{"type": "PodScheduled", "lastTransitionTime": since}]}}
        path = f"{etcd.cluster.path('v1', 'Pod', etcd.namespace, pod['metadata']['name'])}/status"
        etcd.cluster.request("PATCH", path, patch, content_type="application/strategic-merge-patch+json")

    members = set(etcd.member_ids().values())
    scenarios.remove(skip_the_waiting_period)
    assert len(members & set(etcd.member_ids().values())) == SIZE - 1

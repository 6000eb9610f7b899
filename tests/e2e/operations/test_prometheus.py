"""Routine operations on Prometheus, while a client writes to each replica."""

import itertools
import os
import threading
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection, HTTPException

import pytest

from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import State, eventually
from tests.e2e.full_disks.scenario import Volume
from tests.e2e.nodes.remote_write import HEADERS, request_body
from tests.e2e.prom.conftest import PORT, Server, account
from tests.support.cli import Triad

PODS = ("prometheus-p-0", "prometheus-p-1")
MEBIBYTE = 1 << 20
NEVER = '[{schedule: "0 0 29 2 *", duration: 1m, timeZone: Asia/Tokyo}]'


def storage(size, **more):
    return {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": size}}, **more}}}


class DataVolume(Volume):
    def allocate(self, path, size):
        with (self._ballast.parent / path).open("ab") as file:
            os.posix_fallocate(file.fileno(), file.tell(), size - file.tell())


class Replicas(Server):
    def deploy(self, size, **spec):
        account(self.cluster, self.namespace)
        self.create(replicas=len(PODS), storage=storage(size), enableRemoteWriteReceiver=True, **spec)
        self.wait(len(PODS))

    def condition(self, type_):
        return next((c for c in self.resource()["status"]["conditions"] if c["type"] == type_), {})

    def volumes(self):
        found = self.cluster.list_("v1", "PersistentVolumeClaim", self.namespace)
        return [(v["spec"]["storageClassName"], v.get("status", {}).get("capacity", {}).get("storage")) for v in found]

    def pod_uids(self):
        return {pod["metadata"]["uid"] for pod in self.pods()}

    def await_volumes(self, expected, seconds):
        def state():
            reconciled = self.condition("Reconciled")
            done = self.volumes() == expected and reconciled["status"] == "True"
            return State(done, f"{self.volumes()}; {reconciled['message']}")

        eventually(state, seconds, f"volumes {expected}")

    @contextmanager
    def clients(self):
        """Write to every ready replica, and finally check that each has all that it acknowledged.

        Yields a list with the number of replicas that acknowledged each item.
        """
        acknowledged = {pod: set() for pod in PODS}
        accepting = []
        over = threading.Event()
        metric = f"item_{os.urandom(2).hex()}"

        def write():
            for number in itertools.takewhile(lambda _: not over.wait(0.2), itertools.count()):
                for pod in filter(pod_is_ready, self.pods()):
                    if _post(pod["status"]["podIP"], request_body(number, metric)):
                        acknowledged[pod["metadata"]["name"]].add(number)
                accepting.append(sum(number in numbers for numbers in acknowledged.values()))

        thread = threading.Thread(target=write)
        thread.start()
        try:
            eventually(lambda: State(accepting.count(len(PODS)) >= 10, "few writes"), 60)
            yield accepting
            written = len(accepting)
            eventually(lambda: State(len(PODS) in accepting[written:], "a replica accepts no writes"), 120)
        finally:
            over.set()
            thread.join()
        for pod, numbers in acknowledged.items():
            stored = {int(value) for series in self.query(f"{metric}[1h]", pod) for _, value in series["values"]}
            assert numbers - stored == set(), pod
        print(f"acknowledged and stored: {[len(numbers) for numbers in acknowledged.values()]} of {len(accepting)}")


def _post(address, body):
    with suppress(OSError, HTTPException), closing(HTTPConnection(address, PORT, timeout=5)) as connection:
        connection.request("POST", "/api/v1/write", body, HEADERS)
        return connection.getresponse().status == 204
    return False


@pytest.fixture
def replicas(cluster, namespace):
    return Replicas(cluster, namespace)


@pytest.fixture
def triad(kubeconfig, namespace):
    return lambda *arguments: Triad(kubeconfig).json(*arguments, "-n", namespace)


def test_replicas_move_to_smaller_volumes_of_another_class(replicas, other_class, kill_after_each_step):
    replicas.deploy("1Gi", persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete", "whenScaled": "Delete"})
    kills = kill_after_each_step("prom_operator")
    with replicas.clients() as accepting:
        replicas.edit(storage=storage("400Mi", storageClassName=other_class))
        replicas.await_volumes([(other_class, "400Mi")] * 2, 600)
    print(f"killed {len(kills)} times")
    assert set(accepting) == {1, 2}
    assert not replicas.cluster.list_("batch/v1", "Job", replicas.namespace)


def test_the_installed_operator_moves_only_what_fits_and_only_in_a_window(replicas, bucket, triad):
    replicas.deploy("1Gi")
    replicas.annotate({"triad.dev/maintenance-windows": NEVER, "triad.dev/disruption-budget": "true"})
    cluster = replicas.cluster
    namespace = replicas.namespace
    pods = replicas.pod_uids()
    spec = {"prometheusName": "p", "destination": bucket.destination()}
    snapshot = {
        "apiVersion": "data.triad.dev/v1",
        "kind": "PrometheusSnapshot",
        "metadata": {"name": "s"},
        "spec": spec,
    }

    def await_reason(reason):
        eventually(lambda: State((found := replicas.condition("Reconciled"))["reason"] == reason, str(found)), 120)

    def await_snapshot():
        status = cluster.get(snapshot["apiVersion"], snapshot["kind"], namespace, "s").get("status", {})
        return State(status.get("phase") == "Succeeded", str(status))

    with replicas.clients():
        cluster.apply(snapshot, namespace)  # its finished pod keeps the first PVC from being deleted
        eventually(await_snapshot, 120, "the snapshot")
        ballast = DataVolume(cluster, namespace, f"prometheus-p-db-{PODS[1]}")
        ballast.allocate("ballast", 350 * MEBIBYTE)
        replicas.edit(storage=storage("400Mi"))
        await_reason("MaintenancePending")
        assert len(replicas.volumes()) == 2
        triad("maintain", "p", "--yes")  # the smaller volume also lowers the retention by size
        await_reason("DataDoesNotFit")
        assert replicas.pod_uids() == pods
        replicas.edit(storage=storage("700Mi"))
        replicas.await_volumes([("standard", "700Mi")] * 2, 400)

    def protected():
        status = cluster.get("policy/v1", "PodDisruptionBudget", namespace, "prometheus-p")["status"]
        return State((status["expectedPods"], status["disruptionsAllowed"]) == (2, 1), str(status))

    eventually(protected, 60, "the budget")
    assert await_snapshot().ready


def test_a_volume_grows_before_it_fills(replicas, kill_after_each_step):
    """A file in the directory of the WAL stands for samples: Prometheus counts it in the size of the WAL."""
    replicas.deploy("1Gi")
    replicas.annotate({"triad.dev/storage-max-size": "1400Mi", "triad.dev/maintenance-windows": NEVER})
    kills = kill_after_each_step("prom_operator")
    pods = replicas.pod_uids()
    volume = DataVolume(replicas.cluster, replicas.namespace, f"prometheus-p-db-{PODS[1]}")
    with replicas.clients() as accepting:
        volume.allocate("prometheus-db/wal/ballast", 750 * MEBIBYTE)
        replicas.await_volumes([("standard", "1Gi"), ("standard", "1400Mi")], 240)
        volume.allocate("prometheus-db/wal/ballast", 1100 * MEBIBYTE)
        eventually(lambda: State(replicas.condition("VolumesHaveRoom").get("reason") == "MaxSizeReached", ""), 90)
    print(f"killed {len(kills)} times")
    assert (set(accepting), replicas.pod_uids()) == ({2}, pods)


def test_hibernation_keeps_every_acknowledged_sample(replicas, bucket, triad, kill_after_each_step):
    replicas.deploy("400Mi", persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"})
    cluster = replicas.cluster
    namespace = replicas.namespace
    kills = kill_after_each_step("prom_operator")
    spec = {"prometheusName": "p", "schedule": "0 0 1 1 *", "destination": bucket.destination()}
    cluster.apply(
        {"apiVersion": "data.triad.dev/v1", "kind": "PrometheusSnapshot", "metadata": {"name": "s"}, "spec": spec},
        namespace,
    )

    def await_schedule(*, suspended):
        def state():
            found = [job["spec"]["suspend"] for job in cluster.list_("batch/v1", "CronJob", namespace)]
            return State(found == [suspended] * 2, str(found))

        eventually(state, 60, "the CronJobs of both replicas")

    with replicas.clients():
        await_schedule(suspended=False)
        assert triad("hibernate", "p", "--wait", "--timeout", "3m")["result"] == "hibernated"
        await_schedule(suspended=True)
        assert (replicas.pods(), len(replicas.volumes())) == ([], 2)
        triad("resume", "p", "--wait", "--timeout", "3m")
        await_schedule(suspended=False)
    print(f"killed {len(kills)} times")


def test_a_restart_waits_for_the_window_but_scaling_does_not(replicas, triad):
    replicas.deploy("400Mi")
    replicas.annotate({"triad.dev/maintenance-windows": NEVER})
    pods = replicas.pod_uids()
    replicas.edit(logLevel="warn", replicas=3)
    replicas.wait(3)
    assert pods < replicas.pod_uids()
    assert replicas.ask("/api/v1/status/flags", "prometheus-p-2")["log.level"] == "info"
    assert "-02-28T15:00:00Z" in str(triad("status", "p"))
    triad("maintain", "p")
    eventually(lambda: State(not pods & replicas.pod_uids(), "old pods run"), 240, "the rollout")
    replicas.wait(3)
    assert replicas.ask("/api/v1/status/flags")["log.level"] == "warn"

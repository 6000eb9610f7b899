"""Prometheus on full volumes. Samples are pushed with remote write: its OTLP receiver acknowledges failed writes."""

import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from http.client import HTTPConnection

import pytest

from common.operations.api import MAX_SIZE_ANNOTATION
from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import State, eventually
from tests.e2e.full_disks import scenario
from tests.e2e.nodes.remote_write import HEADERS, request_body
from tests.e2e.prom.conftest import GROUP, PORT, Server, account

SAMPLES = 40
LARGE_WRITE_SERIES = 20_000  # such a write takes about 90 KB of the write-ahead log
PADDING_SERIES = 300  # so that each write needs new blocks in the write-ahead log


def storage(size, storage_class):
    spec = {"storageClassName": storage_class, "resources": {"requests": {"storage": size}}}
    return {"volumeClaimTemplate": {"spec": spec}}


class PrometheusApplication(scenario.Application):
    """A write counts as acknowledged when every replica has acknowledged it."""

    api_version = GROUP
    kind = "Prometheus"
    name = "p"
    errors = (OSError,)

    def __init__(self, cluster, namespace, storage_class="standard"):
        super().__init__(cluster, namespace)
        self.storage_class = storage_class
        self.pvcs = {f"prometheus-p-{n}": f"prometheus-p-db-prometheus-p-{n}" for n in range(2)}
        self.server = Server(cluster, namespace)
        account(cluster, namespace)
        self.server.create(replicas=2, storage=storage("300Mi", storage_class), enableRemoteWriteReceiver=True)
        self.server.wait(2)

    def write(self, number, padding=PADDING_SERIES):
        body = request_body(number, "item", *(f"padding_{n}" for n in range(padding)))
        failures = []
        addresses = {pod["metadata"]["name"]: pod["status"].get("podIP") for pod in self.server.pods()}
        for pod in self.pvcs:
            try:
                if not addresses.get(pod):
                    raise ConnectionError(pod)
                with closing(HTTPConnection(addresses[pod], PORT, timeout=5)) as connection:
                    connection.request("POST", "/api/v1/write", body, HEADERS)
                    if (status := connection.getresponse().status) != 204:
                        raise ConnectionError(status)
            except OSError as error:
                failures.append(error)
        if failures:
            raise failures[0]

    def stored(self):
        replicas = (self.server.query("item[1h]", pod) for pod in self.pvcs)
        return set.intersection(*({int(value) for one in found for _, value in one["values"]} for found in replicas))

    def expand(self):
        self.server.edit(storage=storage(scenario.LARGER, self.storage_class))

    def samples(self):
        """The times and values that each replica has."""
        found = {pod: self.server.query("item[1h]", pod) for pod in self.pvcs}
        return {pod: {tuple(sample) for one in series for sample in one["values"]} for pod, series in found.items()}

    def ready_pods(self):
        pods = (pod["metadata"] for pod in self.server.pods() if pod_is_ready(pod))
        return {pod["name"]: pod["uid"] for pod in pods if "deletionTimestamp" not in pod}

    def probe(self):
        """Write a sample that may be lost: the repair of a write-ahead log discards what follows the damage."""
        with suppress(OSError):
            self.write(0)

    def await_repair(self, damaged):
        """Wait until these pods, by UID, are replaced. Return the lowest number of ready pods meanwhile."""
        counts = []
        done = threading.Event()

        def keep_probing():  # in a thread, because a write to a deleted pod can block for longer than its restart
            while not done.wait(0.5):
                self.probe()

        def replaced():
            ready = self.ready_pods()
            counts.append(len(ready))
            settled = self.server.resource()["status"]["updatedReplicas"] == len(ready) == len(self.pvcs)
            return State(settled and set(damaged).isdisjoint(ready.values()), str(self.conditions()))

        with ThreadPoolExecutor(1) as pool:
            probing = pool.submit(keep_probing)
            try:
                eventually(replaced, scenario.RECOVERED_WITHIN_SECONDS, "the repair of the write-ahead logs")
            finally:
                done.set()
        probing.result()
        return min(counts)


@pytest.fixture
def application(cluster, namespace):
    return PrometheusApplication(cluster, namespace)


def test_one_prometheus_replica(application):
    application.recover()
    uids = application.pvc_uids()
    pods = application.ready_pods()
    application.fill("prometheus-p-1")
    application.volume("prometheus-p-1").free()
    application.await_repair([pods["prometheus-p-1"]])
    application.recover()
    assert application.pvc_uids() == uids
    assert application.ready_pods()["prometheus-p-0"] == pods["prometheus-p-0"]
    assert all(application.try_write() for _ in range(5))

    def not_at_risk():
        condition = application.conditions().get("AtRisk", {})
        return State(condition.get("status") != "True", str(condition))

    eventually(not_at_risk, 60, "the first reading of the new pod")
    # A damaged write-ahead log shows only when it is read.
    application.cluster.delete("v1", "Pod", application.namespace, "prometheus-p-1")
    eventually(lambda: State(not application.try_write(), "writes succeed"), 60, "the pod to stop")
    application.recover()


def test_all_prometheus_replicas(application):
    scenario.all_volumes_fill_until_they_are_expanded(application)


def test_samples_from_before_the_disks_filled_survive_on_ext4(cluster, namespace):
    application = PrometheusApplication(cluster, namespace, "ext4")
    volumes = [application.volume(pod) for pod in application.pvcs]
    application.recover()
    for number in range(SAMPLES):
        application.write(-number, padding=LARGE_WRITE_SERIES)
    before = application.samples()
    pods = application.ready_pods()

    def await_report(type_, text):
        """An operator that restarts the pods instead goes on to the comparison of the samples."""
        restarts = application.server.restarts()

        def reported_or_restarted():
            application.probe()
            message = application.conditions().get(type_, {}).get("message", "")
            replaced = set(application.ready_pods().values()) - set(pods.values())
            return State(text in message or bool(replaced) or application.server.restarts() != restarts, message)

        eventually(reported_or_restarted, 120, f"{type_} to say {text!r}")

    # The volumes fill in the middle of one record. A write that fails as a whole would not damage the log.
    for volume in volumes:
        volume.fill()
        volume.release(32 << 10)
    with pytest.raises(OSError, match="500"):
        application.write(0, padding=LARGE_WRITE_SERIES)
    for volume in volumes:
        volume.fill()
    await_report("DisksHaveRoom", ", ".join(application.pvcs.values()))
    application.server.edit(logLevel="warn")
    await_report("Reconciled", "full volume")
    for volume in volumes:
        volume.release(1 << 20)  # enough to write again, but not to copy the log
    await_report("AtRisk", "the repair needs")
    served = application.ready_pods() == pods and application.samples()
    for volume in volumes:
        volume.free()
    fewest_ready = application.await_repair(pods.values())

    after = application.samples()
    assert {pod: len(before[pod] & after[pod]) for pod in pods} == {pod: len(before[pod]) for pod in pods}
    assert served and all(before[pod] <= served[pod] for pod in pods), (
        "no queries were served while the disks were full"
    )
    assert fewest_ready == 1
    assert all("--log.level=warn" in pod["spec"]["containers"][0]["args"] for pod in application.server.pods())
    application.recover()


@pytest.mark.parametrize("automatically", [True, False], ids=["annotation", "spec"])
def test_full_volumes_grow_before_the_replicas_restart(application, automatically):
    application.recover()
    pods = application.ready_pods()
    application.fill(*application.pvcs)
    if automatically:
        application.server.annotate({MAX_SIZE_ANNOTATION: scenario.LARGER})
    else:
        application.expand()
    assert application.await_repair(pods.values()) == 1
    application.recover()

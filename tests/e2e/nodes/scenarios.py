"""Node failure scenarios, and the guarantees that every application must keep during them."""

from __future__ import annotations

import json
import time
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field

from deploy.install.cluster import Cluster
from deploy.install.operators import Installation
from deploy.install.operators import operators as all_operators
from deploy.install.waiting import State, eventually
from tests.chaos.writer import Writer
from tests.e2e.bucket import Bucket
from tests.e2e.es.conftest import WriterThread
from tests.e2e.etcd.members import SHELL_IMAGE
from tests.e2e.nodes.workers import Workers

TIMEOUT_SECONDS = 240
WRITES = 50  # acknowledged before a fault, during it and after it
STATUS_SAMPLES = 10
SLOW_JOBS = {
    "podTemplate": {"spec": {"initContainers": [{"name": "slow", "image": SHELL_IMAGE, "command": ["sleep", "15"]}]}}
}
"""Gives a test the time to power off the worker of a Job."""


@dataclass
class Clients:
    """Running clients. `metrics` is complete once they have stopped."""

    acknowledged: Callable[[], int]
    metrics: dict = field(default_factory=dict)

    def wait_for_writes(self) -> None:
        target = self.acknowledged() + WRITES
        eventually(lambda: State(self.acknowledged() >= target, "too few writes"), TIMEOUT_SECONDS, "client progress")


class Application(ABC):
    """One deployment of an application."""

    @abstractmethod
    def pods(self) -> list[dict]: ...

    @abstractmethod
    def claims_health(self) -> State:
        """Whether any part of the resource's status says that all members are up."""

    @abstractmethod
    def wait_until_healthy(self) -> None:
        """Wait until the status and the application itself agree that all members are up."""

    @abstractmethod
    def load(self) -> AbstractContextManager[Clients]:
        """Run clients during the block, then fail if an acknowledged write is missing."""


@contextmanager
def installed(cluster: Cluster, application: str) -> Iterator[Installation]:
    """Run one operator. It is scheduled to a worker, so it suffers the same faults as its application."""
    operator = next(each for each in all_operators() if each.manifest.parent.name == application)
    operator.apply(cluster)
    operator.wait(cluster)
    yield operator
    operator.delete_deployment(cluster)


@contextmanager
def writing(writer: Writer) -> Iterator[Clients]:
    """`Application.load` for an application that has a Writer."""
    thread = WriterThread(writer)
    clients = Clients(lambda: len(writer.record.acknowledged))
    thread.start()
    try:
        yield clients
    finally:
        thread.stop.set()
        thread.join(TIMEOUT_SECONDS)
    clients.metrics |= thread.result
    assert thread.result["missing"] == 0, thread.result


def _snapshots(bucket: Bucket) -> list[str]:
    return [key for key in bucket.objects() if key.endswith(".json") and "/." not in key]


class Scenarios:
    def __init__(self, workers: Workers, operator: Installation, application: Application) -> None:
        self.workers = workers
        self.operator = operator
        self.application = application

    def members_by_worker(self) -> Counter[str]:
        return Counter(pod["spec"].get("nodeName") for pod in self.application.pods())

    def operator_workers(self) -> set[str]:
        return {pod["spec"].get("nodeName") for pod in self.operator.pods(self.workers.cluster)}

    def victim(self, *, with_operator: bool) -> str:
        """A worker that runs a member and, if possible, runs the operator or not."""
        hosts = self.operator_workers()
        return max(sorted(self.members_by_worker()), key=lambda name: (name in hosts) == with_operator)

    @contextmanager
    def under_load(self, scenario: str) -> Iterator[Clients]:
        """Start and end with a healthy application that takes writes, and print what the clients measured."""
        self.application.wait_until_healthy()
        with self.application.load() as clients:
            clients.wait_for_writes()
            clients.metrics["members_by_worker"] = self.members_by_worker()
            started = time.monotonic()
            yield clients
            self.application.wait_until_healthy()
            clients.metrics["healthy_after_s"] = round(time.monotonic() - started)
            clients.wait_for_writes()
        print(f"\n{type(self.application).__name__}, {scenario}: {json.dumps(clients.metrics)}")

    def wait_until_status_reports_failure(self) -> None:
        def reported() -> State:
            claim = self.application.claims_health()
            return State(not claim.ready, claim.text)

        eventually(reported, TIMEOUT_SECONDS, "a status that reports the missing member")

    def assert_status_keeps_reporting_failure(self) -> None:
        for _ in range(STATUS_SAMPLES):
            claim = self.application.claims_health()
            assert not claim.ready, f"The status claims health while a member is down: {claim.text}"
            time.sleep(0.5)

    def power_off_and_on(self, victim: str = "") -> None:
        self._outage(victim or self.victim(with_operator=False), "power-off", "power-on")

    def partition_and_reconnect(self) -> None:
        self._outage(self.victim(with_operator=True), "partition", "reconnect")

    def _outage(self, victim: str, fault: str, repair: str) -> None:
        """Keep a worker away until Kubernetes has evicted its pods, which then stay Terminating."""

        def evicted() -> State:
            claim = self.application.claims_health()
            assert not claim.ready, f"The status claims health while {victim} is down: {claim.text}"
            pods = [pod["metadata"] for pod in self.application.pods() if pod["spec"].get("nodeName") == victim]
            return State(all("deletionTimestamp" in pod for pod in pods), "pods are not evicted")

        with self.under_load(fault) as clients:
            clients.metrics |= {"victim": victim, "operator_on_victim": victim in self.operator_workers()}
            started = time.monotonic()
            self.workers.local("node", fault, victim)
            self.wait_until_status_reports_failure()
            clients.metrics["status_reported_after_s"] = round(time.monotonic() - started)
            eventually(evicted, TIMEOUT_SECONDS, f"the eviction of the pods on {victim}")
            clients.wait_for_writes()
            self.assert_status_keeps_reporting_failure()
            clients.metrics["down_s"] = round(time.monotonic() - started)
            self.workers.local("node", repair, victim)
            self.workers.wait_for_ready_status(victim, "True")

    def power_off_during_snapshot(self, namespace: str, bucket: Bucket) -> None:
        """A schedule that runs each minute with SLOW_JOBS must go on, although the worker of its Job stays off."""
        cluster = self.workers.cluster
        caught: list[dict] = []

        def job_is_starting() -> State:
            for pod in cluster.pods(namespace, "triad.dev/schedule,job-name"):
                is_slow = any("running" in one["state"] for one in pod["status"].get("initContainerStatuses", ()))
                if is_slow and "fallback" not in pod["metadata"]["name"]:
                    caught.append(pod)
            return State(bool(caught), "no Job is running")

        def job_is_deleted() -> State:
            job = caught[0]["metadata"]["labels"]["job-name"]
            return State(cluster.get("batch/v1", "Job", namespace, job) is None, f"Job {job} exists")

        with self.under_load("power-off during a snapshot"):
            eventually(job_is_starting, TIMEOUT_SECONDS, "a snapshot Job")
            victim = caught[0]["spec"]["nodeName"]
            self.workers.local("node", "power-off", victim)
            eventually(job_is_deleted, TIMEOUT_SECONDS, "the deletion of the stranded Job")
            stored = len(_snapshots(bucket))
            eventually(lambda: State(len(_snapshots(bucket)) > stored, "no snapshot"), TIMEOUT_SECONDS, "a later run")
            self.workers.local("node", "power-on", victim)
            self.workers.wait_for_ready_status(victim, "True")

    def drain_in_turn(self, while_cordoned: Callable[[str], None] = lambda name: None) -> Clients:
        """Drain and uncordon each worker without waiting for health: only disruption budgets set the pace."""
        with self.under_load("drain") as clients:
            for name in self.workers.names():
                self.workers.drain(name)
                while_cordoned(name)
                self.workers.kubectl("uncordon", name)
        return clients

    def remove(self, while_missing: Callable[[], None] = lambda: None) -> None:
        """Destroy the worker with the most members. The application must recover on the other two."""

        def moved() -> State:
            return State(victim not in self.members_by_worker(), f"{victim} still has pods")

        with self.under_load("remove") as clients:
            victim = self.members_by_worker().most_common(1)[0][0]
            clients.metrics |= {"victim": victim, "operator_on_victim": victim in self.operator_workers()}
            started = time.monotonic()
            self.workers.local("node", "remove", victim)
            if not clients.metrics["operator_on_victim"]:  # otherwise it may restart after the members have
                self.wait_until_status_reports_failure()
                clients.metrics["status_reported_after_s"] = round(time.monotonic() - started)
            eventually(moved, TIMEOUT_SECONDS, f"the deletion of the pods on {victim}")
            while_missing()

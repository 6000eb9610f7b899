"""Dedicated masters and data nodes on network volumes, which follow their pods to other workers.

The node sets are scaled down for two cores: three data nodes, a heap of 256 MB, and no optimizing compiler.
"""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import Search
from tests.e2e.es.rest_client import HealthMonitor, PlainWriter
from tests.e2e.nodes.scenarios import TIMEOUT_SECONDS, Application, Clients, Scenarios, installed, writing
from tests.e2e.nodes.workers import Workers

STORAGE = {"size": "256Mi", "whenDeleted": "Delete", "storageClassName": "network"}
COMMON = {"count": 3, "storage": STORAGE, "javaOptions": "-XX:TieredStopAtLevel=1"}
MASTERS = {"name": "m", "roles": ["master"], **COMMON}
DATA = {"name": "d", "roles": ["data"], **COMMON}
SIZE = MASTERS["count"] + DATA["count"]


class ElasticsearchNodes(Application):
    def __init__(self, search: Search) -> None:
        self.search = search

    def pods(self) -> list[dict]:
        return list(self.search.pods().values())

    def claims_health(self) -> State:
        status = self.search.read()["status"]
        degraded = next(condition for condition in status["conditions"] if condition["type"] == "Degraded")
        return State(degraded["status"] == "False" or status.get("nodes") == SIZE, str(status))

    def wait_until_healthy(self) -> None:
        self.search.settle(lambda: self.search.condition("Degraded")["status"] == "False")

    @contextmanager
    def load(self) -> Iterator[Clients]:
        rest = self.search.rest()
        index = f"load-{os.urandom(2).hex()}"
        rest.ask("PUT", f"/{index}", {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}, timeout=60)
        rest.ask("GET", "/_cluster/health?wait_for_status=green&timeout=120s", timeout=150)
        writer = PlainWriter(rest, index)
        watch = HealthMonitor(rest)
        uuid = self.search.uuid()
        writer.period = 0.1
        watch.start()
        try:
            with writing(writer) as clients:
                yield clients
        finally:
            watch.end()
        clients.metrics |= {"health_samples": watch.colours, "fewest_nodes": watch.fewest_nodes}
        assert watch.uuids - {"_na_"} == {uuid}  # a node reports _na_ until it has joined

    def copies_are_on_different_workers(self) -> State:
        worker_of = {name: pod["spec"]["nodeName"] for name, pod in self.search.pods().items()}
        workers = defaultdict(set)
        for row in self.search.rest().ask("GET", "/_cat/shards/load-*?format=json&h=index,shard,node"):
            workers[row["index"], row["shard"]].add(worker_of.get(str(row["node"]).partition(" ")[0]))
        return State(all(len(names - {None}) == 2 for names in workers.values()), str(dict(workers)))


@pytest.fixture(scope="module")
def elasticsearch(cluster: Cluster, namespace: str) -> ElasticsearchNodes:
    return ElasticsearchNodes(Search(cluster, namespace))


@pytest.fixture(scope="module")
def scenarios(cluster: Cluster, workers: Workers, elasticsearch: ElasticsearchNodes) -> Iterator[Scenarios]:
    with installed(cluster, "elasticsearch") as operator:
        elasticsearch.search.create(MASTERS, DATA)
        yield Scenarios(workers, operator, elasticsearch)


def test_a_worker_is_powered_off_and_on(scenarios: Scenarios) -> None:
    scenarios.power_off_and_on()


def test_a_worker_is_partitioned(scenarios: Scenarios) -> None:
    scenarios.partition_and_reconnect()


def test_drains_take_one_node_at_a_time(scenarios: Scenarios, elasticsearch: ElasticsearchNodes) -> None:
    metrics = scenarios.drain_in_turn().metrics
    assert metrics["fewest_nodes"] == SIZE - 1, metrics
    assert "red" not in metrics["health_samples"], metrics
    # The last worker is empty now, so two data nodes share another one.
    eventually(elasticsearch.copies_are_on_different_workers, TIMEOUT_SECONDS, "shard copies on different workers")


def test_masters_are_rebalanced_after_a_drain(scenarios: Scenarios, elasticsearch: ElasticsearchNodes) -> None:
    search = elasticsearch.search
    workers = scenarios.workers

    def workers_with_masters() -> set[str]:
        return {pod["spec"].get("nodeName") for name, pod in search.pods().items() if "-es-m-" in name} - {None}

    def uids() -> set[str]:
        return {pod["metadata"]["uid"] for pod in search.pods().values()}

    if len(workers_with_masters()) == MASTERS["count"]:
        workers.drain(workers.names()[0])
        workers.kubectl("uncordon", workers.names()[0])
    search.settle(lambda: search.condition("Balanced").get("reason") == "NodeCrowded")
    before = uids()
    with scenarios.under_load("rebalance"):
        search.edit(rebalancing="Move")
        search.settle(lambda: len(workers_with_masters()) == MASTERS["count"] and not search.condition("Balanced"))
    search.edit(rebalancing="Report")
    assert len(before - uids()) == 1


def test_the_nodes_of_a_removed_worker_move_with_their_volumes(scenarios: Scenarios) -> None:
    scenarios.remove()

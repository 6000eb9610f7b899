"""Fixtures for real Elasticsearch clusters, which the official client checks independently of the operator."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from elasticsearch import Elasticsearch as OfficialClient

from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.elastic import Login, login
from deploy.install.waiting import State, eventually
from tests.chaos.clients import INDEX, SHARDS, ElasticsearchWriter
from tests.chaos.writer import Writer
from tests.e2e.es.rest_client import HealthMonitor, PlainWriter, RequestError, RestClient

V1 = "data.triad.dev/v1"
KIND = "ElasticsearchCluster"
SETTLED_WITHIN = 600  # seconds: on two cores a node takes a minute to start
NODE = {
    "heap": "256m",
    "resources": {"requests": {"memory": "512Mi", "cpu": "50m"}, "limits": {"memory": "768Mi"}},
    "storage": {"size": "256Mi", "whenDeleted": "Delete"},
}


class Search:
    """One Elasticsearch cluster: its resource, pods and documents."""

    def __init__(self, cluster: Cluster, namespace: str, name: str = "find") -> None:
        self.cluster = cluster
        self.namespace = namespace
        self.name = name

    def create(self, *node_sets: dict[str, Any], **spec: Any) -> None:
        """Create the cluster and wait until it has settled."""
        desired = {"version": "8.19.0", "nodeSets": [NODE | s for s in node_sets], **spec}
        manifest = {"apiVersion": V1, "kind": KIND, "metadata": {"name": self.name}, "spec": desired}
        self.cluster.apply(manifest, self.namespace)
        self.settle()

    def edit(self, *node_sets: dict[str, Any], **spec: Any) -> None:
        desired = {"nodeSets": [NODE | s for s in node_sets], **spec} if node_sets else spec
        self.cluster.patch(V1, KIND, self.namespace, self.name, {"spec": desired})

    def apply(self, kind: str, name: str, spec: dict[str, Any]) -> None:
        """Apply another resource in the cluster's namespace."""
        self.cluster.apply({"apiVersion": V1, "kind": kind, "metadata": {"name": name}, "spec": spec}, self.namespace)

    def read(self) -> dict[str, Any]:
        found = self.cluster.get(V1, KIND, self.namespace, self.name)
        assert found is not None
        return found

    def condition(self, type_: str) -> dict[str, Any]:
        conditions = self.read().get("status", {}).get("conditions", [])
        return next((c for c in conditions if c["type"] == type_), {})

    def settle(self, also: Callable[[], bool] = lambda: True) -> None:
        """Wait until the operator and Elasticsearch both report the desired state and every shard is allocated.

        The status alone is not enough, because it may predate a fault.
        """

        def settled() -> State:
            found = self.read()
            status = found.get("status", {})
            conditions = {c["type"]: c for c in status.get("conditions", [])}
            words = "; ".join(f"{t} {c['status']} {c['reason']}: {c['message']}" for t, c in conditions.items())
            desired = sum(s["count"] for s in found["spec"]["nodeSets"])
            rests = (status.get("phase"), status.get("health"), status.get("nodes")) == ("Running", "green", desired)
            observed = status.get("observedGeneration") == found["metadata"]["generation"]
            still = conditions.get("Progressing", {}).get("status") == "False"
            reported = bool(observed and rests and still and len(self.ready()) == desired)
            return State(reported and also() and self.answers() == ("green", desired), words)

        eventually(settled, SETTLED_WITHIN, f"{self.name} to settle")

    def answers(self) -> tuple[str, int]:
        """Return the health and the number of nodes that Elasticsearch reports."""
        try:
            health = self.rest().ask("GET", "/_cluster/health?timeout=5s")
        except (RequestError, OSError) as error:
            return type(error).__name__, 0
        return health["status"], health["number_of_nodes"]

    def pods(self) -> dict[str, dict[str, Any]]:
        selector = f"app.kubernetes.io/instance={self.name},app.kubernetes.io/name=elasticsearch"
        found = self.cluster.pods(self.namespace, selector)
        return {p["metadata"]["name"]: p for p in found}

    def ready(self) -> set[str]:
        return {name for name, p in self.pods().items() if pod_is_ready(p)}

    def claims(self) -> set[str]:
        found = self.cluster.list_("v1", "PersistentVolumeClaim", self.namespace)
        return {c["metadata"]["name"] for c in found}

    def kill(self, *pods: str) -> None:
        """Kill pods without a graceful shutdown, as a node reset does."""
        for pod in pods:
            path = self.cluster.path("v1", "Pod", self.namespace, pod)
            self.cluster.request("DELETE", path, {"gracePeriodSeconds": 0})

    def address(self) -> str:
        service = self.cluster.get("v1", "Service", self.namespace, f"{self.name}-es")
        assert service is not None
        return str(service["spec"]["clusterIP"])

    @contextmanager
    def client(self) -> Iterator[OfficialClient]:
        me = self.login()
        scheme, options = ("http", {}) if me is None else ("https", me.options())
        with OfficialClient(f"{scheme}://{self.address()}:9200", request_timeout=30, **options) as client:
            yield client

    def login(self) -> Login | None:
        """Return the login of the elastic user, or None if security is disabled."""
        return login(self.cluster, V1, self.namespace, self.name)

    def rest(self) -> RestClient:
        """Return a plain HTTP client, which works with every version, unlike the official one."""
        return RestClient(self.address(), self.login())

    def nodes(self) -> dict[str, str]:
        """Role letters of the nodes that have joined, by name."""
        with self.client() as client:
            rows: Any = client.cat.nodes(format="json", h="name,node.role")
            return {row["name"]: row["node.role"] for row in rows}

    def uuid(self) -> str:
        return str(self.read()["status"]["clusterUUID"])

    @contextmanager
    def written_to(self, run: str = "e2e") -> Iterator[WriterThread]:
        """Index documents during the block, then check that every acknowledged document exists."""
        with self.client() as client:  # on a busy machine, creating an index takes longer than the writer's timeout
            client.options(request_timeout=120).indices.create(
                index=f"{INDEX}-{run}", settings={"number_of_shards": SHARDS, "number_of_replicas": 1}
            )
            # Wait for the replicas: no operator can save a shard whose only copy is lost with its node.
            client.options(request_timeout=150).cluster.health(wait_for_status="green", timeout="120s")
        with _nothing_lost(ElasticsearchWriter(self.address(), run, self.login())) as writing:
            yield writing

    @contextmanager
    def watched(self, index: str, writer: Writer | None = None) -> Iterator[HealthMonitor]:
        """Index documents and poll health every second. The cluster must never turn red or change its UUID."""
        rest = self.rest()
        copies = {"number_of_shards": SHARDS, "number_of_replicas": 1}
        rest.ask("PUT", f"/{index}", {"settings": copies}, timeout=60)
        rest.ask("GET", "/_cluster/health?wait_for_status=green&timeout=120s", timeout=150)
        watch = HealthMonitor(rest)
        watch.start()
        try:
            with _nothing_lost(writer or PlainWriter(rest, index)):
                yield watch
        finally:
            watch.end()
        print(index, dict(watch.colours))
        assert not watch.reds, watch.reds
        assert watch.uuids == {self.uuid()}


@contextmanager
def _nothing_lost(writer: Writer) -> Iterator[WriterThread]:
    writing = WriterThread(writer)
    writing.start()
    try:
        yield writing
    finally:
        writing.stop.set()
        writing.join(120)
    print(writing.result)
    assert writing.result["missing"] == 0, writing.result
    assert writing.result["acknowledged"] > 0, writing.result


class WriterThread(threading.Thread):
    """Runs a writer in its own event loop."""

    def __init__(self, writer: Writer) -> None:
        super().__init__(daemon=True)
        self.writer = writer
        self.stop = threading.Event()
        self.result: dict[str, Any] = {}

    def run(self) -> None:
        self.result = asyncio.run(self._write())

    async def _write(self) -> dict[str, Any]:
        stop = asyncio.Event()
        writing = asyncio.create_task(self.writer.run(stop))
        await asyncio.to_thread(self.stop.wait)
        stop.set()
        await writing
        result = await self.writer.result()
        await self.writer.close()
        return result


@pytest.fixture
def search(cluster: Cluster, namespace: str) -> Search:
    return Search(cluster, namespace)

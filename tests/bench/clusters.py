"""Time from an etcd or Elasticsearch resource to its StatefulSets: one by one, concurrently, and after an edit."""

from __future__ import annotations

import asyncio
import statistics
import time
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from common.kube.client import Client
from common.kube.resource import Resource
from deploy.install.cluster import Cluster
from tests.bench.idle import idle, until_quiet
from tests.bench.process import OperatorProcess
from tests.bench.statefulsets import StatefulSets

SEQUENTIAL_CLUSTERS = 10
EDITS = 20
PAUSE_SECONDS = 0.5  # between sequential creates, so that each finds the operator idle
SINGLE_TIMEOUT_SECONDS = 60
TOTAL_TIMEOUT_SECONDS = 420

POD_TEMPLATE_EDIT = "bench.triad.dev/touch"


@dataclass(frozen=True)
class Subject:
    """An operator and the custom resource that it is benchmarked with, which has default settings."""

    module: str
    resource: Resource
    spec: Mapping[str, Any]
    stateful_sets: int = 1
    """The number of StatefulSets per resource."""

    def manifest(self, namespace: str, name: str) -> dict[str, Any]:
        """Return the manifest of a new resource."""
        return {
            "apiVersion": self.resource.api_version,
            "kind": self.resource.kind,
            "metadata": {"name": name, "namespace": namespace},
            "spec": dict(self.spec),
        }

    def edited(self, value: str) -> dict[str, Any]:
        """Return a merge patch that changes the pod template."""
        template = {"podTemplate": {"metadata": {"annotations": {POD_TEMPLATE_EDIT: value}}}}
        if "nodeSets" in self.spec:
            return {"spec": {"nodeSets": [node_set | template for node_set in self.spec["nodeSets"]]}}
        return {"spec": template}


ETCD = Subject(
    "etcd_operator",
    Resource("data.triad.dev", "v1", "EtcdCluster", "etcdclusters"),
    {"size": 3, "version": "3.6.16"},
)
ELASTICSEARCH = Subject(
    "es_operator",
    Resource("data.triad.dev", "v1", "ElasticsearchCluster", "elasticsearchclusters"),
    {"version": "8.19.0", "nodeSets": [{"name": "default", "count": 3}]},
)


@dataclass
class Run:
    """One measurement of one subject."""

    subject: Subject
    client: Client
    cluster: Cluster
    operator: OperatorProcess
    namespace: str
    clusters: int
    """The total number of clusters to create."""

    async def measure(self) -> dict[str, Any]:
        """Run the benchmark and return its results."""
        async with StatefulSets(self.client, self.namespace).followed() as sets:
            figures: dict[str, Any] = {"clusters": self.clusters, "ready_s": round(self.operator.ready_seconds, 2)}
            figures |= await one_by_one(sets, self.subject, self._create, self.clusters)
            cpu = self.operator.cpu_seconds()
            figures |= await many_at_once(sets, self.subject, self._create, self.clusters)
            figures |= {"burst_cpu_s": round(self.operator.cpu_seconds() - cpu, 2)}
            await until_quiet(self.cluster)
            figures |= await self._edits(sets)
            return figures | await idle(self.operator, self.cluster, self.namespace)

    async def _create(self, name: str) -> None:
        await self.client.create(self.subject.manifest(self.namespace, name), self.subject.resource)

    async def _edits(self, sets: StatefulSets) -> dict[str, Any]:
        latencies = []
        for i in range(EDITS):
            name = f"c{i % self.clusters}"
            before = sets.newest(name)
            await self.client.merge_patch(self.subject.resource, self.namespace, name, self.subject.edited(f"edit {i}"))
            began = time.perf_counter()
            if not await sets.until(
                lambda name=name, before=before: sets.newest(name) > before, SINGLE_TIMEOUT_SECONDS
            ):
                raise RuntimeError(f"the edit of {name} did not reach its StatefulSet in {SINGLE_TIMEOUT_SECONDS} s")
            # The watch event can arrive before the response to the edit, which counts as zero.
            latencies.append(max(0.0, sets.seen_at[name] - began))
        return _milliseconds("touch", latencies)


async def one_by_one(sets: StatefulSets, subject: Subject, create, clusters: int) -> dict[str, Any]:
    """Time the first clusters. `create` makes one, through the operator or as the bare client."""
    latencies = []
    for name in (f"c{i}" for i in range(min(SEQUENTIAL_CLUSTERS, clusters))):
        began = time.perf_counter()
        await create(name)
        if not await sets.until(lambda name=name: sets.count(name) >= subject.stateful_sets, SINGLE_TIMEOUT_SECONDS):
            raise RuntimeError(f"{name} has no StatefulSet after {SINGLE_TIMEOUT_SECONDS} s")
        latencies.append(sets.seen_at[name] - began)
        await asyncio.sleep(PAUSE_SECONDS)
    return _milliseconds("create", latencies)


async def many_at_once(sets: StatefulSets, subject: Subject, create, clusters: int) -> dict[str, Any]:
    """Time the other clusters."""
    names = [f"c{i}" for i in range(SEQUENTIAL_CLUSTERS, clusters)]
    began = time.perf_counter()
    await asyncio.gather(*map(create, names))
    if not await sets.until(lambda: all(sets.count(n) >= subject.stateful_sets for n in names), TOTAL_TIMEOUT_SECONDS):
        raise RuntimeError(f"not all of {len(names)} clusters have their StatefulSets after {TOTAL_TIMEOUT_SECONDS} s")
    return {"burst": len(names), "burst_s": round(max(map(sets.seen_at.get, names)) - began, 2)}


def _milliseconds(what: str, latencies: list[float]) -> dict[str, Any]:
    return {
        f"{what}_p50_ms": round(statistics.median(latencies) * 1000),
        f"{what}_max_ms": round(max(latencies) * 1000),
    }

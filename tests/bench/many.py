"""Create hundreds of clusters at once, and measure the time and cost until all objects exist, then the idle cost."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from common.control.plan import Manifest
from common.kube.client import Client
from common.kube.objects import Object
from common.kube.resource import NAMESPACE
from deploy.install.cluster import Cluster
from tests.bench.baseline import sample_objects
from tests.bench.burst import seconds_until_created
from tests.bench.clusters import Subject
from tests.bench.idle import idle
from tests.bench.process import OperatorProcess

CLUSTERS_PER_NAMESPACE = 1000  # for each pod, the Kubernetes controllers scan its namespace


@dataclass
class ManyRun:
    """One measurement of one subject."""

    subject: Subject
    client: Client
    cluster: Cluster
    operator: OperatorProcess
    namespace: str
    clusters: int
    sample: Sequence[Manifest] = ()
    """The objects of one cluster, once `measure` has run."""

    async def measure(self) -> dict[str, Any]:
        """Run the benchmark and return its results."""
        self.sample = await sample_objects(self.client, self.subject, self.namespace)
        figures = await self._create_all() | await idle(self.operator, self.cluster, self.namespace)
        return figures | {"rss_peak_mb": self.operator.peak_rss_mb()}

    async def _namespaces(self) -> list[str]:
        """Create the additional namespaces, which are deleted with the first one, and return all."""
        uid = (await self.client.get_as(NAMESPACE, None, self.namespace, Object)).metadata.uid
        owner = {"apiVersion": "v1", "kind": "Namespace", "name": self.namespace, "uid": uid}
        more = [f"{self.namespace}-{i}" for i in range(CLUSTERS_PER_NAMESPACE, self.clusters, CLUSTERS_PER_NAMESPACE)]
        for name in more:
            await self.client.create({"metadata": {"name": name, "ownerReferences": [owner]}}, NAMESPACE)
        return [self.namespace, *more]

    async def _create_all(self) -> dict[str, Any]:
        namespaces = await self._namespaces()

        async def create(number: int) -> None:
            manifest = self.subject.manifest(namespaces[number // CLUSTERS_PER_NAMESPACE], f"m{number}")
            await self.client.create(manifest, self.subject.resource)

        cpu = self.operator.cpu_seconds()
        seconds = await seconds_until_created(
            self.client,
            self.sample,
            self.clusters,
            lambda: asyncio.gather(*map(create, range(self.clusters))),
            all_namespaces=len(namespaces) > 1,
        )
        return {
            "clusters": self.clusters,
            "objects_per_cluster": len(self.sample),
            "all_objects_s": round(seconds, 2),
            "burst_cpu_s": round(self.operator.cpu_seconds() - cpu, 2),
        }

"""Create hundreds of clusters at once, and measure the time and cost until all objects exist, then the idle cost."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from common.control.plan import Manifest
from common.kube.client import Client
from deploy.install.cluster import Cluster
from tests.bench.baseline import sample_objects
from tests.bench.burst import seconds_until_created
from tests.bench.clusters import Subject
from tests.bench.idle import idle
from tests.bench.process import OperatorProcess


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

    async def _create(self, name: str) -> None:
        await self.client.create(self.subject.manifest(self.namespace, name), self.subject.resource)

    async def _create_all(self) -> dict[str, Any]:
        names = [f"m{i}" for i in range(self.clusters)]
        cpu = self.operator.cpu_seconds()
        seconds = await seconds_until_created(
            self.client, self.sample, self.clusters, lambda: asyncio.gather(*map(self._create, names))
        )
        return {
            "clusters": self.clusters,
            "objects_per_cluster": len(self.sample),
            "all_objects_s": round(seconds, 2),
            "burst_cpu_s": round(self.operator.cpu_seconds() - cpu, 2),
        }

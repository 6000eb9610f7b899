"""Create hundreds of clusters at once, and measure the time and cost until all objects exist, then the idle cost."""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from common.control.plan import Manifest
from common.kube.client import Client
from common.kube.objects import Object
from common.kube.resource import resource_of
from deploy.install.cluster import Cluster
from tests.bench.baseline import objects_of
from tests.bench.clusters import Subject
from tests.bench.idle import idle
from tests.bench.process import OperatorProcess
from tests.bench.statefulsets import StatefulSets
from tests.support.writes import write_requests

TOTAL_TIMEOUT_SECONDS = 300
QUIET_TIMEOUT_SECONDS = 600
QUIET_SECONDS = 10  # without a write from any client
CONCURRENCY = 50  # concurrent creates, as a script would send them
MANAGED_BY = "app.kubernetes.io/managed-by"


@dataclass
class ManyRun:
    """One measurement of one subject."""

    subject: Subject
    client: Client
    cluster: Cluster
    operator: OperatorProcess
    namespace: str
    clusters: int

    async def measure(self) -> dict[str, Any]:
        """Run the benchmark and return its results."""
        async with StatefulSets(self.client, self.namespace).followed() as sets:
            figures = await self._create_all(sets)
            await self._wait_until_quiet()
            return figures | await idle(self.operator, self.cluster, self.namespace)

    async def _create_all(self, sets: StatefulSets) -> dict[str, Any]:
        names = [f"m{i}" for i in range(self.clusters)]
        objects = await asyncio.to_thread(objects_of, self.subject, self.namespace)
        cpu, began = self.operator.cpu_seconds(), time.perf_counter()
        turn = asyncio.Semaphore(CONCURRENCY)

        async def create(name: str) -> None:
            async with turn:
                await self.client.create(self.subject.manifest(self.namespace, name), self.subject.resource)

        await asyncio.gather(*map(create, names))
        created = time.perf_counter() - began
        if not await sets.until(lambda: len(sets.generations) >= len(names), TOTAL_TIMEOUT_SECONDS):
            raise RuntimeError(f"{len(sets.generations)} of {len(names)} StatefulSets after {TOTAL_TIMEOUT_SECONDS} s")
        while missing := await self._missing(objects):
            if time.perf_counter() - began > TOTAL_TIMEOUT_SECONDS:
                raise RuntimeError(f"{missing} objects are missing after {TOTAL_TIMEOUT_SECONDS} s")
            await asyncio.sleep(0.5)
        return {
            "clusters": len(names),
            "created_s": round(created, 2),
            "all_objects_s": round(time.perf_counter() - began, 2),
            "burst_cpu_s": round(self.operator.cpu_seconds() - cpu, 2),
            "rss_burst_mb": self.operator.rss_mb(),
        }

    async def _wait_until_quiet(self) -> None:
        """Wait for the built-in controllers, which stay busy with pods and PVCs that never start or bind."""
        deadline = time.perf_counter() + QUIET_TIMEOUT_SECONDS
        before = None
        while before != (now := await asyncio.to_thread(self._written)):
            if time.perf_counter() > deadline:
                raise RuntimeError(f"objects are still being written after {QUIET_TIMEOUT_SECONDS} s")
            before = now
            await asyncio.sleep(QUIET_SECONDS)

    def _written(self) -> dict[tuple[str, str], int]:
        """Count writes except events, because the event about an unbound PVC repeats forever."""
        return {what: count for what, count in write_requests(self.cluster).items() if what[1] != "events"}

    async def _missing(self, objects: Sequence[Manifest]) -> int:
        """Count the objects that do not exist yet, given the objects of one cluster."""
        label = f"{MANAGED_BY}={objects[0]['metadata']['labels'][MANAGED_BY]}"
        missing = 0
        for resource, count in Counter(map(resource_of, objects)).items():
            items, _ = await self.client.list_(resource, self.namespace, Object, label_selector=label)
            missing += max(0, self.clusters * count - len(items))
        return missing

"""Hundreds of clusters at once: until all have all their objects, what it costs, and then nothing more."""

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
from tests.bench.bare import objects_of
from tests.bench.clusters import Subject
from tests.bench.idle import idle
from tests.bench.process import OperatorProcess
from tests.bench.seen import StatefulSets
from tests.support.writes import write_requests

ALL_WITHIN = 300  # seconds
REST_WITHIN = 600  # seconds
REST_SECONDS = 10  # seconds without a write by anybody count as rest
AT_A_TIME = 50  # creates on their way at one moment, as a person's scripts would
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
        """All figures."""
        async with StatefulSets(self.client, self.namespace).followed() as sets:
            figures = await self._create_all(sets)
            await self._until_others_rest()
            return figures | await idle(self.operator, self.cluster, self.namespace)

    async def _create_all(self, sets: StatefulSets) -> dict[str, Any]:
        names = [f"m{i}" for i in range(self.clusters)]
        objects = await asyncio.to_thread(objects_of, self.subject, self.namespace)
        cpu, began = self.operator.cpu_seconds(), time.perf_counter()
        turn = asyncio.Semaphore(AT_A_TIME)

        async def create(name: str) -> None:
            async with turn:
                await self.client.create(self.subject.manifest(self.namespace, name), self.subject.resource)

        await asyncio.gather(*map(create, names))
        created = time.perf_counter() - began
        if not await sets.until(lambda: len(sets.generations) >= len(names), ALL_WITHIN):
            raise RuntimeError(f"{len(sets.generations)} of {len(names)} StatefulSets after {ALL_WITHIN} s")
        while missing := await self._missing(objects):
            if time.perf_counter() - began > ALL_WITHIN:
                raise RuntimeError(f"{missing} objects are missing after {ALL_WITHIN} s")
            await asyncio.sleep(0.5)
        return {
            "clusters": len(names),
            "created_s": round(created, 2),
            "all_objects_s": round(time.perf_counter() - began, 2),
            "burst_cpu_s": round(self.operator.cpu_seconds() - cpu, 2),
            "rss_burst_mb": self.operator.rss_mb(),
        }

    async def _until_others_rest(self) -> None:
        """Kubernetes' own controllers go on for long, with pods and claims that nobody will ever start or bind."""
        deadline = time.perf_counter() + REST_WITHIN
        before = None
        while before != (now := await asyncio.to_thread(self._written)):
            if time.perf_counter() > deadline:
                raise RuntimeError(f"still written to after {REST_WITHIN} s")
            before = now
            await asyncio.sleep(REST_SECONDS)

    def _written(self) -> dict[tuple[str, str], int]:
        """Without events: that a claim stays unbound is repeated for ever."""
        return {what: count for what, count in write_requests(self.cluster).items() if what[1] != "events"}

    async def _missing(self, objects: Sequence[Manifest]) -> int:
        """How many objects are not there yet, where each cluster has these."""
        label = f"{MANAGED_BY}={objects[0]['metadata']['labels'][MANAGED_BY]}"
        missing = 0
        for resource, count in Counter(map(resource_of, objects)).items():
            items, _ = await self.client.list_(resource, self.namespace, Object, label_selector=label)
            missing += max(0, self.clusters * count - len(items))
        return missing

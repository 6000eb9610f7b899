"""The time in which an edit of a class reaches many clusters, against that for a tenth as many.

The clusters are Alertmanagers without replicas. They are healthy without a node, so the time is the operator's own.
"""

import asyncio
import json
import time

from common.kube.resource import NAMESPACE
from prom_operator.api.alertmanager import ALERTMANAGER
from prom_operator.api.v1_class import KIND
from tests.bench.environment import environment
from tests.bench.process import OperatorProcess

PER_NAMESPACE = 10
POLL_SECONDS = 0.2
TIMEOUT_SECONDS = 1800
QUIET_SECONDS = 2.0
QUIET_CPU_SECONDS = 0.2


async def measure(clusters, logs):
    """Edit the class with a tenth of the clusters, add the others, and edit it again."""
    async with (
        environment("class-edit") as place,
        _SoleOperator("prom_operator", place.kubeconfig, logs / "class-edit.log") as operator,
    ):
        fleet = _Fleet(place.client, place.namespace, operator)
        await fleet.apply_class("1h")
        few = await fleet.timed_edit(clusters // 10, "2h")
        many = await fleet.timed_edit(clusters, "3h")
        await place.client.delete(KIND.resource, None, fleet.name)
    return {
        "clusters": clusters,
        **{f"few_{name}": round(value, 1) for name, value in few.items()},
        **{f"many_{name}": round(value, 1) for name, value in many.items()},
        "ratio": round(many["s"] / few["s"], 1),
        "cpu_ratio": round(many["cpu_s"] / few["cpu_s"], 1),
    }


class _SoleOperator(OperatorProcess):
    """On a busy machine, a leader can lose its Lease while the clusters are created, and would then exit."""

    def command(self, address):
        return [word for word in super().command(address) if word != "--leader-elect"]


class _Fleet:
    def __init__(self, client, name, operator):
        self.client = client
        self.name = name
        self.operator = operator
        self.size = 0

    async def apply_class(self, retention):
        """One cluster at a time is the worst case: each costs the class its own reconciles."""
        spec = {"defaults": {"alertmanager": {"replicas": 0, "retention": retention}}, "rollout": {"soak": "0"}}
        resource = KIND.resource
        manifest = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": self.name}}
        await self.client.apply({**manifest, "spec": spec}, "bench")

    async def timed_edit(self, size, retention):
        await self._grow(size)
        await self._until_rolled_out()
        await self._until_quiet()
        started = time.perf_counter()
        cpu = self.operator.cpu_seconds()
        await self.apply_class(retention)
        await self._until_rolled_out()
        return {"s": time.perf_counter() - started, "cpu_s": self.operator.cpu_seconds() - cpu}

    async def _grow(self, size):
        for number in range(self.size, size):
            namespace = f"{self.name}-{number // PER_NAMESPACE}"
            if number % PER_NAMESPACE == 0:
                await self.client.create({"metadata": {"name": namespace}}, NAMESPACE)
            metadata = {"namespace": namespace, "name": f"c{number}", "annotations": {"triad.dev/class": self.name}}
            manifest = {"apiVersion": ALERTMANAGER.api_version, "kind": ALERTMANAGER.kind, "metadata": metadata}
            await self.client.create({**manifest, "spec": {}})
        self.size = size

    async def _until_rolled_out(self):
        deadline = time.perf_counter() + TIMEOUT_SECONDS
        while time.perf_counter() < deadline:
            found = json.loads(await self.client.get(KIND.resource, None, self.name))
            status = found["status"]
            rollout = status.get("rollout", {})
            is_current = status["observedGeneration"] == found["metadata"]["generation"]
            if is_current and rollout["progress"] == f"{self.size}/{self.size}" and not rollout.get("wave"):
                return
            await asyncio.sleep(POLL_SECONDS)
        raise RuntimeError(f"the rollout has not finished: {status}")

    async def _until_quiet(self):
        """Let the operator write the events of the new clusters."""
        before = -QUIET_CPU_SECONDS
        while (used := self.operator.cpu_seconds()) - before >= QUIET_CPU_SECONDS:
            before = used
            await asyncio.sleep(QUIET_SECONDS)

"""Measure the startup of an operator that finds thousands of PrometheusRules for one Prometheus."""

from __future__ import annotations

import asyncio
import time
from dataclasses import dataclass
from typing import Any

import msgspec

from common.kube.client import Client
from common.kube.objects import RawObject
from common.kube.resource import CONFIG_MAP, Resource
from deploy.install.cluster import Cluster
from prom_operator.api.rules import PROMETHEUS_RULE
from tests.bench.monitors import PROMETHEUS
from tests.bench.process import OperatorProcess

CONCURRENCY = 50  # requests
TOTAL_TIMEOUT_SECONDS = 400
POLL_SECONDS = 0.25  # each poll reads all rules


@dataclass
class RulesRun:
    """One measurement: a Prometheus without pods that selects `rules` PrometheusRules of one alert each."""

    client: Client
    cluster: Cluster
    operator: OperatorProcess
    namespace: str
    rules: int

    async def measure(self) -> dict[str, Any]:
        """Return the results. `start_s` is the time from startup until an edit made during the downtime is applied."""
        await self._create()
        configured = await self._until("alert: A", self.rules)
        async with self.operator.away():
            edit = {"spec": {"groups": [_group("Edited")]}}
            await self.client.merge_patch(PROMETHEUS_RULE, self.namespace, "r0", edit)
        start = self.operator.ready_seconds + await self._until("alert: Edited", 1)
        return {
            "rules": self.rules, "all_configured_s": round(configured, 2), "start_s": round(start, 2),
            "start_cpu_s": round(self.operator.cpu_seconds(), 2), "rss_mb": self.operator.rss_mb(),
        }  # fmt: skip

    async def _create(self) -> None:
        spec = {"replicas": 0, "ruleSelector": {}}
        await self.client.create(manifest(PROMETHEUS, "p", self.namespace, spec), PROMETHEUS)
        places = asyncio.Semaphore(CONCURRENCY)

        async def rule(number: int) -> None:
            body = manifest(PROMETHEUS_RULE, f"r{number}", self.namespace, {"groups": [_group(f"A{number}")]})
            async with places:
                await self.client.create(body, PROMETHEUS_RULE)

        await asyncio.gather(*map(rule, range(self.rules)))

    async def _until(self, text: str, count: int) -> float:
        """Return the seconds until `text` occurs `count` times in the rule files."""
        began = time.perf_counter()
        while (found := (await self._configured()).count(text)) < count:
            if time.perf_counter() - began > TOTAL_TIMEOUT_SECONDS:
                raise RuntimeError(f"{found} of {count} rules are configured after {TOTAL_TIMEOUT_SECONDS} s")
            await asyncio.sleep(POLL_SECONDS)
        return time.perf_counter() - began

    async def _configured(self) -> str:
        found, _ = await self.client.list_(CONFIG_MAP, self.namespace, RawObject)
        texts = (msgspec.json.decode(m.data, type=dict[str, str]) for m in found if isinstance(m.data, msgspec.Raw))
        return "\n".join(text for data in texts for text in data.values())


def manifest(kind: Resource, name: str, namespace: str, spec: dict[str, Any]) -> dict[str, Any]:
    """Return a resource with this spec."""
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": metadata, "spec": spec}


def _group(alert: str) -> dict[str, Any]:
    return {"name": "g", "rules": [{"alert": alert, "expr": "up == 0", "for": "5m", "labels": {"severity": "page"}}]}

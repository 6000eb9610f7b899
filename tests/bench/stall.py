"""Time the edits of one Prometheus while the operator validates many large expressions for another."""

from __future__ import annotations

import asyncio
import itertools
import statistics
import time
from dataclasses import dataclass
from typing import Any

from common.kube.client import Client
from deploy.install.cluster import Cluster
from prom_operator.api.rules import PROMETHEUS_RULE
from tests.bench.monitors import EDITS, PROMETHEUS, TOTAL_TIMEOUT_SECONDS, MonitorsRun
from tests.bench.process import OperatorProcess
from tests.bench.rules import manifest

RESOURCES = 20
EXPRESSIONS_EACH = 50
TERMS = 100
POLL_SECONDS = 0.1


@dataclass
class StallRun:
    """One measurement: the latency of an edit before, and while, a new Prometheus selects 1,000 large expressions."""

    client: Client
    cluster: Cluster
    operator: OperatorProcess
    namespace: str

    async def measure(self) -> dict[str, Any]:
        """Run the benchmark and return its results."""
        other = MonitorsRun(self.client, self.cluster, self.operator, self.namespace, prometheuses=1, monitors=1)
        await other.create()
        for number in range(RESOURCES):
            rules = [{"alert": "A", "expr": _expression(f"m{number}_{i}")} for i in range(EXPRESSIONS_EACH)]
            spec = {"groups": [{"name": "g", "rules": rules}]}
            await self.client.create(manifest(PROMETHEUS_RULE, f"r{number}", self.namespace, spec), PROMETHEUS_RULE)
        intervals = (f"{seconds}s" for seconds in itertools.count(31))
        quiet = [await other.edit(0, next(intervals), TOTAL_TIMEOUT_SECONDS) for _ in range(EDITS)]
        selecting = asyncio.create_task(self._select_rules())
        busy = []
        while not selecting.done():
            busy.append(await other.edit(0, next(intervals), TOTAL_TIMEOUT_SECONDS))
        return {
            "expression_kb": round(len(_expression("m0_0")) / 1000, 1),
            "rules_configured_s": round(await selecting, 2),
            "quiet_p50_ms": round(statistics.median(quiet) * 1000),
            "busy_p50_ms": round(statistics.median(busy) * 1000),
            "busy_max_ms": round(max(busy) * 1000),
            "stall_ratio": round(max(busy) / selecting.result(), 2),
        }

    async def _select_rules(self) -> float:
        """Create the Prometheus, and return the seconds until its status counts every rule file."""
        began = time.perf_counter()
        spec = {"replicas": 0, "serviceMonitorSelector": {"matchLabels": {"none": "none"}}, "ruleSelector": {}}
        await self.client.create(manifest(PROMETHEUS, "rules", self.namespace, spec), PROMETHEUS)
        while f" {RESOURCES} rule files" not in str(await self.client.get(PROMETHEUS, self.namespace, "rules")):
            if time.perf_counter() - began > TOTAL_TIMEOUT_SECONDS:
                raise RuntimeError(f"the rules are not configured after {TOTAL_TIMEOUT_SECONDS} s")
            await asyncio.sleep(POLL_SECONDS)
        return time.perf_counter() - began


def _expression(metric: str) -> str:
    return " + ".join(f'sum by (job) (rate({metric}{{code=~"{term}.."}}[5m]))' for term in range(TERMS))

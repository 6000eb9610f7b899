"""The resource usage of an idle operator."""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from typing import Any

from deploy.install.cluster import Cluster
from tests.bench.process import OperatorProcess
from tests.support.writes import write_requests

IDLE_SECONDS = 30
QUIET_SECONDS = 8  # without a write from any client
QUIET_TIMEOUT_SECONDS = 3600
POLL_SECONDS = 2


async def idle(operator: OperatorProcess, cluster: Cluster, namespace: str) -> dict[str, Any]:
    """Return the CPU time and write requests during IDLE_SECONDS, and the memory usage at the end."""
    await until_quiet(cluster)
    cpu = operator.cpu_seconds()
    writes = await asyncio.to_thread(_writes, cluster, namespace)
    await asyncio.sleep(IDLE_SECONDS)
    cpu = operator.cpu_seconds() - cpu
    written = await asyncio.to_thread(_writes, cluster, namespace) - writes
    return {
        "idle_cpu_percent": round(100 * cpu / IDLE_SECONDS, 1),
        "idle_writes": len(written),
        "idle_writes_of": dict(Counter(f"{who} {what}" for who, what, _ in written)),
        "rss_end_mb": operator.rss_mb(),
    }


async def until_quiet(cluster: Cluster) -> None:
    """Wait for the operator's statuses, and for the built-in controllers, which create the pods and PVCs.

    Events are ignored, because the one about an unbound PVC repeats forever.
    """
    began = changed_at = time.monotonic()
    before = None
    while time.monotonic() - changed_at < QUIET_SECONDS:
        if time.monotonic() - began > QUIET_TIMEOUT_SECONDS:
            raise RuntimeError(f"objects are still being written after {QUIET_TIMEOUT_SECONDS} s")
        counts = await asyncio.to_thread(write_requests, cluster)
        written = sum(count for (_, resource), count in counts.items() if resource != "events")
        if written != before:
            before = written
            changed_at = time.monotonic()
        await asyncio.sleep(POLL_SECONDS)


def _writes(cluster: Cluster, namespace: str) -> set[tuple[str, str, int | str]]:
    """Return one element per write request that the API server counted, with events attributed to their reporter.

    Without nodes and volumes, the built-in controllers keep emitting events about unbound PVCs.
    """
    counted = {
        (verb, resource, number)
        for (verb, resource), total in write_requests(cluster).items()
        if resource != "events"
        for number in range(total)
    }
    told = {
        (event["reportingController"], event["metadata"]["name"], event["metadata"]["resourceVersion"])
        for event in cluster.list_("events.k8s.io/v1", "Event", namespace)
        if event.get("reportingController", "").endswith("-operator")
    }
    return counted | told

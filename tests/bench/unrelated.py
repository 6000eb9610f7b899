"""How much the Secrets and ConfigMaps of other applications add to each operator's peak memory."""

from __future__ import annotations

import asyncio
import base64
import json
import os
from collections.abc import Iterator, Mapping
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

from common.kube.client import Client
from tests.bench.account import as_in_a_pod
from tests.bench.environment import environment
from tests.bench.process import OperatorProcess

MODULES = {"etcd": "etcd_operator", "elasticsearch": "es_operator", "prometheus": "prom_operator"}
OBJECT_BYTES = 20_000
WRITERS = 8
QUIET_SECONDS = 3
QUIET_CPU_SECONDS = 0.05  # an idle operator uses less than this in QUIET_SECONDS
QUIET_TIMEOUT_SECONDS = 120


async def measure(objects: int, logs: Path) -> dict[str, Any]:
    """Return the peaks without the objects, while they are created, and after a start that lists them all."""
    async with environment("unrelated") as place, AsyncExitStack() as stack:
        in_a_pod = stack.enter_context(as_in_a_pod(place.kubeconfig, place.namespace))
        operators = {
            name: await stack.enter_async_context(
                OperatorProcess(module, place.kubeconfig, logs / f"{module}.log", in_a_pod)
            )
            for name, module in MODULES.items()
        }
        await _restart(operators)  # the first start also installs the CRDs, which would raise the baseline
        alone = await _peaks(operators)
        manifests = (_manifest(place.namespace, number) for number in range(objects))
        await asyncio.gather(*(_create(place.client, manifests) for _ in range(WRITERS)))
        watching = await _peaks(operators)
        await _restart(operators)
        listing = await _peaks(operators)
    figures: dict[str, Any] = {"objects": objects}
    for name, operator in operators.items():
        figures |= {
            f"{name}_alone_mb": alone[name],
            f"{name}_watching_mb": watching[name],
            f"{name}_listing_mb": listing[name],
            f"{name}_ready_s": round(operator.ready_seconds, 1),
            f"{name}_ratio": round(max(watching[name], listing[name]) / alone[name], 2),
        }
    return figures


def _manifest(namespace: str, number: int) -> dict[str, Any]:
    """Return a Secret or a ConfigMap, alternately, with the copy of itself that client-side `kubectl apply` adds."""
    text = os.urandom(OBJECT_BYTES // 2).hex()
    kind, value = ("Secret", base64.b64encode(text.encode()).decode()) if number % 2 else ("ConfigMap", text)
    metadata = {"namespace": namespace, "name": f"unrelated-{number}", "labels": {"app": f"app-{number}"}}
    manifest = {"apiVersion": "v1", "kind": kind, "metadata": metadata, "data": {"value": value}}
    annotations = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(manifest)}
    return {**manifest, "metadata": {**metadata, "annotations": annotations}}


async def _create(client: Client, manifests: Iterator[dict[str, Any]]) -> None:
    for manifest in manifests:
        await client.create(manifest)


async def _restart(operators: Mapping[str, OperatorProcess]) -> None:
    for operator in operators.values():
        async with operator.away():
            pass


async def _peaks(operators: Mapping[str, OperatorProcess]) -> dict[str, int]:
    """Wait until the operators are idle, and return their peak memory in MiB."""
    for _ in range(QUIET_TIMEOUT_SECONDS // QUIET_SECONDS):
        before = {operator: operator.cpu_seconds() for operator in operators.values()}
        await asyncio.sleep(QUIET_SECONDS)
        if all(operator.cpu_seconds() - used <= QUIET_CPU_SECONDS for operator, used in before.items()):
            return {name: operator.peak_rss_mb() for name, operator in operators.items()}
    raise RuntimeError(f"an operator is still busy after {QUIET_TIMEOUT_SECONDS} s")

"""The Node that pods are bound to. Its Lease is renewed so that the pods are not evicted."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from datetime import UTC, datetime
from types import TracebackType
from typing import Any, Self

import aiohttp

from common.kube.config import ClientConfig
from tests.support.kubelet.api import Api

RENEW_SECONDS = 5.0
LEASE_SECONDS = 40
TAINT = {"key": "triad.dev/fake-kubelet", "effect": "NoSchedule"}
"""Keeps the Node from counting as free for the clusters of a test that runs at the same time."""


class Node:
    """An async context manager that registers the Node and deletes it on exit."""

    def __init__(self, access: ClientConfig, name: str) -> None:
        self.name = name
        self._api = Api(access)

    async def __aenter__(self) -> Self:
        await self._api.open()
        manifest = {"apiVersion": "v1", "kind": "Node", **_named(self.name), "spec": {"taints": [TAINT]}}
        await self._api.put(f"/api/v1/nodes/{self.name}", manifest)
        await self._report_ready()
        self._renewing = asyncio.create_task(self._renew())
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._renewing.cancel()
        await asyncio.gather(self._renewing, return_exceptions=True)
        await self._api.delete(f"/api/v1/nodes/{self.name}")
        await self._api.close()

    async def _report_ready(self) -> None:
        now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        ready = {
            "type": "Ready", "status": "True", "reason": "KubeletReady", "message": "",
            "lastHeartbeatTime": now, "lastTransitionTime": now,
        }  # fmt: skip
        manifest: dict[str, Any] = {"apiVersion": "v1", "kind": "Node", **_named(self.name)}
        await self._api.put(f"/api/v1/nodes/{self.name}/status", manifest | {"status": {"conditions": [ready]}})

    async def _renew(self) -> None:
        while True:
            with suppress(aiohttp.ClientError):
                now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
                spec = {"holderIdentity": self.name, "leaseDurationSeconds": LEASE_SECONDS, "renewTime": now}
                lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", **_named(self.name), "spec": spec}
                at = f"/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/{self.name}"
                await self._api.put(at, lease)
            await asyncio.sleep(RENEW_SECONDS)


def _named(name: str) -> dict[str, Any]:
    return {"metadata": {"name": name}}

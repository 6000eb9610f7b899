"""The API requests that a kubelet needs and the operators' client does not offer."""

from __future__ import annotations

from typing import Any

import aiohttp

from common.kube.config import ClientConfig

_CORE = "/api/v1/namespaces"
_MERGE = "application/merge-patch+json"


class Api:
    """A client for binding pods, updating their status and deleting them."""

    def __init__(self, access: ClientConfig) -> None:
        self._access = access

    async def open(self) -> None:
        connector = aiohttp.TCPConnector(ssl=self._access.ssl_context() or True)
        self._session = aiohttp.ClientSession(connector=connector, timeout=aiohttp.ClientTimeout(total=30))

    async def close(self) -> None:
        await self._session.close()

    async def read(self, namespace: str, plural: str, name: str) -> dict[str, Any] | None:
        """Return an object of the core group, or None if it does not exist."""
        status, found = await self._ask("GET", f"{_CORE}/{namespace}/{plural}/{name}")
        return None if status == 404 else found

    async def list(self, namespace: str, plural: str) -> list[dict[str, Any]]:
        """List the objects of a kind of the core group."""
        _, found = await self._ask("GET", f"{_CORE}/{namespace}/{plural}")
        items: list[dict[str, Any]] = found["items"]
        return items

    async def bind(self, namespace: str, pod: str, node: str) -> None:
        """Bind a pod to a node."""
        target = {"apiVersion": "v1", "kind": "Node", "name": node}
        binding = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": pod}, "target": target}
        await self._ask("POST", f"{_CORE}/{namespace}/pods/{pod}/binding", binding)

    async def patch_status(self, namespace: str, pod: str, uid: str, status: dict[str, Any]) -> None:
        """Update a pod's status, unless the pod was deleted or replaced."""
        await self._ask(
            "PATCH", f"{_CORE}/{namespace}/pods/{pod}/status", {"metadata": {"uid": uid}, "status": status}, _MERGE
        )

    async def delete_now(self, namespace: str, pod: str, uid: str) -> None:
        """Remove a pod whose containers have all exited."""
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": uid}}
        await self._ask("DELETE", f"{_CORE}/{namespace}/pods/{pod}", options)

    async def delete_all_now(self, namespace: str) -> None:
        """Delete all pods of a namespace without a grace period."""
        await self._ask("DELETE", f"{_CORE}/{namespace}/pods", {"gracePeriodSeconds": 0})

    async def put(self, path: str, manifest: dict[str, Any]) -> dict[str, Any]:
        """Apply a manifest."""
        query = "?fieldManager=kubelet&force=true"
        _, written = await self._ask("PATCH", f"{path}{query}", manifest, "application/apply-patch+yaml")
        return written

    async def delete(self, path: str) -> None:
        await self._ask("DELETE", path)

    async def _ask(
        self, method: str, path: str, body: Any = None, content_type: str = "application/json"
    ) -> tuple[int, dict[str, Any]]:
        headers = {"Content-Type": content_type, **self._access.headers()}
        async with self._session.request(
            method, f"{self._access.server}{path}", json=body, headers=headers
        ) as response:
            if response.status >= 400 and response.status not in (404, 409):
                raise RuntimeError(f"{method} {path}: {response.status} {await response.text()}")
            found: dict[str, Any] = await response.json()
            return response.status, found

"""The few requests of a kubelet that no operator makes."""

from __future__ import annotations

from typing import Any

import aiohttp

from common.kube.config import Access

_CORE = "/api/v1/namespaces"
_MERGE = "application/merge-patch+json"


class Api:
    """Binding, statuses, and the end of pods."""

    def __init__(self, access: Access) -> None:
        self._access = access

    async def open(self) -> None:
        connector = aiohttp.TCPConnector(ssl=self._access.ssl_context() or True)
        self._session = aiohttp.ClientSession(connector=connector, timeout=aiohttp.ClientTimeout(total=30))

    async def close(self) -> None:
        await self._session.close()

    async def read(self, namespace: str, plural: str, name: str) -> dict[str, Any] | None:
        """An object of the core group; None where it is not there."""
        status, found = await self._ask("GET", f"{_CORE}/{namespace}/{plural}/{name}")
        return None if status == 404 else found

    async def list(self, namespace: str, plural: str) -> list[dict[str, Any]]:
        """All objects of a kind of the core group."""
        _, found = await self._ask("GET", f"{_CORE}/{namespace}/{plural}")
        items: list[dict[str, Any]] = found["items"]
        return items

    async def bind(self, namespace: str, pod: str, node: str) -> None:
        """Put a pod on a node."""
        target = {"apiVersion": "v1", "kind": "Node", "name": node}
        binding = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": pod}, "target": target}
        await self._ask("POST", f"{_CORE}/{namespace}/pods/{pod}/binding", binding)

    async def say(self, namespace: str, pod: str, uid: str, status: dict[str, Any]) -> None:
        """Write a pod's status; one that is gone, or another by now, is left alone."""
        await self._ask(
            "PATCH", f"{_CORE}/{namespace}/pods/{pod}/status", {"metadata": {"uid": uid}, "status": status}, _MERGE
        )

    async def delete_now(self, namespace: str, pod: str, uid: str) -> None:
        """The last step of a pod's end: all of its containers have."""
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": uid}}
        await self._ask("DELETE", f"{_CORE}/{namespace}/pods/{pod}", options)

    async def delete_all_now(self, namespace: str) -> None:
        """All pods of a namespace go without their grace."""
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
        async with self._session.request(method, f"{self._access.server}{path}", json=body, headers=headers) as said:
            if said.status >= 400 and said.status not in (404, 409):
                raise RuntimeError(f"{method} {path}: {said.status} {await said.text()}")
            found: dict[str, Any] = await said.json()
            return said.status, found

"""Readiness probes."""

from __future__ import annotations

import asyncio
from types import TracebackType
from typing import Any, Self

import aiohttp

TIMEOUT_SECONDS = 1.0


class Prober:
    """An async context manager that probes one container. A running container without a probe is ready."""

    def __init__(self, address: str, container: dict[str, Any]) -> None:
        self._address = address
        self._probe: dict[str, Any] = container.get("readinessProbe") or {}
        self._ports = {port["name"]: port["containerPort"] for port in container.get("ports") or () if "name" in port}

    async def __aenter__(self) -> Self:
        self._session = aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=TIMEOUT_SECONDS))
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self._session.close()

    async def ready(self) -> bool:
        """Probe the container once."""
        try:
            if "httpGet" in self._probe:
                return await self._answers(self._probe["httpGet"])
            if "tcpSocket" in self._probe:
                return await self._listens(self._probe["tcpSocket"])
        except aiohttp.ClientError, OSError:  # a TimeoutError is an OSError
            return False
        return True

    async def _answers(self, asked: dict[str, Any]) -> bool:
        async with self._session.get(f"http://{self._address}:{self._port(asked)}{asked['path']}") as said:
            return said.status < 400

    async def _listens(self, asked: dict[str, Any]) -> bool:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            _, writer = await asyncio.open_connection(self._address, self._port(asked))
        writer.close()
        return True

    def _port(self, asked: dict[str, Any]) -> int:
        return int(self._ports.get(asked["port"], asked["port"]))

"""The HTTP server for /healthz, /readyz and /metrics."""

from __future__ import annotations

import logging
from collections.abc import Callable

from aiohttp import web
from prometheus_client import CONTENT_TYPE_LATEST, generate_latest

from common.control.metrics import REGISTRY

log = logging.getLogger(__name__)


class HealthServer:
    """Serves probes and metrics. `ready` is called for each readiness probe."""

    def __init__(self, address: str, ready: Callable[[], bool]) -> None:
        host, _, port = address.rpartition(":")
        self._host = host or None
        self._port = int(port)
        self._ready = ready
        app = web.Application()
        app.router.add_get("/healthz", self._healthz)
        app.router.add_get("/readyz", self._readyz)
        app.router.add_get("/metrics", self._metrics)
        self._runner = web.AppRunner(app, access_log=None, handle_signals=False)

    async def start(self) -> None:
        """Listen, on a free port if the configured one is in use, as when several operators run on one host."""
        await self._runner.setup()
        try:
            await web.TCPSite(self._runner, self._host, self._port).start()
        except OSError as error:
            await web.TCPSite(self._runner, self._host, 0).start()
            log.warning(
                "The metrics address is in use; listening on another port",
                extra={"wanted": self._port, "addresses": str(self._runner.addresses), "error": str(error)},
            )

    async def close(self) -> None:
        """Stop listening."""
        await self._runner.cleanup()

    async def _healthz(self, request: web.Request) -> web.Response:
        return web.Response(text="ok")

    async def _readyz(self, request: web.Request) -> web.Response:
        ready = self._ready()
        return web.Response(text="ok" if ready else "caches are not filled yet", status=200 if ready else 503)

    async def _metrics(self, request: web.Request) -> web.Response:
        return web.Response(body=generate_latest(REGISTRY), headers={"Content-Type": CONTENT_TYPE_LATEST})

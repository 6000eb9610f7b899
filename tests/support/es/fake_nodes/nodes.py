"""The simulated Elasticsearch, served at real addresses and in real time.

Each node is a process in its pod, and responds at the pod's address for as long as that process runs.
"""

from __future__ import annotations

import asyncio
import itertools
import random
import socket
import time
from pathlib import Path
from types import TracebackType
from typing import Any, Self

import msgspec
from aiohttp import web

from es_operator.api.versions import parse_version
from es_operator.client.cluster import PORT
from tests.support.es.fake_nodes.repositories import Repositories
from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.http_api import Api, Response
from tests.support.simulation.es.node import Disk, Node, parse_settings
from tests.support.simulation.es.shards import Shard
from tests.support.simulation.trace import Trace

PROCESS = Path(__file__).with_name("process.py")
"""The script that a pod runs instead of Elasticsearch."""
SPEED = 10.0
"""Simulated seconds per real second, so that shards recover quickly."""
ROUND_SECONDS = 1.0  # simulated seconds
CLOSE_DELAY_SECONDS = 0.01  # real seconds


class Registration(msgspec.Struct, frozen=True):
    """The first message of a node's process."""

    name: str
    address: str
    version: str
    settings: str
    data: str


class Nodes:
    """The nodes of one cluster, as an async context manager. A client writes to the indices continuously."""

    def __init__(self) -> None:
        began = time.monotonic()
        self.formed: list[str] = []
        """The UUIDs of all clusters that have formed."""
        self.was_red = False
        self.es = Elasticsearch(
            random.Random(0), Trace(enabled=False), lambda: (time.monotonic() - began) * SPEED, self.formed.append
        )
        self._api = Api(self.es)
        self._repositories = Repositories(self.es)
        self._disks: dict[str, Disk] = {}
        self._process_ids = itertools.count()
        self._processes: dict[asyncio.Task[Any], asyncio.StreamWriter] = {}

    async def __aenter__(self) -> Self:
        self._server = await asyncio.start_server(self._handle_process, "127.0.0.1", 0)
        self.port = int(self._server.sockets[0].getsockname()[1])
        self._passing = asyncio.create_task(self._pass_time())
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._passing.cancel()
        await asyncio.gather(self._passing, return_exceptions=True)
        self._server.close()
        for connection in self._processes.values():
            connection.close()
        await asyncio.gather(*self._processes, return_exceptions=True)

    async def create_index(self, replicas: int) -> None:
        """Create an index with one shard, and wait until the cluster is green."""
        oldest = min(node.version for node in self.es.members.values())
        self.es.shards.append(Shard(f"index-{len(self.es.shards)}", 0, replicas, oldest))
        while self._api.health()["status"] != "green":  # noqa: ASYNC110 - there is no event to wait for
            await asyncio.sleep(ROUND_SECONDS / SPEED)

    def state(self) -> dict[str, Any]:
        """Return the state that must be the same with and without faults in the operator."""
        return {
            "clusters formed": len(self.formed), "was red": self.was_red, "health": self._api.health(),
            "persistent": dict(self.es.persistent), "transient": dict(self.es.transient),
            "voting exclusions": sorted(name for name, _ in self.es.exclusions),
            "indices": sorted(s.index for s in self.es.shards), "repositories": len(self._repositories.registered),
        }  # fmt: skip

    async def _pass_time(self) -> None:
        while True:
            self.es.round()
            for shard in self.es.shards:
                self.was_red |= bool(shard.in_sync) and not shard.started
                self.es.write(shard)
            await asyncio.sleep(ROUND_SECONDS / SPEED)

    async def _handle_process(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Handle one process, from its registration until it exits."""
        task = asyncio.current_task()
        process_id = str(next(self._process_ids))
        assert task is not None
        self._processes[task] = writer
        try:
            registration = msgspec.json.decode(await reader.readline(), type=Registration)
            version = parse_version(registration.version)
            assert version is not None
            outcome = self.es.start(
                registration.name,
                process_id,
                self._disks.get(registration.data),
                version,
                parse_settings(registration.settings),
            )
            if isinstance(outcome, str):
                writer.write(outcome.encode())
                await writer.drain()
                return
            self._disks[registration.data] = outcome
            await self._serve(self.es.running[process_id], registration.address, reader)
        finally:
            del self._processes[task]
            writer.close()

    def _respond(self, node: Node, method: str, path: str, body: Any) -> Response:
        found = self._repositories.respond(method, path, body) if self.es.joined(node) else None
        return found or self._api.respond(node, method, path, body)

    async def _serve(self, node: Node, address: str, reader: asyncio.StreamReader) -> None:
        """Serve the node's HTTP API until its process exits."""
        node.ip = address

        async def respond(request: web.Request) -> web.Response:
            body = await request.json() if request.can_read_body else None
            status, payload = self._respond(node, request.method, request.raw_path, body)
            return web.json_response(payload, status=status)

        application = web.Application()
        application.router.add_route("*", "/{path:.*}", respond)
        runner = web.AppRunner(application, access_log=None, shutdown_timeout=0.0)
        await runner.setup()
        listening = socket.create_server((address, PORT))
        try:
            await web.SockSite(runner, listening).start()
            await reader.read()
        finally:
            self.es.stop(node.uid)
            # asyncio leaks connections that it accepts while the server closes: python/cpython#109564.
            asyncio.get_running_loop().remove_reader(listening)
            await asyncio.sleep(CLOSE_DELAY_SECONDS)
            await runner.cleanup()

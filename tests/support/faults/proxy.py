"""The fault proxy, which forwards every request unless a rule says otherwise.

Clients connect with plain HTTP on loopback, and the proxy uses its own credentials for the API server. A stopped client
gets no response on any connection until `resume` is called.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable, Iterable
from contextlib import suppress
from types import TracebackType
from typing import Self

import aiohttp
from aiohttp import web
from msgspec import Struct
from yarl import URL

from common.kube.config import ClientConfig
from common.workload.names import INSTANCE_LABEL
from tests.support.faults.injector import FaultInjector
from tests.support.faults.request_info import RequestInfo, parse_request
from tests.support.faults.responses import CutOff, UpstreamResponse, after, before, end
from tests.support.faults.rules import Fault, Rule, Stale, Stop
from tests.support.faults.stream import Stream

MAX_EVENT_BYTES = 1 << 22  # more than twice the largest object that etcd accepts
_REQUEST_HEADERS = ("Accept", "Content-Type")
_RESPONSE_HEADERS = ("Content-Type", "Retry-After", "Warning")


class Write(Struct, frozen=True):
    """A write that reached the API server, or a reported application call."""

    asked: RequestInfo
    status: int

    @property
    def took_effect(self) -> bool:
        """Whether the write was accepted."""
        return 200 <= self.status < 300


class Proxy:
    """An async context manager that runs a proxy between one client and one API server."""

    def __init__(self, access: ClientConfig, rules: Iterable[Rule] = (), seed: int = 0) -> None:
        self.faults = FaultInjector(rules, seed)
        self.writes: list[Write] = []
        self.on_stop: Callable[[], object] = lambda: None
        """Called when a rule stops the client, before its next request. Kill the client's process here."""
        self.stopped = asyncio.Event()
        self._access = access
        self._first_lists: dict[str, UpstreamResponse] = {}
        self._listed: set[str] = set()
        self._connections: set[asyncio.BaseTransport] = set()
        self._runner = web.ServerRunner(web.Server(self._serve, handler_cancellation=True), shutdown_timeout=0)

    async def __aenter__(self) -> Self:
        connector = aiohttp.TCPConnector(limit=0, ssl=self._access.ssl_context() or True)
        self._upstream = aiohttp.ClientSession(
            connector=connector,
            auto_decompress=False,
            read_bufsize=MAX_EVENT_BYTES,
            timeout=aiohttp.ClientTimeout(total=None, sock_connect=10),
        )
        await self._runner.setup()
        site = web.TCPSite(self._runner, "127.0.0.1", 0)
        await site.start()
        self.url = f"http://127.0.0.1:{self._runner.addresses[0][1]}"
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.cut()
        await self._runner.cleanup()
        await self._upstream.close()

    def cut(self) -> None:
        """Abort all of the client's connections."""
        for connection in list(self._connections):
            connection.abort()

    def resume(self) -> None:
        """Accept requests again, from a restarted client."""
        self._listed.clear()
        self.stopped.clear()

    def kubeconfig(self) -> str:
        """Return a kubeconfig for the client as JSON, which is valid YAML."""
        named = {"name": "faults"}
        return json.dumps(
            {
                "apiVersion": "v1",
                "kind": "Config",
                "clusters": [named | {"cluster": {"server": self.url}}],
                "users": [named | {"user": {}}],
                "contexts": [named | {"context": {"cluster": "faults", "user": "faults"}}],
                "current-context": "faults",
            }
        )

    async def _serve(self, request: web.BaseRequest) -> web.StreamResponse:
        connection = request.transport
        if connection is None or self.stopped.is_set():
            return _cut(request)
        self._connections.add(connection)
        try:
            info = parse_request(request.method, request.path, request.query, request.headers.get("Content-Type", ""))
            faults = self.faults.of(info)
            if info.verb == "watch":
                return await self._watch(request, info, faults)
            return await self._exchange(request, info, faults)
        except CutOff, aiohttp.ClientConnectionError:
            return _cut(request)
        finally:
            self._connections.discard(connection)

    async def _exchange(self, request: web.BaseRequest, info: RequestInfo, faults: list[Fault]) -> web.StreamResponse:
        body = await request.read()
        for fault in faults:
            if (refused := await before(fault)) is not None:
                return refused
        if self.stopped.is_set():
            raise CutOff
        # The upstream request completes even if the client disconnects.
        carrying = asyncio.ensure_future(self._forward(request, info, body, faults))
        carrying.add_done_callback(_ignore_failure)
        answer = await asyncio.shield(carrying)
        for fault in faults:
            if (other := await after(fault, request, answer)) is not None:
                return other
        return web.Response(status=answer.status, headers=answer.headers, body=answer.body)

    async def _forward(
        self, request: web.BaseRequest, info: RequestInfo, body: bytes, faults: list[Fault]
    ) -> UpstreamResponse:
        """Forward a request. On the response, record a write and stop the client if a rule says so."""
        answer = UpstreamResponse(200, {}, b"") if info.verb == "call" else await self._pass_on(request, body)
        if info.writes:
            self.writes.append(Write(info, answer.status))
        if any(isinstance(fault, Stop) for fault in faults):
            self.stopped.set()
            self.on_stop()
            self.cut()
        return self._listing(request, answer, faults) if info.verb == "list" else answer

    def _listing(self, request: web.BaseRequest, answer: UpstreamResponse, faults: list[Fault]) -> UpstreamResponse:
        """Make only the first list after a start stale, since an API server never goes back behind what it served.

        The live read of one cluster that precedes a dependent step is never stale either.
        """
        path = request.path_qs
        if INSTANCE_LABEL in request.query.get("labelSelector", ""):
            return answer
        first = self._first_lists.setdefault(path, answer)
        stale = path not in self._listed and any(isinstance(fault, Stale) for fault in faults)
        self._listed.add(path)
        return first if stale else answer

    async def _pass_on(self, request: web.BaseRequest, body: bytes) -> UpstreamResponse:
        async with self._upstream.request(
            request.method, self._url(request), data=body or None, headers=self._headers(request)
        ) as upstream:
            headers = {name: upstream.headers[name] for name in _RESPONSE_HEADERS if name in upstream.headers}
            return UpstreamResponse(upstream.status, headers, await upstream.read())

    async def _watch(self, request: web.BaseRequest, info: RequestInfo, faults: list[Fault]) -> web.StreamResponse:
        for fault in faults:
            if (refused := await before(fault)) is not None:
                return refused
        async with self._upstream.get(self._url(request), headers=self._headers(request)) as upstream:
            if upstream.status != 200:
                return web.Response(status=upstream.status, body=await upstream.read(), content_type="application/json")
            response = web.StreamResponse(headers={"Content-Type": "application/json"})
            response.enable_chunked_encoding()
            try:
                await response.prepare(request)
                await self._send_events(upstream.content, response, request, faults)
            except ConnectionError, aiohttp.ClientError:
                raise CutOff from None
            finally:
                # A graceful TLS shutdown waits for the API server, and nothing would wait for it to finish.
                if upstream.connection is not None and upstream.connection.transport is not None:
                    upstream.connection.transport.abort()
            return response

    async def _send_events(
        self, events: aiohttp.StreamReader, response: web.StreamResponse, request: web.BaseRequest, faults: list[Fault]
    ) -> None:
        clock = asyncio.get_running_loop().time
        stream = Stream(faults, self.faults.rng, clock())
        reading: asyncio.Task[bytes] | None = None
        try:
            while True:
                for event in stream.due(clock()):
                    await response.write(event)
                if (by := stream.ending(clock())) is not None:
                    for event in stream.rest():
                        await response.write(event)
                    await end(by, response, request)
                    return
                reading = reading or asyncio.ensure_future(events.readline())
                wakes = stream.wakes()
                limit = None if wakes is None else max(0.0, wakes - clock())
                done, _ = await asyncio.wait({reading}, timeout=limit)
                if done:
                    event = reading.result()
                    reading = None
                    if not event.endswith(b"\n"):
                        for held in stream.rest():
                            await response.write(held)
                        return
                    stream.take(event, clock())
        finally:
            if reading is not None:
                reading.cancel()
                with suppress(asyncio.CancelledError, aiohttp.ClientError):
                    await reading

    def _url(self, request: web.BaseRequest) -> URL:
        return URL(f"{self._access.server}{request.raw_path}", encoded=True)

    def _headers(self, request: web.BaseRequest) -> dict[str, str]:
        passed = {name: request.headers[name] for name in _REQUEST_HEADERS if name in request.headers}
        return {**passed, "Accept-Encoding": "identity", **self._access.headers()}


def _ignore_failure(carried: asyncio.Future[UpstreamResponse]) -> None:
    """Retrieve the exception of a request that is no longer awaited, so that asyncio does not log it."""
    if not carried.cancelled():
        carried.exception()


def _cut(request: web.BaseRequest) -> web.Response:
    if request.transport is not None:
        request.transport.abort()
    return web.Response()

"""The proxy: everything passes through, but for what a rule says.

Between the client and it there is plain HTTP on the loopback; towards the API server it speaks with the access it was
given. A client that was stopped gets no answer any more, on old connections or new ones, until `resume`.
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

from common.kube.config import Access
from common.workload.names import INSTANCE
from tests.support.faults.answers import Answer, CutOff, after, before, end
from tests.support.faults.asked import Asked, asked_of
from tests.support.faults.happening import Faults
from tests.support.faults.stream import Stream
from tests.support.faults.vocabulary import Fault, Rule, Stale, Stop

LONGEST_EVENT = 1 << 22  # bytes; twice the largest object that etcd takes, and then some
_PASSED_ON = ("Accept", "Content-Type")
_GIVEN_BACK = ("Content-Type", "Retry-After", "Warning")


class Write(Struct, frozen=True):
    """A write that reached the API server, or was told of."""

    asked: Asked
    status: int

    @property
    def took_effect(self) -> bool:
        """It was not refused."""
        return 200 <= self.status < 300


class Proxy:
    """Between one client and one API server; an async context manager."""

    def __init__(self, access: Access, rules: Iterable[Rule] = (), seed: int = 0) -> None:
        self.faults = Faults(rules, seed)
        self.writes: list[Write] = []
        self.on_stop: Callable[[], object] = lambda: None
        """Called when a rule stops the client, before anything else can come from it: end its process here."""
        self.stopped = asyncio.Event()
        self._access = access
        self._first_lists: dict[str, Answer] = {}
        self._listed: set[str] = set()
        self._connections: set[asyncio.BaseTransport] = set()
        self._runner = web.ServerRunner(web.Server(self._serve, handler_cancellation=True), shutdown_timeout=0)

    async def __aenter__(self) -> Self:
        connector = aiohttp.TCPConnector(limit=0, ssl=self._access.ssl_context() or True)
        self._upstream = aiohttp.ClientSession(
            connector=connector,
            auto_decompress=False,
            read_bufsize=LONGEST_EVENT,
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
        """Cut all of the client's connections in the middle of whatever is said."""
        for connection in list(self._connections):
            connection.abort()

    def resume(self) -> None:
        """Let a client through again, one that was started anew."""
        self._listed.clear()
        self.stopped.clear()

    def kubeconfig(self) -> str:
        """For a client: JSON is YAML."""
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
            asked = asked_of(request.method, request.path, request.query, request.headers.get("Content-Type", ""))
            faults = self.faults.of(asked)
            if asked.verb == "watch":
                return await self._watch(request, asked, faults)
            return await self._exchange(request, asked, faults)
        except (CutOff, aiohttp.ClientConnectionError):
            return _cut(request)
        finally:
            self._connections.discard(connection)

    async def _exchange(self, request: web.BaseRequest, asked: Asked, faults: list[Fault]) -> web.StreamResponse:
        body = await request.read()
        for fault in faults:
            if (refused := await before(fault)) is not None:
                return refused
        if self.stopped.is_set():
            raise CutOff
        # Carried out to its end, whatever becomes of the client meanwhile.
        carrying = asyncio.ensure_future(self._carry_out(request, asked, body, faults))
        carrying.add_done_callback(_is_known)
        answer = await asyncio.shield(carrying)
        for fault in faults:
            if (other := await after(fault, request, answer)) is not None:
                return other
        return web.Response(status=answer.status, headers=answer.headers, body=answer.body)

    async def _carry_out(self, request: web.BaseRequest, asked: Asked, body: bytes, faults: list[Fault]) -> Answer:
        """Ask the API server. As soon as it answered, a write is noted, and the client stopped if that is its end."""
        answer = Answer(200, {}, b"") if asked.verb == "call" else await self._pass_on(request, body)
        if asked.writes:
            self.writes.append(Write(asked, answer.status))
        if any(isinstance(fault, Stop) for fault in faults):
            self.stopped.set()
            self.on_stop()
            self.cut()
        return self._listing(request, answer, faults) if asked.verb == "list" else answer

    def _listing(self, request: web.BaseRequest, answer: Answer, faults: list[Fault]) -> Answer:
        """No API server goes back behind what it told a client before: stale is only the first list after a start.

        Nor is a look at one cluster, which is taken right before a step that rests on it.
        """
        path = request.path_qs
        if INSTANCE in request.query.get("labelSelector", ""):
            return answer
        first = self._first_lists.setdefault(path, answer)
        stale = path not in self._listed and any(isinstance(fault, Stale) for fault in faults)
        self._listed.add(path)
        return first if stale else answer

    async def _pass_on(self, request: web.BaseRequest, body: bytes) -> Answer:
        async with self._upstream.request(
            request.method, self._url(request), data=body or None, headers=self._headers(request)
        ) as said:
            headers = {name: said.headers[name] for name in _GIVEN_BACK if name in said.headers}
            return Answer(said.status, headers, await said.read())

    async def _watch(self, request: web.BaseRequest, asked: Asked, faults: list[Fault]) -> web.StreamResponse:
        for fault in faults:
            if (refused := await before(fault)) is not None:
                return refused
        async with self._upstream.get(self._url(request), headers=self._headers(request)) as said:
            if said.status != 200:
                return web.Response(status=said.status, body=await said.read(), content_type="application/json")
            told = web.StreamResponse(headers={"Content-Type": "application/json"})
            told.enable_chunked_encoding()
            await told.prepare(request)
            try:
                await self._tell(said.content, told, request, faults)
            except (ConnectionError, aiohttp.ClientError):
                raise CutOff from None
            return told

    async def _tell(
        self, events: aiohttp.StreamReader, told: web.StreamResponse, request: web.BaseRequest, faults: list[Fault]
    ) -> None:
        clock = asyncio.get_running_loop().time
        stream = Stream(faults, self.faults.dice, clock())
        reading: asyncio.Task[bytes] | None = None
        try:
            while True:
                for event in stream.due(clock()):
                    await told.write(event)
                if (by := stream.ending(clock())) is not None:
                    for event in stream.rest():
                        await told.write(event)
                    await end(by, told, request)
                    return
                reading = reading or asyncio.ensure_future(events.readline())
                wakes = stream.wakes()
                limit = None if wakes is None else max(0.0, wakes - clock())
                done, _ = await asyncio.wait({reading}, timeout=limit)
                if done:
                    event, reading = reading.result(), None
                    if not event.endswith(b"\n"):
                        for held in stream.rest():
                            await told.write(held)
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
        passed = {name: request.headers[name] for name in _PASSED_ON if name in request.headers}
        return {**passed, "Accept-Encoding": "identity", **self._access.headers()}


def _is_known(carried: asyncio.Future[Answer]) -> None:
    """A failure of what nobody waits for any more is no news."""
    if not carried.cancelled():
        carried.exception()


def _cut(request: web.BaseRequest) -> web.Response:
    if request.transport is not None:
        request.transport.abort()
    return web.Response()

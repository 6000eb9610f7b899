"""An HTTP front of the in-memory API server: routes, pages, watches, a record of requests, and fault injection."""

from __future__ import annotations

import asyncio
import json
from collections import deque
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any

from aiohttp import web
from aiohttp.test_utils import TestServer

from common.kube import resource as kinds
from common.kube.client import Client
from common.kube.config import ClientConfig
from common.kube.errors import ApiError, Gone, NotFound
from common.kube.resource import Resource
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.documents import copied, merged, name_of, namespace_of
from common.testing.kubernetes.transport import Request, respond
from tests.support.kube.in_memory import new_api, put
from tests.support.vault.operator import OPERATOR as VAULT_OPERATOR
from tests.toy.operator import OPERATOR as TOY_OPERATOR

Json = dict[str, Any]
SERVED = (
    *(value for value in vars(kinds).values() if isinstance(value, Resource)),
    *(kind.resource for operator in (TOY_OPERATOR, VAULT_OPERATOR) for kind in operator.kinds),
)


class ApiServer:
    """Serves `storage`, which starts with the given namespaces or `a`. Set its attributes to inject faults."""

    def __init__(self, *namespaces: str) -> None:
        self.storage = new_api(*namespaces or ["a"])
        self.served = list(SERVED)
        self.objects = _Objects(self)
        self.changes: list[tuple[int, Change]] = []
        """Every write, with its resourceVersion."""
        self.requests: list[tuple[str, str]] = []
        self.headers: list[dict[str, str]] = []
        self.bodies: list[bytes] = []
        self.answers: deque[web.Response] = deque()
        """Canned responses that replace the real ones, one per request. Watches do not consume them."""
        self.compacted = self.version
        """Watches from before this resourceVersion get 410."""
        self.gone_in_band = True
        """Reports an expired watch with an ERROR event instead of the HTTP status."""
        self.mutate: Callable[[Json], None] = lambda written: None
        """A mutating webhook."""
        self.on_page: Callable[[], None] = lambda: None
        self.hung: set[str] = set()
        """Resources whose requests hang."""
        self.without_status: set[str] = set()
        """Resources whose type has no status subresource."""
        self.watch_lines: deque[str] = deque()
        """Raw lines that the next watch sends before it ends."""
        self.watching = asyncio.Event()
        self._watches: dict[asyncio.Task[Any], tuple[Request, asyncio.Queue[bytes]]] = {}
        self._continuations: list[Json] = []
        self.storage.listeners.append(self._on_change)
        self.storage.policies.append(self._call_webhook)
        self.storage.update_policies.append(self._call_webhook)

    @property
    def version(self) -> int:
        return self.storage.version

    @asynccontextmanager
    async def client(self, **access: Any) -> AsyncIterator[Client]:
        app = web.Application(client_max_size=1 << 24)
        app.router.add_route("*", "/{path:.*}", self._serve)
        async with TestServer(app) as server:
            async with Client(ClientConfig(server=str(server.make_url("")).rstrip("/"), **access)) as client:
                yield client
            self.cut_watches()

    def resource(self, name: str) -> Resource:
        """Return the first served resource with a plural or a qualified name, as kubectl does."""
        return next(resource for resource in self.served if name in (resource.plural, resource.qualified_name))

    async def put(self, plural: str, manifest: Json) -> Json:
        """Write an object and its status as another client would."""
        return put(self.storage, self.resource(plural), manifest)

    async def remove(self, plural: str, namespace: str, name: str) -> None:
        self.storage.delete(self.resource(plural), name, namespace=namespace)

    def history(self, plural: str) -> list[Json]:
        """Return every state that the objects of a resource were written in."""
        return [change.new for _, change in self.changes if change.new and change.resource.plural == plural]

    def cut_watches(self) -> None:
        for task in self._watches:
            task.cancel()

    def compact(self) -> None:
        """End all watches, and expire every version before the current one. Undelivered events are lost."""
        self.compacted = self.version
        self.cut_watches()

    def inject_event(self, plural: str, type_: str, body: Json) -> None:
        """Send an event that no write caused to the open watches of a resource."""
        for request, lines in self._watches.values():
            if request.resource.plural == plural:
                lines.put_nowait(line(type_, body))

    def _call_webhook(self, written: Json) -> Json:
        written = copied(written)
        self.mutate(written)
        return written

    def _on_change(self, change: Change) -> None:
        self.changes.append((self.version, change))
        for request, lines in self._watches.values():
            if event := _event(request, self.version, change):
                lines.put_nowait(event)

    async def _serve(self, http: web.Request) -> web.StreamResponse:
        body = await http.read()
        is_watch = "watch" in http.query
        self.headers.append(dict(http.headers))
        self.bodies.append(body)
        self.requests.append(("WATCH" if is_watch else http.method, http.path_qs))
        try:
            request = self._route(http, body)
            if is_watch:
                return await self._watch(http, request)
            if request.resource.plural in self.hung:
                await asyncio.Event().wait()
            if self.answers:
                return self.answers.popleft()
            if request.method == "GET" and request.name is None:
                return web.json_response(self._page(request))
            return web.json_response(respond(self.storage, request))
        except ApiError as error:
            return failure(error.status, error.reason, error.message)

    def _route(self, http: web.Request, body: bytes) -> Request:
        root, *parts = http.path.strip("/").split("/")
        group_length = 1 if root == "api" else 2
        api_version = "/".join(parts[:group_length])
        parts = parts[group_length:]
        namespace = None
        if len(parts) > 2 and parts[0] == "namespaces":
            _, namespace, *parts = parts
        plural, name, subresource = [*parts, None, None, None][:3]
        resource = next((one for one in self.served if (one.api_version, one.plural) == (api_version, plural)), None)
        if resource is None or (subresource == "status" and plural in self.without_status):
            raise NotFound(404, "NotFound", "the server could not find the requested resource")
        sent = json.loads(body) if body else None
        accept = http.headers.get("Accept")
        return Request(http.method, resource, namespace, name, subresource, http.query, sent, http.content_type, accept)

    def _page(self, request: Request) -> Json:
        token = request.query.get("continue")
        listing = respond(self.storage, request) if token is None else self._continuations[int(token)]
        items = listing["items"]
        limit = int(request.query.get("limit", "0"))
        if 0 < limit < len(items):
            self._continuations.append({**listing, "items": items[limit:]})
            metadata = {**listing["metadata"], "continue": str(len(self._continuations) - 1)}
            listing = {"metadata": metadata, "items": items[:limit]}
        self.on_page()
        return listing

    async def _watch(self, http: web.Request, request: Request) -> web.StreamResponse:
        since = int(request.query["resourceVersion"])
        if since < self.compacted and not self.gone_in_band:
            raise Gone(410, "Expired", "too old resource version")
        response = web.StreamResponse()
        await response.prepare(http)
        if self.watch_lines:
            while self.watch_lines:
                await response.write(self.watch_lines.popleft().encode())
                await asyncio.sleep(0.02)  # deliver each line separately
        elif since < self.compacted:
            await response.write(line("ERROR", _status(410, "Expired", "too old resource version")))
        else:
            await self._stream(request, since, response)
        return response

    async def _stream(self, request: Request, since: int, response: web.StreamResponse) -> None:
        lines: asyncio.Queue[bytes] = asyncio.Queue()
        for version, change in self.changes:
            if version > since and (event := _event(request, version, change)):
                lines.put_nowait(event)
        task = asyncio.current_task()
        self._watches[task] = (request, lines)
        self.watching.set()
        try:
            while True:
                await response.write(await lines.get())
        finally:
            del self._watches[task]
            self.watching.clear()


class _Objects:
    """A view of what is stored: `objects[plural][namespace, name]`."""

    def __init__(self, server: ApiServer) -> None:
        self._server = server

    def __getitem__(self, plural: str) -> dict[tuple[str, str], Json]:
        stored = self._server.storage.all(self._server.resource(plural), None)
        return {(namespace_of(found), name_of(found)): copied(found) for found in stored}


def _event(request: Request, version: int, change: Change) -> bytes | None:
    """Return how a watch reports a change. An object that leaves its selectors counts as deleted."""
    if change.resource.qualified_name != request.resource.qualified_name:
        return None
    was_selected = change.old is not None and request.selects(change.old)
    if change.new is not None and request.selects(change.new):
        return line("MODIFIED" if was_selected else "ADDED", request.view(change.new))
    if was_selected:
        return line("DELETED", request.view(merged(change.old, {"metadata": {"resourceVersion": str(version)}})))
    return None


def line(kind: str, obj: Json) -> bytes:
    return json.dumps({"type": kind, "object": obj}, separators=(",", ":")).encode() + b"\n"


def _status(code: int, reason: str, message: str) -> Json:
    return {"kind": "Status", "status": "Failure", "code": code, "reason": reason, "message": message}


def failure(code: int, reason: str, message: str = "", **extra: Any) -> web.Response:
    return web.json_response(_status(code, reason, message) | extra, status=code)


def config_map(name: str, namespace: str = "a", **data: str) -> Json:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": namespace}, "data": data}


async def until(true: Callable[[], Any], seconds: float = 5.0) -> None:
    """Wait until the predicate is true."""
    async with asyncio.timeout(seconds):
        while not true():  # noqa: ASYNC110 - an arbitrary predicate can only be polled
            await asyncio.sleep(0.005)

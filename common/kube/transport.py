"""HTTP transport to the API server: authentication, connections, timeouts, retries and errors."""

from __future__ import annotations

import asyncio
import random
import socket
import time
from collections.abc import AsyncGenerator, Callable, Mapping
from email.utils import parsedate_to_datetime
from functools import lru_cache
from urllib.parse import quote

import msgspec
lazy import aiohttp
lazy from yarl import URL

from common.json_types import JsonMapping
from common.kube.config import ClientConfig
from common.kube.errors import Invalid, Unauthorized, Unreachable, error_from_response
from common.kube.kubeconfig import ConfigError
from common.kube.resource import LEASE, SECRET, Resource

MAX_CONCURRENT_REQUESTS = 32  # well below what API Priority and Fairness queues for one user
CONNECT_TIMEOUT_SECONDS = 5.0
REQUEST_TIMEOUT_SECONDS = 30.0
WATCH_GRACE_SECONDS = 10.0  # a watch that is silent this long after its timeout counts as dead
MAX_ATTEMPTS = 5  # for a request that the server asks to retry
MAX_RETRY_AFTER_SECONDS = 10.0
KEEPALIVE_OPTIONS = (("TCP_KEEPIDLE", 20), ("TCP_KEEPINTVL", 5), ("TCP_KEEPCNT", 3))  # detects a dead peer in 35 s
JSON = "application/json"


class Transport:
    """Sends requests with limited concurrency. Connections are unlimited, because each watch holds one."""

    def __init__(self, access: ClientConfig, on_request: Callable[[str, str], None] | None) -> None:
        self._access = access
        self._count = on_request or (lambda method, code: None)
        self._slots = asyncio.Semaphore(MAX_CONCURRENT_REQUESTS)
        # Lease requests have their own slot, so that a backlog of slow writes cannot cost the leadership.
        self._lease_slots = asyncio.Semaphore(1)
        self._session: Session | None = None
        self.clock_skew = 0.0
        """Seconds by which the local clock is provably ahead of the API server's, according to the last response."""

    async def open(self) -> None:
        """Open the session without sending a request. Raises ConfigError if the exec plugin fails."""
        await self._access.authenticate()
        self._session = open_session(self._access, lambda method: self._count(method, "401"))

    async def close(self) -> None:
        """Close all connections, including watches."""
        if self._session is not None:
            await self._session.close()
            self._session = None

    async def request(
        self,
        method: str,
        resource: Resource,
        namespace: str | None,
        name: str | None = None,
        subresource: str | None = None,
        *,
        query: Mapping[str, str] | None = None,
        body: object = None,
        content_type: str = JSON,
        accept: str | None = None,
    ) -> bytes:
        """Send a request and return the response body. Raises ApiError."""
        url = self._url(resource, namespace, name, subresource, query)
        payload = body if body is None or isinstance(body, bytes) else msgspec.json.encode(body)
        headers = {"Accept": accept} if accept else {}
        if payload is not None:
            headers["Content-Type"] = content_type
        secret = is_secret_resource(resource)
        async with self._lease_slots if resource == LEASE else self._slots:
            for attempt in range(MAX_ATTEMPTS):
                try:
                    status, wait, response = await self._exchange(method, url, headers, payload)
                except aiohttp.ServerDisconnectedError as error:
                    # The server closed a pooled connection. aiohttp retries idempotent methods itself, and our patches
                    # are idempotent too. A create is not retried, because it may have succeeded.
                    if method != "PATCH" or attempt:
                        raise Unreachable(f"{method} {url.path}: {error}") from error
                    continue
                if status < 400:
                    return response
                last = attempt == MAX_ATTEMPTS - 1
                if last or not (status == 429 or (status >= 500 and wait is not None)):
                    failure = error_from_response(status, response, secret=secret)
                    failure.request = _describe(method, resource, name, subresource, body)
                    raise failure
                delay = min(1.0 if wait is None else wait, MAX_RETRY_AFTER_SECONDS)
                await asyncio.sleep(delay * random.uniform(1, 1.2))  # noqa: S311
        raise AssertionError("The last attempt always returns or raises")

    async def _exchange(
        self, method: str, url: URL, headers: Mapping[str, str], payload: bytes | None
    ) -> tuple[int, float | None, bytes]:
        sent_at = time.time()
        try:
            async with await self._ready.request(method, url, data=payload, headers=headers) as response:
                self.clock_skew = _clock_skew(response.headers.get("Date"), sent_at, time.time())
                answer = await response.read()
        except aiohttp.ServerDisconnectedError:
            self._count(method, "<error>")
            raise
        except (aiohttp.ClientConnectionError, aiohttp.ClientPayloadError, TimeoutError, OSError) as error:
            self._count(method, "<error>")
            raise Unreachable(f"{method} {url.path}: {str(error) or type(error).__name__}") from error
        self._count(method, str(response.status))
        retry_after = response.headers.get("Retry-After", "")
        return response.status, float(retry_after) if retry_after.isdecimal() else None, answer

    async def lines(
        self, resource: Resource, namespace: str | None, *, query: Mapping[str, str], accept: str | None, seconds: float
    ) -> AsyncGenerator[list[bytes]]:
        """Yield the lines of a watch in batches as they arrive. An incomplete last line is dropped."""
        url = self._url(resource, namespace, None, None, query)
        limits = aiohttp.ClientTimeout(
            total=None, sock_connect=CONNECT_TIMEOUT_SECONDS, sock_read=seconds + WATCH_GRACE_SECONDS
        )
        try:
            headers = {"Accept": accept} if accept else {}
            async with await self._ready.request("GET", url, headers=headers, timeout=limits) as response:
                self._count("WATCH", str(response.status))
                if response.status != 200:
                    raise error_from_response(
                        response.status, await response.read(), secret=is_secret_resource(resource)
                    )
                rest = b""
                async for chunk in response.content.iter_any():
                    *whole, rest = (rest + chunk).split(b"\n")
                    if whole:
                        yield whole
        except (aiohttp.ClientError, TimeoutError, OSError) as error:
            raise Unreachable(f"WATCH {url.path}: {str(error) or type(error).__name__}") from error

    @property
    def _ready(self) -> Session:
        if self._session is None:
            raise RuntimeError("The client must be used inside `async with`")
        return self._session

    def _url(
        self,
        resource: Resource,
        namespace: str | None,
        name: str | None,
        subresource: str | None,
        query: Mapping[str, str] | None,
    ) -> URL:
        # Names can come from user input, so one such as `../../secrets/x` must not change the path.
        at = resource.path(_segment(namespace) if resource.namespaced else None, _segment(name), subresource)
        query_string = "" if not query else "?" + "&".join(f"{k}={quote(v, safe='')}" for k, v in query.items())
        return URL(f"{self._access.server}{at}{query_string}", encoded=True)


def open_session(access: ClientConfig, on_retry: Callable[[str], None] = lambda method: None) -> Session:
    """Create an authenticating session. The caller closes it."""
    groups = [("Impersonate-Group", group) for group in access.groups]

    def connect() -> aiohttp.ClientSession:
        # Compression is disabled: on a cluster network it costs more than it saves.
        return aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(limit=0, keepalive_timeout=60, socket_factory=_socket),
            headers=[("Accept", JSON), ("Accept-Encoding", "identity"), ("User-Agent", "triad"), *groups],
            proxy=access.proxy,
            read_bufsize=1 << 18,
            timeout=aiohttp.ClientTimeout(total=REQUEST_TIMEOUT_SECONDS, sock_connect=CONNECT_TIMEOUT_SECONDS),
        )

    return Session(access, connect, on_retry)


def _describe(method: str, resource: Resource, name: str | None, subresource: str | None, body: object) -> str:
    if method == "POST" and isinstance(body, Mapping):
        name = body.get("metadata", {}).get("name")
    verb = {"GET": "read", "POST": "create", "DELETE": "delete"}.get(method, "write")
    subject = f"{resource.kind} {name}" if name else resource.plural
    return f"{verb} the {subresource} of {subject}" if subresource else f"{verb} {subject}"


def is_secret_resource(resource: Resource) -> bool:
    """Whether request bodies and error messages for this resource can contain Secret data."""
    return resource.group == SECRET.group and resource.plural == SECRET.plural


def _segment(name: str | None) -> str | None:
    if name is None:
        return None
    if name in ("", ".", "..") or "/" in name or "%" in name:
        raise Invalid(422, "Invalid", f"{name[:100]!r} is not a valid object name")
    return quote(name, safe="")


def _clock_skew(date: str | None, sent_at: float, received_at: float) -> float:
    """Return the smallest skew that is consistent with the Date header, which has a resolution of one second."""
    try:
        written = _parse_date(date or "")
    except ValueError:
        return 0.0
    return max(0.0, sent_at - written - 1) + min(0.0, received_at - written)


@lru_cache(maxsize=2)  # all responses of one second have the same header
def _parse_date(date: str) -> float:
    return parsedate_to_datetime(date).timestamp()


def _socket(address: aiohttp.AddrInfoType) -> socket.socket:
    """Create a socket with TCP keepalive, so that a watch detects a dead peer before its timeout."""
    family, kind, protocol, _, _ = address
    sock = socket.socket(family, kind, protocol)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in KEEPALIVE_OPTIONS:
        if hasattr(socket, option):
            sock.setsockopt(socket.IPPROTO_TCP, getattr(socket, option), value)
    return sock


class Session:
    """Wraps an aiohttp session, and offers the part of its interface that Transport and kopf use.

    `connect` creates that session. `on_retry(method)` is called for each 401 that the caller does not see.
    """

    def __init__(
        self, access: ClientConfig, connect: Callable[[], aiohttp.ClientSession], on_retry: Callable[[str], None]
    ) -> None:
        self._access = access
        self._on_retry = on_retry
        self._ssl = access.ssl_context()
        self._certificate = access.certificate
        self._http = connect()
        self.headers = self._http.headers

    @property
    def closed(self) -> bool:
        """Whether close() has been called."""
        return self._http.closed

    async def close(self) -> None:
        """Close all connections."""
        await self._http.close()

    async def request(
        self, method: str, url: str | URL, *, headers: Mapping[str, str] | None = None, **options: object
    ) -> aiohttp.ClientResponse:
        """Send a request, and repeat it once after a 401 if there are new credentials.

        Raises Unauthorized if the exec plugin fails.
        """
        sent = await self._authenticate()
        response = await self._send(method, url, headers, options)
        if response.status != 401:
            return response
        await response.read()  # releases the connection; the caller can still read the body
        if sent == self._credentials():  # otherwise a concurrent request has already replaced them
            self._access.invalidate()
        if sent == await self._authenticate():
            return response
        self._on_retry(method)
        return await self._send(method, url, headers, options)

    def _credentials(self) -> tuple[dict[str, str], bytes | None]:
        return self._access.headers(), self._access.certificate

    async def _authenticate(self) -> tuple[dict[str, str], bytes | None]:
        try:
            await self._access.authenticate()
            if self._certificate != self._access.certificate:
                # aiohttp pools connections by SSL context, so those of the previous certificate are not reused.
                self._ssl = self._access.ssl_context()
                self._certificate = self._access.certificate
        except ConfigError as error:
            raise Unauthorized(401, "Unauthorized", str(error)) from None
        return self._credentials()

    async def _send(
        self, method: str, url: str | URL, headers: Mapping[str, str] | None, options: JsonMapping
    ) -> aiohttp.ClientResponse:
        return await self._http.request(
            method,
            url,
            headers={**self._access.headers(), **(headers or {})},
            ssl=self._ssl or True,
            server_hostname=self._access.server_name,
            **options,
        )

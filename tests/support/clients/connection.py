"""How the test clients connect and retry, modelled on a careful application.

A request that fails with Unavailable or times out is retried once on a new connection: to the next address if there are
several, or else through the Service again, which routes to another member.

The first attempt has a short timeout, because a write that was forwarded to a failed leader never gets a response (etcd
itself gives up after 7 s). The second attempt has etcdctl's default timeout, which covers a leader election, and waits
for the connection.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from aetcd import rpc

from tests.support.clients.metrics import ClientMetrics

CLOSE_SECONDS = 0.2
LOGIN_SECONDS = 10.0
type Request[Answer] = Callable[[Session, Attempt], Awaitable[Answer]]
"""One attempt of a request on a session."""

OPTIONS = (
    ("grpc.enable_http_proxy", 0),  # pods and Services are never behind a proxy
    ("grpc.use_local_subchannel_pool", 1),  # each client has its own connection, like a separate process
    # Detect unresponsive peers. etcd closes connections that ping more often than every five seconds.
    ("grpc.keepalive_time_ms", 6000),
    ("grpc.keepalive_timeout_ms", 3000),
    ("grpc.initial_reconnect_backoff_ms", 100),
    ("grpc.min_reconnect_backoff_ms", 1000),
    ("grpc.max_reconnect_backoff_ms", 1000),
    ("grpc.max_receive_message_length", -1),
)
RETRIED = (rpc.StatusCode.UNAVAILABLE, rpc.StatusCode.DEADLINE_EXCEEDED)
PROPOSAL_DROPPED = "raft proposal dropped"
"""The error of a leader that rejects a write during a leadership transfer (etcd-io/raft, ErrProposalDropped)."""


class Attempt(NamedTuple):
    """The timeout of an attempt, and whether it waits for a connection."""

    seconds: float
    patient: bool

    @property
    def limits(self) -> dict[str, Any]:
        """The settings as gRPC call options."""
        return {"timeout": self.seconds, "wait_for_ready": self.patient}


ATTEMPTS = (Attempt(1.5, False), Attempt(5.0, True))


class RequestFailed(Exception):
    """A request and its retry both failed. It is unknown whether a write took effect."""


@dataclass(frozen=True)
class Dial:
    """The addresses and credentials of a cluster."""

    targets: tuple[str, ...]
    """The host:port of the client Service, or of several members."""
    credentials: Callable[[], Any] | None = None
    """Returns gRPC channel credentials. It is called on every dial, so that renewed certificates are used."""
    options: tuple[tuple[str, Any], ...] = ()
    login: tuple[str, str] | None = None
    """The user and password with which each connection logs in."""


class Session:
    """One connection and its gRPC services."""

    def __init__(self, target: str, dial: Dial) -> None:
        options = (*OPTIONS, *dial.options)
        if dial.credentials is None:
            self._channel = rpc.insecure_channel(target, options=options)
        else:
            self._channel = rpc.secure_channel(target, dial.credentials(), options=options)
        self._kv = rpc.KVStub(self._channel)
        self._watch = rpc.WatchStub(self._channel)
        self._login = dial.login
        self._token: tuple[tuple[str, str], ...] = ()

    async def log_in(self) -> None:
        """Log in, if the connection has a user and has not done so yet."""
        if self._login is not None and not self._token:
            request = rpc.AuthenticateRequest(name=self._login[0], password=self._login[1])
            response = await rpc.AuthStub(self._channel).Authenticate(request, timeout=LOGIN_SECONDS)
            self._token = (("token", response.token),)

    async def put(self, request: Any, limits: Attempt) -> Any:
        """Send an unconditional put."""
        return await self._kv.Put(request, metadata=self._token, **limits.limits)

    async def range(self, request: Any, limits: Attempt) -> Any:
        """Send a read, which is linearizable unless the request says otherwise."""
        return await self._kv.Range(request, metadata=self._token, **limits.limits)

    async def transact(self, request: Any, limits: Attempt) -> Any:
        """Send a transaction."""
        return await self._kv.Txn(request, metadata=self._token, **limits.limits)

    async def compact(self, request: Any, limits: Attempt) -> None:
        """Compact the history. An already compacted revision is not an error."""
        try:
            await self._kv.Compact(request, metadata=self._token, **limits.limits)
        except rpc.AioRpcError as error:
            if error.code() != rpc.StatusCode.OUT_OF_RANGE:
                raise

    def watch(self) -> Any:
        """Open a watch stream, which the member closes if it loses its leader."""
        return self._watch.Watch(metadata=(("hasleader", "true"), *self._token), wait_for_ready=True)

    async def close(self) -> None:
        """Close the connection."""
        await self._channel.close(CLOSE_SECONDS)


@dataclass
class Client:
    """A client with one connection at a time and one retry per request."""

    name: str
    dial: Dial
    metrics: ClientMetrics
    first: int = 0
    """The index of the first target to dial."""
    _session: Session | None = field(default=None, init=False)

    @property
    def session(self) -> Session:
        """The current connection."""
        if self._session is None:
            self._session = Session(self.dial.targets[self.first % len(self.dial.targets)], self.dial)
        return self._session

    async def redial(self) -> None:
        """Reconnect to the next target."""
        old = self._session
        self._session = None
        self.first += 1
        if old is not None:
            await old.close()

    async def ask[Answer](self, request: Request[Answer], *, writes: bool = False) -> tuple[Answer, int]:
        """Return the response and the number of attempts. Raises RequestFailed if the retry fails too."""
        began = time.monotonic()
        for tries, limits in enumerate(ATTEMPTS, 1):
            try:
                await self.session.log_in()
                answer = await request(self.session, limits)
            except rpc.AioRpcError as error:
                failure = f"{error.code().name}: {(error.details() or '').partition('; last error')[0]}"
                self.metrics.count_failure(failure)
                await self.redial()
                if error.code() not in RETRIED and PROPOSAL_DROPPED not in failure:
                    break
            except asyncio.CancelledError:
                self.metrics.count_cut_off()
                raise
            else:
                self.metrics.count_answer(self.name, began, tries=tries, writes=writes)
                return answer, tries
        self.metrics.count_lost()
        raise RequestFailed(failure)

    async def close(self) -> None:
        """Close the connection."""
        if self._session is not None:
            await self._session.close()
            self._session = None

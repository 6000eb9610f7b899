"""How these clients dial and retry: as a careful user's would.

A request that fails with Unavailable, or is not answered in time, is tried once more over a new connection: to the next
address where there are several, else through the Service again, which leads to another member when that one is gone.

The first try gets little time: a write that was on its way to a leader that ended is never answered (etcd itself gives
up after 7 s), so to wait for long is time lost. The second gets etcdctl's own limit, in which a leader is elected, and
waits for a connection where there is none yet.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple, TypeVar

from aetcd import rpc

from tests.support.clients.figures import Figures

CLOSE_SECONDS = 0.2
Answer = TypeVar("Answer")
Request = Callable[["Session", "Try"], Awaitable[Answer]]
"""One try, over this connection."""

OPTIONS = (
    ("grpc.enable_http_proxy", 0),  # pods and Services are never behind one
    ("grpc.use_local_subchannel_pool", 1),  # each client has a connection of its own, as a process would
    # A peer that fell silent is noticed; etcd ends connections that ping more often than every five seconds.
    ("grpc.keepalive_time_ms", 6000),
    ("grpc.keepalive_timeout_ms", 3000),
    ("grpc.initial_reconnect_backoff_ms", 100),
    ("grpc.min_reconnect_backoff_ms", 1000),
    ("grpc.max_reconnect_backoff_ms", 1000),
    ("grpc.max_receive_message_length", -1),
)
RETRIED = (rpc.StatusCode.UNAVAILABLE, rpc.StatusCode.DEADLINE_EXCEEDED)
NOT_TAKEN = "raft proposal dropped"
"""What a leader says that just hands over: it has not taken the write (etcd-io/raft, ErrProposalDropped)."""


class Try(NamedTuple):
    """How long a try may take, and whether it waits until there is a connection."""

    seconds: float
    patient: bool

    @property
    def limits(self) -> dict[str, Any]:
        """As gRPC takes them."""
        return {"timeout": self.seconds, "wait_for_ready": self.patient}


TRIES = (Try(1.5, False), Try(5.0, True))


class Failed(Exception):
    """A request failed, and its retry as well. Nobody knows whether a write took effect."""


@dataclass(frozen=True)
class Dial:
    """Where the cluster is, and how to be let in."""

    targets: tuple[str, ...]
    """host:port: the client Service's, or those of several members."""
    credentials: Callable[[], Any] | None = None
    """Makes gRPC channel credentials; asked at every dial, so that renewed certificates are used."""
    options: tuple[tuple[str, Any], ...] = ()


class Session:
    """One connection and the services behind it."""

    def __init__(self, target: str, dial: Dial) -> None:
        options = (*OPTIONS, *dial.options)
        if dial.credentials is None:
            self._channel = rpc.insecure_channel(target, options=options)
        else:
            self._channel = rpc.secure_channel(target, dial.credentials(), options=options)
        self._kv = rpc.KVStub(self._channel)
        self._watch = rpc.WatchStub(self._channel)

    async def put(self, request: Any, limits: Try) -> Any:
        """An unconditional put."""
        return await self._kv.Put(request, **limits.limits)

    async def range(self, request: Any, limits: Try) -> Any:
        """A read, linearizable unless the request says otherwise."""
        return await self._kv.Range(request, **limits.limits)

    async def transact(self, request: Any, limits: Try) -> Any:
        """A transaction."""
        return await self._kv.Txn(request, **limits.limits)

    async def compact(self, request: Any, limits: Try) -> None:
        """Throw history away; what is compacted already is left as it is."""
        try:
            await self._kv.Compact(request, **limits.limits)
        except rpc.AioRpcError as error:
            if error.code() != rpc.StatusCode.OUT_OF_RANGE:
                raise

    def watch(self) -> Any:
        """A stream of watch requests and responses, ended by a member that has lost its leader."""
        return self._watch.Watch(metadata=(("hasleader", "true"),), wait_for_ready=True)

    async def close(self) -> None:
        """Let go of the connection."""
        await self._channel.close(CLOSE_SECONDS)


@dataclass
class Client:
    """One user's client: a connection at a time, one retry."""

    name: str
    dial: Dial
    figures: Figures
    first: int = 0
    """Which of the targets it begins with."""
    _session: Session | None = field(default=None, init=False)

    @property
    def session(self) -> Session:
        """The present connection."""
        if self._session is None:
            self._session = Session(self.dial.targets[self.first % len(self.dial.targets)], self.dial)
        return self._session

    async def redial(self) -> None:
        """Another connection, to the next target."""
        old, self._session = self._session, None
        self.first += 1
        if old is not None:
            await old.close()

    async def ask(self, request: Request[Answer], *, writes: bool = False) -> tuple[Answer, int]:
        """The answer, and how many tries it took. Raises Failed after the second."""
        began = time.monotonic()
        for tries, limits in enumerate(TRIES, 1):
            try:
                answer = await request(self.session, limits)
            except rpc.AioRpcError as error:
                failure = f"{error.code().name}: {(error.details() or '').partition('; last error')[0]}"
                self.figures.count_failure(failure)
                await self.redial()
                if error.code() not in RETRIED and NOT_TAKEN not in failure:
                    break
            except asyncio.CancelledError:
                self.figures.count_cut_off()
                raise
            else:
                self.figures.count_answer(self.name, began, tries=tries, writes=writes)
                return answer, tries
        self.figures.count_lost()
        raise Failed(failure)

    async def close(self) -> None:
        """Let go of the connection."""
        if self._session is not None:
            await self._session.close()
            self._session = None

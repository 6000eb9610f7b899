"""The client workloads. Each is a loop over one connection that records its operations."""

from __future__ import annotations

import asyncio
import random
import time
from contextlib import suppress
from dataclasses import dataclass, field

from aetcd import rpc

from tests.support.clients.connection import Client, RequestFailed
from tests.support.clients.history import Entry, History, Operation

BACKOFF = 0.1  # seconds after a request that failed twice
KEPT_REVISIONS = 300


@dataclass
class Actor:
    """The base of all workloads: a client, a key prefix and a request rate."""

    client: Client
    history: History
    prefix: bytes
    pause: float
    """Seconds between the starts of two requests, provided that the first has completed."""
    working: asyncio.Event = field(default_factory=asyncio.Event)
    """Set after the first response."""

    async def run(self, stop: asyncio.Event) -> None:
        """Send requests until `stop` is set. The request in flight is completed."""
        await _pause(stop, random.random() * self.pause)
        while not stop.is_set():
            began = time.monotonic()
            try:
                await self.once()
                self.working.set()
            except RequestFailed:
                await _pause(stop, BACKOFF)
            await _pause(stop, began + self.pause - time.monotonic())

    async def once(self) -> None:
        """Perform one operation."""
        raise NotImplementedError


async def _pause(stop: asyncio.Event, seconds: float) -> None:
    with suppress(TimeoutError):
        await asyncio.wait_for(stop.wait(), max(0.0, seconds))


@dataclass
class LedgerWriter(Actor):
    """Sends unconditional puts, each to a new key, so that every key must exist at the end."""

    number: int = 0

    async def once(self) -> None:
        """Put the next entry."""
        key = self.prefix + b"%s/%08d" % (self.client.name.encode(), self.number)
        value = b"%d" % self.number
        request = rpc.PutRequest(key=key, value=value)
        self.number += 1
        invoked = time.monotonic()
        try:
            said, tries = await self.client.ask(lambda session, limits: session.put(request, limits), writes=True)
        except BaseException:
            self.history.ledger.append(Entry(key, value, invoked, None))
            raise
        self.history.ledger.append(Entry(key, value, invoked, time.monotonic(), int(said.header.revision), tries))


@dataclass
class RegisterWriter(Actor):
    """The only writer of one key. It counts upwards, and each put requires a smaller stored value."""

    number: int = 0
    there: bool = False
    """Whether the key is known to exist. A value comparison fails on a missing key, so the first
    put tests for absence.
    """

    @property
    def key(self) -> bytes:
        """The key that this client writes."""
        return self.prefix + self.client.name.encode()

    async def once(self) -> None:
        """Write the next number."""
        self.number += 1
        number = self.number
        key = self.key
        value = encoded(number, self.client.name)
        compare = [rpc.Compare(result=rpc.Compare.LESS, target=rpc.Compare.VALUE, key=key, value=value)]
        if not self.there:
            compare = [rpc.Compare(result=rpc.Compare.EQUAL, target=rpc.Compare.VERSION, key=key, version=0)]
        request = rpc.TxnRequest(
            compare=compare,
            success=[rpc.RequestOp(request_put=rpc.PutRequest(key=key, value=value))],
            failure=[rpc.RequestOp(request_range=rpc.RangeRequest(key=key))],
        )
        invoked = time.monotonic()
        try:
            said, _ = await self.client.ask(lambda session, limits: session.transact(request, limits), writes=True)
        except BaseException:
            self._note(number, invoked, None, 0)
            raise
        returned = time.monotonic()
        self.there = True
        if said.succeeded:
            self._note(number, invoked, returned, said.header.revision)
            return
        # Either the first attempt or an abandoned earlier write took effect, or there is a violation. The read shows
        # which.
        found = said.responses[0].response_range.kvs
        at, token = decoded(found[0].value) if found else (0, "nobody")
        self._note(number, invoked, returned if at == number else None, found[0].mod_revision if found else 0)
        self.history.operations.append(Operation("read", key, at, token, invoked, returned, int(said.header.revision)))

    def _note(self, number: int, invoked: float, returned: float | None, revision: int) -> None:
        self.history.operations.append(
            Operation("write", self.key, number, self.client.name, invoked, returned, int(revision))
        )


@dataclass
class Counter(Actor):
    """One of several clients that increment a shared counter with compare-and-swap."""

    attempt: int = 0

    async def once(self) -> None:
        """Read the counter, and increment it unless another client has changed it."""
        key = self.prefix + b"counter"
        number, revision = await read(self.client, self.history, key)
        token = f"{self.client.name}.{self.attempt}"
        self.attempt += 1
        request = rpc.TxnRequest(
            compare=[rpc.Compare(result=rpc.Compare.EQUAL, target=rpc.Compare.MOD, key=key, mod_revision=revision)],
            success=[rpc.RequestOp(request_put=rpc.PutRequest(key=key, value=encoded(number + 1, token)))],
            failure=[rpc.RequestOp(request_range=rpc.RangeRequest(key=key))],
        )
        invoked = time.monotonic()

        def note(returned: float | None, revision: int = 0) -> None:
            self.history.operations.append(
                Operation("write", key, number + 1, token, invoked, returned, revision)
            )  # fmt: skip

        try:
            said, tries = await self.client.ask(lambda session, limits: session.transact(request, limits), writes=True)
        except BaseException:
            note(None)
            raise
        returned, revision = time.monotonic(), int(said.header.revision)
        if said.succeeded:
            note(returned, revision)
            return
        found = said.responses[0].response_range.kvs
        at, whose = decoded(found[0].value) if found else (0, "nobody")
        self.history.operations.append(Operation("read", key, at, whose, invoked, returned, revision))
        if whose == token:
            note(returned, int(found[0].mod_revision))
        elif tries > 1:
            note(None)  # the first attempt may have succeeded, followed by another client's write


@dataclass
class Reader(Actor):
    """Sends linearizable reads to the other clients' keys in turn."""

    keys: tuple[bytes, ...] = ()
    turn: int = 0

    async def once(self) -> None:
        """Read the next key."""
        self.turn += 1
        await read(self.client, self.history, self.keys[self.turn % len(self.keys)])


@dataclass
class Compactor(Actor):
    """Compacts periodically, as Kubernetes does, so that lagging watchers must start over."""

    async def once(self) -> None:
        """Compact all but the latest revisions."""
        newest = max((e.revision for e in self.history.ledger[-100:]), default=0)
        if newest > KEPT_REVISIONS:
            request = rpc.CompactionRequest(revision=newest - KEPT_REVISIONS)
            await self.client.ask(lambda session, limits: session.compact(request, limits))


async def read(client: Client, history: History, key: bytes) -> tuple[int, int]:
    """Return a key's number and modification revision, or (0, 0) if the key does not exist."""
    invoked = time.monotonic()
    said, _ = await client.ask(lambda session, limits: session.range(rpc.RangeRequest(key=key), limits))
    number, token = decoded(said.kvs[0].value) if said.kvs else (0, "nobody")
    history.operations.append(
        Operation("read", key, number, token, invoked, time.monotonic(), int(said.header.revision))
    )  # fmt: skip
    return number, int(said.kvs[0].mod_revision) if said.kvs else 0


def encoded(number: int, token: str) -> bytes:
    """Encode a value so that byte order matches numeric order."""
    return b"%012d %s" % (number, token.encode())


def decoded(value: bytes) -> tuple[int, str]:
    """Return the number and the token of a value."""
    number, _, token = value.partition(b" ")
    return int(number), token.decode()

"""The clients at work: each is one loop over one connection, and writes down what it did."""

from __future__ import annotations

import asyncio
import random
import time
from contextlib import suppress
from dataclasses import dataclass, field

from aetcd import rpc

from tests.support.clients.connection import Client, Failed
from tests.support.clients.history import Entry, History, Operation

BACKOFF = 0.1  # seconds after a request that failed twice
KEPT_REVISIONS = 300


@dataclass
class Actor:
    """What they have in common: a client, a place for their keys, and a pace."""

    client: Client
    history: History
    prefix: bytes
    pause: float
    """Seconds from the begin of one request to the begin of the next, where it is answered by then."""
    working: asyncio.Event = field(default_factory=asyncio.Event)
    """Set when the first request was answered."""

    async def run(self, stop: asyncio.Event) -> None:
        """Work until `stop`; the request under way is brought to its end."""
        await _pause(stop, random.random() * self.pause)
        while not stop.is_set():
            began = time.monotonic()
            try:
                await self.once()
                self.working.set()
            except Failed:
                await _pause(stop, BACKOFF)
            await _pause(stop, began + self.pause - time.monotonic())

    async def once(self) -> None:
        """One request, or one that belongs to another."""
        raise NotImplementedError


async def _pause(stop: asyncio.Event, seconds: float) -> None:
    with suppress(TimeoutError):
        await asyncio.wait_for(stop.wait(), max(0.0, seconds))


@dataclass
class LedgerWriter(Actor):
    """Plain puts, as most users write: each to a key of its own, so that each must be there at the end."""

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
    """The only writer of one key, which counts upwards: a put only happens where the key holds less."""

    number: int = 0
    there: bool = False
    """The key was seen: one that is not there compares with no value, so the first put asks for that instead."""

    @property
    def key(self) -> bytes:
        """Its key."""
        return self.prefix + self.client.name.encode()

    async def once(self) -> None:
        """Write the next number."""
        self.number += 1
        number, key = self.number, self.key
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
        returned, self.there = time.monotonic(), True
        if said.succeeded:
            self._note(number, invoked, returned, said.header.revision)
            return
        # The first of two tries was carried out after all, or an earlier number that was given up; or something is
        # wrong: the read says which.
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
    """One of several that add to one number: each only where it has not changed since it was read."""

    attempt: int = 0

    async def once(self) -> None:
        """Read, then write one more if nobody else did meanwhile."""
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
            note(None)  # the first try may have been carried out, and somebody else have gone on from there


@dataclass
class Reader(Actor):
    """Linearizable reads of keys that others write, in turn."""

    keys: tuple[bytes, ...] = ()
    turn: int = 0

    async def once(self) -> None:
        """Read the next key."""
        self.turn += 1
        await read(self.client, self.history, self.keys[self.turn % len(self.keys)])


@dataclass
class Compactor(Actor):
    """Throws history away from time to time, as Kubernetes does: watchers that fall far behind must start over."""

    async def once(self) -> None:
        """All but the latest revisions."""
        newest = max((e.revision for e in self.history.ledger[-100:]), default=0)
        if newest > KEPT_REVISIONS:
            request = rpc.CompactionRequest(revision=newest - KEPT_REVISIONS)
            await self.client.ask(lambda session, limits: session.compact(request, limits))


async def read(client: Client, history: History, key: bytes) -> tuple[int, int]:
    """The number that a key holds, and the revision that it was written in; (0, 0) where it is not there."""
    invoked = time.monotonic()
    said, _ = await client.ask(lambda session, limits: session.range(rpc.RangeRequest(key=key), limits))
    number, token = decoded(said.kvs[0].value) if said.kvs else (0, "nobody")
    history.operations.append(
        Operation("read", key, number, token, invoked, time.monotonic(), int(said.header.revision))
    )  # fmt: skip
    return number, int(said.kvs[0].mod_revision) if said.kvs else 0


def encoded(number: int, token: str) -> bytes:
    """A value; as bytes, larger numbers are greater."""
    return b"%012d %s" % (number, token.encode())


def decoded(value: bytes) -> tuple[int, str]:
    """Number and token of a value."""
    number, _, token = value.partition(b" ")
    return int(number), token.decode()

"""Runs all clients in a background thread while a test or the chaos run disrupts the cluster.

    with Load(Dial(("10.96.0.7:2379",))) as load:
        ...  # what an operator does
    print(load.metrics.summary())

On exit the store is read back and the history is checked. A violation raises ConsistencyViolation.
"""

from __future__ import annotations

import asyncio
import os
import threading
import time
from collections.abc import Callable, Coroutine
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from types import TracebackType
from typing import Any, Self

from aetcd import rpc

from tests.support.clients.actors import Actor, Compactor, Counter, LedgerWriter, Reader, RegisterWriter
from tests.support.clients.checks import violations
from tests.support.clients.connection import Attempt, Client, Dial, RequestFailed, Session
from tests.support.clients.history import History, Stream
from tests.support.clients.metrics import ClientMetrics
from tests.support.clients.watcher import Watcher, prefix_end

START_TIMEOUT_SECONDS = 60.0  # for every client's first response
STOP_TIMEOUT_SECONDS = 20.0  # for requests in flight, and for watchers to catch up
READ_TIMEOUT_SECONDS = 60.0  # to read everything back once the cluster is healthy
PAGE = 5000
SHOWN = 10


class ConsistencyViolation(AssertionError):
    """The cluster violated one of etcd's API guarantees."""

    def __init__(self, found: list[str]) -> None:
        self.found = found
        more = f"\n  and {len(found) - SHOWN} more" if len(found) > SHOWN else ""
        super().__init__(f"{len(found)} consistency violations:\n  " + "\n  ".join(found[:SHOWN]) + more)


@dataclass(frozen=True)
class Mix:
    """The number of clients of each type and their request rates."""

    writes_per_second: float = 50.0
    """The total rate of all ledger writers."""
    writers: int = 4
    registers: int = 2
    counters: int = 2
    readers: int = 2
    watchers: int = 2
    compact_seconds: float = 15.0
    """The compaction interval; 0 disables compaction."""
    others_per_second: float = 5.0
    """The rate of each other client."""


class Load:
    """The clients of one cluster."""

    def __init__(self, dial: Dial, mix: Mix | None = None, *, run: str | None = None) -> None:
        self.metrics = ClientMetrics()
        self.history = History()
        self.timeout_seconds = START_TIMEOUT_SECONDS
        self._clients = 0
        self._dial = dial
        self._mix = mix or Mix()
        self._prefix = f"/clients/{run or os.urandom(4).hex()}/".encode()
        self._ready = threading.Event()
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._in_thread, name="clients", daemon=True)
        self._problem: BaseException | None = None

    def __enter__(self) -> Self:
        self._thread.start()
        while not self._ready.wait(0.2):
            if not self._thread.is_alive():
                break
        if self._problem is not None:
            raise self._problem
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._stop.set()
        self._thread.join()
        if error is not None:
            return  # reported to the caller
        if self._problem is not None:
            raise self._problem
        self.judge()

    def judge(self) -> None:
        """Check the history. Raises ConsistencyViolation."""
        if found := violations(self.history):
            raise ConsistencyViolation(found)
        if not self.metrics.writes:
            raise ConsistencyViolation(["no write was ever acknowledged"])

    def _in_thread(self) -> None:
        try:
            asyncio.run(self._run())
        except BaseException as problem:
            self._problem = problem
        finally:
            self._ready.set()

    async def _run(self) -> None:
        actors = self._actors()
        watchers = self._watchers()
        clients = [*(a.client for a in actors), *(w.client for w in watchers)]
        stop = asyncio.Event()
        watching = [asyncio.create_task(w.run()) for w in watchers]
        try:
            await self._all_begin(*(w.working.wait() for w in watchers))
            self.metrics.began = time.monotonic()
            working = [asyncio.create_task(a.run(stop)) for a in actors]
            await self._all_begin(*(a.working.wait() for a in actors if not isinstance(a, Compactor)))
            self._ready.set()
            await asyncio.to_thread(self._stop.wait)
            self.metrics.ended = time.monotonic()
            stop.set()
            _, late = await asyncio.wait(working, timeout=STOP_TIMEOUT_SECONDS)
            for task in late:
                task.cancel()
            for outcome in await asyncio.gather(*working, return_exceptions=True):
                if isinstance(outcome, Exception):
                    raise outcome
            await self._read_back()
            await self._wait_for_watchers(watchers)
        finally:
            stop.set()
            for task in watching:
                task.cancel()
            await asyncio.gather(*watching, return_exceptions=True)
            await asyncio.gather(*(client.close() for client in clients))

    async def _all_begin(self, *waits: Coroutine[Any, Any, Any]) -> None:
        try:
            async with asyncio.timeout(self.timeout_seconds):
                await asyncio.gather(*waits)
        except TimeoutError:
            raise ConsistencyViolation([f"not every client was answered within {self.timeout_seconds:g} s"]) from None

    def _client(self, name: str) -> Client:
        # Each client starts with a different target, as if it had picked one at random.
        self._clients += 1
        return Client(name, self._dial, self.metrics, first=self._clients - 1)

    def _actors(self) -> list[Actor]:
        mix = self._mix
        history = self.history
        pause = mix.writers / mix.writes_per_second if mix.writes_per_second else 0.0
        slow = 1 / mix.others_per_second
        registers = self._prefix + b"registers/"
        ledger = self._prefix + b"ledger/"

        def several(
            sort: Callable[..., Actor], name: str, count: int, prefix: bytes, pause: float, **more: Any
        ) -> list[Actor]:
            return [sort(self._client(f"{name}-{i}"), history, prefix, pause, **more) for i in range(count)]

        keys = (registers + b"counter", *(registers + f"register-{i}".encode() for i in range(mix.registers)))
        return [
            *several(LedgerWriter, "writer", mix.writers, ledger, pause),
            *several(RegisterWriter, "register", mix.registers, registers, slow),
            *several(Counter, "counter", mix.counters, registers, slow),
            *several(Reader, "reader", mix.readers, registers, slow, keys=keys),
            *several(Compactor, "compactor", int(mix.compact_seconds > 0), ledger, mix.compact_seconds),
        ]

    def _watchers(self) -> list[Watcher]:
        watchers = []
        for i in range(self._mix.watchers):
            stream = self.history.streams[f"watcher-{i}"] = Stream()
            watchers.append(Watcher(self._client(f"watcher-{i}"), stream, self._prefix + b"ledger/"))
        return watchers

    async def _read_back(self) -> None:
        """Read the whole store in pages at one revision, with retries while the cluster recovers."""
        deadline = time.monotonic() + READ_TIMEOUT_SECONDS
        client = Client("verdict", self._dial, ClientMetrics())
        try:
            while True:
                try:
                    self.history.stored = await _stored(client, self._prefix + b"ledger/")
                    return
                except RequestFailed as failure:
                    if time.monotonic() > deadline:
                        raise ConsistencyViolation(
                            [f"nothing could be read back within {READ_TIMEOUT_SECONDS:g} s: {failure}"]
                        ) from None
                    await asyncio.sleep(1)
        finally:
            await client.close()

    async def _wait_for_watchers(self, watchers: list[Watcher]) -> None:
        """Wait until the watchers have received the last entry. One that never does fails the stream check."""
        last = max((e.revision for e in self.history.ledger), default=0)
        with suppress(TimeoutError):
            async with asyncio.timeout(STOP_TIMEOUT_SECONDS):
                await asyncio.gather(*(w.until(last) for w in watchers))


async def _stored(client: Client, prefix: bytes) -> dict[bytes, tuple[bytes, int]]:
    found: dict[bytes, tuple[bytes, int]] = {}
    key = prefix
    revision = 0
    while True:
        request = rpc.RangeRequest(key=key, range_end=prefix_end(prefix), limit=PAGE, revision=revision)
        said, _ = await client.ask(partial(_range, request))
        found |= {bytes(kv.key): (bytes(kv.value), int(kv.mod_revision)) for kv in said.kvs}
        if not said.more:
            return found
        key = bytes(said.kvs[-1].key) + b"\0"
        revision = revision or int(said.header.revision)


async def _range(request: Any, session: Session, limits: Attempt) -> Any:
    return await session.range(request, limits)

"""All the clients together, in a thread of their own, so that tests and the chaos run go on as they are meanwhile.

    with Load(Dial(("10.96.0.7:2379",))) as load:
        ...  # what an operator does
    print(load.figures.summary())

At the end everything is read back and judged; what is wrong raises Broken.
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
from tests.support.clients.connection import Client, Dial, Failed, Session, Try
from tests.support.clients.figures import Figures
from tests.support.clients.history import History, Stream
from tests.support.clients.watcher import Watcher, after

STARTED_WITHIN = 60.0  # seconds until every client had its first answer
ENDED_WITHIN = 20.0  # seconds for the requests under way, and for watchers to be told the rest
READ_WITHIN = 60.0  # seconds to read everything back, and be answered, once the cluster is well
PAGE = 5000
SHOWN = 10


class Broken(AssertionError):
    """The cluster did not keep what etcd promises."""

    def __init__(self, found: list[str]) -> None:
        self.found = found
        more = f"\n  and {len(found) - SHOWN} more" if len(found) > SHOWN else ""
        super().__init__(f"{len(found)} broken promises:\n  " + "\n  ".join(found[:SHOWN]) + more)


@dataclass(frozen=True)
class Mix:
    """How many clients of each sort, and how busy they are."""

    writes_per_second: float = 50.0
    """Over all writers of the ledger."""
    writers: int = 4
    registers: int = 2
    counters: int = 2
    readers: int = 2
    watchers: int = 2
    compact_seconds: float = 15.0
    """Between two compactions; 0 for none."""
    others_per_second: float = 5.0
    """Of each other client."""


class Load:
    """The clients of one cluster."""

    def __init__(self, dial: Dial, mix: Mix | None = None, *, run: str | None = None) -> None:
        self.figures = Figures()
        self.history = History()
        self.patience = STARTED_WITHIN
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
            return  # that is what is to be told
        if self._problem is not None:
            raise self._problem
        self.judge()

    def judge(self) -> None:
        """Raises Broken where a promise was not kept."""
        if found := violations(self.history):
            raise Broken(found)
        if not self.figures.writes:
            raise Broken(["no write was ever acknowledged"])

    def _in_thread(self) -> None:
        try:
            asyncio.run(self._run())
        except BaseException as problem:
            self._problem = problem
        finally:
            self._ready.set()

    async def _run(self) -> None:
        actors, watchers = self._actors(), self._watchers()
        clients = [*(a.client for a in actors), *(w.client for w in watchers)]
        stop = asyncio.Event()
        watching = [asyncio.create_task(w.run()) for w in watchers]
        try:
            await self._all_begin(*(w.working.wait() for w in watchers))
            self.figures.began = time.monotonic()
            working = [asyncio.create_task(a.run(stop)) for a in actors]
            await self._all_begin(*(a.working.wait() for a in actors if not isinstance(a, Compactor)))
            self._ready.set()
            await asyncio.to_thread(self._stop.wait)
            self.figures.ended = time.monotonic()
            stop.set()
            _, late = await asyncio.wait(working, timeout=ENDED_WITHIN)
            for task in late:
                task.cancel()
            for outcome in await asyncio.gather(*working, return_exceptions=True):
                if isinstance(outcome, Exception):
                    raise outcome
            await self._read_back()
            await self._until_told(watchers)
        finally:
            stop.set()
            for task in watching:
                task.cancel()
            await asyncio.gather(*watching, return_exceptions=True)
            await asyncio.gather(*(client.close() for client in clients))

    async def _all_begin(self, *waits: Coroutine[Any, Any, Any]) -> None:
        try:
            async with asyncio.timeout(self.patience):
                await asyncio.gather(*waits)
        except TimeoutError:
            raise Broken([f"not every client was answered within {self.patience:g} s"]) from None

    def _client(self, name: str) -> Client:
        # Each begins with another target, as clients that pick one at random would.
        self._clients += 1
        return Client(name, self._dial, self.figures, first=self._clients - 1)

    def _actors(self) -> list[Actor]:
        mix, history = self._mix, self.history
        pause = mix.writers / mix.writes_per_second if mix.writes_per_second else 0.0
        slow = 1 / mix.others_per_second
        registers, ledger = self._prefix + b"registers/", self._prefix + b"ledger/"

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
        """Everything in the store, in pages of one revision; a cluster that is still unwell is given some time."""
        deadline = time.monotonic() + READ_WITHIN
        client = Client("verdict", self._dial, Figures())
        try:
            while True:
                try:
                    self.history.stored = await _stored(client, self._prefix + b"ledger/")
                    return
                except Failed as failure:
                    if time.monotonic() > deadline:
                        raise Broken([f"nothing could be read back within {READ_WITHIN:g} s: {failure}"]) from None
                    await asyncio.sleep(1)
        finally:
            await client.close()

    async def _until_told(self, watchers: list[Watcher]) -> None:
        """Until the watchers know of the last entry; whoever never hears of it has a broken stream."""
        last = max((e.revision for e in self.history.ledger), default=0)
        with suppress(TimeoutError):
            async with asyncio.timeout(ENDED_WITHIN):
                await asyncio.gather(*(w.until(last) for w in watchers))


async def _stored(client: Client, prefix: bytes) -> dict[bytes, tuple[bytes, int]]:
    found: dict[bytes, tuple[bytes, int]] = {}
    key, revision = prefix, 0
    while True:
        request = rpc.RangeRequest(key=key, range_end=after(prefix), limit=PAGE, revision=revision)
        said, _ = await client.ask(partial(_range, request))
        found |= {bytes(kv.key): (bytes(kv.value), int(kv.mod_revision)) for kv in said.kvs}
        if not said.more:
            return found
        key, revision = bytes(said.kvs[-1].key) + b"\0", revision or int(said.header.revision)


async def _range(request: Any, session: Session, limits: Try) -> Any:
    return await session.range(request, limits)

"""Where a fault is played: a namespace with one operator behind a proxy, and an audit that looks past it."""

from __future__ import annotations

import asyncio
import time
import uuid
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import AsyncExitStack
from pathlib import Path
from types import TracebackType
from typing import Self

from common.kube.client import Client
from common.kube.config import Access
from common.kube.resource import NAMESPACE, Resource
from deploy.install.waiting import MARGIN
from tests.support.faults.audit import Audit, Count
from tests.support.faults.process import OperatorProcess
from tests.support.faults.proxy import Proxy, Write
from tests.support.faults.vocabulary import Rule

QUIET = 1.3  # seconds without a write for which an operator must have worked to count as being through
PATIENCE = 60.0  # seconds


class Unsettled(AssertionError):
    """It does not come to rest; the message says where it stands."""


class Stage:
    """An async context manager. The operator is started with it, and again whenever a rule has stopped it."""

    def __init__(
        self, access: Access, module: str, watched: Sequence[Resource], folder: Path,
        called: Callable[[str], str] = str, patience: float = PATIENCE,
    ) -> None:  # fmt: skip
        self.namespace = f"faults-{uuid.uuid4().hex[:8]}"
        self.access = access
        self.client = Client(access)
        self.proxy = Proxy(access)
        self.audit = Audit(access, self.namespace, watched, called)
        self.patience = patience
        self.folder = folder / self.namespace
        self.log = self.folder / "operator.log"
        self.starts = 0
        self._module = module
        self._ready_at: float | None = None

    async def __aenter__(self) -> Self:
        self.folder.mkdir(parents=True)
        async with AsyncExitStack() as stack:
            await stack.enter_async_context(self.client)
            await self.client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace}})
            stack.push_async_callback(self.client.delete, NAMESPACE, None, self.namespace)
            await stack.enter_async_context(self.audit)
            await stack.enter_async_context(self.proxy)
            self._kubeconfig = self.folder / "kubeconfig"
            self._kubeconfig.write_text(self.proxy.kubeconfig())
            self._start()
            stack.callback(lambda: self._process.close())
            self.proxy.on_stop = lambda: self._process.kill()
            supervising = asyncio.create_task(self._supervise())
            stack.push_async_callback(_cancelled, supervising)
            self._stack = stack.pop_all()
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self._stack.aclose()

    async def during(
        self, rules: Iterable[Rule], change: Callable[[], Awaitable[object]], settled: Settled,
        lasting: float | None = None,
    ) -> Played:  # fmt: skip
        """Make a change while the rules hold, and wait until all has come to rest.

        `lasting`: seconds after which the faults are over; rules that go on for ever would let nothing come to rest.
        """
        before, written, starts = Count(self.audit.count), len(self.proxy.writes), self.starts
        self.proxy.faults.set(rules)
        await change()
        if lasting is not None and rules:
            await asyncio.sleep(lasting)
            self.proxy.faults.set()
            self.proxy.cut()  # watches keep the faults that they began with
        await self.at_rest(settled)
        return Played(
            {at: n - before[at] for at, n in self.audit.count.items() if n > before[at]},
            self.proxy.writes[written:],
            self.starts - starts,
        )

    async def at_rest(self, settled: Settled) -> None:
        """Until nothing is left to do, and the operator has looked long enough without writing anything."""
        end = time.monotonic() + self.patience * MARGIN
        written, since = len(self.proxy.writes), time.monotonic()
        while True:
            why_not = self._why_busy() or await settled()
            now = time.monotonic()
            if why_not or len(self.proxy.writes) != written:
                written, since = len(self.proxy.writes), now
            if now - since >= QUIET:
                return
            if now > end:
                raise Unsettled(f"{why_not or 'it goes on writing'}; its log is {self.log}")
            await asyncio.sleep(0.05)

    def restart(self) -> None:
        """Kill the operator; it is started again."""
        self._process.kill()
        self.proxy.stopped.set()
        self.proxy.cut()

    def _start(self) -> None:
        self._process = OperatorProcess(self._module, self._kubeconfig, self.namespace, self.log, self.proxy.url)
        self.starts += 1

    def _why_busy(self) -> str:
        if self.proxy.stopped.is_set() or not self._process.ready:
            return "the operator starts"
        return "" if self._process.alive else "the operator has ended"

    async def _supervise(self) -> None:
        """As a Deployment would."""
        while True:
            stopped = asyncio.create_task(self.proxy.stopped.wait())
            ended = asyncio.create_task(self._process.ended())
            try:
                await asyncio.wait({stopped, ended}, return_when=asyncio.FIRST_COMPLETED)
                await ended
            finally:
                stopped.cancel()
                ended.cancel()
            self.proxy.cut()
            self.proxy.resume()
            self._start()


async def _cancelled(task: asyncio.Task[None]) -> None:
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)


Settled = Callable[[], Awaitable[str]]
"""What is left to do; empty when nothing is."""


class Played:
    """What became of a change."""

    def __init__(self, count: dict[tuple[str, str, str], int], writes: Sequence[Write], starts: int) -> None:
        self.count = count
        self.writes = writes
        self.starts = starts

    def more_than(self, undisturbed: Played) -> list[str]:
        """What was created or deleted more often than without faults."""
        return [
            f"{kind}/{name} was {what} {n} times, undisturbed {undisturbed.count.get((what, kind, name), 0)}"
            for (what, kind, name), n in sorted(self.count.items())
            if n > undisturbed.count.get((what, kind, name), 0)
        ]

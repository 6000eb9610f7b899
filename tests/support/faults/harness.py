"""The fault harness: a namespace, one operator behind the proxy, and an audit that bypasses the proxy."""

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
from common.kube.config import ClientConfig
from common.kube.resource import NAMESPACE, Resource
from deploy.install.waiting import TIMEOUT_FACTOR
from tests.support.faults.audit import Audit, Count
from tests.support.faults.process import OperatorProcess
from tests.support.faults.proxy import Proxy, Write
from tests.support.faults.rules import Rule

QUIET_SECONDS = 1.3  # a running operator that has not written for this long is considered done
TIMEOUT_SECONDS = 60.0


class Unsettled(AssertionError):
    """The state did not converge. The message says what is pending."""


class Harness:
    """An async context manager that starts the operator, and restarts it whenever a rule has stopped it."""

    def __init__(
        self, access: ClientConfig, module: str, watched: Sequence[Resource], folder: Path,
        called: Callable[[str], str] = str, timeout_seconds: float = TIMEOUT_SECONDS,
    ) -> None:  # fmt: skip
        self.namespace = f"faults-{uuid.uuid4().hex[:8]}"
        self.access = access
        self.client = Client(access)
        self.proxy = Proxy(access)
        self.audit = Audit(access, self.namespace, watched, called)
        self.timeout_seconds = timeout_seconds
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
    ) -> Outcome:  # fmt: skip
        """Make a change while the rules are active, and wait until the state has converged.

        `lasting` ends the faults after that many seconds, for rules that would otherwise prevent convergence.
        """
        before = Count(self.audit.count)
        written = len(self.proxy.writes)
        starts = self.starts
        self.proxy.faults.set(rules)
        await change()
        if lasting is not None and rules:
            await asyncio.sleep(lasting)
            self.proxy.faults.set()
            self.proxy.cut()  # open watches keep the faults that they started with
        await self.wait_until_settled(settled)
        return Outcome(
            {at: n - before[at] for at, n in self.audit.count.items() if n > before[at]},
            self.proxy.writes[written:],
            self.starts - starts,
        )

    async def wait_until_settled(self, settled: Settled) -> None:
        """Wait until nothing is pending, and the operator is idle after QUIET_SECONDS without a write.

        On a busy machine, a reconcile can take longer than that to reach its first write.
        """
        end = time.monotonic() + self.timeout_seconds * TIMEOUT_FACTOR
        written = len(self.proxy.writes)
        since = time.monotonic()
        while True:
            reconciling = self._process.busy
            why_not = self._why_busy() or await settled()
            now = time.monotonic()
            if why_not or len(self.proxy.writes) != written:
                written = len(self.proxy.writes)
                since = now
            if now - since >= QUIET_SECONDS and not reconciling:
                return
            if now > end:
                raise Unsettled(f"{why_not or 'the operator keeps reconciling'}; see {self.log}")
            await asyncio.sleep(0.05)

    def restart(self) -> None:
        """Kill the operator, which is then restarted."""
        self._process.kill()
        self.proxy.stopped.set()
        self.proxy.cut()

    def _start(self) -> None:
        self._process = OperatorProcess(self._module, self._kubeconfig, self.namespace, self.log, self.proxy.url)
        self.starts += 1

    def _why_busy(self) -> str:
        if self.proxy.stopped.is_set() or not self._process.ready:
            return "the operator is starting"
        return "" if self._process.alive else "the operator has exited"

    async def _supervise(self) -> None:
        """Restart the operator whenever it exits, as a Deployment would."""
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
"""Returns what is still pending, or an empty string."""


class Outcome:
    """The outcome of a change."""

    def __init__(self, count: dict[tuple[str, str, str], int], writes: Sequence[Write], starts: int) -> None:
        self.count = count
        self.writes = writes
        self.starts = starts

    def more_than(self, undisturbed: Outcome) -> list[str]:
        """Report the objects that were created or deleted more often than in the baseline."""
        return [
            f"{kind}/{name} was {what} {n} times, undisturbed {undisturbed.count.get((what, kind, name), 0)}"
            for (what, kind, name), n in sorted(self.count.items())
            if n > undisturbed.count.get((what, kind, name), 0)
        ]

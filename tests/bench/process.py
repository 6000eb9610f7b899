"""The operator under test. It runs as a separate process, so that the kernel accounts for its CPU and memory."""

from __future__ import annotations

import asyncio
import os
import sys
import time
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from pathlib import Path
from types import TracebackType
from typing import Self

import aiohttp

from tests.support.ports import free_port

READY_TIMEOUT_SECONDS = 60
WARMUP_SECONDS = 5  # keeps startup out of the measurement
TICKS = os.sysconf("SC_CLK_TCK")
PRINT_PEAK_KIB = """
import resource, subprocess, sys
subprocess.run(sys.argv[1:], check=True, stdout=sys.stderr)
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)
"""
"""A process inherits the peak memory of its parent, so a small one starts a Job."""


class OperatorProcess:
    """Runs an operator with the flags of its Deployment, and waits for readiness on entry and termination on exit."""

    ready_path = "/readyz"

    def __init__(self, module: str, kubeconfig: str, log: Path, in_a_pod: Sequence[str] = ()) -> None:
        """With `in_a_pod`, from `account.as_in_a_pod`, the process does not read the kubeconfig."""
        self._in_a_pod = in_a_pod
        self.module = module
        self._kubeconfig = kubeconfig
        self._log = log
        self.ready_seconds = 0.0

    def command(self, address: str) -> list[str]:
        """Return the command line. `address` is where the health endpoints listen."""
        return [
            sys.executable, "-m", self.module, "run", "--all-namespaces", "--leader-elect",
            *(() if self._in_a_pod else ("--kubeconfig", self._kubeconfig)), "--metrics-bind-address", address,
        ]  # fmt: skip

    async def __aenter__(self) -> Self:
        await self._start()
        await asyncio.sleep(WARMUP_SECONDS)
        return self

    @asynccontextmanager
    async def away(self) -> AsyncIterator[None]:
        """Stop the operator for the duration of the block."""
        await self._end()
        yield
        await self._start()

    async def _start(self) -> None:
        self.address = f"127.0.0.1:{free_port()}"
        self._log.parent.mkdir(parents=True, exist_ok=True)
        began = time.perf_counter()
        with self._log.open("wb") as log:
            command = [*self._in_a_pod, *self.command(self.address)]
            self._process = await asyncio.create_subprocess_exec(*command, stdout=log, stderr=log)
        try:
            await self._until_ready(f"http://{self.address}{self.ready_path}")
        except BaseException:
            await self._end()
            raise
        self.ready_seconds = time.perf_counter() - began

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self._end()

    async def _until_ready(self, url: str) -> None:
        deadline = time.monotonic() + READY_TIMEOUT_SECONDS
        async with aiohttp.ClientSession() as session:
            while time.monotonic() < deadline:
                if self._process.returncode is not None:
                    raise RuntimeError(f"{self.module} exited with code {self._process.returncode}; see {self._log}")
                try:
                    async with session.get(url) as answer:
                        if answer.status == 200:
                            return
                except aiohttp.ClientConnectionError:
                    pass
                await asyncio.sleep(0.05)
        raise RuntimeError(f"{self.module} was not ready within {READY_TIMEOUT_SECONDS} s; see {self._log}")

    async def _end(self) -> None:
        if self._process.returncode is None:
            self._process.terminate()
            try:
                await asyncio.wait_for(self._process.wait(), 20)
            except TimeoutError:
                self._process.kill()
                await self._process.wait()

    def cpu_seconds(self) -> float:
        """Return the user and system CPU time used so far."""
        fields = Path(f"/proc/{self._process.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / TICKS

    async def throttled_seconds(self) -> float:
        """Return the time that requests have waited for a client-side rate limit. Our operators have none."""
        return 0.0

    def rss_mb(self) -> int:
        """Return the resident memory in MiB."""
        return self._memory_mb("VmRSS:")

    def peak_rss_mb(self) -> int:
        """Return the highest resident memory so far in MiB."""
        return self._memory_mb("VmHWM:")

    def _memory_mb(self, field: str) -> int:
        status = Path(f"/proc/{self._process.pid}/status").read_text()
        kib = next(line for line in status.splitlines() if line.startswith(field)).split()[1]
        return round(int(kib) / 1024)

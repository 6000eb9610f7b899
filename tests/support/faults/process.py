"""An operator in a separate process that can be killed at any time and restarts quickly.

It is forked from a server that has already imported everything, so it starts in tens of milliseconds and a test can
afford hundreds of restarts.
"""

from __future__ import annotations

import asyncio
import ctypes
import dataclasses
import importlib
import multiprocessing
import os
import sys
from multiprocessing.context import ForkServerContext, ForkServerProcess
from pathlib import Path

import aiohttp

from common.control.commands.cli import main
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Call
from common.control.process import manager
from common.control.reconcile import controller
from common.control.reconcile.queue import WorkQueue
from common.kube import informer
from common.kube.client import Client
from tests.support.faults.request_info import REPORT_PATH

MAX_BACKOFF_SECONDS = 1.0  # between watch retries
READY = "Caches are filled"
PRELOADED = (
    "common.control.process.manager",
    "kopf",
    "tests.support.faults.process",
    "etcd_operator.operator",
    "es_operator.operator",
)
_context: ForkServerContext | None = None


class OperatorProcess:
    """One run of an operator."""

    def __init__(self, module: str, kubeconfig: Path, namespace: str, log: Path, proxy_url: str) -> None:
        self._log = log
        log.touch()
        self._begin = log.stat().st_size
        self._busy = _forkserver(module).RawValue(ctypes.c_bool, True)
        arguments = (module, str(kubeconfig), namespace, str(log), proxy_url, self._busy)
        self._process: ForkServerProcess = _forkserver(module).Process(target=_run, args=arguments, daemon=True)
        self._process.start()

    @property
    def ready(self) -> bool:
        """Whether the caches are synced and the operator is reconciling."""
        with self._log.open("rb") as log:
            log.seek(self._begin)
            return READY.encode() in log.read()

    @property
    def busy(self) -> bool:
        """Whether a reconcile is queued or running."""
        return self._busy.value

    @property
    def alive(self) -> bool:
        """Whether the process is running."""
        return self._process.is_alive()

    def kill(self) -> None:
        """Send SIGKILL, so that nothing more is written or released."""
        self._process.kill()

    async def ended(self) -> None:
        """Wait until the process has exited."""
        loop = asyncio.get_running_loop()
        gone = asyncio.Event()
        loop.add_reader(self._process.sentinel, gone.set)
        try:
            await gone.wait()
        finally:
            loop.remove_reader(self._process.sentinel)
        self._process.join()

    def close(self) -> None:
        """Kill the process and wait for it."""
        self.kill()
        self._process.join(10)


def _forkserver(module: str) -> ForkServerContext:
    global _context
    if _context is None:
        _context = multiprocessing.get_context("forkserver")
        _context.set_forkserver_preload([*PRELOADED, module])
    return _context


def _run(module: str, kubeconfig: str, namespace: str, log: str, proxy_url: str, busy: ctypes.c_bool) -> None:
    """Run the equivalent of `python -m <operator> run` in the child process."""
    with Path(log).open("a") as file:
        os.dup2(file.fileno(), 1)
        os.dup2(file.fileno(), 2)
    # After many failures the operator correctly backs off for up to 30 s, which would slow every test down.
    informer.MAX_BACKOFF_SECONDS = manager.MAX_BACKOFF_SECONDS = MAX_BACKOFF_SECONDS
    controller.WorkQueue = _reporting_queue(busy)
    operator: Operator = importlib.import_module(module).OPERATOR
    os.environ["POD_NAMESPACE"] = namespace
    arguments = ["run", "--kubeconfig", kubeconfig, "--namespace", namespace, "--metrics-bind-address", "127.0.0.1:0"]
    sys.exit(main(_reporting_calls(operator, proxy_url), [*arguments, "--log-format", "text"]))


def _reporting_queue(busy: ctypes.c_bool) -> type[WorkQueue]:
    """Return a work queue that shows the parent process whether it has work."""

    class ReportingQueue(WorkQueue):
        async def get(self):
            self._report()
            return await super().get()

        def add(self, key):
            super().add(key)
            self._report()

        def done(self, key):
            super().done(key)
            self._report()

        def _report(self):
            busy.value = bool(self._ready or self._active)

    return ReportingQueue


def _reporting_calls(operator: Operator, url: str) -> Operator:
    """Wrap an operator so that it reports each completed application call to the proxy.

    Calls then count as writes, and the operator can be cut off right after one.
    """

    async def act(call: Call, key: Key, world: World, client: Client) -> None:
        await operator.act(call, key, world, client)
        async with (
            aiohttp.ClientSession() as session,
            session.put(f"{url}{REPORT_PATH}{call.printed_name}") as response,
        ):
            response.raise_for_status()

    return dataclasses.replace(operator, act=act)

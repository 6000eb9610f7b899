"""An operator as a process of its own, that can be killed at any moment and is back in a moment.

It is forked from a process that has everything imported already, and so starts in hundredths of a second: what is
tested is hundreds of restarts, not Python's start.
"""

from __future__ import annotations

import asyncio
import dataclasses
import importlib
import multiprocessing
import os
import sys
from multiprocessing.context import ForkServerContext, ForkServerProcess
from pathlib import Path

import aiohttp

from common.control import run
from common.control.cli import main
from common.control.operator import Key, Operator, World
from common.control.plan import Call
from common.kube import informer
from common.kube.client import Client
from tests.support.faults.asked import TOLD

LONGEST_PAUSE = 1.0  # seconds between tries at a watch
READY = "Caches are filled"
PRELOADED = (
    "common.control.run",
    "kopf",
    "tests.support.faults.process",
    "etcd_operator.operator",
    "es_operator.operator",
)
_context: ForkServerContext | None = None


class OperatorProcess:
    """One life of an operator."""

    def __init__(self, module: str, kubeconfig: Path, namespace: str, log: Path, told: str) -> None:
        self._log = log
        log.touch()
        self._begin = log.stat().st_size
        arguments = (module, str(kubeconfig), namespace, str(log), told)
        self._process: ForkServerProcess = _forkserver(module).Process(target=_run, args=arguments, daemon=True)
        self._process.start()

    @property
    def ready(self) -> bool:
        """Its caches are filled; it works from now on."""
        with self._log.open("rb") as log:
            log.seek(self._begin)
            return READY.encode() in log.read()

    @property
    def alive(self) -> bool:
        """It has not ended."""
        return self._process.is_alive()

    def kill(self) -> None:
        """SIGKILL: nothing is said, written or released any more."""
        self._process.kill()

    async def ended(self) -> None:
        """Wait until it is gone."""
        loop, gone = asyncio.get_running_loop(), asyncio.Event()
        loop.add_reader(self._process.sentinel, gone.set)
        try:
            await gone.wait()
        finally:
            loop.remove_reader(self._process.sentinel)
        self._process.join()

    def close(self) -> None:
        """Kill it and wait."""
        self.kill()
        self._process.join(10)


def _forkserver(module: str) -> ForkServerContext:
    global _context
    if _context is None:
        _context = multiprocessing.get_context("forkserver")
        _context.set_forkserver_preload([*PRELOADED, module])
    return _context


def _run(module: str, kubeconfig: str, namespace: str, log: str, told: str) -> None:
    """In the new process: as `python -m <operator> run`."""
    with Path(log).open("a") as file:
        os.dup2(file.fileno(), 1)
        os.dup2(file.fileno(), 2)
    # After a storm an operator may lie low for half a minute. That is right, but tests would wait for it each time.
    informer.LONGEST_PAUSE = run.LONGEST_PAUSE = LONGEST_PAUSE
    operator: Operator = importlib.import_module(module).OPERATOR
    os.environ["POD_NAMESPACE"] = namespace
    arguments = ["run", "--kubeconfig", kubeconfig, "--namespace", namespace, "--metrics-bind-address", "127.0.0.1:0"]
    sys.exit(main(_telling(operator, told), [*arguments, "--log-format", "text"]))


def _telling(operator: Operator, url: str) -> Operator:
    """The operator, but for that it tells the proxy of each call of its application's API, once that was carried out.

    So calls count as writes, and it can be cut off right after one.
    """

    async def act(call: Call, key: Key, world: World, client: Client) -> None:
        await operator.act(call, key, world, client)
        async with aiohttp.ClientSession() as session, session.put(f"{url}{TOLD}{type(call).__name__}") as said:
            said.raise_for_status()

    return dataclasses.replace(operator, act=act)

"""Chaos for Elasticsearch and Prometheus: their pods are killed while clients use them."""

from __future__ import annotations

import asyncio
import threading
import time
from collections.abc import Callable
from typing import Any

from elastic_transport import TransportError
from elasticsearch import ApiError

from tests.chaos.clients import ElasticsearchWriter
from tests.chaos.environment import Environment
from tests.chaos.monkey import Monkey
from tests.chaos.samples import Samples

RETRY_SECONDS = 0.5  # between attempts to create the index


class OtherApplications:
    """Runs the chaos monkey and a client for each application other than etcd."""

    def __init__(self, environment: Environment, seed: int, seconds: float, say: Callable[[str], None]) -> None:
        self._environment = environment
        self._seconds = seconds
        self.result: dict[str, Any] = {}
        self._stop = threading.Event()
        self._clients: list[threading.Thread] = []
        self._problem: Exception | None = None
        self._killing: threading.Thread | None = None
        self._monkey: Monkey | None = None
        self._samples = None if environment.prometheus is None else Samples(environment.prometheus)
        if environment.elasticsearch is not None:
            self._monkey = Monkey(environment.cluster, environment.victims(), seed, say)
            self._writer = ElasticsearchWriter(
                environment.address_of(environment.elasticsearch),
                f"{seed}-{int(time.time())}",
                environment.elasticsearch.login(),
            )

    def start(self) -> None:
        """Start the monkey and the clients."""
        if self._monkey is not None:
            clients = (lambda: asyncio.run(self._write()), *([self._read] if self._samples else []))
            self._clients = [threading.Thread(target=self._guarded, args=(one,), daemon=True) for one in clients]
            self._killing = threading.Thread(target=self._monkey.run, args=(self._seconds,), daemon=True)
            for thread in (*self._clients, self._killing):
                thread.start()

    def stop_monkey(self) -> None:
        """Stop killing pods."""
        if self._killing is not None:
            self._killing.join()

    def stop(self) -> None:
        """Stop the clients and collect their results. Raises if a client failed, since the run then proves nothing."""
        self._stop.set()
        for thread in self._clients:
            thread.join()
        if self._problem is not None:
            raise self._problem

    def _guarded(self, client: Callable[[], None]) -> None:
        try:
            client()
        except Exception as problem:
            self._problem = problem

    async def _begin(self) -> None:
        """Create the index, with retries because faults may already be active."""
        while True:
            try:
                return await self._writer.open()
            except ApiError, TransportError:
                if self._stop.is_set():
                    raise
                await asyncio.sleep(RETRY_SECONDS)

    async def _write(self) -> None:
        assert self._monkey is not None
        stop = asyncio.Event()
        try:
            await self._begin()
            writing = asyncio.create_task(self._writer.run(stop))
            await asyncio.to_thread(self._stop.wait)
            stop.set()
            await writing
            self.result["elasticsearch"] = await self._writer.result()
            self.result["kills"] = dict(sorted(self._monkey.kills.items()))
        finally:
            await self._writer.close()

    def _read(self) -> None:
        assert self._samples is not None
        self._samples.watch(self._stop)
        self.result["prometheus"] = self._samples.result()

"""The clients of one history."""

from __future__ import annotations

import asyncio
from concurrent.futures import Future
from contextlib import suppress

from tests.chaos.histories.applications.application import Application
from tests.chaos.histories.checks import Reading
from tests.chaos.writer import REQUEST_SECONDS, Writer

WRITE_PAUSE_SECONDS = 0.2
FIRST_ANSWERS = 3


class Load:
    """Writes all the time, and reads on request. gRPC supports one event loop, so all histories share it."""

    def __init__(self, application: Application, loop: asyncio.AbstractEventLoop) -> None:
        self._application = application
        self._loop = loop
        self._stop = asyncio.Event()
        self._running: list[Future[None]] = []
        self._awaited_answers: dict[str, int] = {}
        self.first_answers: list[Reading] = []
        self.writers: dict[str, Writer] = {}

    def start(self, names: list[str]) -> None:
        """Start those of these writers that do not run yet."""
        for name in (name for name in names if name not in self.writers):
            writer = self.writers[name] = self._application.client(name)
            writer.pause = WRITE_PAUSE_SECONDS
            self._running.append(asyncio.run_coroutine_threadsafe(self._write(writer), self._loop))
            self._running.append(asyncio.run_coroutine_threadsafe(self._retry_reads(name), self._loop))

    def await_answers(self) -> None:
        """Retry reading until a recovering cluster answers, whatever its status says."""
        self._awaited_answers = dict.fromkeys(self.writers, FIRST_ANSWERS)

    def stop(self) -> None:
        self._loop.call_soon_threadsafe(self._stop.set)
        for writing in self._running:
            writing.result()

    def writes(self) -> dict[str, list[float]]:
        """Return when each writer's items were acknowledged."""
        began = self._application.recorder.began
        return {name: [at - began for at in writer.record.times] for name, writer in self.writers.items()}

    def read(self, writer: str, restore: str = "") -> Reading:
        """Read a writer's items on a new connection. Raises the client's error."""
        began = self._application.recorder.now()
        reading = asyncio.run_coroutine_threadsafe(_read(self._application.client(writer, restore)), self._loop)
        return Reading(writer, began, frozenset(reading.result()), restore)

    async def _retry_reads(self, writer: str) -> None:
        while not self._stop.is_set():
            if self._awaited_answers.get(writer):
                began = self._application.recorder.now()
                with suppress(Exception):  # each client has its own errors
                    items = await _read(self._application.client(writer))
                    self.first_answers.append(Reading(writer, began, frozenset(items)))
                    self._awaited_answers[writer] -= 1
            await asyncio.sleep(WRITE_PAUSE_SECONDS)

    async def _write(self, writer: Writer) -> None:
        try:
            await writer.run(self._stop)
        finally:
            await writer.close()


async def _read(client: Writer) -> set[int]:
    try:
        async with asyncio.timeout(2 * REQUEST_SECONDS):
            return await client.stored()
    finally:
        await client.close()

"""The clients of one history."""

from __future__ import annotations

import asyncio
from concurrent.futures import Future

from tests.chaos.histories.applications.application import Application
from tests.chaos.histories.checks import Reading
from tests.chaos.writer import REQUEST_SECONDS, Writer

WRITE_PAUSE_SECONDS = 0.2


class Load:
    """Writes all the time, and reads on request. gRPC supports one event loop, so all histories share it."""

    def __init__(self, application: Application, loop: asyncio.AbstractEventLoop) -> None:
        self._application = application
        self._loop = loop
        self._stop = asyncio.Event()
        self._running: list[Future[None]] = []
        self.writers: dict[str, Writer] = {}

    def start(self, names: list[str]) -> None:
        """Start those of these writers that do not run yet."""
        for name in (name for name in names if name not in self.writers):
            writer = self.writers[name] = self._application.client(name)
            writer.pause = WRITE_PAUSE_SECONDS
            self._running.append(asyncio.run_coroutine_threadsafe(self._write(writer), self._loop))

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

"""A watch that resumes from the last received revision after any failure."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from aetcd import rpc

from tests.support.clients.actors import BACKOFF
from tests.support.clients.connection import Client
from tests.support.clients.history import Event, Stream

BEGIN_SECONDS = 5.0


@dataclass
class Watcher:
    """One watch of all keys with a prefix."""

    client: Client
    stream: Stream
    prefix: bytes
    resume_at: int = 0
    working: asyncio.Event = field(default_factory=asyncio.Event)
    told: asyncio.Event = field(default_factory=asyncio.Event)
    """Set whenever events arrive."""

    async def run(self) -> None:
        """Watch until cancelled."""
        while True:
            with suppress(rpc.AioRpcError, TimeoutError):  # the member is gone, or has lost its leader
                await self._connected()
            await self.client.redial()
            await asyncio.sleep(BACKOFF)

    @property
    def seen(self) -> int:
        """The revision up to which all events have been received."""
        return self.stream.events[-1].revision if self.stream.events else 0

    async def _connected(self) -> None:
        """Watch on one connection until it breaks or the watch is cancelled."""
        create = rpc.WatchCreateRequest(
            key=self.prefix, range_end=prefix_end(self.prefix), start_revision=self.resume_at
        )  # fmt: skip
        await self.client.session.log_in()
        call = self.client.session.watch()
        try:
            async with asyncio.timeout(BEGIN_SECONDS):
                await call.write(rpc.WatchRequest(create_request=create))
                first = await call.read()
            self.stream.connections += 1
            if not self._take(first):
                return
            while self._take(await call.read()):
                pass
        finally:
            with suppress(asyncio.CancelledError):
                call.cancel()

    def _take(self, response: Any) -> bool:
        """Process one response. Return False if the stream has ended."""
        if not isinstance(response, rpc.WatchResponse):
            return False  # the end of the stream
        if response.compact_revision:
            # A reported compaction is not a gap. An application would read the current state and continue from there.
            self.stream.compacted.append((self.resume_at, response.compact_revision - 1))
            self.resume_at = response.compact_revision
            return False
        if response.canceled:
            return False
        if response.created:
            self.working.set()
            if not self.resume_at:
                self.resume_at = self.stream.begun_at = int(response.header.revision) + 1
        for event in response.events:
            kv = event.kv
            self.stream.events.append(Event(int(kv.mod_revision), bytes(kv.key), bytes(kv.value)))
            self.resume_at = int(kv.mod_revision) + 1
            self.told.set()
        return True

    async def until(self, revision: int) -> None:
        """Wait until the watch has reached a revision."""
        while self.seen < revision:
            self.told.clear()
            await self.told.wait()


def prefix_end(prefix: bytes) -> bytes:
    """Return the range end for the keys with a prefix."""
    return prefix[:-1] + bytes((prefix[-1] + 1,))

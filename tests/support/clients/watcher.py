"""A watch as a careful user keeps it: resumed after the last revision that was seen, whatever breaks."""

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
    """Set whenever there is news."""

    async def run(self) -> None:
        """Watch until it is cancelled."""
        while True:
            with suppress(rpc.AioRpcError, TimeoutError):  # the member is gone, or has lost its leader
                await self._connected()
            await self.client.redial()
            await asyncio.sleep(BACKOFF)

    @property
    def seen(self) -> int:
        """The revision up to which it was told everything of which there are events."""
        return self.stream.events[-1].revision if self.stream.events else 0

    async def _connected(self) -> None:
        """Over one connection, until it breaks or the watch is cancelled."""
        create = rpc.WatchCreateRequest(
            key=self.prefix, range_end=after(self.prefix), start_revision=self.resume_at
        )  # fmt: skip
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

    def _take(self, said: Any) -> bool:
        """What one response tells. False when there will be no more."""
        if not isinstance(said, rpc.WatchResponse):
            return False  # the end of the stream
        if said.compact_revision:
            # Told, so no hole; a user would read the present state and go on from there.
            self.stream.compacted.append((self.resume_at, said.compact_revision - 1))
            self.resume_at = said.compact_revision
            return False
        if said.canceled:
            return False
        if said.created:
            self.working.set()
            if not self.resume_at:
                self.resume_at = self.stream.begun_at = int(said.header.revision) + 1
        for event in said.events:
            kv = event.kv
            self.stream.events.append(Event(int(kv.mod_revision), bytes(kv.key), bytes(kv.value)))
            self.resume_at = int(kv.mod_revision) + 1
            self.told.set()
        return True

    async def until(self, revision: int) -> None:
        """Until it was told of a revision."""
        while self.seen < revision:
            self.told.clear()
            await self.told.wait()


def after(prefix: bytes) -> bytes:
    """The end of the range of keys with a prefix."""
    return prefix[:-1] + bytes((prefix[-1] + 1,))

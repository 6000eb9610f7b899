"""A watch that records when the StatefulSets of each owner change."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from typing import Self

from common.kube.client import Client
from common.kube.codec import WatchEvent
from common.kube.objects import StatefulSet
from common.kube.resource import STATEFUL_SET


@dataclass
class StatefulSets:
    """The StatefulSets that `follow` has observed."""

    client: Client
    namespace: str
    generations: dict[str, dict[str, int]] = field(default_factory=dict)
    """Generations by owner name, then by StatefulSet name."""
    seen_at: dict[str, float] = field(default_factory=dict)
    """The `perf_counter` time of the last generation change, by owner name."""
    _changed: asyncio.Event = field(default_factory=asyncio.Event)

    @asynccontextmanager
    async def followed(self) -> AsyncIterator[Self]:
        """Watch for the duration of the block."""
        following = asyncio.create_task(self.follow())
        try:
            yield self
        finally:
            following.cancel()
            with suppress(asyncio.CancelledError):
                await following

    async def follow(self) -> None:
        """Watch until cancelled, and resume whenever the server closes the watch."""
        _, version = await self.client.list_(STATEFUL_SET, self.namespace, StatefulSet)
        while True:
            async for event in self.client.watch(STATEFUL_SET, self.namespace, StatefulSet, version):
                if isinstance(event, WatchEvent):
                    version = event.object.metadata.resource_version
                    if event.type != "DELETED":
                        self._note(event.object)
                else:
                    version = event.resource_version

    def _note(self, seen: StatefulSet) -> None:
        meta = seen.metadata
        of_owner = self.generations.setdefault(meta.controller.name if meta.controller else meta.name, {})
        if of_owner.get(meta.name) != meta.generation:
            of_owner[meta.name] = meta.generation
            self.seen_at[meta.controller.name if meta.controller else meta.name] = time.perf_counter()
            self._changed.set()

    def count(self, owner: str) -> int:
        """Return the number of StatefulSets of an owner."""
        return len(self.generations.get(owner, {}))

    def newest(self, owner: str) -> int:
        """Return the sum of an owner's generations, which grows with every change."""
        return sum(self.generations.get(owner, {}).values())

    async def until(self, question: Callable[[], bool], seconds: float) -> bool:
        """Wait until the condition holds. Return False on timeout."""
        deadline = time.monotonic() + seconds
        while not question():
            self._changed.clear()
            try:
                await asyncio.wait_for(self._changed.wait(), deadline - time.monotonic())
            except TimeoutError:
                return question()
        return True

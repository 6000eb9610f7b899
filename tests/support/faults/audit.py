"""What really came to be and went, seen by an eye of its own that looks past the proxy."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from types import TracebackType
from typing import Self

from common.kube.client import Client
from common.kube.config import Access
from common.kube.informer import Informer, Watch
from common.kube.objects import Object
from common.kube.resource import Resource

EVERYWHERE = "kube-root-ca.crt"
"""A ConfigMap that each namespace gets from Kubernetes itself, some time."""
Count = Counter[tuple[str, str, str]]
"""How often each object was `created` or `deleted`: by that word, its kind and its name."""


class Audit:
    """Counts the objects of some kinds in a namespace as they come and go; an async context manager.

    An object counts by its UID, so one that is deleted and made anew was created twice. `called` takes out of its name
    what differs between two runs.
    """

    def __init__(
        self, access: Access, namespace: str, resources: Sequence[Resource], called: Callable[[str], str] = str
    ) -> None:
        self.count: Count = Counter()
        self._called = called
        self._client = Client(access)
        self._informers = [Informer(self._client, Watch(resource, Object), [namespace]) for resource in resources]
        self._born: set[str] = set()
        self._tasks: list[asyncio.Task[None]] = []

    async def __aenter__(self) -> Self:
        await self._client.__aenter__()
        for informer in self._informers:
            informer.on_change.append(partial(self._note, informer.watch.resource.kind))
            self._tasks.append(asyncio.create_task(informer.run()))
        await asyncio.gather(*(informer.synced.wait() for informer in self._informers))
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        for informer in self._informers:
            informer.stop()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await self._client.__aexit__(kind, error, trace)

    def _note(self, kind: str, old: Object | None, new: Object | None) -> None:
        name = (new or old).metadata.name
        if name == EVERYWHERE:
            return
        name = self._called(name)
        if new is not None and new.metadata.uid not in self._born:
            self._born.add(new.metadata.uid)
            self.count["created", kind, name] += 1
        if old is not None and (new is None or new.metadata.uid != old.metadata.uid):
            self.count["deleted", kind, name] += 1

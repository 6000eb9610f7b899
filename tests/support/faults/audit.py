"""Counts object creations and deletions through a direct watch that bypasses the proxy."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from types import TracebackType
from typing import Self

from common.kube.client import Client
from common.kube.config import ClientConfig
from common.kube.informer import Informer, Watch
from common.kube.objects import Object
from common.kube.resource import Resource

ROOT_CA_CONFIG_MAP = "kube-root-ca.crt"
"""The ConfigMap that Kubernetes adds to every namespace at an unpredictable time."""
Count = Counter[tuple[str, str, str]]
"""Counts by action (`created` or `deleted`), kind and name."""


class Audit:
    """An async context manager that counts creations and deletions of some kinds in a namespace.

    Objects are identified by UID, so a recreated object counts as created twice. `called` removes the run-specific
    parts of a name.
    """

    def __init__(
        self, access: ClientConfig, namespace: str, resources: Sequence[Resource], called: Callable[[str], str] = str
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
        if name == ROOT_CA_CONFIG_MAP:
            return
        name = self._called(name)
        if new is not None and new.metadata.uid not in self._born:
            self._born.add(new.metadata.uid)
            self.count["created", kind, name] += 1
        if old is not None and (new is None or new.metadata.uid != old.metadata.uid):
            self.count["deleted", kind, name] += 1

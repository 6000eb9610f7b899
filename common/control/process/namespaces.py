"""Tracks which of the watched namespaces the operator may read.

A deleted namespace takes the operator's RoleBinding with it, and the API server then answers 403 as for any other
missing permission. Its caches keep what they had, and its resources are not reconciled until all are filled again.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Sequence

from common.control import metrics
from common.control.key import Key
from common.control.operator import World
from common.control.process.source import ResourceSource
from common.kube.client import Client
from common.kube.errors import ApiError, Forbidden, NotFound
from common.kube.informer import Informer
from common.kube.store import HasMeta

log = logging.getLogger(__name__)

RETRY_SECONDS = 3.0


class WatchedNamespaces:
    """Maintains `World.inaccessible`. An operator that watches all namespaces has none to skip."""

    def __init__(
        self,
        names: Sequence[str | None],
        world: World,
        client: Client,
        source: ResourceSource,
        informers: Sequence[Informer[HasMeta]],
        enqueue: Callable[[Key], None],
        on_synced: Callable[[], None],
    ) -> None:
        """`on_synced` is called once the caches of at least one namespace are filled."""
        self._names = names
        self._world = world
        self._client = client
        self._source = source
        self._informers = informers
        self._enqueue = enqueue
        self._on_synced = on_synced
        self.changed = asyncio.Event()
        """Set when `accessible` changes."""
        source.on_denied = self._skip
        for informer in informers:
            informer.on_denied = self._skip
        for name in filter(None, names):
            metrics.NAMESPACE_ACCESSIBLE.labels(name).set(1)

    @property
    def accessible(self) -> list[str | None]:
        """The namespaces that are not skipped."""
        return [name for name in self._names if name not in self._world.inaccessible]

    async def sync(self) -> None:
        """Wait until the caches of each namespace are filled, or it is skipped."""
        answers = (informer.answered.wait() for informer in self._informers)
        await asyncio.gather(*answers, self._source.resync(self._client, self._names))
        if self.accessible:
            self._on_synced()

    async def run(self) -> None:
        """Resume each skipped namespace when its caches are filled, until cancelled."""
        while True:
            await asyncio.sleep(RETRY_SECONDS)
            for name in sorted(self._world.inaccessible):
                if self._is_listed(name) and await self._resync(name) and self._is_listed(name):
                    self._resume(name)

    def _is_listed(self, name: str) -> bool:
        return not any(name in informer.denied for informer in self._informers)

    async def _resync(self, name: str) -> bool:
        try:
            await self._source.resync(self._client, [name])
        except NotFound:  # a CRD was deleted; the other kinds were listed
            pass
        except ApiError, OSError, TimeoutError:
            return False
        return name not in self._source.denied

    def _skip(self, name: str, error: Forbidden) -> None:
        if name in self._world.inaccessible:
            return
        log.error(
            f"Skipping namespace {name}: it was deleted, or the operator lacks permissions there. Recreate it with "
            "the operator's Role and RoleBinding, or remove it from the watched namespaces.",
            extra={"error": str(error)},
        )
        self._world.inaccessible.add(name)
        metrics.NAMESPACE_ACCESSIBLE.labels(name).set(0)
        self.changed.set()

    def _resume(self, name: str) -> None:
        log.info(f"Managing namespace {name} again")
        self._world.inaccessible.discard(name)
        self._on_synced()
        metrics.NAMESPACE_ACCESSIBLE.labels(name).set(1)
        self.changed.set()
        for kind, store in self._world.custom.items():
            for resource in store.of(name):
                self._enqueue(Key(kind, name, resource.metadata.name))

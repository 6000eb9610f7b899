"""Cached reads of objects that are needed too rarely to justify a watch, such as a node or a StorageClass."""

from __future__ import annotations

import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from typing import Any, Final

import msgspec

from common.json_types import JsonDict, JsonMapping
from common.kube.client import Client
from common.kube.errors import Forbidden
from common.kube.objects import Object
from common.kube.resource import Resource

CACHE_TTL_SECONDS = 15.0
LIST_TTL_SECONDS = 60.0
MAX_CACHED_OBJECTS = 1024

_CacheKey = tuple[Resource, str | None, str]


class LookupForbidden(Exception):
    """RBAC does not allow the operator to read the object, so callers must treat its state as unknown."""


_FORBIDDEN: Final = object()


class Lookup:
    """Reads objects on demand and caches each result for CACHE_TTL_SECONDS."""

    def __init__(self, client: Client, clock: Callable[[], float] = time.monotonic) -> None:
        self._client = client
        self._clock = clock
        self._known: OrderedDict[_CacheKey, tuple[float, Any]] = OrderedDict()

    @property
    def client(self) -> Client:
        """The client, for the reads of `derived`."""
        return self._client

    async def any(self, resource: Resource, label_selector: str) -> bool:
        """Whether any object matches the label selector. Raises LookupForbidden."""
        return bool(await self.names(resource, None, label_selector))

    async def names(self, resource: Resource, namespace: str | None, label_selector: str) -> tuple[str, ...]:
        """Return the names of the objects that match the label selector. Raises LookupForbidden."""

        async def fetch() -> tuple[str, ...]:
            found, _ = await self._client.list_(resource, namespace, Object, label_selector, only_metadata=True)
            return tuple(item.metadata.name for item in found)

        return await self._cached((resource, namespace, label_selector), fetch)

    async def all[T: Object](self, resource: Resource, type_: type[T]) -> list[T]:
        """Return all objects of a cluster-scoped resource, cached for LIST_TTL_SECONDS. Raises LookupForbidden."""

        async def fetch() -> list[T]:
            return (await self._client.list_(resource, None, type_))[0]

        return await self._cached((resource, None, "*"), fetch, LIST_TTL_SECONDS)

    async def get[X](self, resource: Resource, namespace: str | None, name: str, type_: type[X]) -> X | None:
        """Return the object, or None if it does not exist. Raises LookupForbidden."""
        key = resource, namespace, name
        return await self._cached(key, lambda: self._client.get_as(*key, type_))

    async def serves_group(self, group: str) -> bool:
        """Whether an API group is registered. Raises LookupForbidden."""
        return await self._cached((Resource(group, "", "", ""), None, ""), lambda: self._client.serves_group(group))

    async def derived[X](self, resource: Resource, namespace: str, key: str, read: Callable[[], Awaitable[X]]) -> X:
        """Return the result of several live reads, cached under `key`. Raises LookupForbidden."""
        return await self._cached((resource, namespace, key), read)

    async def live[X](self, resource: Resource, namespace: str, name: str, type_: type[X]) -> X | None:
        """Return the object without the cache, for a short operation that changes it. Raises Forbidden."""
        return await self._client.get_as(resource, namespace or None, name, type_)

    async def live_list[T: Object](
        self,
        resource: Resource,
        namespace: str,
        type_: type[T],
        label_selector: str = "",
        *,
        only_metadata: bool = False,
    ) -> list[T]:
        """Return the objects without the cache. Raises Forbidden."""
        return (await self._client.list_(resource, namespace or None, type_, label_selector, only_metadata))[0]

    async def dry_run(self, manifest: JsonMapping, field_manager: str) -> JsonDict:
        """Return the object that an apply would store. Raises Forbidden or Invalid."""
        return msgspec.json.decode(await self._client.apply(manifest, field_manager, dry_run=True), type=JsonDict)

    async def _cached[X](self, key: _CacheKey, fetch: Callable[[], Awaitable[X]], ttl: float = CACHE_TTL_SECONDS) -> X:
        since, found = self._known.get(key, (float("-inf"), None))
        if self._clock() - since > ttl:
            try:
                found = await fetch()
            except Forbidden:
                found = _FORBIDDEN
            self._known[key] = (self._clock(), found)
            self._known.move_to_end(key)
            if len(self._known) > MAX_CACHED_OBJECTS:
                self._known.popitem(last=False)
        if found is _FORBIDDEN:
            raise LookupForbidden(f"{key[0].plural} {key[2]}")
        result: X = found
        return result

"""Single objects that are looked at so seldom that a watch would cost more than it saves: a node, a StorageClass.

What was read is believed for a short while, so that a cluster which waits for days asks now and then. A role that does
not allow it is no error: such an object is unknown.
"""

from __future__ import annotations

import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from typing import Any, Final, TypeVar

from common.kube.client import Client
from common.kube.errors import Forbidden
from common.kube.objects import Object
from common.kube.resource import Resource

CACHE_TTL_SECONDS = 15.0  # seconds
MAX_CACHED_OBJECTS = 1024  # answers

X = TypeVar("X")
_CacheKey = tuple[Resource, str | None, str]


class LookupForbidden(Exception):
    """The operator's role does not allow to read it."""


_FORBIDDEN: Final = object()


class Lookup:
    """Reads objects by name."""

    def __init__(self, client: Client, clock: Callable[[], float] = time.monotonic) -> None:
        self._client = client
        self._clock = clock
        self._known: OrderedDict[_CacheKey, tuple[float, Any]] = OrderedDict()

    async def any(self, resource: Resource, label_selector: str) -> bool:
        """Whether there is an object with these labels. Raises Unknown."""
        return (
            await self._cached((resource, None, label_selector), lambda: self._is_any(resource, label_selector)) is True
        )

    async def _is_any(self, resource: Resource, label_selector: str) -> bool:
        found, _ = await self._client.list_(resource, None, Object, label_selector, only_metadata=True)
        return bool(found)

    async def get(self, resource: Resource, namespace: str | None, name: str, type_: type[X]) -> X | None:
        """The object, as it was at most some seconds ago; None where it is not there. Raises Unknown."""
        response: X | None = await self._cached(
            (resource, namespace, name), lambda: self._client.get_as(resource, namespace, name, type_)
        )
        return response

    async def _cached(self, at: _CacheKey, ask: Callable[[], Awaitable[Any]]) -> Any:
        since, found = self._known.get(at, (float("-inf"), None))
        if self._clock() - since > CACHE_TTL_SECONDS:
            try:
                found = await ask()
            except Forbidden:
                found = _FORBIDDEN
            self._known[at] = (self._clock(), found)
            self._known.move_to_end(at)
            if len(self._known) > MAX_CACHED_OBJECTS:
                self._known.popitem(last=False)
        if found is _FORBIDDEN:
            raise LookupForbidden(f"{at[0].plural} {at[2]}")
        return found

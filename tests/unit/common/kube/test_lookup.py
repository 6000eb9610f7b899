"""Cached reads of single objects, including those that RBAC forbids."""

from __future__ import annotations

from typing import Any

import pytest

from common.kube.errors import Forbidden
from common.kube.lookup import CACHE_TTL_SECONDS, MAX_CACHED_OBJECTS, Lookup, LookupForbidden
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import NODE


class Server:
    """A fake client that counts its requests."""

    def __init__(self) -> None:
        self.asked = 0
        self.allowed = True
        self.nodes = {"one"}

    async def get_as(self, resource: Any, namespace: str | None, name: str, type_: type[Any]) -> Any:
        self.asked += 1
        if not self.allowed:
            raise Forbidden(403, "Forbidden", "no")
        return Object(metadata=ObjectMeta(name=name)) if name in self.nodes else None


class Clock:
    """A clock that the test advances."""

    now = 0.0

    def __call__(self) -> float:
        return self.now


async def test_result_is_cached_until_its_ttl() -> None:
    server = Server()
    clock = Clock()
    lookup = Lookup(server, clock)
    assert await lookup.get(NODE, None, "one", Object) is not None
    server.nodes.clear()
    assert await lookup.get(NODE, None, "one", Object) is not None
    assert server.asked == 1
    clock.now = CACHE_TTL_SECONDS + 1
    assert await lookup.get(NODE, None, "one", Object) is None
    assert server.asked == 2


async def test_forbidden_object_is_unknown_rather_than_missing() -> None:
    server = Server()
    server.allowed = False
    lookup = Lookup(server)
    for _ in range(2):
        with pytest.raises(LookupForbidden):
            await lookup.get(NODE, None, "one", Object)
    assert server.asked == 1


async def test_cache_size_is_limited() -> None:
    server = Server()
    lookup = Lookup(server)
    for i in range(MAX_CACHED_OBJECTS + 1):
        await lookup.get(NODE, None, str(i), Object)
    await lookup.get(NODE, None, str(MAX_CACHED_OBJECTS), Object)
    assert server.asked == MAX_CACHED_OBJECTS + 1
    await lookup.get(NODE, None, "0", Object)
    assert server.asked == MAX_CACHED_OBJECTS + 2

"""Cached reads of single objects, including those that RBAC forbids."""

from __future__ import annotations

import pytest

from common.kube.lookup import CACHE_TTL_SECONDS, Lookup, LookupForbidden
from common.kube.objects import Object
from common.kube.resource import NODE
from tests.support.kube.api_server import ApiServer, failure


class Clock:
    """A clock that the test advances."""

    now = 0.0

    def __call__(self) -> float:
        return self.now


async def test_result_is_cached_until_its_ttl() -> None:
    api = ApiServer()
    clock = Clock()
    await api.put("nodes", {"metadata": {"name": "one"}})
    async with api.client() as client:
        lookup = Lookup(client, clock)
        assert await lookup.get(NODE, None, "one", Object) is not None
        await api.remove("nodes", "", "one")
        assert await lookup.get(NODE, None, "one", Object) is not None
        assert len(api.requests) == 1
        clock.now = CACHE_TTL_SECONDS + 1
        assert await lookup.get(NODE, None, "one", Object) is None
        assert len(api.requests) == 2


async def test_forbidden_object_is_unknown_rather_than_missing() -> None:
    api = ApiServer()
    api.answers.append(failure(403, "Forbidden"))
    async with api.client() as client:
        lookup = Lookup(client)
        for _ in range(2):
            with pytest.raises(LookupForbidden):
                await lookup.get(NODE, None, "one", Object)
    assert len(api.requests) == 1


async def test_cache_size_is_limited(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("common.kube.lookup.MAX_CACHED_OBJECTS", 2)
    api = ApiServer()
    async with api.client() as client:
        lookup = Lookup(client)
        for name in "abcc":
            await lookup.get(NODE, None, name, Object)
        assert len(api.requests) == 3
        await lookup.get(NODE, None, "a", Object)
        assert len(api.requests) == 4

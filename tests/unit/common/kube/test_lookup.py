"""Single objects that are read by name: believed for a while, and unknown where the role does not allow it."""

from __future__ import annotations

from typing import Any

import pytest

from common.kube.errors import Forbidden
from common.kube.lookup import CACHE_TTL_SECONDS, MAX_CACHED_OBJECTS, Lookup, LookupForbidden
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import NODE


class Server:
    """Answers with what it has, and counts."""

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
    """Moves by hand."""

    now = 0.0

    def __call__(self) -> float:
        return self.now


async def test_an_answer_is_believed_for_some_seconds() -> None:
    server, clock = Server(), Clock()
    lookup = Lookup(server, clock)
    assert await lookup.get(NODE, None, "one", Object) is not None
    server.nodes.clear()
    assert await lookup.get(NODE, None, "one", Object) is not None
    assert server.asked == 1
    clock.now = CACHE_TTL_SECONDS + 1
    assert await lookup.get(NODE, None, "one", Object) is None
    assert server.asked == 2


async def test_what_may_not_be_read_is_unknown_and_not_absent() -> None:
    server = Server()
    server.allowed = False
    lookup = Lookup(server)
    for _ in range(2):
        with pytest.raises(LookupForbidden):
            await lookup.get(NODE, None, "one", Object)
    assert server.asked == 1


async def test_only_so_many_answers_are_kept() -> None:
    server = Server()
    lookup = Lookup(server)
    for i in range(MAX_CACHED_OBJECTS + 1):
        await lookup.get(NODE, None, str(i), Object)
    await lookup.get(NODE, None, str(MAX_CACHED_OBJECTS), Object)
    assert server.asked == MAX_CACHED_OBJECTS + 1
    await lookup.get(NODE, None, "0", Object)
    assert server.asked == MAX_CACHED_OBJECTS + 2

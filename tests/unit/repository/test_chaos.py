"""The chaos writer detects lost writes and retries rejected ones, and the monkey is deterministic."""

import asyncio
from typing import Any, cast

from deploy.install.cluster import Cluster
from tests.chaos.monkey import Monkey
from tests.chaos.writer import Writer


class Forgetful(Writer):
    """Rejects every third request, and loses item 2 after acknowledging it."""

    def __init__(self, until: int, stop: asyncio.Event) -> None:
        super().__init__()
        self.items: set[int] = set()
        self.requests = 0
        self.until = until
        self.stop = stop

    async def open(self) -> None: ...

    async def reconnect(self) -> None: ...

    async def close(self) -> None: ...

    async def write(self, number: int) -> None:
        self.requests += 1
        if self.requests % 3 == 0:
            raise ConnectionError("refused")
        self.items.add(number)
        if number == self.until:
            self.stop.set()

    async def stored(self) -> set[int]:
        return self.items - {2}


async def test_lost_acknowledged_write_is_reported() -> None:
    stop = asyncio.Event()
    writer = Forgetful(until=4, stop=stop)
    await writer.run(stop)
    result = await writer.result()
    assert (result["acknowledged"], result["failed_and_retried"], result["first_missing"]) == (5, 2, [2])


class Pods:
    """The part of the cluster API that the monkey uses."""

    def __init__(self) -> None:
        self.deleted: list[tuple[str, int | None]] = []

    def path(self, api_version: str, kind: str, namespace: str, name: str) -> str:
        return name

    def request(self, method: str, path: str, options: dict[str, Any]) -> bytes:
        self.deleted.append((path, options.get("gracePeriodSeconds")))
        return b""


def _attacks(seed: int) -> list[tuple[str, int | None]]:
    pods = Pods()
    victims = {
        name: lambda name=name: [
            {"metadata": {"name": f"{name}-{i}", "namespace": "default", "uid": f"{name}-{i}"}} for i in range(3)
        ]
        for name in ("a", "b")
    }
    monkey = Monkey(cast(Cluster, pods), victims, seed, lambda text: None)
    for _ in range(20):
        monkey.attack()
    return pods.deleted


def test_same_seed_gives_same_attacks() -> None:
    assert _attacks(1) == _attacks(1) != _attacks(2)

"""Which of its nodes a cluster is asked by, and what is read out of its answers."""

from __future__ import annotations

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer
from elastic_transport import AiohttpHttpNode, NodeConfig, NodePool

from es_operator.api.versions import Version
from es_operator.client import cluster as module
from es_operator.client.cluster import Client, ClusterMetadata, RequestFailed, Unreachable, connect
from es_operator.client.transport import StickyNodeSelector
from es_operator.observation.elasticsearch import CLOSED, ClusterState, Health, Node, ShardCopy
from es_operator.observe.elasticsearch import observe_elasticsearch
from tests.support.es.observations import running


class Transport:
    """Gives one answer to whatever is asked."""

    def __init__(self, body: Any, status: int = 200) -> None:
        self.answer = SimpleNamespace(meta=SimpleNamespace(status=status), body=body)

    async def perform_request(self, *_: Any, request_timeout: float, **_more: Any) -> Any:
        self.patience = request_timeout
        return self.answer


def test_the_node_that_answers_is_asked_until_it_fails() -> None:
    """A node may run outside of the cluster. Asked in turn with the others, it let most looks end without an answer."""
    nodes = [NodeConfig("http", host, 9200) for host in "abc"]
    pool = NodePool(nodes, AiohttpHttpNode, node_selector_class=StickyNodeSelector)
    first = pool.get()
    assert pool.get() is first
    pool.mark_dead(first)
    second = pool.get()
    assert second is not first
    assert pool.get() is second


@pytest.mark.parametrize(
    ("method", "path", "answered"),
    [("GET", "/_cat/nodes", True), ("PUT", "/_cluster/settings", True), ("POST", "/_snapshot/r/s/_restore", False)],
)
async def test_a_node_that_hangs_does_not_speak_for_all(
    monkeypatch: pytest.MonkeyPatch, method: str, path: str, answered: bool
) -> None:
    """Its port is open, so the kubelet finds it ready. A restore is not begun twice: it may be under way there."""
    hung: list[str] = []

    async def answer(request: web.Request) -> web.Response:
        if not hung:
            hung.append(request.host)
            await asyncio.sleep(1)
        return web.json_response({})

    app = web.Application()
    app.router.add_route("*", "/{path:.*}", answer)
    async with TestServer(app, host="127.0.0.1") as one, TestServer(app, host="127.0.0.2", port=one.port or 0):
        monkeypatch.setattr(module, "PORT", one.port)
        async with connect(["127.0.0.1", "127.0.0.2"], None) as client:
            if answered:
                assert await client.send(method, path, timeout=0.5) == (200, {})
            else:
                with pytest.raises(Unreachable):
                    await client.send(method, path, timeout=0.5)


@pytest.mark.parametrize("question", ["copies", "disks"])
async def test_thousands_of_shards_may_take_a_while_to_list(question: str) -> None:
    """The cluster was taken for one that does not answer as soon as a node was to restart or to go."""
    there = Transport([])
    await getattr(Client(there), question)()
    assert there.patience >= 30.0


async def test_a_flush_that_takes_long_holds_up_no_restart(monkeypatch: pytest.MonkeyPatch) -> None:
    """Elasticsearch goes on with it. The restart that came after it was never tried."""
    there = Transport({})

    async def late(*_: Any, **_more: Any) -> None:
        raise TimeoutError

    monkeypatch.setattr(there, "perform_request", late)
    await Client(there).flush(Version(8, 19, 0))


@pytest.mark.parametrize("question", ["health", "nodes", "state"])
async def test_a_cluster_too_busy_to_say_how_it_is_has_said_nothing(question: str) -> None:
    """It answers 429 when its memory is short. The look broke off, and the status went on to say that all is well."""
    busy = {"error": {"type": "circuit_breaking_exception", "reason": "Data too large"}, "status": 429}
    with pytest.raises(RequestFailed, match="too large"):
        await getattr(Client(Transport(busy, 429)), question)()


async def test_indices_prefer_tiers() -> None:
    name = "index.routing.allocation.include._tier_preference"
    said = {"logs": {"settings": {name: "data_warm,data_hot"}}, "any": {"settings": {}}}
    assert await Client(Transport(said)).tiers() == {"logs": ("data_warm", "data_hot"), "any": ()}


async def test_replicas_may_follow_the_number_of_nodes() -> None:
    settings = {".kibana_1": "0-1", "wide": "2-all", "plain": "false"}
    said = {name: {"settings": {"index.auto_expand_replicas": value}} for name, value in settings.items()}
    assert await Client(Transport({**said, "more": {"settings": {}}})).least_copies() == {".kibana_1": 1, "wide": 3}


async def test_closed_indices_that_have_a_copy_are_looked_after() -> None:
    closed: dict[str, Any] = {"new": {"settings": {}}, "old": {"settings": {}}}
    assert await Client(Transport(closed)).unallocated_closed_indices({"new", "i"}) == (ShardCopy("old", "", CLOSED),)


async def test_a_yellow_cluster_of_which_one_node_hangs_answers() -> None:
    """Which copies are missing is known by asking every node; without that it was taken for one without a master."""

    class Hanging(Client):
        async def copies(self, *, with_reasons: bool = False) -> tuple[ShardCopy, ...]:
            raise Unreachable("/_cat/shards")

        async def health(self) -> Health:
            return Health("yellow", unassigned_shards=1)

        async def state(self) -> ClusterMetadata:
            return ClusterMetadata("uuid")

        async def nodes(self) -> tuple[Node, ...]:
            return ()

    cluster = await observe_elasticsearch(Hanging(Transport({})), running())
    assert cluster is not None
    assert (cluster.formed, cluster.copies) == (True, None)


async def test_a_copy_without_a_place_says_why() -> None:
    why = {"unassigned.reason": "ALLOCATION_FAILED", "unassigned.at": "2023-11-14T22:13:20.000Z"}
    row = {"index": "i", "shard": "0", "prirep": "p", "state": "UNASSIGNED", "node": None, **why}
    (copy,) = await Client(Transport([row])).copies(with_reasons=True)
    assert (copy.why, copy.since) == ("ALLOCATION_FAILED", 1_700_000_000.0)


async def test_a_shard_that_moves_is_on_both_nodes() -> None:
    """Elasticsearch lists it once, on the node that it leaves. The other one may have all of it a moment later."""
    row = {"index": "i", "shard": "0", "prirep": "p", "state": "RELOCATING", "node": "c-0 -> 10.0.0.1 Xy c-3"}
    cluster = ClusterState(uuid="u", copies=await Client(Transport([row])).copies())
    assert [len(cluster.copies_on(node)) for node in ("c-0", "c-3", "c-1")] == [1, 1, 0]

"""Node selection, timeouts and response parsing of the cluster client."""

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
from es_operator.cluster.elasticsearch import CLOSED, ClusterState, Health, Node, ShardCopy
from es_operator.cluster.observe_elasticsearch import observe_elasticsearch
from tests.support.es.observations import running


class Transport:
    """Returns the same response to every request."""

    def __init__(self, body: Any, status: int = 200) -> None:
        self.answer = SimpleNamespace(meta=SimpleNamespace(status=status), body=body)

    async def perform_request(self, *_: Any, request_timeout: float, **_more: Any) -> Any:
        self.timeout = request_timeout
        return self.answer


def test_client_stays_with_one_node_until_it_fails() -> None:
    """A node may run outside the cluster, and round robin would then make most reconciles fail."""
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
async def test_hung_node_fails_over_for_idempotent_requests(
    monkeypatch: pytest.MonkeyPatch, method: str, path: str, answered: bool
) -> None:
    """Its port is open, so it is ready. A restore is not retried, because it may have started on that node."""
    hung: list[str] = []

    async def answer(request: web.Request) -> web.Response:
        if not hung:
            hung.append(request.host)
            await asyncio.sleep(1)
        return web.json_response({})

    app = web.Application()
    app.router.add_route("*", "/{path:.*}", answer)
    async with TestServer(app, host="127.0.0.1") as server:
        monkeypatch.setattr(module, "PORT", server.port)
        async with connect(["127.0.0.1", "localhost"], None) as client:  # two nodes, for the client
            if answered:
                assert await client.send(method, path, timeout=0.5) == (200, {})
            else:
                with pytest.raises(Unreachable):
                    await client.send(method, path, timeout=0.5)


@pytest.mark.parametrize("question", ["copies", "disks"])
async def test_shard_listings_get_a_longer_timeout(question: str) -> None:
    """Otherwise a large cluster would appear unreachable whenever a node has to be restarted or removed."""
    there = Transport([])
    await getattr(Client(there), question)()
    assert there.timeout >= 30.0


async def test_slow_flush_does_not_block_a_restart(monkeypatch: pytest.MonkeyPatch) -> None:
    """Elasticsearch continues the flush, and the restart that follows it must still run."""
    there = Transport({})

    async def late(*_: Any, **_more: Any) -> None:
        raise TimeoutError

    monkeypatch.setattr(there, "perform_request", late)
    await Client(there).flush(Version(8, 19, 0))


@pytest.mark.parametrize("question", ["health", "nodes", "state"])
async def test_overloaded_cluster_counts_as_unreachable(question: str) -> None:
    """It returns 429 under memory pressure. An aborted reconcile would leave a healthy status in place."""
    busy = {"error": {"type": "circuit_breaking_exception", "reason": "Data too large"}, "status": 429}
    with pytest.raises(RequestFailed, match="too large"):
        await getattr(Client(Transport(busy, 429)), question)()


async def test_tier_preferences_are_parsed() -> None:
    name = "index.routing.allocation.include._tier_preference"
    response = {"logs": {"settings": {name: "data_warm,data_hot"}}, "any": {"settings": {}}}
    assert await Client(Transport(response)).tiers() == {"logs": ("data_warm", "data_hot"), "any": ()}


async def test_auto_expand_replicas_are_parsed() -> None:
    settings = {".kibana_1": "0-1", "wide": "2-all", "plain": "false"}
    response = {name: {"settings": {"index.auto_expand_replicas": value}} for name, value in settings.items()}
    assert await Client(Transport({**response, "more": {"settings": {}}})).min_copies() == {".kibana_1": 1, "wide": 3}


async def test_closed_indices_with_listed_shards_are_not_unallocated() -> None:
    closed: dict[str, Any] = {"new": {"settings": {}}, "old": {"settings": {}}}
    assert await Client(Transport(closed)).unallocated_closed_indices({"new", "i"}) == (ShardCopy("old", "", CLOSED),)


async def test_yellow_cluster_with_a_hung_node_is_still_observed() -> None:
    """Listing shards queries every node, and its failure must not be mistaken for a missing master."""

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


async def test_unassigned_copy_has_a_reason() -> None:
    why = {"unassigned.reason": "ALLOCATION_FAILED", "unassigned.at": "2023-11-14T22:13:20.000Z"}
    row = {"index": "i", "shard": "0", "prirep": "p", "state": "UNASSIGNED", "node": None, **why}
    (copy,) = await Client(Transport([row])).copies(with_reasons=True)
    assert (copy.why, copy.since) == ("ALLOCATION_FAILED", 1_700_000_000.0)


async def test_relocating_shard_counts_on_both_nodes() -> None:
    """Elasticsearch lists it only on the source node, but the target may own it a moment later."""
    row = {"index": "i", "shard": "0", "prirep": "p", "state": "RELOCATING", "node": "c-0 -> 10.0.0.1 Xy c-3"}
    cluster = ClusterState(uuid="u", copies=await Client(Transport([row])).copies())
    assert [len(cluster.copies_on(node)) for node in ("c-0", "c-3", "c-1")] == [1, 1, 0]


async def test_a_system_index_that_the_settings_api_hides_needs_one_copy():
    shown = {".tasks": {"index.auto_expand_replicas": "1-2"}, ".mine": {"index.uuid": "u"}}
    client = Client(Transport({index: {"settings": settings} for index, settings in shown.items()}))
    assert await client.min_copies({".geoip_databases", ".tasks", ".mine", "new"}) == {
        ".geoip_databases": 1,
        ".tasks": 2,
    }

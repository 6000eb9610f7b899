"""Finding out whether a cluster has the node shutdown API."""

from __future__ import annotations

import pytest

from es_operator.client.cluster import Client, RequestFailed
from es_operator.client.node_shutdown import shutdown_records
from es_operator.cluster.elasticsearch import Node
from tests.unit.es_operator.upgrade.test_observe import Server

WITHOUT_MODULE = {"_nodes": {"total": 0, "successful": 0, "failed": 0}, "cluster_name": "shop", "nodes": {}}
"""The response of a real node without x-pack-shutdown."""


def nodes(*versions: str) -> list[Node]:
    return [Node("n", "id", "dm", version=version) for version in versions]


@pytest.mark.parametrize(
    ("versions", "used"),
    [
        (("7.17.2", "8.1.2", "9.2.0"), True),
        (("7.17.1",), False),
        (("7.17.29", "8.1.1"), False),
        (("6.8.23", "7.17.29"), False),
        (("3.2.0",), False),
        ((), False),
    ],
)
async def test_every_node_needs_a_version_with_a_safe_api(versions: tuple[str, ...], used: bool) -> None:
    assert await shutdown_records(Client(Server(shutdown={"nodes": []})), nodes(*versions)) == (() if used else None)


@pytest.mark.parametrize("server", [Server(shutdown=WITHOUT_MODULE), Server(403)])
async def test_a_missing_module_or_privilege_means_no_api(server: Server) -> None:
    assert await shutdown_records(Client(server), nodes("8.19.0")) is None


async def test_a_busy_cluster_is_not_taken_for_one_without_the_api() -> None:
    with pytest.raises(RequestFailed):
        await shutdown_records(Client(Server(429)), nodes("8.19.0"))

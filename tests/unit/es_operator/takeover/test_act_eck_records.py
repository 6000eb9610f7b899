"""The test images have no shutdown module, so the responses are a fake. The takeover e2e has real desired nodes."""

import pytest

from es_operator.client.cluster import Client, RequestFailed
from es_operator.cluster.elasticsearch import Node
from es_operator.takeover.act_eck_records import delete_eck_records


class Records(Client):
    def __init__(self, desired_nodes_status, *shutdowns):
        self.deleted = []
        self.responses = {
            "/_internal/desired_nodes/_latest": (desired_nodes_status, {}),
            "/_nodes/shutdown": (200, {"nodes": list(shutdowns)}),
        }

    async def nodes(self):
        return [Node("a", "a", "dm", version="8.19.0")]

    async def send(self, method, path, *arguments, **options):
        if method == "GET":
            return self.responses[path]
        assert method == "DELETE"
        self.deleted.append(path)
        return 200, {}


def shutdown(node_id, type_, reason):
    return {"node_id": node_id, "type": type_, "reason": reason, "status": "COMPLETE", "shard_migration": {}}


async def test_only_the_desired_nodes_and_the_restarts_of_the_hook_are_deleted():
    client = Records(
        200,
        shutdown("a", "RESTART", "pre-stop hook"),
        shutdown("b", "RESTART", "maintenance"),
        shutdown("c", "REMOVE", "pre-stop hook"),
    )
    await delete_eck_records(client)
    assert client.deleted == ["/_internal/desired_nodes", "/_nodes/a/shutdown"]


async def test_a_cluster_without_records_is_not_written_to():
    client = Records(404)
    await delete_eck_records(client)
    assert client.deleted == []


async def test_a_busy_cluster_is_not_taken_for_one_without_records():
    with pytest.raises(RequestFailed):
        await delete_eck_records(Records(503))

"""The scenarios of an ElasticsearchConfig on real nodes, as loopback processes. They need Java 17 and Maven."""

import uuid

import pytest

from common.kube.address import ForwardedAddress
from es_operator.client.cluster import connect
from es_operator.cluster.observe_elasticsearch import observe_elasticsearch
from es_operator.settings.restriction_rules import write_restriction
from tests.integration.es_releases.conftest import HOST, RELEASES, TIMEOUT_SECONDS
from tests.support.es.config import config_for
from tests.support.es.config_api import BLOCKS, COMPONENTS, PIPELINES, TEMPLATES
from tests.support.es.config_scenarios import ItemScenarios, TemplateScenarios, existing, settings, template
from tests.support.es.observations import replaced, running
from tests.support.es.setting_scenarios import SettingScenarios, put

pytestmark = pytest.mark.timeout(1200)


class Server:
    def __init__(self, node, client):
        self.opensearch = node.release.startswith("opensearch")
        self.uuid = "one"
        self.transport_address = f"{HOST}:{node.transport_port}"
        self.client = client
        self.send = client.send
        self.request = client.request
        self._snapshot = f"/_snapshot/test/{uuid.uuid4()}"

    async def snapshot(self):
        await self.request("PUT", "/_snapshot/test", {"type": "fs", "settings": {"location": "test"}})
        await self.request("PUT", f"{self._snapshot}?wait_for_completion=true", timeout=TIMEOUT_SECONDS)

    async def restore(self):
        path = f"{self._snapshot}/_restore?wait_for_completion=true"
        await self.request("POST", path, {"include_global_state": True}, TIMEOUT_SECONDS)


@pytest.fixture
async def server(node):
    async with connect([ForwardedAddress(HOST, lambda _: (HOST, node.port))], None) as client:
        for path in ("/_data_stream/", TEMPLATES, COMPONENTS, PIPELINES):
            await client.send("DELETE", f"{path}*")
        if leftovers := await settings(client):
            await client.request("PUT", "/_cluster/settings", {"persistent": dict.fromkeys(leftovers)})
        yield Server(node, client)
        for block in BLOCKS:
            await put(client, persistent={block: None})
            await put(client, transient={block: None})
        await put(client, transient={"*": None})
        await client.send("DELETE", "/new")


@pytest.fixture
def config(server, monkeypatch):
    return config_for(server, monkeypatch)


class TestItems(ItemScenarios, SettingScenarios):
    pass


@pytest.mark.parametrize("node", RELEASES[1:], indirect=True)
class TestTemplates(TemplateScenarios):
    pass


@pytest.mark.parametrize("node", RELEASES[-1:], indirect=True)
async def test_template_of_a_data_stream_can_be_renamed(config, server):
    """Of these distributions, only OpenSearch's has data streams."""
    await config.apply(indexTemplates={"orders": template(data_stream={})})
    await server.request("PUT", "/_data_stream/orders-eu", timeout=TIMEOUT_SECONDS)
    renamed = {"orders-v2": template(data_stream={}, priority=1)}
    assert await config.apply(indexTemplates=renamed) == {"spec.indexTemplates[orders]": "ItemRejected"}
    assert await config.apply(indexTemplates=renamed | {"orders": {"index_patterns": ["unused"]}}) == {}
    assert await config.apply(indexTemplates=renamed) == {}
    assert await existing(server, TEMPLATES, "orders", "orders-v2") == ["orders-v2"]


async def restriction(server):
    cluster = await observe_elasticsearch(server.client, running())
    assert cluster is not None
    return write_restriction(replaced(running(), cluster=cluster))


@pytest.mark.parametrize("block", BLOCKS)
@pytest.mark.parametrize("scope", ["persistent", "transient"])
async def test_read_only_cluster_is_reported(server, block, scope):
    assert await restriction(server) is None
    await put(server, **{scope: {block: True}})
    assert (await server.send("PUT", "/new"))[0] == 403
    assert f"{block} is true" in (await restriction(server)).message


@pytest.mark.parametrize("node", RELEASES[-1:], indirect=True)
async def test_create_index_block_is_reported(server):
    block = "cluster.blocks.create_index"
    await put(server, transient={block: True, f"{block}.auto_release": False})
    assert (await server.send("PUT", "/new"))[0] == 403
    assert (await restriction(server)).code == "IndexCreationBlocked"


@pytest.mark.parametrize(
    ("filters", "excluded"),
    [
        ({"exclude._host": "*"}, True),
        ({"exclude._name": "*"}, True),
        ({"exclude._ip": f"127.0.0.2, {HOST}"}, True),
        ({"require.rack": "a"}, True),
        ({"include.rack": "*"}, True),
        ({"exclude.rack": "*"}, False),
        ({"require.rack": ""}, False),
        ({"require._publish_ip": "127.*"}, False),
        ({"include.rack": "a", "include._id": "*"}, True),
        ({"include.rack": "a", "include._name": "*"}, False),
    ],
)
async def test_filter_is_reported_only_if_the_cluster_allocates_no_shard(server, filters, excluded):
    await put(server, transient={f"cluster.routing.allocation.{name}": value for name, value in filters.items()})
    one_shard = {"settings": {"number_of_shards": 1, "number_of_replicas": 0}}
    await server.request("PUT", f"/new?wait_for_active_shards={int(not excluded)}", one_shard, TIMEOUT_SECONDS)
    shard = {"index": "new", "shard": 0, "primary": True}
    explanation = await server.request("POST", "/_cluster/allocation/explain", shard, TIMEOUT_SECONDS)
    assert (explanation.get("can_allocate") == "no") == excluded
    assert (await restriction(server) is not None) == excluded

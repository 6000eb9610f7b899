"""The scenarios of an ElasticsearchConfig on real nodes, as loopback processes. They need Java 17 and Maven."""

import uuid

import pytest

from common.kube.address import ForwardedAddress
from es_operator.client.cluster import connect
from tests.integration.es_releases.conftest import HOST, RELEASES, TIMEOUT_SECONDS
from tests.support.es.config import config_for
from tests.support.es.config_api import COMPONENTS, PIPELINES, TEMPLATES
from tests.support.es.config_scenarios import ItemScenarios, TemplateScenarios, existing, settings, template

pytestmark = pytest.mark.timeout(1200)


class Server:
    def __init__(self, node, client):
        self.opensearch = node.release.startswith("opensearch")
        self.uuid = "one"
        self.transport_address = f"{HOST}:{node.transport_port}"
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


@pytest.fixture
def config(server, monkeypatch):
    return config_for(server, monkeypatch)


class TestItems(ItemScenarios):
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

"""What the operator observes of a real node that responds, but finds no master."""

import tempfile
from pathlib import Path

import pytest

from common.kube.address import ForwardedAddress
from es_operator.api.versions import parse_version
from es_operator.client.cluster import connect
from es_operator.cluster.elasticsearch import ClusterState
from es_operator.cluster.observe_elasticsearch import observe_elasticsearch
from tests.integration.es_releases.conftest import HOST, RELEASES, Node
from tests.support.es.observations import new

pytestmark = pytest.mark.timeout(1200)


@pytest.fixture(params=RELEASES)
def stopped_node(request):
    with tempfile.TemporaryDirectory() as folder:
        node = Node(request.param, Path(folder))
        try:
            yield node
        finally:
            node.kill()


def start_without_master(node):
    product, version = node.release.split("-")
    discovery = "discovery.seed_hosts: []\nnode.roles: [data]"
    if version.startswith("6"):
        discovery = "discovery.zen.ping.unicast.hosts: []\nnode.master: false"
    config = node.folder / node.release / "config" / f"{product}.yml"
    settings = config.read_text().replace("discovery.type: single-node", discovery)
    config.write_text(f"discovery.initial_state_timeout: 0s\n{settings}")
    node.start(has_master=False)


def connect_to(node):
    return connect([ForwardedAddress(HOST, lambda _: (HOST, node.port))], None)


async def test_a_node_without_a_master_is_not_mistaken_for_one_that_is_down(stopped_node):
    start_without_master(stopped_node)
    async with connect_to(stopped_node) as client:
        assert await observe_elasticsearch(client, new()) == ClusterState(uuid="")
        assert await client.last_known_uuid() == ""


async def test_only_newer_versions_report_their_cluster_after_a_restart(stopped_node):
    stopped_node.start()
    async with connect_to(stopped_node) as client:
        uuid = (await client.state()).uuid
        assert await client.last_known_uuid() == uuid
    stopped_node.kill()
    start_without_master(stopped_node)
    version = parse_version(stopped_node.release.partition("-")[2])
    async with connect_to(stopped_node) as client:
        assert await client.last_known_uuid() == (uuid if version.reports_stored_uuid else "")

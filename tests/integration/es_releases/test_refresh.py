"""The refresh of a clone on a real node. The changes after a snapshot stand in for the clone's own."""

import pytest

from common.storage.failure import Failure
from es_operator.client.restore_target import read_aliases, read_data_streams, read_inventory
from es_operator.restore.observation import SourceRepository
from tests.integration.es_releases.conftest import RELEASES
from tests.integration.es_releases.jobs import ONE_SHARD, PREFIX

pytestmark = pytest.mark.timeout(1200)


async def refresh(cluster):
    return await cluster.restore(refresh=True, sources=(SourceRepository(PREFIX),))


async def add_alias(cluster, index, alias):
    await cluster.api.request("PUT", f"/{index}/_alias/{alias}", {"is_write_index": True})


def modification_times(folder):
    return {path: path.stat().st_mtime_ns for path in (folder, *folder.rglob("*"))}


async def test_indices_become_those_of_the_snapshot_and_the_rest_stays(cluster):
    api = cluster.api
    await cluster.write("orders", "resharded", "deleted", "archive", "logs-1", "users-v2", "stock", ".kibana_1")
    await add_alias(cluster, "logs-1", "logs")
    await add_alias(cluster, "users-v2", "users")
    await api.request("PUT", "/archive/_settings", {"index.blocks.read_only": True})
    await cluster.snapshot("nightly")
    await api.request("DELETE", "/resharded,deleted,users-v2,stock,logs-1")
    await api.request("PUT", "/resharded", {"settings": ONE_SHARD | {"number_of_shards": 2}})
    await cluster.write("orders", "own", "logs-2", "users", "stock-v2", ".kibana_1")
    await add_alias(cluster, "logs-2", "logs")
    await add_alias(cluster, "stock-v2", "stock")
    await api.request("PUT", "/_cluster/settings", {"persistent": {"cluster.max_shards_per_node": 900}})
    repositories = await api.request("GET", "/_snapshot")
    stored = modification_times(cluster.folder)

    for _ in range(2):
        result = await refresh(cluster)
        assert await cluster.counts() == dict.fromkeys(
            ("orders", "resharded", "deleted", "archive", "logs-1", "users-v2", "stock"), 1
        )
        assert (result.indices, result.skipped, result.safety_snapshot) == (7, (), "")
    await api.request("PUT", "/archive/_settings", {"index.blocks.read_only": None})
    aliases = await read_aliases(api)
    assert {name: list(indices) for name, indices in aliases.items()} == {"logs": ["logs-1"], "users": ["users-v2"]}
    assert await cluster.count(".kibana_1") == 2
    assert "900" in str(await api.request("GET", "/_cluster/settings"))
    assert await api.request("GET", "/_snapshot") == repositories
    assert modification_times(cluster.folder) == stored, "not even a verification writes there"


async def test_refusal_leaves_the_data_open(cluster):
    await cluster.write("customers", "orders")
    await cluster.snapshot("nightly")
    await cluster.write("customers", "orders", "own")
    for metadata in cluster.folder.glob("**/indices/*/meta-*"):
        metadata.unlink()
    with pytest.raises(Failure):
        await refresh(cluster)
    assert not (await read_inventory(cluster.api)).closed
    assert await cluster.counts() == {"customers": 2, "orders": 2, "own": 1}


@pytest.mark.parametrize("node", RELEASES[-1:], indirect=True)
async def test_data_streams_become_those_of_the_snapshot(cluster):
    """Elastic's test distributions cannot delete a data stream."""
    await cluster.create_streams("events", "rolled", "plain")
    await cluster.snapshot("nightly")
    saved = await read_data_streams(cluster.api)
    await cluster.create_streams("own")
    await cluster.api.request("POST", "/rolled/_rollover")
    await cluster.api.request("DELETE", "/_data_stream/plain")
    await cluster.api.request("DELETE", "/_index_template/plain")
    for name in saved:
        await cluster.append(name)

    await refresh(cluster)
    assert await read_data_streams(cluster.api) == saved
    assert sum(name.startswith(".ds-") for name in (await read_inventory(cluster.api)).indices) == 3
    for name in saved:
        await cluster.append(name)
        assert await cluster.count(name) == 2

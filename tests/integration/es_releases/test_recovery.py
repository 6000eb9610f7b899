"""The snapshot and restore Jobs on a real node. Deleting its indices stands in for the loss of a cluster."""

import asyncio
import os

import pytest

from common.features.backups.formats.manifest import Owner
from common.storage.failure import Failure
from es_operator.backup.jobs import backup
from es_operator.repositories.jobs.storage_errors import with_remedy
from tests.integration.es_releases.conftest import RELEASES
from tests.integration.es_releases.jobs import ONE_SHARD, SCHEDULES
from tests.support.es.setting_scenarios import READ_ONLY, put

pytestmark = pytest.mark.timeout(1200)
THROTTLE = "indices.recovery.max_bytes_per_sec"


async def test_second_recovery_combines_the_schedules_and_the_predecessor(cluster):
    await cluster.write("orders", "orders-old", "customers")
    await cluster.snapshot("nightly")
    await cluster.api.request("DELETE", "/orders-old")
    for orders in (2, 3):
        await cluster.write("orders")
        await cluster.snapshot("hourly")
        await cluster.lose()
        result = await cluster.recover(global_state=True, schedules=tuple(SCHEDULES.items()))
        assert await cluster.counts() == {"orders": orders, "customers": 1}
        assert [part.partition(":")[0] for part in result.parts] == ["orders, global state", "customers"]
    assert len(list(cluster.folder.glob("**/index.latest"))) == 2


async def test_snapshot_of_a_read_only_cluster_recovers_without_the_block(cluster):
    await cluster.write("orders", "customers")
    await cluster.snapshot("nightly")
    await cluster.write("orders")
    await put(cluster.client, persistent={READ_ONLY: True})
    try:
        await cluster.snapshot("hourly")
        with pytest.raises(Failure) as rejected:
            await cluster.restore()
        assert "Lift the block" in with_remedy(rejected.value).message
    finally:
        await put(cluster.client, persistent={READ_ONLY: None})
    await cluster.lose()
    await cluster.recover(global_state=True, schedules=tuple(SCHEDULES.items()))
    await cluster.write("customers")
    assert await cluster.counts() == {"orders": 2, "customers": 2}


async def test_alias_that_was_moved_after_the_nightly_snapshot_has_one_index(cluster):
    await cluster.write("v1", "v2")
    await cluster.api.request("PUT", "/v1/_alias/orders")
    await cluster.snapshot("nightly")
    await cluster.api.request("DELETE", "/v1/_alias/orders")
    await cluster.api.request("PUT", "/v2/_alias/orders")
    await cluster.snapshot("hourly")
    await cluster.lose()
    result = await cluster.recover()
    assert await cluster.counts() == {"v1": 1, "v2": 1}
    assert any(line.startswith("The alias orders of v1") for line in result.skipped)
    if cluster.api.version.api >= backup.OLDEST_WITH_METADATA:
        assert list(await cluster.api.request("GET", "/_alias/orders")) == ["v2"]


@pytest.mark.parametrize("node", RELEASES[1:], indirect=True)
async def test_cluster_that_took_the_snapshots_is_not_recovered(cluster):
    state = await cluster.api.request("GET", "/_cluster/state/metadata")
    cluster.owner = Owner(uid=cluster.owner.uid, cluster_id=state["metadata"]["cluster_uuid"])
    await cluster.write("orders")
    await cluster.snapshot("nightly")
    with pytest.raises(Failure, match="its volumes already have its data"):
        await cluster.recover()


async def test_drill_finds_the_repository_of_the_first_owner_of_a_prefix(cluster):
    await cluster.write("orders")
    await cluster.snapshot("nightly")
    first = cluster.owner.cluster_id
    await cluster.lose()
    await cluster.restore(drill=True, cluster_id=first)
    assert await cluster.counts() == {"orders": 1}


async def test_index_that_a_client_has_created_is_never_replaced(cluster):
    await cluster.write("orders", "orders")
    await cluster.snapshot("nightly")
    await cluster.lose()
    await cluster.write("orders")
    with pytest.raises(Failure, match="IndexExists"):
        await cluster.recover()
    assert await cluster.counts() == {"orders": 1}


async def test_incomplete_index_is_replaced_only_until_a_client_writes_to_it(cluster):
    settings = ONE_SHARD | {"number_of_shards": 2}
    await cluster.api.request("PUT", "/orders", {"settings": settings})
    await cluster.write(*["orders"] * 4)
    await cluster.snapshot("nightly")
    await cluster.lose()
    (second_shard,) = cluster.folder.glob("**/indices/*/1/snap-*")
    second_shard.unlink()
    for _ in ("the first attempt", "one that replaces the index"):
        with pytest.raises(Failure, match="RestoreIncomplete"):
            await cluster.recover()
    for number in range(8):  # those for the first shard succeed
        await cluster.client.send("PUT", f"/orders/_doc/{number}?refresh=true&timeout=10ms", {"late": True})
    with pytest.raises(Failure, match="IndexExists: A client has written to orders"):
        await cluster.recover()
    assert (await cluster.api.request("GET", "/orders/_count?q=late:true"))["count"]


@pytest.mark.parametrize("node", RELEASES[-1:], indirect=True)
async def test_closed_index_outlasts_retention_and_is_recovered_with_a_data_stream(cluster):
    """Elastic's test distributions cannot delete a data stream."""
    await cluster.api.request("PUT", "/_index_template/events", {"index_patterns": ["events"], "data_stream": {}})
    await cluster.write("events", "customers")
    await cluster.snapshot("nightly", count=1)
    await cluster.api.request("POST", "/customers/_close")
    await cluster.api.request("POST", "/events/_rollover")
    await cluster.write("events")
    result = await cluster.snapshot("nightly", count=1)
    assert result.warning.startswith("CoverageShrank: The newest snapshot lacks customers.")
    await cluster.lose()
    for _ in ("the first pod", "its replacement"):
        await cluster.recover()
        assert await cluster.counts() == {"customers": 1}
        assert (await cluster.api.request("GET", "/events/_count"))["count"] == 2


@pytest.mark.parametrize("node", ["elasticsearch-8.19.0"], indirect=True)
async def test_recovery_finishes_after_the_node_was_killed_in_the_middle_of_a_shard(cluster):
    await cluster.write("orders")
    await cluster.write("customers", blob=os.urandom(1 << 18).hex())
    await cluster.snapshot("nightly")
    await cluster.snapshot("hourly")
    await cluster.lose()
    await cluster.api.request("PUT", "/_cluster/settings", {"transient": {THROTTLE: "10kb"}})
    first = asyncio.create_task(cluster.recover())
    while "customers" not in await cluster.api.request("GET", "/_recovery"):
        assert not first.done(), first.result()
        await asyncio.sleep(0.5)
    await asyncio.sleep(2)
    first.cancel()
    await asyncio.gather(first, return_exceptions=True)
    cluster.node.kill()
    await asyncio.to_thread(cluster.node.start)
    await cluster.api.request("GET", "/_cluster/health/orders?wait_for_status=green&timeout=60s")
    result = await cluster.recover()
    assert await cluster.counts() == {"orders": 1, "customers": 1}
    assert any(line.startswith("orders: kept from an earlier attempt") for line in result.skipped)

"""A cluster changes while it is being saved. A recovery brings back all that the snapshots hold, and takes writes."""

import os
import random
from functools import partial

import pytest

from common.features.backups.formats.listing import COMPLETE
from common.storage.backends import open_storage
from common.storage.failure import Failure
from es_operator.backup.jobs.listing import stored_snapshots
from es_operator.client.restore_target import read_data_streams
from tests.integration.es_releases.conftest import RELEASES
from tests.integration.es_releases.jobs import ONE_SHARD, PREFIX

pytestmark = [pytest.mark.timeout(1200), pytest.mark.parametrize("node", RELEASES[2:], indirect=True)]
SEEDS = [random.randrange(1 << 30) for _ in range(5)] if os.environ.get("FUZZ") else [1, 2]


async def roll_over(cluster, *names):
    for name in names:
        await cluster.api.request("POST", f"/{name}/_rollover")


async def create_alias(cluster, name, properties):
    await cluster.api.request("PUT", f"/{name}-000001", {"settings": ONE_SHARD, "aliases": {name: properties}})
    await cluster.append(name)


async def test_rollovers_during_a_snapshot_lose_nothing_that_it_holds(cluster):
    await cluster.create_streams("events", "often", "quiet")
    await create_alias(cluster, "flagged", {"is_write_index": True})
    await create_alias(cluster, "moved", {})
    change = partial(roll_over, cluster, "events", "often", "often", "often", "flagged", "moved")
    await cluster.snapshot_during(change, "events")
    await cluster.lose()
    result = await cluster.recover()
    assert any("flagged" in line and "rolled over during the snapshot" in line for line in result.skipped)
    await cluster.recover()
    for name in ("events", "often", "quiet", "flagged", "moved"):
        await cluster.append(name)
        await roll_over(cluster, name)
    assert [await cluster.count(name) for name in ("events", "often", "quiet", "flagged-*", "moved-*")] == [
        3,
        2,
        2,
        2,
        2,
    ]


@pytest.mark.parametrize("global_state", [False, True])
async def test_running_cluster_gets_a_data_stream_that_rolled_over(cluster, global_state):
    await cluster.create_streams("events", "debug")
    await cluster.snapshot_during(partial(roll_over, cluster, "events"), "events")
    await cluster.lose()
    await cluster.restore(indices=("events",), global_state=global_state)
    await cluster.append("events")
    assert (await cluster.count("events"), await cluster.count("debug")) == (3, None)
    assert (await cluster.client.send("GET", "/_index_template/events"))[0] == (200 if global_state else 404)


async def test_deletion_during_a_snapshot_does_not_spoil_the_rest(cluster):
    await cluster.write("orders", "scratch")
    await cluster.snapshot("nightly")
    await cluster.write("orders", "slow")
    await cluster.append("scratch", blob=os.urandom(150_000).hex())
    await cluster.snapshot_during(partial(cluster.api.request, "DELETE", "/scratch"), "slow")
    assert [one.state for one in stored_snapshots(open_storage(cluster.place), PREFIX)] == [COMPLETE, COMPLETE]
    await cluster.lose()
    await cluster.recover()
    assert await cluster.counts() == {"orders": 2, "slow": 2}


async def test_global_state_comes_without_one_data_stream(cluster):
    await cluster.create_streams("events", "debug")
    await cluster.snapshot("nightly")
    await cluster.lose()
    await cluster.recover(indices=("*", "-debug"), global_state=True)
    await roll_over(cluster, "events")
    assert (await cluster.count("events"), await cluster.count("debug")) == (1, None)


async def test_exclusions_alone_save_everything_else_and_an_empty_selection_fails(cluster):
    await cluster.write("orders", "logs-1")
    with pytest.raises(Failure, match=r"SnapshotEmpty.*the cluster has logs-1.* orders"):
        await cluster.snapshot("hourly", indices=("ordres*",))
    await cluster.snapshot("nightly", indices=("-logs-*",))
    await cluster.lose()
    await cluster.recover()
    assert await cluster.counts() == {"orders": 1}


async def test_part_that_the_newest_snapshot_cannot_restore_comes_from_an_older_one(cluster):
    await cluster.write("orders", "customers")
    await cluster.snapshot("nightly")
    before = set(cluster.folder.glob("**/meta-*"))
    await cluster.write("orders")
    await cluster.write("customers", changes_the_mapping=True)
    await cluster.snapshot("nightly")
    for metadata in set(cluster.folder.glob("**/indices/*/meta-*")) - before:
        metadata.unlink()
    await cluster.lose()
    result = await cluster.recover()
    assert await cluster.counts() == {"orders": 2, "customers": 1}
    assert [part.partition(":")[0] for part in result.parts] == ["orders, global state", "customers"]
    assert any(line.startswith("customers of snapshot") for line in result.skipped)


async def test_configuration_of_a_plugin_replaces_that_of_the_new_cluster(cluster):
    await cluster.write("orders", ".plugins-ml-config", ".opendistro-alerting-config", key="saved")
    await cluster.snapshot("nightly")
    await cluster.lose()
    await cluster.write(".plugins-ml-config", key="generated")
    result = await cluster.recover()
    hits = (await cluster.api.request("GET", "/.plugins-ml-config/_search"))["hits"]["hits"]
    assert [hit["_source"]["key"] for hit in hits] == ["saved"]
    assert await cluster.count(".opendistro-alerting-config") is None
    assert any(line.startswith(".opendistro-alerting-config: its jobs") for line in result.skipped)


class Application:
    """Makes random changes, and remembers the index of every document that it has written and not deleted."""

    def __init__(self, cluster, seed):
        self.cluster = cluster
        self.random = random.Random(seed)
        self.kinds = {}
        self.documents = {}
        self.serial = 0

    async def change(self, times):
        actions = (self.write, self.write, self.roll_over, self.roll_over, self.create, self.trim, self.delete)
        for _ in range(times):
            await self.random.choice(actions)(self.random.choice(sorted(self.kinds)))

    async def create(self, _=None, kind=None):
        self.serial += 1
        kind = kind or self.random.choice(("stream", "alias", "index"))
        name = f"{kind}{self.serial}x"
        self.kinds[name] = kind
        if kind == "stream":
            template = {"index_patterns": [name], "data_stream": {}, "template": {"settings": ONE_SHARD}}
            await self.cluster.api.request("PUT", f"/_index_template/{name}", template)
        elif kind == "alias":
            await self.cluster.api.request("PUT", f"/{name}-000001", {"aliases": {name: {"is_write_index": True}}})
        await self.write(name)

    async def write(self, name):
        self.serial += 1
        document = {"@timestamp": 1, "serial": self.serial}
        self.documents[self.serial] = (
            name,
            (await self.cluster.api.request("POST", f"/{name}/_doc", document))["_index"],
        )

    async def roll_over(self, name):
        if self.kinds[name] != "index":
            await roll_over(self.cluster, name)

    async def trim(self, name):
        """Delete the oldest index, as a lifecycle policy does."""
        indices = await self._indices(name)
        if len(indices) > 1:
            await self._delete(indices[0], indices[:1])

    async def delete(self, name):
        is_stream = self.kinds[name] == "stream"
        if len(self.kinds) > 3 and (self.cluster.api.version.is_opensearch or not is_stream):
            indices = await self._indices(name)
            await self._delete(f"_data_stream/{name}" if is_stream else ",".join(indices), indices)
            del self.kinds[name]

    async def _indices(self, name):
        streams = await read_data_streams(self.cluster.api)
        return streams.get(name) or sorted(await self.cluster.api.request("GET", f"/{name}"))

    async def _delete(self, path, indices):
        await self.cluster.api.request("DELETE", f"/{path}")
        self.documents = {serial: place for serial, place in self.documents.items() if place[1] not in indices}


@pytest.mark.parametrize("seed", SEEDS)
async def test_random_changes_during_snapshots(cluster, seed):
    app = Application(cluster, seed)
    for kind in ("stream", "stream", "stream", "alias", "alias", "index"):
        await app.create(kind=kind)
    await cluster.write("slow")
    for _ in range(2):
        await app.change(6)
        before = dict(app.documents)
        await cluster.snapshot_during(partial(app.change, 12), "slow")
    await cluster.lose()
    await cluster.recover()

    query = {"size": 1000, "query": {"exists": {"field": "serial"}}}
    hits = (await cluster.api.request("POST", "/*/_search", query))["hits"]["hits"]
    found = sorted(hit["_source"]["serial"] for hit in hits)
    saved = before.keys() & app.documents.keys()
    assert saved
    assert saved <= set(found) <= app.documents.keys()
    assert len(found) == len(set(found))
    for name in sorted({before[serial][0] for serial in saved}):
        await app.write(name)
        await app.roll_over(name)
        await app.write(name)

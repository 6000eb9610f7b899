"""Runs the snapshot and restore Jobs against a real node."""

import asyncio
import os
import shutil
import time
import uuid
from contextlib import asynccontextmanager

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.model import decode_ancestry
from common.storage.transfer.storage import BucketConfig
from common.text import timestamp
from es_operator.api.versions import parse_version
from es_operator.backup.jobs import backup
from es_operator.client.definitions import NOUNS, read_definitions
from es_operator.client.restore_target import read_data_streams, read_inventory
from es_operator.client.snapshots import SnapshotClient
from es_operator.restore.jobs import restore
from es_operator.restore.observation import is_user_index

PREFIX = "search"
SCHEDULES = {"nightly": [], "hourly": ["orders*"]}
SLOW = {"max_snapshot_bytes_per_sec": "40kb"}
ONE_SHARD = {"number_of_shards": 1, "number_of_replicas": 0}


class Cluster:
    def __init__(self, node, client):
        self.node = node
        self.client = client
        self.api = SnapshotClient(client, parse_version(node.release.split("-")[1]))
        self.folder = node.folder / "snapshots" / uuid.uuid4().hex
        self.folder.mkdir(parents=True)
        self.place = BucketConfig(provider="volume", bucket="backups", directory=str(self.folder))

    @asynccontextmanager
    async def connected(self, *_):
        yield self.api, self.owner.cluster_id

    async def lose(self):
        await self.client.send("DELETE", "/_data_stream/*")
        for name in (await read_inventory(self.api)).indices:
            await self.client.send("DELETE", f"/{name}")
        if await read_data_streams(self.api):  # Elastic's test distributions cannot delete one
            await asyncio.to_thread(self._wipe_node)
        await self._delete_global_state()
        self.owner = Owner(uid=str(uuid.uuid4()), namespace="ns", name="c", cluster_id=uuid.uuid4().hex)
        self.ancestry = None
        await asyncio.sleep(1)  # times have whole seconds
        self.created = timestamp(time.time())

    def _wipe_node(self):
        self.node.kill()
        time.sleep(2)  # the server is a child of the killed launcher
        shutil.rmtree(self.node.folder / self.node.release / "data")
        self.node.start()

    async def _delete_global_state(self):
        for api, items in reversed((await read_definitions(self.client, NOUNS)).items()):
            for name in filter(is_user_index, items):
                await self.client.send("DELETE", f"/{api}/{name}")
        await self.api.request("PUT", "/_cluster/settings", {"persistent": {"*": None}})
        await self.client.send("POST", "/_ilm/start")

    async def create_streams(self, *names, **settings):
        for name in names:
            template = {"index_patterns": [name], "data_stream": {}, "template": {"settings": ONE_SHARD | settings}}
            await self.api.request("PUT", f"/_index_template/{name}", template)
            await self.append(name)

    async def append(self, name, **document):
        await self.api.request("POST", f"/{name}/_doc?refresh=true", {"@timestamp": 1, **document})

    async def count(self, name):
        return (await self.client.send("GET", f"/{name}/_count"))[1].get("count")

    async def snapshot_during(self, change, slow_index):
        """Await `change` while the snapshot copies a large document of `slow_index`."""
        await self.append(slow_index, blob=os.urandom(150_000).hex())
        settings = backup.repository_settings
        finish = backup.await_snapshot

        async def change_and_finish(snapshots, repository, name):
            await change()
            assert await snapshots.list_(repository, "_current"), "the snapshot has ended before the change"
            return await finish(snapshots, repository, name)

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(backup, "repository_settings", lambda *args: settings(*args) | SLOW)
            patch.setattr(backup, "await_snapshot", change_and_finish)
            return await self.snapshot("nightly")

    async def write(self, *indices, **document):
        for index in indices:
            await self.client.send("PUT", f"/{index}", {"settings": ONE_SHARD}, 60)
            await self.api.request("POST", f"/{index}/_doc?refresh=true", {"@timestamp": 1, **document})

    async def counts(self):
        rows = await self.api.request("GET", "/_cat/indices?format=json&h=index")
        names = (row["index"] for row in rows if not row["index"].startswith("."))
        return {name: (await self.api.request("GET", f"/{name}/_count"))["count"] for name in names}

    async def snapshot(self, schedule, **more):
        await asyncio.sleep(1)  # so do names
        request = backup.SnapshotRequest(
            host="search-es",
            place=self.place,
            base_path=PREFIX,
            repository=self.owner.uid,
            owner=self.owner,
            ancestry=self.ancestry,
            schedule=schedule,
            label=schedule,
            **{"indices": SCHEDULES[schedule], **more},
        )
        backup.claim_repository(request, self.owner)
        self.node.own(self.folder)  # in a pod, the Job runs as the nodes' user
        return (await backup.run_backup(request))[0]

    async def restore(self, **more):
        name = f"restore-{uuid.uuid4()}"
        request = restore.RestoreRequest(host="search-es", place=self.place, base_path=PREFIX, repository=name, **more)
        return await restore.run_restore(request)

    async def recover(self, **more):
        result = await self.restore(closed_since=self.created, **more)
        self.ancestry = decode_ancestry(result.ancestry)
        return result

"""When a Job has the nodes reload their keystore."""

import asyncio

import pytest

from common.storage.transfer.storage import BucketConfig
from es_operator.api.versions import parse_version
from es_operator.client.snapshots import SnapshotClient
from es_operator.repositories.jobs.repository import ensure_repository, reload_renewed_keys, repository_settings
from tests.support.es.snapshot_api import Elasticsearch

RELOAD = "POST _nodes/reload_secure_settings"


@pytest.mark.parametrize(("client", "reloads"), [("s3-1-renewed", True), ("s3-1", False)])
async def test_renewed_keys_are_reloaded_before_and_during_each_run(client, reloads):
    cluster = Elasticsearch(client)
    settings = repository_settings(BucketConfig(bucket="b"), "db", client)
    await ensure_repository(SnapshotClient(cluster, parse_version("8.19.0")), "hourly", settings)

    cluster.log.clear()
    next_run = SnapshotClient(cluster, parse_version("8.19.0"))
    await ensure_repository(next_run, "hourly", settings)
    assert (RELOAD in cluster.log) == reloads

    cluster.log.clear()
    task = asyncio.create_task(reload_renewed_keys(next_run, interval=0))
    for _ in range(10):
        await asyncio.sleep(0)
    task.cancel()
    assert (cluster.log.count(RELOAD) > 1) == reloads

"""The ownership check of a Job that cannot reach the bucket itself."""

import pytest

from common.features.backups.formats.manifest import Owner
from common.storage.failure import Failure
from es_operator.api.versions import Version
from es_operator.backup.jobs.backup import take_snapshot
from es_operator.client.snapshots import SnapshotClient
from tests.support.es.snapshot_api import Elasticsearch
from tests.unit.es_operator.backup.jobs.test_backup import OWNER, _no_pauses, make_request  # noqa: F401


async def test_the_cluster_that_wrote_last_keeps_the_path():
    es = Elasticsearch("default")

    async def take(owner):
        client = SnapshotClient(es, Version(8, 19, 0))
        await take_snapshot(client, make_request(""), owner, lambda: es.clock)

    await take(OWNER)
    with pytest.raises(Failure, match=r"PrefixTaken.*UID u-1"):
        await take(Owner(uid="u-2", cluster_id="c-2"))
    assert es.repositories == {}
    await take(OWNER)
    assert len(es.snapshots) == 2

"""A snapshot without any of the user's indices displaces none that has some."""

import json
import os

import pytest

from common.features.backups.programs.list_program import ListRequest
from common.storage.backends import open_storage
from common.storage.failure import Failure
from es_operator.backup.jobs.backup import snapshots_to_delete
from es_operator.backup.jobs.listing import read_snapshots
from es_operator.client.snapshots import SnapshotInfo
from es_operator.restore.jobs.restore import newest_repository_path, select_snapshot
from tests.support.es.snapshot_api import Elasticsearch
from tests.support.storages import volume
from tests.unit.es_operator.backup.jobs.test_backup import make_request, take
from tests.unit.es_operator.restore.jobs import test_restore

INTERNAL = [".security-7", ".ds-ilm-history-7-2026.11.25-000001", ".ds-.logs-deprecation.elasticsearch-default-000001"]


def series(*contents):
    return [
        SnapshotInfo(snapshot=str(n), state="SUCCESS", start_time_in_millis=n, indices=indices)
        for n, indices in enumerate(contents, 1)
    ]


@pytest.mark.parametrize("nothing", [[], INTERNAL])
@pytest.mark.parametrize("data", [["orders"], [".ds-logs-app-2026.11.25-000001"]])
def test_retention_and_restore_prefer_the_snapshots_with_data(data, nothing):
    found = series(data, data, nothing, nothing, nothing)
    assert [one.snapshot for one in snapshots_to_delete(found, 2, None, 0)] == ["3"]
    assert select_snapshot(found, test_restore.make_request(), "path").snapshot == "2"
    assert select_snapshot(found[2:], test_restore.make_request(), "path").snapshot == "5"


async def test_job_fails_only_if_the_schedule_had_data_before(monkeypatch):
    monkeypatch.setattr("es_operator.repositories.jobs.repository.POLL_SECONDS", (0.0, 0.0))
    es = Elasticsearch("s3-a")
    es.unsaved = {"a", "b"}
    await take(es, make_request(count=1))
    es.unsaved = set()
    await take(es, make_request(count=1))
    es.unsaved = {"a", "b"}
    with pytest.raises(Failure, match="SnapshotEmpty"):
        await take(es, make_request(count=1))
    assert [one["indices"] for one in es.snapshots.values()] == [["a", "b"], []]


def test_repository_of_a_cluster_that_was_recreated_empty_is_not_the_newest(tmp_path):
    config = volume(tmp_path / "backups")
    storage = open_storage(config)
    old, new = (f"{n:08}-0000-0000-0000-000000000000" for n in (1, 2))
    for moment, uid, index in ((1, old, "orders"), (2, new, ".security-7")):
        snapshot = {"name": "daily", "uuid": "u", "start_time_millis": moment * 1000}
        contents = {"snapshots": [snapshot], "indices": {index: {"snapshots": ["u"]}}}
        storage.write(f"ns/c/{uid}/index-0", json.dumps(contents).encode())
        storage.write(f"ns/c/{uid}/index.latest", bytes(8))
        os.utime(tmp_path / f"backups/ns/c/{uid}/index.latest", (moment, moment))
    (latest,) = read_snapshots(storage, ListRequest(place=config, prefix="ns/c", select="latest", owner_uid=new))
    assert latest.prefix == newest_repository_path(storage, test_restore.make_request(below="ns/c")) == f"ns/c/{old}"

"""Backups on `rclone serve s3`, which lists by modification time and ignores a position that is not a key."""

import os
import time
from contextlib import ExitStack

import pytest

from common.features.backups.programs.holds import hold_snapshot, hold_time
from common.storage.backends import open_storage
from common.storage.transfer.storage import BucketConfig
from deploy.local.tools import tool
from etcd_operator.stream.jobs.streamer.merge import merge_segments
from tests.integration.snapshot.streaming import Rig
from tests.support.job_programs import Jobs
from tests.support.ports import free_port
from tests.support.servers import ACCESS, SECRET, Process
from tests.support.storages import secret_folder


@pytest.fixture
def files(tmp_path):
    (tmp_path / "served/backups").mkdir(parents=True)
    return tmp_path / "served/backups"


@pytest.fixture
def config(files, tmp_path):
    port = free_port()
    flags = [f"--addr=127.0.0.1:{port}", f"--auth-key={ACCESS},{SECRET}", "--config=", f"--cache-dir={tmp_path}/cache"]
    server = Process([str(tool("rclone")), "serve", "s3", str(files.parent), *flags], port, tmp_path / "rclone.log")
    server.start()
    keys = secret_folder(tmp_path / "keys", access_key=ACCESS, secret_key=SECRET)
    yield BucketConfig(bucket=files.name, endpoint=f"http://127.0.0.1:{port}", path_style=True, credentials=keys)
    server.stop()


@pytest.fixture
def rig(config, tmp_path):
    with ExitStack() as cleanup:
        rig = Rig(tmp_path, config, cleanup)
        rig.start_etcd()
        yield rig


def test_retention_keeps_its_count_next_to_a_continuous_backup(rig, files):
    def snapshot():
        rig.fill(1)
        options = {"owner_uid": "uid-1", "owner": "default/db", "schedule": "hourly", "keep": 4}
        result = Jobs("etcd_operator", rig.folder, rig.s3).run("snapshot", endpoint=rig.url, **options)
        assert (result["exit"], result.get("warning")) == (0, None), result
        return len(list(files.glob("default/db/*-hourly.db")))

    assert [snapshot() for _ in range(3)] == [1, 2, 3]
    streamer = rig.streamer()
    streamer.wait_until_recoverable(rig.revision)
    streamer.stop()
    assert [snapshot() for _ in range(2)] == [4, 4]


def test_merging_keeps_every_revision_whatever_the_order_of_the_uploads(rig):
    first = rig.fill(1)
    streamer = rig.streamer()
    streamer.wait_until_recoverable(first)
    for _ in range(4):
        streamer.wait_until_recoverable(rig.fill(2))
    streamer.stop()
    (timeline,) = rig.store.timeline_ids()
    repeated = list(rig.store.segments(timeline))[1].key
    rig.store.bucket.write(repeated, rig.store.bucket.read(repeated))
    merged_until = 0
    for _ in range(3):
        merged_until = merge_segments(rig.store, timeline, merged_until, time.time())
        rig.assert_stored(timeline, first)
    assert len(list(rig.store.segments(timeline))) == 1


def test_listing_is_sorted_although_only_its_second_page_is_out_of_order(config, files):
    names = [f"s/{number:04d}.seg" for number in range(1010)]
    (files / "s").mkdir()
    for modified, name in enumerate([*names[1:], names[0]], 1):
        (files / name).touch()
        os.utime(files / name, (modified, modified))
    storage = open_storage(config)
    assert [stored.key for stored in storage.scan("s/")] == names
    assert [stored.key for stored in storage.scan("s/", after="s/1005")] == names[1005:]


def test_prefixes_and_holds(config):
    storage = open_storage(config)
    names = ["n/db-2/x", "n/db.json", "n/db/.owner.json", "n/db/1", "n/db/deep/2"]
    for name in (*names[2:], "n/db/.stream/timelines/1-a", "n/other/x", *names[:2]):
        storage.write(name, b"x")
    assert [stored.key for stored in storage.list_("n/db")] == names
    assert [stored.key for stored in storage.scan("n/db/", recursive=False)] == names[2:4]
    assert storage.folders("n/db") == ["n/db-2/", "n/db/"]
    hold_snapshot(storage, "n/db/1")
    assert hold_time(storage, "n/db/1") is not None

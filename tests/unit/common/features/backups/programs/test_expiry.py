"""The Job that applies the retention of a former location, with each application's program on real directories."""

import json
import time
from contextlib import asynccontextmanager

import msgspec
import pytest

from common.features.backups.api import BackupLocation
from common.features.backups.coverage import Coverage, Part
from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.formats.report import LocationsResult
from common.features.backups.programs.catalog import read_manifest_at, write_manifest
from common.features.backups.programs.holds import hold_snapshot
from common.features.backups.workloads.arguments import format_args
from common.storage.backends import open_storage
from common.text import timestamp
from es_operator.api.versions import Version
from es_operator.backup.jobs import backups as es_backups
from es_operator.backup.jobs import expiry as es_expiry
from es_operator.client.snapshots import SnapshotClient
from etcd_operator.backup.jobs import backups as etcd_backups
from etcd_operator.stream.jobs.format.store import Base, StreamStore, Timeline
from prom_operator.backup.jobs import backups as prom_backups
from tests.support.es.repository import FakeRepository, snapshot_name
from tests.support.es.snapshot_api import Elasticsearch
from tests.support.storages import job_options, stored_keys, volume

DAY = 86400
NOW = time.time()
RECORD = BackupLocation(url="pvc://old/p", state="Former", schedule={"name": "daily", "destination": {}})


class Move:
    """A schedule of the cluster with UID 1 has moved from `old` to `new`."""

    def __init__(self, folder, main=etcd_backups.main, snapshot_folder="p"):
        self.old = volume(folder / "old")
        self.new = volume(folder / "new")
        self._log = folder / "result"
        self._main = main
        self._folder = snapshot_folder

    def store(self, config, age, schedule="daily", uid="1", **fields):
        taken = NOW - age * DAY
        key = f"{self._folder}/{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime(taken))}-1.db"
        storage = open_storage(config)
        storage.write(key, b"data")
        fields |= {"owner": Owner(uid=uid), "schedule": schedule, "revision": 1}
        write_manifest(storage, Manifest(key=key, time=timestamp(taken), size=4, sha256="f", **fields))
        return key

    def snapshots(self, config=None):
        return [key for key in stored_keys(config or self.old) if key.endswith(".db")]

    def run(self, config, **options):
        options = {name.replace("_", "-"): value for name, value in options.items()}
        self._main(format_args(job_options(config) | {"prefix": "p", "termination-log": self._log} | options))
        return msgspec.json.decode(self._log.read_bytes(), type=LocationsResult)

    def expire(self, ended=1, **options):
        defaults = {"schedule": "daily", "successor": "daily", "owner_uid": "1", "target_prefix": "p"}
        target = msgspec.json.encode(self.new).decode()
        end_time = timestamp(NOW - ended * DAY)
        return self.run(self.old, action="expire", target=target, end_time=end_time, **defaults | options)


@pytest.fixture(params=["etcd", "prometheus"])
def move(request, tmp_path):
    return Move(tmp_path) if request.param == "etcd" else Move(tmp_path, prom_backups.main, "p/shard-0")


def test_snapshots_expire_by_age_and_the_last_one_ages_from_the_end_on(move):
    _, last = (move.store(move.old, age) for age in (40, 30))
    newer = move.store(move.new, 0)
    assert move.expire(ended=6, max_age=7 * DAY).remaining == 1
    assert move.snapshots() == [last]
    assert move.expire(ended=8, max_age=7 * DAY).is_empty
    assert (stored_keys(move.old), move.snapshots(move.new)) == ([], [newer])


def test_newer_snapshots_elsewhere_count_towards_the_limit(move):
    keys = [move.store(move.old, age) for age in (4, 3, 2)]
    move.store(move.new, 0)
    move.expire(keep=3)
    assert move.snapshots() == keys
    move.expire(keep=3, newer_snapshots=2)
    assert move.snapshots() == keys[-1:]


def test_nothing_expires_without_a_retention(move):
    key = move.store(move.old, 900)
    move.store(move.new, 0)
    assert move.expire(ended=800).remaining == 1
    assert move.snapshots() == [key]


@pytest.mark.parametrize("successor", [None, {"uid": "another"}, {"schedule": "other"}])
def test_nothing_expires_unless_the_successor_has_a_snapshot_now(move, successor):
    key = move.store(move.old, 30)
    if successor is not None:
        move.store(move.new, 0, **successor)
    result = move.expire(ended=20, max_age=DAY)
    assert "has no snapshot of schedule daily" in result.message
    assert not result.is_empty
    assert move.snapshots() == [key]


def test_only_what_the_schedule_stored_expires_and_the_rest_is_remembered(move):
    held = move.store(move.old, 34)
    hold_snapshot(open_storage(move.old), held)
    kept = [held, move.store(move.old, 33, uid="earlier"), move.store(move.old, 32, ""), move.store(move.old, 31, "b")]
    move.store(move.old, 30)
    move.store(move.new, 0)
    assert move.expire(ended=20, max_age=DAY).remaining == 4
    assert sorted(move.snapshots()) == kept


def test_the_only_copy_of_some_data_stays(tmp_path):
    move = Move(tmp_path)
    only_copy = move.store(move.old, 30, coverage=Coverage(parts=(Part("a"), Part("b")), scope=("*",)))
    move.store(move.new, 0, coverage=Coverage(parts=(Part("a"),), scope=("a",)))
    assert move.expire(ended=20, max_age=DAY).warning.startswith("CoverageShrank: The newest snapshot lacks b")
    assert move.snapshots() == [only_copy]
    assert move.expire(ended=20, max_age=DAY, released_until=timestamp(NOW)).is_empty


def test_another_url_of_the_same_bucket_expires_nothing(move):
    move.new = move.old
    keys = [move.store(move.old, age) for age in (30, 10)]
    assert move.expire(ended=9, max_age=DAY).remaining == 2
    keys.append(move.store(move.old, 0))
    assert move.expire(ended=9, max_age=DAY).is_empty
    assert sorted(move.snapshots()) == keys


def test_a_renamed_continuous_schedule_loses_the_snapshots_of_its_streamer_too(tmp_path):
    move = Move(tmp_path)
    move.new = move.old
    move.store(move.old, 31, "daily.stream")
    move.store(move.old, 30)
    newer = move.store(move.old, 10, "renamed")
    assert move.expire(ended=20, max_age=DAY, successor="renamed", shared=True, continuous=True).is_empty
    assert move.snapshots() == [newer]


def stream_from(move, key):
    stream = StreamStore(open_storage(move.old), "p")
    manifest = read_manifest_at(stream.bucket, f"{key}.json")
    stream.write_timeline(Timeline(id="1-a", cluster_id="c", start_revision=0, time=manifest.time))
    stream.write_base(Base(timeline="1-a", manifest=manifest, digest=0, observed=0))
    stream.write_segment("1-a", b"revisions", first=1, last=5, observed=round((NOW - 20 * DAY) * 1000))


def test_a_continuous_backup_goes_with_its_last_snapshot(tmp_path):
    move = Move(tmp_path)
    stream_from(move, move.store(move.old, 30, "daily.stream"))
    move.store(move.new, 0)
    before = stored_keys(move.old)
    move.expire(ended=20, max_age=25 * DAY)
    assert stored_keys(move.old) == before
    assert move.expire(ended=20, max_age=DAY).is_empty
    assert stored_keys(move.old) == []


def test_the_streamer_of_a_renamed_schedule_keeps_its_base(tmp_path):
    move = Move(tmp_path)
    move.new = move.old
    stream_from(move, move.store(move.old, 30, "daily.stream"))
    move.store(move.old, 10, "renamed")
    before = stored_keys(move.old)
    assert move.expire(ended=20, max_age=DAY, successor="renamed", shared=True, continuous=True).remaining == 1
    assert stored_keys(move.old) == before


def test_the_new_location_records_the_former_one_while_that_has_backups(move):
    move.store(move.old, 30)
    move.store(move.new, 0)
    record = msgspec.json.encode(RECORD).decode()
    move.expire(record=record)
    assert move.run(move.new, action="locations").locations == (RECORD,)
    assert move.expire(record=record, ended=20, max_age=DAY).is_empty
    assert move.run(move.new, action="locations").locations == ()


def test_elasticsearch_deletes_the_expired_snapshots_itself(tmp_path, monkeypatch):
    move = Move(tmp_path, es_backups.main)
    old = FakeRepository(open_storage(move.old))
    es = Elasticsearch("default")
    for day in (1, 2, 3):
        old.take(day, ["a"])
        es.snapshots[snapshot_name(day)] = {"snapshot": snapshot_name(day), "uuid": f"u{day}", "state": "SUCCESS"}
    FakeRepository(open_storage(move.new)).take(4, ["a"])

    @asynccontextmanager
    async def connect(host, timeout):
        yield SnapshotClient(es, Version(8, 19, 0)), "uuid"

    monkeypatch.setattr(es_expiry, "connect_when_ready", connect)
    assert not move.expire(keep=2, newer_snapshots=1, repository="former").reason
    assert list(es.snapshots) == [snapshot_name(3)]
    assert "old/p" in json.dumps(es.repositories["former"])

"""The Job programs, on the volume backend."""

import json
from dataclasses import replace
from itertools import count

import pytest

from common.replicated import jobs
from common.snapshot.backends import open_storage
from common.snapshot.storage import BucketConfig
from tests.support.sample_application import CACHE
from tests.unit.common.snapshot.test_catalog_retention import store


@pytest.fixture
def run(tmp_path, monkeypatch):
    (tmp_path / "backups").mkdir()
    (tmp_path / "volume").mkdir()
    monkeypatch.setattr(jobs.os, "sync", lambda: None)
    monkeypatch.setattr(jobs.entrypoint, "configure_logging", lambda *_: None)
    monkeypatch.setattr(jobs.entrypoint.faulthandler, "enable", lambda: None)
    pods = count()
    monkeypatch.setattr(jobs.socket, "gethostname", lambda: f"job-{next(pods):05}")

    def run(program, *arguments, backups=CACHE.backups):
        own = ["--longest=60"] if program == "snapshot" else [f"--data={tmp_path}/volume/current"]
        place = ["--provider=volume", "--bucket=backups", f"--directory={tmp_path}/backups", "--prefix=db"]
        owner = ["--owner=default/db", "--owner-uid=1", f"--termination-log={tmp_path}/result"]
        code = jobs.programs(CACHE, backups)[program]([*own, *place, *owner, *arguments])
        return code, json.loads((tmp_path / "result").read_text())

    return run


def test_a_snapshot_is_restored_and_a_repeat_reports_the_same(run, tmp_path):
    _, taken = run("snapshot", "--host=db")
    assert run("restore") == run("restore") == (0, {"bucket": "backups", "taken": taken["taken"]})
    assert (tmp_path / "volume/current/data").read_bytes() == b"data of db"


def test_retention_applies_to_a_schedule(run):
    results = [run("snapshot", "--host=db", "--schedule=often", "--keep=2")[1] for _ in range(3)]
    assert [len(result["newest"]) for result in results] == [1, 2, 2]


def test_a_snapshot_that_fails_late_is_not_restorable(run):
    assert run("snapshot", "--host=broken") == (1, {"reason": "BackupFailed", "message": "The server went away"})
    assert run("restore")[1]["reason"] == "SnapshotMissing"


def test_a_damaged_snapshot_leaves_no_data_directory(run, tmp_path):
    (tmp_path / "backups" / run("snapshot", "--host=db")[1]["taken"]["key"]).write_bytes(b"DATA of db")
    assert run("restore")[1]["reason"] == "ChecksumMismatch"
    assert not (tmp_path / "volume/current").exists()


def test_existing_data_is_never_overwritten(run, tmp_path):
    run("snapshot", "--host=db")
    (tmp_path / "volume/current").mkdir()
    assert run("restore")[1]["reason"] == "VolumeNotEmpty"


@pytest.mark.parametrize("chunks", [[], [b"", b""]])
def test_an_empty_snapshot_fails_and_changes_nothing(run, tmp_path, chunks):
    arguments = ("snapshot", "--host=db", "--schedule=often", "--keep=1")
    run(*arguments)
    before = set((tmp_path / "backups").rglob("*"))
    code, result = run(*arguments, backups=replace(CACHE.backups, take=lambda _: chunks))
    assert (code, result.get("reason")) == (1, "SnapshotEmpty")
    assert set((tmp_path / "backups").rglob("*")) == before


@pytest.mark.parametrize(("key", "data"), [("db/empty.tar", b""), ("db/archive/copy.tar", b"other")])
def test_an_empty_or_deeper_snapshot_is_never_the_newest(run, tmp_path, key, data):
    storage = open_storage(BucketConfig(provider="volume", bucket="backups", directory=f"{tmp_path}/backups"))
    store(storage, key, 4e9, data)
    _, result = run("snapshot", "--host=db", "--schedule=often", "--keep=1")
    assert result["newest"] == [result["taken"]]
    assert run("restore")[1]["taken"] == result["taken"]

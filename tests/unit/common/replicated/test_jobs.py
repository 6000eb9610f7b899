"""The Job programs, on the volume backend."""

import json
from dataclasses import replace
from itertools import count

import pytest

from common.replicated import job_context, jobs
from common.resources.decode import decode
from common.sdk import Backups, Credential, Failure
from common.storage.backends import open_storage
from common.storage.transfer.storage import BucketConfig
from tests.support.sample_application import CACHE
from tests.unit.common.features.backups.programs.test_catalog_retention import store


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


def test_a_recreated_resource_keeps_the_prefix_only_with_the_same_data(run, monkeypatch):
    run("snapshot", "--host=db")  # an earlier release passes no ID
    monkeypatch.setenv("TRIAD_DATA_ID", "1")
    assert run("snapshot", "--host=db")[0] == 0
    assert run("snapshot", "--host=db", "--owner-uid=2")[0] == 0
    monkeypatch.setenv("TRIAD_DATA_ID", "3")
    assert run("snapshot", "--host=db", "--owner-uid=3")[1]["reason"] == "PrefixTaken"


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


@pytest.fixture
def job_environment(tmp_path, monkeypatch):
    """Set the variables and mount the Secrets, as the kubelet would."""
    monkeypatch.setattr(job_context, "SECRETS_DIRECTORY", tmp_path)
    spec = {"version": "1.5", "podTemplate": {"metadata": {"annotations": {"token": "private"}}}, "note": "$(HOME)"}
    resource = decode(CACHE.kind, json.dumps({"metadata": {"name": "db"}, "spec": spec}).encode())
    credentials = {"password": Credential("login", "secret")}
    for variable in job_context.variables(resource, credentials):
        assert "private" not in variable["value"] and "$" not in variable["value"]
        monkeypatch.setenv(variable["name"], variable["value"])
    (directory,) = job_context.mounts(credentials)
    (tmp_path / directory).mkdir()
    (tmp_path / directory / "secret").write_text("hunter2")


@pytest.mark.parametrize("error", [RuntimeError, lambda text: Failure("LoadFailed", text)])
def test_backups_get_the_spec_and_the_credentials(run, job_environment, error):
    def take(connection):
        yield f"{connection.spec.version} {connection.credentials['password']}".encode()

    def load(chunks, directory, context):
        raise error(f"{next(chunks).decode()} for {context.spec.version} {context.credentials['password']}")

    run("snapshot", "--host=db", backups=Backups(take, load))
    assert run("restore", backups=Backups(take, load))[1]["message"].endswith("1.5 *** for 1.5 ***")


def test_the_restore_of_a_rehearsal_writes_nothing_to_the_bucket(run, tmp_path):
    def contents():
        return {path: path.read_bytes() for path in (tmp_path / "backups").rglob("*") if path.is_file()}

    run("snapshot", "--host=db")
    before = contents()
    assert run("restore", "--no-hold", "--owner=default/copy", "--owner-uid=2")[0] == 0
    assert contents() == before

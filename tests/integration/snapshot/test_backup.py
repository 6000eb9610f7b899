"""The snapshot program against a real etcd and a real S3 server, also while one of them is killed."""

from __future__ import annotations

import hashlib
import json
import os
import re
import signal
import subprocess
import threading
import time
from pathlib import Path

import pytest

from deploy.install.waiting import TIMEOUT_FACTOR
from tests.integration.snapshot.conftest import Snapshots
from tests.support.ports import free_port
from tests.support.relay import relayed_url
from tests.support.s3_fixtures import Store, versitygw_only
from tests.support.servers import ACCESS, S3, Etcd
from tests.support.versions import ETCD_VERSION


def status(etcd: Etcd, file: Path) -> dict[str, int]:
    """Return the snapshot status from etcd's own tool, which fails on a wrong checksum."""
    words = [str(etcd.etcdutl), "snapshot", "status", str(file), "--write-out=json"]
    found: dict[str, int] = json.loads(subprocess.run(words, check=True, capture_output=True).stdout)
    return found


def restores(etcd: Etcd, file: Path, into: Path) -> bool:
    words = [str(etcd.etcdutl), "snapshot", "restore", str(file), f"--data-dir={into}"]
    return subprocess.run(words, capture_output=True).returncode == 0


def test_etcd_tooling_accepts_the_snapshot(snapshots: Snapshots, tmp_path: Path) -> None:
    etcd = snapshots.etcd
    s3 = snapshots.s3
    etcd.fill(30)
    result = snapshots.take()
    assert result["exit"] == 0
    key, _, revision, size, version, sha256 = result["taken"]
    object_ = s3.read(key)
    file = tmp_path / "snapshot.db"
    file.write_bytes(object_)
    assert (len(object_), hashlib.sha256(object_).hexdigest()) == (size, sha256)
    assert status(etcd, file)["revision"] == revision == 31
    assert version == ETCD_VERSION
    assert restores(etcd, file, tmp_path / "restored")
    manifest = json.loads(s3.read(key + ".json"))
    assert (manifest["revision"], manifest["size"], manifest["sha256"]) == (revision, size, sha256)
    assert manifest["owner"]["uid"] == "uid-1"
    hashed = json.loads(etcd.ctl("endpoint", "hashkv", "--rev=31", "--write-out=json"))[0]["HashKV"]
    assert (manifest["hashKv"], manifest["compactRevision"]) == (hashed["hash"], hashed["compact_revision"])


@pytest.mark.parametrize("deletions", [0, 1])
@versitygw_only
def test_the_revision_is_exact_after_a_compaction_too(snapshots: Snapshots, deletions: int) -> None:
    etcd = snapshots.etcd
    etcd.fill(5, 100)
    for number in range(deletions):
        etcd.ctl("del", f"key-{number}")
    etcd.ctl("compact", str(6 + deletions), "--physical")
    assert snapshots.take()["taken"][2] == 6 + deletions


@versitygw_only
def test_the_revision_is_exact_while_clients_write(snapshots: Snapshots) -> None:
    """The member's revision differs before and after the snapshot. The B+tree also has several levels here."""
    etcd = snapshots.etcd
    over = threading.Event()
    etcd.fill(3000, 300)

    def write() -> None:
        while not over.is_set():
            etcd.fill(50, 300)

    writer = threading.Thread(target=write)
    writer.start()
    try:
        result = snapshots.take()
    finally:
        over.set()
        writer.join()
    assert status(etcd, snapshots.s3.path(result["taken"][0]))["revision"] == result["taken"][2]


@pytest.mark.parametrize(
    ("options", "reason", "code"),
    [
        ({"bucket": "nonesuch"}, "BucketMissing", 2),
        ({"credentials": "/nonexistent"}, "CredentialsMissing", 2),
        ({"s3_endpoint": f"http://127.0.0.1:{free_port()}"}, "EndpointUnreachable", 1),
        ({"etcd_url": f"http://127.0.0.1:{free_port()}"}, "EtcdUnreachable", 1),
    ],
)
def test_failure_is_reported_and_nothing_is_written(
    snapshots: Snapshots, options: dict[str, str], reason: str, code: int
) -> None:
    result = snapshots.take(**options)
    assert (result["reason"], result["exit"]) == (reason, code)
    assert snapshots.s3.files() == []


def test_wrong_keys_are_reported_and_never_shown(snapshots: Snapshots, tmp_path: Path) -> None:
    wrong = tmp_path / "wrong"
    wrong.mkdir()
    (wrong / "access-key").write_text(ACCESS)
    (wrong / "secret-key").write_text("not-the-secret")
    run = snapshots.begin(credentials=wrong)
    result = run.end()
    assert (result["reason"], result["exit"]) == ("AccessDenied", 2)
    assert b"not-the-secret" not in run.log
    assert "not-the-secret" not in json.dumps(result)


def test_aws_files_of_legacy_secrets_are_read(snapshots: Snapshots, tmp_path: Path) -> None:
    folder = tmp_path / "aws"
    folder.mkdir()
    secret = (snapshots.s3.keys / "secret-key").read_text().strip()
    (folder / "credentials").write_text(f"[default]\naws_access_key_id = {ACCESS}\naws_secret_access_key = {secret}\n")
    (folder / "config").write_text("[default]\nregion = us-east-1\n")
    result = snapshots.take(credentials=folder, style="backup", prefix="etcd.backup")
    assert result["exit"] == 0
    assert result["taken"][0].startswith("etcd.backup_v1_20")


def test_prefix_of_another_cluster_is_not_changed(snapshots: Snapshots, tmp_path: Path) -> None:
    assert snapshots.take()["exit"] == 0
    before = snapshots.s3.files()
    (tmp_path / "other").mkdir()
    other = Etcd(tmp_path / "other")
    other.start()
    try:
        result = snapshots.take(etcd_url=other.url, owner_uid="uid-2", owner="default/other", keep=1, max_age=0)
    finally:
        other.stop()
    assert (result["reason"], result["exit"]) == ("PrefixTaken", 2)
    assert "default/db (uid-1)" in result["message"]
    assert snapshots.s3.files() == before


def test_resource_recreated_on_the_same_data_keeps_its_prefix(snapshots: Snapshots) -> None:
    assert snapshots.take()["exit"] == 0
    time.sleep(1)  # keys have a resolution of one second
    result = snapshots.take(owner_uid="uid-of-the-new-resource", keep=1)
    assert (result["exit"], result["deleted"]) == (0, 1)


def test_a_single_backup_never_overwrites_another_clusters(snapshots: Snapshots, tmp_path: Path) -> None:
    assert snapshots.take(style="once", prefix="etcd.backup")["exit"] == 0
    assert snapshots.take(style="once", prefix="etcd.backup")["exit"] == 0
    before = snapshots.s3.read("etcd.backup")
    (tmp_path / "other").mkdir()
    other = Etcd(tmp_path / "other")
    other.start()
    try:
        result = snapshots.take(etcd_url=other.url, owner_uid="uid-2", style="once", prefix="etcd.backup")
    finally:
        other.stop()
    assert result["reason"] == "PrefixTaken"
    assert snapshots.s3.read("etcd.backup") == before


def test_retention_counts_only_its_own_complete_snapshots(snapshots: Snapshots) -> None:
    s3 = snapshots.s3
    keys = []
    for _ in range(4):
        keys.append(snapshots.take()["taken"][0])
        time.sleep(1)
    manually = snapshots.take(schedule="")["taken"][0]
    time.sleep(1)
    s3.write(keys[3], s3.read(keys[3])[:-100])
    s3.delete(keys[0] + ".json")  # simulates an upload that was interrupted before its manifest
    result = snapshots.take(keep=2)
    newest = result["taken"][0]
    assert result["deleted"] == 1
    assert [row[0] for row in result["newest"]] == [newest, keys[2]]
    left = {k for k in s3.files() if not k.endswith(".json")}
    assert left == {keys[0], keys[2], keys[3], manually, newest}, (
        "incomplete snapshots must be neither counted nor deleted"
    )


@versitygw_only
def test_last_complete_snapshot_is_kept_regardless_of_age(snapshots: Snapshots) -> None:
    result = snapshots.take(max_age=0)
    assert (result["exit"], result.get("deleted", 0), len(result["newest"])) == (0, 0, 1)


def wait_for_upload(s3: Store) -> None:
    until = time.monotonic() + 30 * TIMEOUT_FACTOR
    while not s3.half_uploads():
        assert time.monotonic() < until, "no upload began"
        time.sleep(0.005)


@versitygw_only
def test_a_killed_s3_server_leaves_nothing_that_looks_like_a_snapshot(snapshots: Snapshots) -> None:
    etcd = snapshots.etcd
    s3 = snapshots.s3
    etcd.fill(200, 500_000)
    run = snapshots.begin()
    wait_for_upload(s3)
    s3.stop()
    result = run.end()
    assert (result["reason"], result["exit"]) == ("EndpointUnreachable", 1)
    s3.start()
    assert [k for k in s3.files() if not k.endswith(".owner.json")] == []
    assert s3.half_uploads()
    for path in (s3.root / s3.bucket / ".sgwtmp").rglob("*"):  # the server reports this time as the upload's start
        os.utime(path, (0, time.time() - 7200))
    good = snapshots.take(longest=3600)
    assert good["exit"] == 0
    assert s3.half_uploads() == [], "a later run must abort the upload of a killed run"


@versitygw_only
def test_a_killed_etcd_leaves_nothing(snapshots: Snapshots) -> None:
    etcd = snapshots.etcd
    s3 = snapshots.s3
    etcd.fill(200, 500_000)
    run = snapshots.begin()
    wait_for_upload(s3)
    etcd.stop()
    result = run.end()
    assert (result["reason"], result["exit"]) == ("StreamCut", 1)
    assert [k for k in s3.files() if not k.endswith(".owner.json")] == []
    assert s3.half_uploads() == []


def test_terminated_pod_aborts_its_upload(snapshots: Snapshots) -> None:
    etcd = snapshots.etcd
    s3 = snapshots.s3
    etcd.fill(200, 500_000)
    run = snapshots.begin()
    wait_for_upload(s3)
    run.process.send_signal(signal.SIGTERM)
    result = run.end()
    assert (result["reason"], result["exit"]) == ("Interrupted", 1)
    assert [k for k in s3.files() if not k.endswith(".owner.json")] == []
    assert s3.half_uploads() == []


@pytest.mark.parametrize("s3", ["minio"], indirect=True)  # versitygw's files show an upload only with its first part
def test_pod_terminated_before_it_knows_the_upload_id_aborts_its_upload(snapshots: Snapshots) -> None:
    s3 = snapshots.s3
    snapshots.etcd.fill(20, 500_000)  # more than one part
    with relayed_url(s3.server.port, round_trip=1.0) as slow_url:
        run = snapshots.begin(s3_endpoint=slow_url)
        wait_for_upload(s3)
        run.process.send_signal(signal.SIGTERM)
        result = run.end()
    assert (result["reason"], result["exit"]) == ("Interrupted", 1)
    assert s3.half_uploads() == []


def test_full_disk_during_upload_is_reported_and_leaves_nothing(etcd: Etcd, tmp_path: Path) -> None:
    small = tmp_path / "small"
    small.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=20m", "tmpfs", str(small)], check=True)
    s3 = S3(small)
    try:
        s3.start()
        etcd.fill(60, 500_000)
        result = Snapshots(tmp_path, etcd, s3).take()
    finally:
        s3.stop()
        files = s3.files()
        parts = s3.half_uploads()
        subprocess.run(["umount", str(small)], check=True)
    assert (result["reason"], result["exit"]) == ("StorageFull", 1)
    assert files == ["default/db/.owner.json"]
    assert parts == []


@versitygw_only
def test_memory_does_not_grow_with_the_database(s3: S3, tmp_path: Path, request: pytest.FixtureRequest) -> None:
    """The Job's limit is 256 MiB, and a 2 GB database may take 150 MB. A 400 MB database reveals any growth.

    Buffering peaks when etcd has high latency, so that much data is in flight, and S3 is slower than etcd.
    """
    etcd = Etcd(tmp_path)
    request.addfinalizer(etcd.stop)
    with relayed_url(etcd.port, round_trip=0.1) as etcd_url, relayed_url(s3.port, round_trip=0.1) as s3_url:
        etcd.start(f"--advertise-client-urls={etcd_url}")  # the program connects to the member's advertised URL
        etcd.fill(800, 500_000)
        run = Snapshots(tmp_path, etcd, s3).begin(etcd_url=etcd_url, s3_endpoint=s3_url)
        most = 0
        while run.process.poll() is None:
            most = max(most, peak_kib(run.process.pid))
            time.sleep(0.01)
    result = run.end()
    assert result["exit"] == 0
    assert result["taken"][3] > 400_000_000
    assert 0 < most < 150_000, f"{most} KiB"


def peak_kib(pid: int) -> int:
    """Return a process's peak memory so far, or 0 if it has exited."""
    try:
        found = re.search(r"VmHWM:\s+(\d+) kB", Path(f"/proc/{pid}/status").read_text())
    except OSError:
        return 0
    return int(found[1]) if found else 0

"""The snapshot and restore Job entry points, with a real Prometheus and a real S3 server on loopback."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import tarfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from common.features.backups.workloads.arguments import format_args
from deploy.install.waiting import State, eventually
from tests.integration.prom.loopback import Prometheus
from tests.support.minio import KMS_KEY, MinIO
from tests.support.oidc import SigningKey
from tests.support.ports import free_port
from tests.support.s3_fixtures import MinIOBucket, Store, minio, s3, versitygw_only
from tests.support.servers import ACCESS
from tests.support.versions import REPORTED_PROMETHEUS_VERSION

__all__ = ["minio", "s3"]

ROOT = Path(__file__).parents[3]


class Programs:
    """Runs the entry points. Options override the defaults."""

    def __init__(self, folder: Path, server: Prometheus, s3: Store) -> None:
        self.folder = folder
        self.server = server
        self.s3 = s3

    def begin(self, command: str, **options: Any) -> subprocess.Popen[bytes]:
        """Start a run without waiting for it."""
        self._message = self.folder / "termination-log"
        self._message.unlink(missing_ok=True)
        given = {"bucket": self.s3.bucket, "s3_endpoint": self.s3.url, "credentials": self.s3.keys} | options
        words = format_args({name.replace("_", "-"): value for name, value in given.items()})
        command_ = [sys.executable, "-m", "prom_operator", command, "--path-style", *words]
        command_.append(f"--termination-log={self._message}")
        return subprocess.Popen(command_, cwd=ROOT)

    def end(self, process: subprocess.Popen[bytes]) -> dict[str, Any]:
        """Wait for a run, and return its termination message and exit code."""
        try:
            code = process.wait(90)
        finally:
            process.kill()
        assert self._message.exists(), (
            f"the program exited with {code} and no termination message; see the captured stderr"
        )
        return {**json.loads(self._message.read_text()), "exit": code}

    def snapshot(self, **options: Any) -> dict[str, Any]:
        """Run one snapshot of the server."""
        return self.end(self.begin("snapshot", **self.ordinary() | options))

    def ordinary(self) -> dict[str, Any]:
        """The default options of a snapshot."""
        return {
            "url": self.server.url, "data": self.server.data, "prefix": "m/p/shard-0", "owner": "m/p", "label": "s",
            "patience": 1,
        }  # fmt: skip

    def restore(self, data: Path, **options: Any) -> dict[str, Any]:
        """Run one restore into a volume."""
        return self.end(self.begin("restore", **{"data": data, "prefix": "m/p", **options}))


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Prometheus]:
    server = Prometheus(tmp_path_factory.mktemp("server"))
    server.start()
    eventually(lambda: State(bool(server.samples(time.time(), "up")), "no samples yet"), 30)
    yield server
    server.stop()


@pytest.fixture
def programs(tmp_path: Path, server: Prometheus, s3: Store) -> Programs:
    return Programs(tmp_path, server, s3)


def test_restored_server_returns_the_same_samples(programs: Programs, tmp_path: Path) -> None:
    s3 = programs.s3
    time.sleep(2)  # collect a few more samples
    result = programs.snapshot(owner_uid="u")
    assert result["exit"] == 0
    key, _, size, *_ = result["taken"]
    manifest = json.loads(s3.read(f"{key}.json"))
    assert (manifest["size"], manifest["version"]) == (size, REPORTED_PROMETHEUS_VERSION)
    again = Prometheus(tmp_path / "again", scrapes=False)
    assert programs.restore(again.data) == {"key": key, "version": REPORTED_PROMETHEUS_VERSION, "exit": 0}
    assert programs.restore(again.data) == {"key": key, "version": REPORTED_PROMETHEUS_VERSION, "exit": 0}, (
        "the pod may be terminated before the result is read"
    )
    again.start()
    try:
        last = (manifest["maxTime"] - 1) / 1000
        before = programs.server.samples(last)
        after = again.samples(last)
    finally:
        again.stop()
    assert len(before) > 100
    assert after == before
    assert programs.restore(again.data)["reason"] == "VolumeNotEmpty", "a server has already used the volume"


def test_failure_is_reported_and_leaves_nothing_behind(programs: Programs, tmp_path: Path) -> None:
    wrong = tmp_path / "wrong"
    wrong.mkdir()
    (wrong / "access-key").write_text(ACCESS)
    (wrong / "secret-key").write_text("not-the-secret")
    for options, reason, code in (
        ({"bucket": "nonesuch"}, "BucketMissing", 2),
        ({"credentials": wrong}, "AccessDenied", 2),
        ({"s3_endpoint": f"http://127.0.0.1:{free_port()}"}, "EndpointUnreachable", 1),
    ):
        result = programs.snapshot(owner_uid="u", **options)
        assert (result["reason"], result["exit"]) == (reason, code)
    assert programs.s3.files() == []
    assert programs.snapshot(owner_uid="u")["exit"] == 0
    result = programs.snapshot(owner_uid="another")
    assert (result["reason"], result["exit"]) == ("PrefixTaken", 2)
    assert programs.restore(tmp_path / "wrong", prefix="m/none")["reason"] == "VolumeNotEmpty"
    empty = tmp_path / "empty"
    empty.mkdir()
    assert programs.restore(empty, prefix="m/none")["reason"] == "SnapshotMissing"
    assert programs.restore(empty, shards=2)["reason"] == "OtherShards"


@versitygw_only
def test_volume_keeps_its_prefix_when_the_resource_and_the_pvc_are_recreated(tmp_path: Path, s3: Store) -> None:
    server = Prometheus(tmp_path / "server")
    server.start()
    try:
        eventually(lambda: State(bool(server.samples(time.time(), "up")), "no samples yet"), 30)
        programs = Programs(tmp_path, server, s3)
        assert programs.snapshot(owner_uid="u", volume_uid="v")["exit"] == 0
        assert programs.snapshot(owner_uid="imported", volume_uid="imported")["exit"] == 0
        other_volume = tmp_path / "other"
        other_volume.mkdir()
        options = {**programs.ordinary(), "data": other_volume, "owner_uid": "other", "volume_uid": "other"}
        assert programs.end(programs.begin("snapshot", **options))["reason"] == "PrefixTaken"
    finally:
        server.stop()


@versitygw_only
def test_volume_of_another_server_is_refused(programs: Programs, tmp_path: Path) -> None:
    result = programs.snapshot(owner_uid="u", data=tmp_path)
    assert (result["reason"], result["exit"]) == ("NotItsVolume", 2)


def test_retention_is_by_schedule_and_a_damaged_snapshot_is_not_restored(programs: Programs, tmp_path: Path) -> None:
    keys = []
    for _ in range(3):
        keys.append(programs.snapshot(owner_uid="u", schedule="s", keep=2)["taken"][0])
        time.sleep(1)  # keys have a resolution of one second
    tars = [k for k in programs.s3.files() if k.endswith(".tar")]
    assert tars == keys[1:]
    body = bytearray(programs.s3.read(keys[-1]))
    body[len(body) // 2] ^= 0xFF
    programs.s3.write(keys[-1], bytes(body))
    into = tmp_path / "into"
    into.mkdir()
    assert programs.restore(into)["reason"] in ("ChecksumMismatch", "NotBlocks")
    assert list(into.iterdir()) == []
    assert programs.restore(into, key=keys[1])["exit"] == 0


@versitygw_only
def test_unexpected_archive_writes_nothing_outside_the_volume(programs: Programs, tmp_path: Path) -> None:
    key = programs.snapshot(owner_uid="u")["taken"][0]
    hostile = tmp_path / "hostile.tar"
    (tmp_path / "file").write_text("x")
    with tarfile.open(hostile, "w") as archive:
        archive.add(tmp_path / "file", "../escaped")
    manifest = programs.s3.path(f"{key}.json")
    result = json.loads(manifest.read_text())
    manifest.write_text(json.dumps({**result, "size": hostile.stat().st_size}))
    shutil.copyfile(hostile, programs.s3.path(key))
    into = tmp_path / "into"
    into.mkdir()
    assert programs.restore(into)["reason"] == "NotBlocks"
    assert not (tmp_path / "escaped").exists()


def test_snapshot_and_restore_without_keys_in_a_locked_and_encrypted_bucket(
    server: Prometheus, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    signer = SigningKey()
    with MinIO(tmp_path / "store", jwks=signer.jwks) as store:
        (tmp_path / "token").write_text(signer.token())
        monkeypatch.setenv("AWS_WEB_IDENTITY_TOKEN_FILE", str(tmp_path / "token"))
        monkeypatch.setenv("AWS_ROLE_ARN", store.role_arn)
        monkeypatch.setenv("AWS_ENDPOINT_URL_STS", store.url)
        locked = MinIOBucket(store, lock="COMPLIANCE")
        programs = Programs(tmp_path, server, locked)
        keyless = {"credentials": None, "web_identity": True}
        options = {**keyless, "owner_uid": "u", "schedule": "s", "keep": 1, "encryption": "aws:kms"}
        first = programs.snapshot(**options, kms_key_id=KMS_KEY)["taken"][0]
        time.sleep(1)  # keys have a resolution of one second
        second = programs.snapshot(**options, kms_key_id=KMS_KEY)
        assert (second["exit"], [row[0] for row in second["newest"]]) == (0, [second["taken"][0], first])
        assert second["warning"].startswith("ObjectLocked: Retention kept 1 expired snapshot")
        assert locked.delete_markers() == []
        assert {locked.call("head_object", Key=key)["ServerSideEncryption"] for key in locked.files()} == {"aws:kms"}
        assert (
            programs.snapshot(**options | {"owner_uid": "other", "volume_uid": "other", "data": tmp_path})["reason"]
            == "PrefixTaken"
        )
        locked.write("m/p/shard-1/.owner.json", b"{}")
        locked.delete("m/p/shard-1/.owner.json")  # a removed shard, of which only a delete marker is left
        into = tmp_path / "into"
        into.mkdir()
        assert programs.restore(into, key=first, **keyless) == {
            "key": first,
            "version": REPORTED_PROMETHEUS_VERSION,
            "exit": 0,
        }


@pytest.mark.parametrize("s3", ["minio"], indirect=True)
def test_retention_runs_when_the_quota_is_exceeded(programs: Programs, s3: MinIOBucket) -> None:
    newest = [programs.snapshot(owner_uid="u", schedule="s", label=label)["taken"][0] for label in "ab"][-1]
    s3.set_quota(1)
    assert programs.snapshot(owner_uid="u", schedule="s", max_age=0.001)["reason"] == "StorageFull"
    assert [key for key in s3.files() if key.endswith(".tar")] == [newest]
